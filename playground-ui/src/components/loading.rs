//! Shows the state of a download in the place of its content.

use super::{load_failure, player_header};
use crate::hooks::{FetchState, Fetched};
use crate::strings::{common, widgets};
use std::rc::Rc;
use yew::prelude::*;

/// Stands in for a page that is loading or has failed to load.
pub fn status_page(content: Html) -> Html {
    html! { <>{ player_header(None) }<main class="status-page" id="content">{ content }</main></> }
}

pub fn loading_note(text: &'static str) -> Html {
    html! { <p class="quiet" role="status">{ text }</p> }
}

/// Shows the content once it has arrived, and until then the state of its download.
pub fn when_loaded<T>(Fetched { state, retry }: &Fetched<T>, show: impl FnOnce(&Rc<T>) -> Html) -> Html {
    match state {
        FetchState::Ready(content) => show(content),
        FetchState::Loading => loading_note(widgets::LOADING),
        FetchState::Failed(reason) => load_failure(common::LOAD_FAILED, reason, retry),
        FetchState::NotFound => Html::default(),
    }
}
