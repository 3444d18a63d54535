//! The controls of the clock: play, step, a slider through time with the key moments, and the speed.

use super::AnimatorProps;
use crate::animator::{Animator, MomentTone};
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::{InMenu, MenuGroup};
use crate::hooks::use_animator;
use crate::strings::cluster as texts;
use picture::{RunCursor, SLOWDOWNS, TimeRange, TimeScale};
use std::collections::BTreeSet;
use trace::Time;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const SLIDER_STEPS: u64 = 1_000;

#[component]
pub fn TransportBar(props: &AnimatorProps) -> Html {
    let animator = &props.animator;
    let (icon, label) =
        use_animator(animator, |animator| match (animator.is_playing(), animator.playback().has_ended()) {
            (true, _) => (IconKind::Pause, texts::PAUSE),
            (false, true) => (IconKind::Reset, texts::REPLAY),
            (false, false) => (IconKind::Play, texts::PLAY),
        });
    let button = |class: &'static str, icon: IconKind, label: &'static str, action: fn(&Animator)| {
        html! {
            <button type="button" class={classes!("button", "is-square", class)} aria-label={label} title={label}
                onclick={animator.callback(move |animator, _| action(animator))}><Icon {icon} /></button>
        }
    };
    html! {
        <div class="transport">
            { button("is-primary", icon, label, Animator::toggle) }
            { button("is-quiet", IconKind::StepBack, texts::STEP_BACK, |animator| animator.step(false)) }
            { button("is-quiet", IconKind::StepForward, texts::STEP_FORWARD, |animator| animator.step(true)) }
            <Scrubber animator={animator.clone()} />
            <InMenu group={MenuGroup::Run}><SpeedSelect animator={animator.clone()} /></InMenu>
        </div>
    }
}

/// Some scenarios take no simulated time. Their slider moves through the events instead.
fn slider_position(animator: &Animator, scale: &TimeScale, cursor: RunCursor) -> u64 {
    let playback = animator.playback();
    match playback.slider_end() {
        Time::ZERO => cursor.events as u64 * SLIDER_STEPS / playback.trace().events.len().max(1) as u64,
        end => (scale.position(cursor.at) * SLIDER_STEPS as f64 / scale.position(end)) as u64,
    }
}

fn seek_position(animator: &Animator, scale: &TimeScale, position: u64) {
    let end = animator.playback().slider_end();
    if end == Time::ZERO {
        let events = animator.read(|trace, _| trace.events.len() as u64 * position / SLIDER_STEPS);
        animator.seek_cursor(RunCursor { at: end, events: events as usize }, true);
    } else {
        animator.seek(scale.time_at(scale.position(end) * position as f64 / SLIDER_STEPS as f64));
    }
}

fn percent(position: u64) -> String {
    format!("{}%", position as f64 * 100.0 / SLIDER_STEPS as f64)
}

struct SliderScale {
    scale: TimeScale,
    /// Keeps the scale as it is during a drag.
    hold: Callback<bool>,
}

#[hook]
fn use_scale(animator: &Animator) -> SliderScale {
    let current = use_animator(animator, |animator| animator.playback().scale);
    let held = use_state_eq(|| None);
    SliderScale {
        scale: held.unwrap_or(current),
        hold: Callback::from(move |is_held: bool| held.set(is_held.then_some(current))),
    }
}

#[component]
fn Scrubber(props: &AnimatorProps) -> Html {
    let animator = &props.animator;
    let SliderScale { scale, hold } = use_scale(animator);
    let (position, ms) = use_animator(animator, move |animator| {
        let cursor = animator.cursor();
        (slider_position(animator, &scale, cursor), cursor.at.as_ms())
    });
    let on_input = animator.callback(move |animator, event: InputEvent| {
        let position = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u64;
        seek_position(animator, &scale, position);
        if animator.is_playing() {
            animator.pause();
        }
    });
    let time = Time::from_ms(ms).label();
    html! {
        <>
            <div class="scrubber"><div class="self-contained">
                <svg aria-hidden="true">
                    <rect class="scrubber-track" y="14" width="100%" height="4" rx="2" />
                    <rect class="scrubber-past" y="14" width={percent(position)} height="4" rx="2" />
                    <SliderMarks animator={animator.clone()} {scale} />
                </svg>
                <input class="scrubber-input" type="range" max={SLIDER_STEPS.to_string()} value={position.to_string()}
                    aria-label={texts::TIME} aria-valuetext={time.clone()} oninput={on_input}
                    onpointerdown={hold.reform(|_| true)} onpointerup={hold.reform(|_| false)}
                    onpointercancel={hold.reform(|_| false)} onblur={hold.reform(|_| false)}
                    onchange={animator.callback(|animator, _| animator.pause())} />
            </div></div>
            <span class="transport-time numeric" data-test="clock" data-ms={ms.to_string()}>
                <span class="self-contained">{ time }</span>
            </span>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SliderMarksProps {
    animator: Animator,
    scale: TimeScale,
}

/// The clock doesn't render this again.
#[component]
fn SliderMarks(SliderMarksProps { animator, scale }: &SliderMarksProps) -> Html {
    use_animator(animator, |animator| animator.playback().revision);
    let edges = |range: TimeRange| {
        [range.from, range.to]
            .map(|at| slider_position(animator, scale, RunCursor { at, events: 0 }).min(SLIDER_STEPS))
    };
    let fold = |[from, to]: [u64; 2]| {
        html! { <line class="scrubber-fold" x1={percent(from)} x2={percent(to)} y1="16" y2="16" /> }
    };
    html! {
        <>
            <g>{ for scale.folds().map(edges).map(fold) }</g>
            if let Some([from, to]) = scale.magnified().map(edges) {
                <rect class="scrubber-magnified" x={percent(from)} y="8" width={percent(to - from)} height="16" rx="4" />
            }
            { moment_marks(animator, scale) }
        </>
    }
}

fn moment_marks(animator: &Animator, scale: &TimeScale) -> Html {
    let playback = animator.playback();
    let marks: BTreeSet<_> = playback
        .moment_marks()
        .filter(|mark| mark.cursor.at <= playback.slider_end())
        .map(|mark| (mark.tone, slider_position(animator, scale, mark.cursor)))
        .collect();
    let mark = |(tone, position): (MomentTone, u64)| {
        let (y1, y2) = if tone == MomentTone::Failure { ("5", "27") } else { ("11", "21") };
        html! { <line class={tone.class()} x1={percent(position)} x2={percent(position)} {y1} {y2} /> }
    };
    html! { <g>{ for marks.into_iter().map(mark) }</g> }
}

#[component]
fn SpeedSelect(props: &AnimatorProps) -> Html {
    let current = use_animator(&props.animator, Animator::slowdown);
    let node = use_node_ref();
    // Once the viewer has chosen an option, browsers ignore the attribute `selected`.
    use_effect_with((node.clone(), current), |(node, current)| {
        if let Some(select) = node.cast::<HtmlSelectElement>() {
            select.set_value(&current.to_string());
        }
    });
    let on_change = props.animator.callback(|animator, event: Event| {
        if let Ok(slowdown) = event.target_unchecked_into::<HtmlSelectElement>().value().parse() {
            animator.set_slowdown(slowdown);
        }
    });
    let mut factors = SLOWDOWNS.to_vec();
    if let Err(index) = factors.binary_search(&current) {
        factors.insert(index, current);
    }
    let option =
        |factor: u32| html! { <option value={factor.to_string()}>{ texts::slowdown(factor) }</option> };
    html! {
        <select ref={node} class="field" aria-label={texts::SPEED} onchange={on_change}>
            { for factors.into_iter().map(option) }
        </select>
    }
}
