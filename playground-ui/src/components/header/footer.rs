//! The links to the manual, to the pages for teachers and authors, and to the licence.

use crate::strings::common;
use yew::prelude::*;

#[component]
pub fn Footer() -> Html {
    html! { <footer class="site-footer">{ site_links() }</footer> }
}

pub fn site_links() -> Html {
    html! { <p class="link-row">{ for common::SITE_LINKS.map(|(href, label)| html! { <a {href}>{ label }</a> }) }</p> }
}
