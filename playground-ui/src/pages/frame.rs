//! The parts that pages of text and forms share.

pub use crate::components::loading::{loading_note, status_page, when_loaded};

use super::demo::session_heading;
use crate::components::{Footer, Header};
use yew::prelude::*;

/// The properties of a page that shows one demo, chapter, project or incident.
#[derive(Properties, PartialEq)]
pub struct SlugProps {
    pub slug: String,
}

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
