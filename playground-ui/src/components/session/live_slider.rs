//! The slider with `do`, which acts on the running cluster. Its knob also follows what the steps set.

use super::SessionProps;
use super::slider::{SliderKnob, slider_input};
use crate::hooks::use_session;
use crate::session::{LiveSession, Touch};
use std::rc::Rc;
use yew::prelude::*;

/// The slider beside a demo's steps.
#[component]
pub fn SessionSlider(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, true);
    use_touches(session);
    live_slider(session).unwrap_or_default()
}

/// Performs the touches that have had to wait. The component must render again at each event.
#[hook]
pub fn use_touches(session: &Rc<LiveSession>) {
    let session = Rc::clone(session);
    use_effect(move || session.perform_touch());
}

pub fn live_slider(session: &Rc<LiveSession>) -> Option<Html> {
    let slider = session.demo.live_slider.as_ref()?;
    let knob = session
        .state()
        .knob()
        .map(|position| SliderKnob { position, text: &slider.positions[position].label });
    let touched = Rc::clone(session);
    let on_slide = Callback::from(move |position| touched.touch(Touch::Slide(position)));
    Some(slider_input(&slider.label, slider.positions.len(), knob, &on_slide))
}
