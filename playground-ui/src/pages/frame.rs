//! The parts that pages of text and forms share.

use super::demo::session_heading;
use crate::components::{Footer, Header, load_failure};
use crate::hooks::FetchState;
use crate::strings::{common, widgets};
use std::rc::Rc;
use yew::prelude::*;

pub fn page_frame(title: &str, lead: &str, content: Html) -> Html {
    html! {
        <>
            <Header />
            <main class="home is-plain" id="content">
                <div class="page-head">{ session_heading(title) }<p class="lead">{ lead }</p></div>
                { content }
            </main>
            <Footer />
        </>
    }
}

/// Shows the content once it has arrived, and until then the state of its download.
pub fn when_loaded<T>(
    (state, retry): &(FetchState<T>, Callback<()>),
    show: impl FnOnce(&Rc<T>) -> Html,
) -> Html {
    match state {
        FetchState::Ready(content) => show(content),
        FetchState::Loading => html! { <p class="quiet" role="status">{ widgets::LOADING }</p> },
        FetchState::Failed(reason) => load_failure(common::LOAD_FAILED, reason, retry),
        FetchState::NotFound => Html::default(),
    }
}
