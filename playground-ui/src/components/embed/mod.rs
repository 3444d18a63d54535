//! The Embed button. The content of its dialog loads when it is first opened.

mod animation;
mod draft;
mod form;
mod gif;
mod picture;
pub mod poster;
mod snippet;
mod starts;

pub use self::picture::PictureButtons;
pub use form::EmbedForm;

use super::controls::copy::CopyButton;
use super::controls::dialog::Dialog;
use super::lazy::{AppPart, lazy};
use crate::address::{Address, Route};
use crate::components::{InMenu, MenuGroup};
use crate::session::LiveSession;
use crate::strings::embed as texts;
use std::rc::Rc;
use yew::prelude::*;

/// A place at which an embed can open.
#[derive(PartialEq)]
pub struct EmbedStart {
    pub label: String,
    pub address: Address,
}

#[derive(Properties, PartialEq)]
pub struct EmbedMenuProps {
    pub route: Route,
    pub title: AttrValue,
    /// Returns the places to choose from. The first one is the default. For a demo, the dialog finds them itself.
    #[prop_or_default]
    pub on_open: Option<Callback<(), Vec<EmbedStart>>>,
    /// The page of a task has no session of its own.
    #[prop_or_default]
    pub session: Option<Rc<LiveSession>>,
}

#[derive(Properties, PartialEq, Clone)]
pub struct EmbedFormProps {
    route: Route,
    title: AttrValue,
    starts: Rc<[EmbedStart]>,
    session: Option<Rc<LiveSession>>,
}

#[component]
pub fn EmbedMenu(EmbedMenuProps { route, title, on_open, session }: &EmbedMenuProps) -> Html {
    let starts = use_state(|| None::<Rc<[EmbedStart]>>);
    // Other sites can't load a page that was opened from a file.
    if !Address::from(route.clone()).frame_url().starts_with("http") {
        return Html::default();
    }
    let on_open = on_open.clone();
    let shown = session.clone();
    let open = starts.setter();
    let close = starts.setter();
    let onclick = move |_| {
        shown.iter().for_each(|session| session.animator.pause());
        open.set(Some(on_open.as_ref().map_or_else(Vec::new, |on_open| on_open.emit(())).into()));
    };
    let form = |starts| EmbedFormProps {
        route: route.clone(),
        title: title.clone(),
        starts,
        session: session.clone(),
    };
    html! {
        <>
            <InMenu group={MenuGroup::Task}>
                <button type="button" class="button is-quiet is-small embed-button" {onclick}>{ texts::BUTTON }</button>
            </InMenu>
            <Dialog title={texts::TITLE} open={starts.is_some()} on_close={move |()| close.set(None)} test_id="embed">
                if let Some(embed) = (*starts).clone().map(form) { { lazy(AppPart::EmbedForm, embed) } }
            </Dialog>
        </>
    }
}

/// Shows a link that the user will pass on.
pub fn link_box(link: &str) -> Html {
    snippet_box(link.to_owned().into(), texts::COPY_LINK, link)
}

fn snippet_box(text: AttrValue, label: &'static str, preview: &str) -> Html {
    let is_local = matches!(preview.split(['/', ':']).nth(3), Some("localhost" | "127.0.0.1" | ""));
    html! {
        <div class="embed-snippet">
            <code tabindex="0" data-test="snippet">{ &text }</code>
            <CopyButton {text} {label} />
            <a href={preview.to_owned()} target="_blank">{ texts::PREVIEW }</a>
            if is_local { <p class="quiet">{ texts::IS_LOCAL }</p> }
        </div>
    }
}
