//! The page for unknown URLs.

use crate::components::Header;
use crate::hooks::{HEADING_ID, use_page};
use crate::route::Route;
use crate::strings::not_found as say;
use yew::prelude::*;
use yew_router::prelude::Link;

#[derive(Properties, PartialEq)]
pub struct NotFoundProps {
    #[prop_or(AttrValue::Static(say::MESSAGE))]
    pub message: AttrValue,
}

#[component]
pub fn NotFound(props: &NotFoundProps) -> Html {
    use_page(say::TITLE);
    html! {
        <>
            <Header />
            <main class="missing" id="content" data-test="missing">
                <h1 id={HEADING_ID} tabindex="-1">{ say::TITLE }</h1>
                <p>{ props.message.clone() }</p>
                <p><Link<Route> to={Route::Home} classes="button is-primary">{ say::HOME }</Link<Route>></p>
            </main>
        </>
    }
}
