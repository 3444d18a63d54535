//! Light, dark, or as the system says. The choice is kept; the style sheets know only the result.

use crate::store;
use gloo::events::EventListener;
use yew::prelude::*;

const STORAGE_KEY: &str = "theme";

/// What the learner chose.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ThemeChoice {
    /// As the system says.
    #[default]
    Auto,
    /// Always light.
    Light,
    /// Always dark.
    Dark,
}

impl ThemeChoice {
    /// All of them, as the switch lists them.
    pub const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// Its name in storage and values.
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

/// The colours of the page.
#[derive(Debug, Clone, PartialEq)]
pub struct Theme {
    /// What was chosen.
    pub choice: ThemeChoice,
    /// What came of it.
    pub dark: bool,
    /// Chooses.
    pub set_choice: Callback<ThemeChoice>,
}

fn system_query() -> Option<web_sys::MediaQueryList> {
    web_sys::window()?.match_media("(prefers-color-scheme: dark)").ok().flatten()
}

/// Keeps the page's colours; for the root of the page.
#[hook]
pub fn use_theme_root() -> Theme {
    let choice = use_state(|| ThemeChoice::from_slug(&store::read_text(STORAGE_KEY).unwrap_or_default()));
    let system_dark = use_state(|| system_query().is_some_and(|query| query.matches()));
    {
        let system_dark = system_dark.clone();
        use_effect_with((), move |()| {
            let listener = system_query().map(|query| {
                let media = query.clone();
                EventListener::new(&query, "change", move |_| system_dark.set(media.matches()))
            });
            move || drop(listener)
        });
    }
    let dark = match *choice {
        ThemeChoice::Auto => *system_dark,
        ThemeChoice::Light => false,
        ThemeChoice::Dark => true,
    };
    use_effect_with(dark, |dark| {
        let root = || web_sys::window()?.document()?.document_element();
        if let Some(root) = root() {
            // An attribute that cannot be set leaves the light colours, which are readable.
            let _ = root.set_attribute("data-theme", if *dark { "dark" } else { "light" });
        }
    });
    let set_choice = {
        let choice = choice.clone();
        Callback::from(move |new_choice: ThemeChoice| {
            // Where nothing can be kept, the choice holds for this visit.
            store::write_text(STORAGE_KEY, new_choice.slug());
            choice.set(new_choice);
        })
    };
    Theme { choice: *choice, dark, set_choice }
}
