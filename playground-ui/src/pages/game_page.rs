//! The pages of a puzzle and of a challenge share these parts: the recording, the tools, and the way to the next game.

use super::demo::DemoProps;
use crate::components::{CopyButton, EmbedMenu, EmbedStart, InMenu, MenuGroup, markdown};
use crate::hooks::use_load;
use crate::recording::DemoRecording;
use crate::route::{Destination, Route};
use crate::services::{AppServices, use_services};
use crate::strings::{embed, presenter, session::menu};
use crate::view::{go_to, kept_parameters};
use std::rc::Rc;
use yew::prelude::*;

/// The context that names the puzzle or the challenge after the open one.
#[derive(Clone, PartialEq)]
pub struct NextGame(pub Option<Destination>);

pub fn caption(text: &str) -> Html {
    markdown::render_caption(text, &|range| html! { { &text[range] } })
}

/// Fetches the recording of one of the site's games, unless the embed has loaded it already.
#[hook]
pub fn use_recorded_services(props: &DemoProps) -> Option<Rc<AppServices>> {
    let known = use_services();
    let is_of_site = matches!(props.route, Route::Demo { .. });
    let services = use_load(props.demo.card.slug.clone(), move |slug| {
        let mut services = known.clone();
        async move {
            if is_of_site && services.recording.is_none() {
                services.recording = DemoRecording::fetch(&slug).await;
            }
            Ok(Rc::new(services))
        }
    });
    services.state.ready()
}

/// Returns the parameters that open the game, without a separator before the first one. `state` is empty or `&name=value`.
fn query(state: &str) -> String {
    (kept_parameters() + state).trim_start_matches('&').to_owned()
}

/// Returns the callback that leaves presenter mode, and keeps the `state` of the game.
pub fn exit_to(route: &Route, state: &str) -> Callback<()> {
    let exit = format!("#{}?{}", route.to_path(), query(state));
    Callback::from(move |()| go_to(&exit))
}

/// Returns the address of the game at its start, so that the room can try it.
pub fn join_address(route: &Route) -> Option<AttrValue> {
    (!crate::prerender::IS_ACTIVE).then(|| route.url(format!("?{}", query("")).trim_end_matches('?')).into())
}

pub fn game_tools(route: &Route, title: &str, state: &str) -> Html {
    let query = query(state);
    let link = if crate::prerender::IS_ACTIVE {
        String::new()
    } else {
        route.url(format!("?{query}").trim_end_matches('?'))
    };
    let on_open = |()| vec![EmbedStart { label: embed::AT_START.to_owned(), parameters: kept_parameters() }];
    html! {
        <div class="session-tools">
            <InMenu group={MenuGroup::Task}>
                <code class="visually-hidden" aria-hidden="true">{ &link }</code><CopyButton text={link} label={menu::COPY_LINK} caption={menu::COPY_LINK} />
            </InMenu>
            <EmbedMenu route={route.clone()} title={title.to_owned()} {on_open} />
            <InMenu group={MenuGroup::Task}>
                <a class="button is-quiet is-small" href={format!("#{}?view=present&{query}", route.to_path())}>{ presenter::PRESENT }</a>
            </InMenu>
        </div>
    }
}
