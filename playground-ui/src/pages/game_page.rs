//! Loads a puzzle or a challenge, and opens it in a frame.

use super::demo::{DemoProps, loading};
use super::kinds::files_of;
use crate::address::{Address, Route, use_address};
use crate::components::frame::use_frame;
use crate::components::{load_failure, markdown};
use crate::hooks::{FetchState, Fetched, use_load};
use crate::play::{GameHandle, PlayFrame, Playable};
use crate::recording::DemoRecording;
use crate::services::{AppServices, use_services};
use crate::strings::session::demos;
use crate::styles;
use std::rc::Rc;
use tracks::demo::Demo;
use yew::prelude::*;

pub fn caption(text: &str) -> Html {
    markdown::render_caption(text, &|range| html! { { &text[range] } })
}

/// Shows the game once its styles apply. One of the site's own games also gets its recording, unless the embed has loaded it.
#[hook]
pub fn use_loaded_game(props: &DemoProps, game: Html) -> Html {
    let known = use_services();
    let is_of_site = matches!(props.route, Route::Demo { .. });
    let path = files_of(&props.demo.card.kind).styles.expect("each game has styles of its own");
    let Fetched { state: services, retry } = use_load(props.demo.card.slug.clone(), move |slug| {
        let styles = styles::load(path);
        let mut services = known.clone();
        async move {
            if is_of_site && services.recording.is_none() {
                services.recording = DemoRecording::fetch(&slug).await;
            }
            styles.await.map(|()| Rc::new(services))
        }
    });
    match services {
        FetchState::Ready(services) => {
            html! { <ContextProvider<AppServices> context={(*services).clone()}>{ game }</ContextProvider<AppServices>> }
        }
        FetchState::Failed(reason) => load_failure(demos::FAILED, &reason, &retry),
        FetchState::Loading | FetchState::NotFound => loading(),
    }
}

pub struct FramedGame<T> {
    pub game: GameHandle<T>,
    pub frame: Rc<PlayFrame>,
}

/// Opens a game at the place that an address names.
pub type GameOpener<T> = fn(&Rc<Demo>, &Address, AppServices, Callback<()>) -> GameHandle<T>;

#[hook]
pub fn use_game<T>(props: &DemoProps, open: GameOpener<T>) -> FramedGame<T>
where
    T: Clone + 'static,
    GameHandle<T>: Playable,
{
    let services = use_services();
    let address = use_address();
    let update = use_force_update();
    // A change during the opening is part of this render.
    let is_open = use_mut_ref(|| false);
    let has_opened = Rc::clone(&is_open);
    let on_change = Callback::from(move |()| {
        if *has_opened.borrow() {
            update.force_update();
        }
    });
    let opened = use_memo((), |()| open(&props.demo, &address, services, on_change));
    is_open.replace(true);
    let frame = use_frame(Rc::<GameHandle<T>>::clone(&opened), &props.route);
    FramedGame { game: opened.latest(), frame }
}
