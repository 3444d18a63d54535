//! A demo as a part of another page, with the still pictures that its cluster produces.
//!
//! Each frame of a picture is a paused live session.

use super::demo::loading;
use crate::address::{Link, Route};
use crate::components::{ClusterStill, SessionView, load_failure, render_code_spans};
use crate::hooks::{FetchState, Fetched, use_demo, use_new_session, use_session};
use crate::session::{LiveSession, SessionOptions, StepMode};
use crate::strings::session::demos;
use crate::strings::track;
use std::rc::Rc;
use tracks::demo::{Demo, DemoPicture};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct InlineDemoProps {
    pub slug: AttrValue,
}

#[component]
pub fn InlineDemo(InlineDemoProps { slug }: &InlineDemoProps) -> Html {
    let Fetched { state: demo, retry } = use_demo(slug);
    let title = demo.ready().map(|demo| format!("{}. ", demo.card.title));
    let session = use_new_session(
        demo.ready(),
        SessionOptions { step_mode: StepMode::Off, ..SessionOptions::default() },
    );
    let content = match (session, demo) {
        (Some(session), _) => {
            html! { <SessionView {session} route={Route::demo(slug)} has_start_button=true /> }
        }
        (_, FetchState::Failed(reason)) => load_failure(demos::FAILED, &reason, &retry),
        (_, FetchState::NotFound) => return Html::default(),
        _ => loading(),
    };
    html! {
        <div>
            <div class="front-demo">{ content }</div>
            <p class="front-links">
                <span>{ title }<Link to={Route::demo(slug)}>{ demos::TOUR }</Link></span>
                <Link to={Route::Demos}>{ demos::ALL }</Link>
            </p>
        </div>
    }
}

/// The [`InlineDemo`] on the same page reports a failed download.
#[component]
pub fn DemoPictures(InlineDemoProps { slug }: &InlineDemoProps) -> Html {
    let demo = use_demo(slug).state;
    let Some(demo) = demo.ready() else { return Html::default() };
    let section = |picture: &DemoPicture| {
        let demo = Rc::new(demo.for_picture(picture));
        html! {
            <section class="picture" data-test="picture">
                <h2>{ &picture.title }</h2>
                <ol>{ for (0..picture.frames.len()).map(|index| html! { <PictureFrame demo={&demo} {index} /> }) }</ol>
            </section>
        }
    };
    demo.pictures.iter().map(section).collect()
}

#[derive(Properties, PartialEq)]
struct PictureFrameProps {
    demo: Rc<Demo>,
    index: usize,
}

#[component]
fn PictureFrame(PictureFrameProps { demo, index }: &PictureFrameProps) -> Html {
    let options = SessionOptions { step: index + 1, step_mode: StepMode::Off, ..SessionOptions::default() };
    let session = use_new_session(Some(Rc::clone(demo)), options);
    html! { if let Some(session) = session { <FrameFigure {session} heading={demo.steps[*index].text.clone()} /> } }
}

#[derive(Properties, PartialEq)]
struct FrameFigureProps {
    session: Rc<LiveSession>,
    heading: AttrValue,
}

#[component]
fn FrameFigure(FrameFigureProps { session, heading }: &FrameFigureProps) -> Html {
    use_session(session, false);
    let state = session.state();
    let result = state.last_result();
    let failure = state.worker.failure.as_ref().map(|_| track::PICTURE_FAILED);
    html! {
        <li>
            <figure data-drawn={result.is_some().to_string()}>
                <ClusterStill animator={session.animator.clone()} label={heading} />
                <figcaption><strong>{ heading }</strong>{ " " }{ result.or(failure).map(render_code_spans) }</figcaption>
            </figure>
        </li>
    }
}
