//! The colour theme. The user's choice is saved, and the style sheets see only the resolved light or dark
//! theme.

use super::use_media_query;
use crate::address::{Address, Parameter};
use crate::store;
use gloo::events::EventListener;
use wasm_bindgen::JsCast as _;
use web_sys::MessageEvent;
use yew::prelude::*;

const STORAGE_KEY: &str = "theme";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ThemeChoice {
    /// Follows the setting of the operating system.
    #[default]
    Auto,
    Light,
    Dark,
}

impl ThemeChoice {
    /// The theme switch shows the choices in this order.
    pub const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// Returns the identifier for local storage and HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    fn from_slug(slug: &str) -> Self {
        Self::ALL.into_iter().find(|choice| choice.slug() == slug).unwrap_or_default()
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Theme {
    pub choice: ThemeChoice,
    /// The effective theme, with `Auto` resolved.
    pub dark: bool,
    pub set_choice: Callback<ThemeChoice>,
}

/// An embed should match its article, so it follows the host page and ignores the saved choice.
#[hook]
fn use_choice() -> UseStateHandle<ThemeChoice> {
    let choice = use_state_eq(|| {
        let saved = store::read_setting(STORAGE_KEY);
        ThemeChoice::from_slug(
            Address::current().get(Parameter::Theme).or(saved.as_deref()).unwrap_or_default(),
        )
    });
    let setter = choice.setter();
    // An effect could come too late for the host's first message.
    use_memo((), |()| {
        let window = crate::browser::window()?;
        Some(EventListener::new(&window, "netsplit-theme", move |event| {
            let slug = event.unchecked_ref::<MessageEvent>().data().as_string();
            setter.set(ThemeChoice::from_slug(&slug.unwrap_or_default()));
        }))
    });
    choice
}

/// Owns the theme state. Only the root component calls this hook.
#[hook]
pub fn use_theme_root() -> Theme {
    let choice = use_choice();
    let system_dark = use_media_query("(prefers-color-scheme: dark)");
    let dark = match *choice {
        ThemeChoice::Auto => system_dark,
        ThemeChoice::Light => false,
        ThemeChoice::Dark => true,
    };
    use_effect_with(dark, |dark| {
        let root = || crate::browser::document()?.document_element();
        if let Some(root) = root() {
            // If this fails, the page keeps the light theme.
            let _ = root.set_attribute("data-theme", if *dark { "dark" } else { "light" });
        }
    });
    let set_choice = {
        let choice = choice.clone();
        Callback::from(move |new_choice: ThemeChoice| {
            // If storage is unavailable, the choice applies until the page is reloaded.
            store::write_setting(STORAGE_KEY, new_choice.slug());
            choice.set(new_choice);
        })
    };
    Theme { choice: *choice, dark, set_choice }
}
