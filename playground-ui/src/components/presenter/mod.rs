//! Presenter mode: a page that fills the screen and works with a remote control or a finger. It is a modal
//! dialog, so the page behind it keeps its state and can't get the focus.
//!
//! Architecture Invariant: every kind of page has the same frame, so a key means the same in all of them.

mod controls;
mod failure;
mod join;
mod screen;

pub use controls::{PresenterRemote, use_present_again};
pub use failure::FailureKeys;
pub use join::JoinCode;

use super::controls::icon::{IconKind, icon_button};
use super::header::help::shortcut_list;
use super::lazy::{AppPart, lazy};
use crate::play::{FrameAction, PlayFrame};
use crate::strings::presenter as texts;
use controls::{PresenterControls, ScreenCover};
use join::JoinCodeProps;
use screen::{has_full_screen, use_wake_lock};
use std::rc::Rc;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// The list of keys has each of these if the content offers it.
const ACTION_KEYS: [(FrameAction, (&str, &str)); 9] = [
    (FrameAction::NEXT, ("Page Down, →", texts::NEXT)),
    (FrameAction::BACK, ("Page Up, ←", texts::PREVIOUS)),
    (FrameAction::Restart, ("Home", texts::START)),
    (FrameAction::TogglePlay, ("Space", texts::TOGGLE_PLAY)),
    (FrameAction::Step { forward: true }, ("Shift ← →", texts::STEP)),
    (FrameAction::Speed { is_slower: true }, ("+ −", texts::SPEED)),
    (FrameAction::Slide { forward: true }, ("Shift ↑ ↓", texts::SLIDE)),
    (FrameAction::SwitchView, ("V", texts::VIEWS)),
    (FrameAction::ToggleQuestions, ("Q", texts::QUESTIONS)),
];

#[derive(Properties, PartialEq)]
pub struct PresenterProps {
    pub frame: Rc<PlayFrame>,
    /// Says what the next press does. It is `None` at the end of the script.
    pub next: Option<String>,
    #[prop_or_default]
    pub progress: AttrValue,
    /// The keys that only this kind of page has.
    #[prop_or_default]
    pub keys: &'static [(&'static str, &'static str)],
    /// Gets the digits, if they only select something on the screen.
    #[prop_or_default]
    pub on_digit: Callback<usize>,
    /// The footer has these before the progress, and after the button Next.
    #[prop_or_default]
    pub slider: Html,
    #[prop_or_default]
    pub tools: Html,
    #[prop_or_default]
    pub remote: PresenterRemote,
    /// Places the footer. Without this, the footer stands under the children.
    #[prop_or_default]
    pub layout: Option<Callback<Html, Html>>,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Presenter(props: &PresenterProps) -> Html {
    let frame = Rc::clone(&props.frame);
    let controls = controls::use_presenter_controls(&frame, &props.on_digit);
    use_wake_lock();
    controls::use_remote(&props.remote, &controls);
    let cover = controls.cover.get().map(|cover| {
        let (class, content) = match cover {
            ScreenCover::Black => ("is-black", html! { <p class="visually-hidden">{ texts::BLACK }</p> }),
            ScreenCover::Keys => ("is-keys", key_list(props)),
            ScreenCover::Join => ("is-join", lazy(AppPart::JoinCode, JoinCodeProps { address: frame.start().expect("only then is there such a key").url().into() })),
        };
        html! { <div class={classes!("presenter-cover", class)} role="alert" onclick={controls.on_click("")}>{ content }</div> }
    });
    let footer = footer(props, &controls);
    let title = frame.content.card().title;
    // A dialog that was only raised above the full screen is open again by now.
    let onclose = move |event: Event| {
        if !event.target_unchecked_into::<HtmlDialogElement>().open() {
            frame.present(false);
        }
    };
    html! {
        <dialog ref={&controls.dialog} class="presenter" aria-label={title} data-test="presenter" {onclose}>
            <div class="presenter-screen">
                if let Some(layout) = &props.layout {
                    { layout.emit(footer) }
                } else {
                    <div class="presenter-page">
                        <div class="presenter-content" tabindex="-1">{ props.children.clone() }</div>
                        <div class="presenter-bar">{ footer }</div>
                    </div>
                }
                { cover.unwrap_or_default() }
            </div>
        </dialog>
    }
}

fn key_list(props: &PresenterProps) -> Html {
    let offered =
        ACTION_KEYS.into_iter().filter(|(action, _)| props.frame.offers(*action)).map(|(_, row)| row);
    let is_usable = |(key, _): &(&str, _)| {
        (*key != "F" || has_full_screen()) && (*key != "J" || props.frame.start().is_some())
    };
    shortcut_list(&Vec::from_iter(
        offered.chain(props.keys.iter().copied()).chain(texts::KEYS.into_iter().filter(is_usable)),
    ))
}

fn footer(props: &PresenterProps, controls: &PresenterControls) -> Html {
    let frame = &props.frame;
    let at_end = if frame.lecture.is_some() { texts::NEXT } else { texts::DONE };
    let button = |key, icon: IconKind, label: &'static str| icon_button(icon, label, controls.on_click(key));
    html! {
        <>
            { props.slider.clone() }
            <p class="numeric" data-test="progress">{ &props.progress }</p>
            if let Some(lecture) = &frame.lecture { <p class="numeric lecture-place" data-test="lecture-place">{ &lecture.place }</p> }
            { button("PageUp", IconKind::Left, texts::BACK) }
            <button type="button" class="button is-primary presenter-next" title={texts::NEXT_KEY}
                onclick={controls.on_click("PageDown")}>{ props.next.as_deref().unwrap_or(at_end) }</button>
            { props.tools.clone() }
            if frame.start().is_some() { { button("J", IconKind::Join, texts::JOIN) } }
            <span class="presenter-help">{ button("?", IconKind::Help, texts::HELP) }</span>
            if has_full_screen() { { button("F", IconKind::FullScreen, texts::FULL_SCREEN) } }
            { button("Escape", IconKind::Close, texts::EXIT) }
        </>
    }
}
