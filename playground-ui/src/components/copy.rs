//! A button that copies text to the clipboard and briefly confirms it.

use super::icon::{Icon, IconKind};
use crate::strings::task::lesson;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

const CONFIRMATION_MS: u32 = 1_600;

#[derive(Properties, PartialEq)]
pub struct CopyButtonProps {
    pub text: AttrValue,
    /// The accessible name, which should say what is copied.
    pub label: AttrValue,
}

#[component]
pub fn CopyButton(props: &CopyButtonProps) -> Html {
    let copied = use_state(|| false);
    let copy = {
        let (copied, text) = (copied.clone(), props.text.clone());
        Callback::from(move |_: MouseEvent| {
            let (copied, text) = (copied.clone(), text.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let Some(window) = web_sys::window() else { return };
                // If the browser denies clipboard access, the user can still select the text.
                if JsFuture::from(window.navigator().clipboard().write_text(&text)).await.is_ok() {
                    copied.set(true);
                    Timeout::new(CONFIRMATION_MS, move || copied.set(false)).forget();
                }
            });
        })
    };
    let caption = if *copied { lesson::COPIED } else { lesson::COPY };
    html! {
        <button type="button" class="button is-quiet is-small" aria-label={props.label.clone()} onclick={copy}>
            <Icon icon={if *copied { IconKind::Pass } else { IconKind::Copy }} /><span>{ caption }</span>
        </button>
    }
}
