//! Presenter mode: a cluster view that fills the screen and works with a remote control or a finger. It is a modal
//! dialog, so the page behind it keeps its state and can't get the focus.

mod controls;

pub use controls::{PresenterMove, PresenterRemote, move_by_moments, use_present_again};

use super::cluster::{ClusterView, ClusterViewProps, SceneSwitch};
use super::controls::icon::{IconKind, icon_button};
use super::header::help::shortcut_list;
use crate::strings::presenter as texts;
use controls::{PresenterControls, ScreenCover, has_full_screen};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PresenterProps {
    pub cluster: ClusterViewProps,
    pub title: AttrValue,
    #[prop_or_default]
    pub progress: AttrValue,
    #[prop_or_default]
    pub slider: Option<Html>,
    /// Says what the next press does.
    pub next: AttrValue,
    /// The keys that act on the session.
    pub keys: &'static [(&'static str, &'static str)],
    /// Opens the menu, which has an item for each key without a button.
    pub menu_button: Html,
    pub remote: PresenterRemote,
    pub on_move: Callback<PresenterMove>,
    pub on_exit: Callback<()>,
}

#[component]
pub fn Presenter(props: &PresenterProps) -> Html {
    let controls = controls::use_presenter_controls(&props.cluster.player, &props.on_move);
    controls::use_remote(&props.remote, &controls);
    let cover = controls.cover.get().map(|cover| {
        let (class, content) = match cover {
            ScreenCover::Black => ("is-black", html! { <p class="visually-hidden">{ texts::BLACK }</p> }),
            ScreenCover::Keys => ("is-keys", key_list(props)),
        };
        html! { <div class={classes!("presenter-cover", class)} role="alert" onclick={controls.on_click("")}>{ content }</div> }
    });
    html! {
        <dialog ref={&controls.dialog} class="presenter" aria-label={&props.title} data-test="presenter"
            onclose={props.on_exit.reform(|_| ())}>
            // A dialog itself can't enter full screen.
            <div class="presenter-screen">
                <ClusterView is_projected=true actions={footer(props, &controls)} ..props.cluster.clone() />
                { cover.unwrap_or_default() }
            </div>
        </dialog>
    }
}

fn key_list(props: &PresenterProps) -> Html {
    let mut keys = [&texts::KEYS, props.keys].concat();
    keys.retain(|(key, _)| *key != "F" || has_full_screen());
    shortcut_list(&keys)
}

fn footer(props: &PresenterProps, controls: &PresenterControls) -> Html {
    let button = |key, icon: IconKind, label: &'static str| icon_button(icon, label, controls.on_click(key));
    html! {
        <>
            { props.slider.clone() }
            <p class="numeric" data-test="progress">{ &props.progress }</p>
            { button("PageUp", IconKind::Left, texts::BACK) }
            <button type="button" class="button is-primary presenter-next" title={texts::NEXT_KEY}
                onclick={controls.on_click("PageDown")}>{ &props.next }</button>
            <span onclick={controls.on_click("")}><SceneSwitch player={props.cluster.player.clone()} /></span>
            { props.menu_button.clone() }
            <span class="presenter-help">{ button("?", IconKind::Help, texts::HELP) }</span>
            if has_full_screen() { { button("F", IconKind::FullScreen, texts::FULL_SCREEN) } }
            { button("Escape", IconKind::Close, texts::EXIT) }
        </>
    }
}
