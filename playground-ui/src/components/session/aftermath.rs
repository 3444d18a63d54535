//! The caption of a presentation after the lecturer's own action. It follows what then happens, because a run can go on
//! for long without a key moment.

use super::SessionProps;
use crate::components::cluster::{latest_moment, timed_sentence};
use crate::components::protect_code;
use crate::describe::caption::caption;
use crate::hooks::{use_animator, use_session};
use crate::strings::presenter as texts;
use picture::{ClusterIndex, NodeLook, RunCursor};
use trace::{Time, Trace};
use yew::prelude::*;

/// A sentence names at most this many processes.
const NAMED_MAX: usize = 3;
/// The search for a change that can be told goes back this far.
const CHANGES_MAX: usize = 20;

#[derive(Clone, PartialEq)]
struct RunNews {
    cursor: RunCursor,
    text: String,
}

#[component]
pub fn Aftermath(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, false);
    let animator = &session.animator;
    let acted_at = session.state().actions_by_hand().last().map(|action| action.place.at).unwrap_or_default();
    let news = use_animator(animator, move |animator| {
        let moment = animator.playback().latest_moment().unwrap_or_default();
        let now = animator.cursor();
        animator.read(|trace, index| {
            let since = moment.max(RunCursor::at_time(trace, acted_at));
            let found =
                [latest_change(trace, index, since, now), latest_call(trace, index, moment, acted_at, now)];
            (moment, found.into_iter().flatten().max_by_key(|news| news.cursor))
        })
    });
    let (moment, news) = news;
    let is_quiet = session.state().has_fallen_quiet() && !animator.playback().has_ended();
    let before = animator.playback().moment_at(moment).filter(|_| moment.at >= acted_at);
    html! {
        <>
            if let Some(news) = news {
                if let Some(before) = before { <small class="slide-context">{ protect_code(&before.title) }{ " " }</small> }
                { timed_sentence(news.cursor.at, "", &news.text) }
            } else {
                { latest_moment(animator) }
            }
            if is_quiet { <strong>{ " " }{ texts::QUIET }</strong> }
            if !session.demo.steps.is_empty() { <small class="slide-context slide-way-back">{ " " }{ texts::WAY_BACK }</small> }
        </>
    }
}

fn latest_change(trace: &Trace, index: &ClusterIndex, since: RunCursor, now: RunCursor) -> Option<RunNews> {
    let next =
        |place: &RunCursor| index.next_change(trace, *place).filter(|next| place < next && *next <= now);
    let places = Vec::from_iter(std::iter::successors(Some(since), next));
    places.windows(2).rev().take(CHANGES_MAX).find_map(|pair| {
        let before = index.state(trace, pair[0].events);
        let after = index.state(trace, pair[1].events);
        let sentences = after.shown().zip(before.shown()).filter_map(|(process, earlier)| {
            let words = words_of(&process.look);
            (!words.is_empty() && words != words_of(&earlier.look))
                .then(|| texts::now_shows(&process.name, &words))
        });
        let text = Vec::from_iter(sentences.take(NAMED_MAX)).join(" ");
        (!text.is_empty()).then_some(RunNews { cursor: pair[1], text })
    })
}

/// Returns what the arena writes in and beside a process.
fn words_of(look: &NodeLook) -> String {
    let word = look.word.clone().or_else(|| look.role.clone());
    let label = Some(look.own.label.clone()).filter(|label| !label.is_empty());
    let value = label.or_else(|| look.badges.first().map(|badge| format!("{} {}", badge.name, badge.value)));
    Vec::from_iter([word, value].into_iter().flatten().filter(|text| !text.is_empty())).join(", ")
}

/// Returns the latest request or response of a client on the arena, unless it is older than the moment or the action.
fn latest_call(
    trace: &Trace,
    index: &ClusterIndex,
    moment: RunCursor,
    acted_at: Time,
    now: RunCursor,
) -> Option<RunNews> {
    let state = index.state(trace, now.events);
    let calls = state.shown().filter_map(|process| process.call);
    let event = calls.map(|call| call.returned.unwrap_or(call.invoked)).max()?;
    let is_new = event.index() >= moment.events && trace.events[event.index()].at >= acted_at;
    is_new
        .then(|| RunNews { cursor: RunCursor::after(trace, event.index() + 1), text: caption(trace, event) })
}
