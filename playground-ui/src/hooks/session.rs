//! Opens a [`LiveSession`], and renders components again when it changes.

use super::use_player;
use crate::services::use_services;
use crate::session::{LiveSession, SessionOptions};
use std::rc::Rc;
use tracks::demo::Demo;
use yew::prelude::*;

/// Returns a session once there is a demo.
#[hook]
pub fn use_new_session(demo: Option<Rc<Demo>>, options: SessionOptions) -> Option<Rc<LiveSession>> {
    let services = use_services();
    let session = use_memo((demo, options), |(demo, options)| {
        demo.clone().map(|demo| LiveSession::open(demo, options, services))
    });
    (*session).clone()
}

/// Renders the component again when the session changes. With `follows_events`, each event counts as a change.
#[hook]
pub fn use_session(session: &Rc<LiveSession>, follows_events: bool) {
    let watched = Rc::clone(session);
    use_player(&session.player, move |player| {
        let position = (player.cursor().events, player.is_playing(), player.playback().has_ended());
        (watched.revision(), follows_events.then_some(position))
    });
}
