//! The slider for a demo's main quantity. A slider with a step shows no value until the viewer uses it, because the
//! guided steps have values of their own. `live_slider` has the other kind, which loads only with a demo that has it.

use super::SessionProps;
use crate::components::lazy::{AppPart, PartProps, awaited};
use crate::session::{LiveSession, SessionCommand};
use crate::strings::session::guide as texts;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the slider, unless this guided step comes before the one that explains it. Steps count from 0.
pub fn slider_at(session: &Rc<LiveSession>, step: usize) -> Option<Html> {
    let from_step = match &session.demo.live_slider {
        Some(slider) => slider.from_step,
        None => session.demo.slider.first()?.from_step,
    };
    slider(session).filter(|_| step + 1 >= from_step || session.state().slider_position().is_some())
}

pub fn slider(session: &Rc<LiveSession>) -> Option<Html> {
    let session = Rc::clone(session);
    if session.demo.live_slider.is_some() {
        let props = PartProps::new(SessionProps { session });
        return Some(awaited(AppPart::SessionSlider, props, "demo-slider session-busy"));
    }
    let demo = Rc::clone(&session.demo);
    let knob = session
        .state()
        .slider_position()
        .map(|position| SliderKnob { position, text: &demo.slider[position].shows });
    let on_slide = Callback::from(move |position| session.send(SessionCommand::Slide(position)));
    Some(slider_input(&demo.slider.first()?.label, demo.slider.len(), knob, &on_slide))
}

#[derive(Clone, Copy)]
pub struct SliderKnob<'a> {
    pub position: usize,
    /// The value at that position.
    pub text: &'a str,
}

pub fn slider_input(
    label: &str,
    count: usize,
    knob: Option<SliderKnob<'_>>,
    on_slide: &Callback<usize>,
) -> Html {
    let index = knob.map_or(0, |knob| knob.position);
    let shown = AttrValue::from(knob.map_or(texts::TRY_SLIDER, |knob| knob.text).to_owned());
    let slide = on_slide
        .reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize);
    html! {
        <label class={classes!("demo-slider", knob.is_none().then_some("is-idle"))}>
            { label }
            // A click on the first position changes no value, but must start its run too.
            <input type="range" max={(count - 1).to_string()} value={index.to_string()}
                aria-valuetext={&shown} oninput={slide.reform(Event::from)} onclick={slide.reform(Event::from)} />
            <b class="numeric" aria-hidden="true">{ shown }</b>
        </label>
    }
}
