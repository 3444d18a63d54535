//! Draws two sessions side by side, under one caption and one clock.

use super::SessionProps;
use crate::components::cluster::{ClusterPick, ClusterScene, ClusterViewProps, use_is_tight};
use crate::hooks::{use_animator, use_clock, use_scene_effect, use_session};
use crate::session::LiveSession;
use crate::strings::live_run as texts;
use picture::ClusterTarget;
use std::rc::Rc;
use yew::prelude::*;

/// A second session that follows the first one. Only pages with pairs name [`ScenePair`], so the others don't download it.
#[derive(Clone, PartialEq)]
pub struct BesideRun {
    pub session: Rc<LiveSession>,
    pub scene: Callback<ClusterViewProps, Html>,
}

#[derive(Properties, PartialEq)]
pub struct ScenePairProps {
    pub sessions: [Rc<LiveSession>; 2],
    /// The cluster view of the first session.
    pub cluster: ClusterViewProps,
}

#[component]
pub fn ScenePair(ScenePairProps { sessions, cluster }: &ScenePairProps) -> Html {
    let [first, second] = sessions;
    let node = use_node_ref();
    let difference = use_state_eq(|| None);
    use_session(first, false);
    use_session(second, false);
    use_clock(&second.animator, &node);
    use_pictures_alone(sessions, cluster.is_projected);
    use_scene_effect(sessions.clone(), |[first, second]| second.mirror(first));
    let pair = sessions.clone();
    let set_difference = difference.setter();
    use_effect_with((first.revision(), second.revision()), move |_| {
        set_difference.set(pair[0].compare_with(&pair[1]))
    });
    let cursor = difference.as_ref().map(|found| found.cursor);
    let is_at_difference = use_animator(&first.animator, move |animator| Some(animator.cursor()) == cursor);
    let side = |index: usize| {
        let animator = sessions[index].animator.clone();
        let offer = sessions[index].state().offer().cloned();
        let preview = offer.and_then(|offer| offer.preview).filter(|_| cluster.preview.is_some());
        let beside = Some(sessions[1 - index].animator.clone());
        let mut cluster = ClusterViewProps { animator, preview, beside, ..cluster.clone() };
        let differing = difference.as_ref().filter(|_| is_at_difference).map(|found| found.process);
        cluster.marked.extend(differing.map(ClusterTarget::Process));
        if index == 1 {
            cluster.marked.retain(|target| !matches!(target, ClusterTarget::Message(_)));
            let first = Rc::clone(first);
            cluster.on_pick =
                cluster.on_pick.map(|on_pick| on_pick.reform(move |pick| same_pick(&first, pick)));
        }
        html! { <section data-test="side"><SideTitle session={&sessions[index]} /><ClusterScene ..cluster /></section> }
    };
    html! { <div ref={node} class="scene-pair">{ side(0) }{ side(1) }<SharedClock sessions={sessions.clone()} /></div> }
}

/// On a phone, on a projector and in an article, two runs have room for either their pictures or their clusters.
#[hook]
fn use_pictures_alone(sessions: &[Rc<LiveSession>; 2], is_projected: bool) {
    let is_tight = use_is_tight() || is_projected;
    let is_alone = is_tight && sessions.iter().all(|session| session.animator.has_picture_box());
    use_scene_effect((is_alone, sessions.clone()), |(is_alone, sessions)| {
        sessions.iter().for_each(|session| session.animator.set_picture_alone(*is_alone));
    });
}

/// Actions name the messages of the first run. The pointer's position belongs to the other arena, so it is left out.
fn same_pick(first: &LiveSession, pick: ClusterPick) -> ClusterPick {
    let target = pick.target.map(|target| {
        let ClusterTarget::Message(own) = target else { return target };
        let mut flights = first.animator.in_flight().into_iter();
        let same = flights
            .find(|flight| (flight.message(), flight.from, flight.to) == (own.message(), own.from, own.to));
        same.map_or(ClusterTarget::Link(own.from, own.to), ClusterTarget::Message)
    });
    ClusterPick { target, x: 0.0, y: 0.0 }
}

#[derive(Properties, PartialEq)]
struct SharedClockProps {
    sessions: [Rc<LiveSession>; 2],
}

/// This renders in every frame, so it is a component of its own.
#[component]
fn SharedClock(SharedClockProps { sessions }: &SharedClockProps) -> Html {
    let [first, second] = sessions.clone();
    use_session(&first, false);
    use_session(&second, false);
    use_animator(&first.animator, |animator| (animator.playback().playhead, animator.playback().revision));
    use_effect(move || second.mirror(&first));
    Html::default()
}

#[component]
pub fn SideTitle(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, true);
    let state = session.state();
    let is_at_end = session.animator.cursor().events == state.run.trace.events.len();
    // The steps of a demo tell the failure themselves, and its title must not answer their questions.
    let is_directed = state.judged.as_ref().is_some_and(|judged| judged.is_directed);
    let has_failed = session.animator.failure().is_some() && (is_at_end || !is_directed);
    let notes = [
        (has_failed, texts::WENT_WRONG),
        (state.worker.failure.is_some() || (is_at_end && state.run.end.is_some()), texts::STOPPED),
        (is_at_end && state.shows_report() && !is_directed, texts::ENDED),
        (state.run.skipped().any(|action| action.place <= state.place()), texts::SKIPPED),
    ];
    let note = notes.into_iter().find_map(|(applies, note)| applies.then_some(note));
    // Only the first side has the steps.
    let place = texts::PLACES[usize::from(session.demo.steps.is_empty())];
    let names_places = is_directed && session.demo.cast.sides.is_empty();
    html! {
        <p class={classes!("side-title", has_failed.then_some("has-failed"))}>
            <b>{ session.heading() }</b>
            if names_places { <span class="side-place">{ place }</span> }
            if let Some(note) = note { <span>{ note }</span> }
        </p>
    }
}
