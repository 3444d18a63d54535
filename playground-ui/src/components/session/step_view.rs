//! Decides when a session shows one view at a time, and gives the scene the view of the open step.

use crate::animator::Animator;
use crate::components::cluster::{WIDE, named_view};
use crate::hooks::{use_animator, use_media_query, use_scene_effect};
use crate::session::LiveSession;
use picture::{StepSubject, StepView};
use std::rc::Rc;
use trace::Value;
use yew::prelude::*;

/// Everything that the choice of a view depends on.
#[derive(Clone, PartialEq)]
struct ViewCause {
    /// This is `None` for the slider's step.
    step: Option<usize>,
    /// The view is chosen with the picture after this many events.
    events: usize,
    /// For a task's run, this and the next field arrive later than the run.
    picture_version: usize,
    is_picture_first: bool,
}

#[hook]
pub fn use_step_view(session: &Rc<LiveSession>, is_pair: bool, is_presenting: bool) {
    // A still has the step's view for narrow frames, beside its scenes for wide ones.
    let is_narrow = !use_media_query(WIDE);
    let has_steps = is_pair || !session.demo.steps.is_empty();
    let is_on = is_narrow && has_steps && !is_presenting && named_view().is_none();
    let kept = use_mut_ref(|| cause_at(&session.animator, Some(0), 0));
    if let Some(cause) = is_on.then(|| view_cause(session)).flatten() {
        kept.replace(cause);
    }
    let cause = kept.borrow().clone();
    let ViewCause { step, events, .. } = cause;
    use_animator(&session.animator, move |animator| is_on.then(|| cause_at(animator, step, events)));
    let view = use_memo((cause, is_on), |(cause, _)| is_on.then(|| choose(session, cause, is_pair)));
    // The reader's own choice lasts until this effect runs again.
    use_scene_effect((Rc::clone(session), step, view), |(session, _, view)| {
        session.animator.set_step_view(Option::clone(view));
    });
}

/// Returns `None` if the view must stay, as it does while the reader experiments, and after the last step.
fn view_cause(session: &LiveSession) -> Option<ViewCause> {
    let state = session.state();
    let events = state.known_place_of_step()?.event_count(&state.run.trace);
    Some(cause_at(&session.animator, state.open_step().filter(|_| state.slider_position().is_none()), events))
}

fn cause_at(animator: &Animator, step: Option<usize>, events: usize) -> ViewCause {
    let picture_version = animator.read(|_, index| index.picture_version(events));
    ViewCause { step, events, picture_version, is_picture_first: animator.is_picture_first() }
}

fn choose(session: &LiveSession, cause: &ViewCause, is_pair: bool) -> StepView {
    let demo = &session.demo;
    let step = match cause.step {
        Some(index) => demo.steps.get(index),
        None => demo.slider.first().map(|position| &position.step),
    };
    let words = step.map(|step| {
        format!("{} {} {}", step.text, step.question.as_deref().unwrap_or_default(), step.result)
    });
    session.animator.read(|trace, index| {
        let data = index.picture(trace, cause.events.min(trace.events.len())).unwrap_or(Value::Null);
        let subject = StepSubject { words: &words.unwrap_or_default(), data: &data, is_pair };
        StepView::choose(trace, index.cast(), &subject)
    })
}
