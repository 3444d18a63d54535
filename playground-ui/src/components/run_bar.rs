//! The toolbar with Run, Stop and the seed, which is always visible.

use super::icon::{Icon, IconKind};
use super::node_programs::NodeProgramsSelect;
use crate::hooks::TaskController;
use crate::pages::task::{RunStatus, ScenarioStatus, TaskAction};
use crate::strings::task::run as say;
use crate::supervisor::JobOutcome;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RunBarProps {
    pub controller: TaskController,
    /// The prebuilt modules that nodes can run.
    pub modules: Vec<String>,
}

#[derive(Properties, PartialEq)]
struct PartProps {
    controller: TaskController,
}

/// The buttons use `aria-disabled` instead of `disabled`, so that they keep the keyboard focus.
#[component]
pub fn RunBar(props: &RunBarProps) -> Html {
    let TaskController { state, run, stop, .. } = &props.controller;
    let busy = state.runs.is_busy();
    let can_run = state.seed().is_some();
    html! {
        <div class="run-bar" data-test="run-bar" data-busy={busy.to_string()}>
            <button key="run" type="button" class="button is-primary is-big" data-test="run-button" title={say::RUN_TITLE}
                aria-disabled={(busy || !can_run).to_string()} onclick={run.reform(|_: MouseEvent| ())}>
                <Icon icon={IconKind::Play} /><span>{ say::RUN }</span>
            </button>
            <button key="stop" type="button" class="button is-stop is-big" data-test="stop-button" title={say::STOP_TITLE}
                aria-disabled={(!busy).to_string()} onclick={stop.reform(|_: MouseEvent| ())}>
                <Icon icon={IconKind::Stop} /><span>{ say::STOP }</span>
            </button>
            <NodeProgramsSelect key="company" modules={props.modules.clone()} controller={props.controller.clone()} />
            <SeedField key="seed" controller={props.controller.clone()} />
            <RunProgress key="meter" controller={props.controller.clone()} />
        </div>
    }
}

#[component]
fn SeedField(props: &PartProps) -> Html {
    let state = &props.controller.state;
    let is_invalid = state.seed().is_none();
    let dispatch = state.dispatcher();
    let on_input = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: InputEvent| {
            dispatch.dispatch(TaskAction::SetSeed(event.target_unchecked_into::<HtmlInputElement>().value()));
        })
    };
    let on_key_down = {
        let run = props.controller.run.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                run.emit(());
            }
        })
    };
    let on_randomize = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(TaskAction::SetSeed(random_seed().to_string())))
    };
    let last_seed = state.runs.config.as_ref().map(|config| config.seed);
    let restorable = last_seed.filter(|seed| Some(*seed) != state.seed());
    let on_restore = Callback::from(move |_: MouseEvent| {
        if let Some(seed) = last_seed {
            dispatch.dispatch(TaskAction::SetSeed(seed.to_string()));
        }
    });
    html! {
        <div class="seed">
            <label for="seed" title={say::SEED_TITLE}>{ say::SEED }</label>
            <input id="seed" type="text" inputmode="numeric" autocomplete="off" class="field" data-test="seed-input"
                aria-invalid={is_invalid.to_string()} aria-describedby={is_invalid.then_some("seed-wrong")}
                value={state.seed_text.clone()} oninput={on_input} onkeydown={on_key_down} />
            <button type="button" class="button is-quiet is-square" data-test="new-seed" aria-label={say::NEW_SEED}
                title={say::NEW_SEED} onclick={on_randomize}><Icon icon={IconKind::Random} /></button>
            <button type="button" class="button is-quiet is-square" data-test="same-seed" aria-label={say::LAST_SEED}
                title={say::LAST_SEED} disabled={restorable.is_none()} onclick={on_restore}><Icon icon={IconKind::Repeat} /></button>
            if is_invalid {
                <span id="seed-wrong" class="seed-wrong" role="alert">{ say::SEED_INVALID }</span>
            }
        </div>
    }
}

/// Returns at most six digits, so that seeds are easy to share but rarely repeat.
fn random_seed() -> u64 {
    let mut bytes = [0_u8; 4];
    let crypto = web_sys::window().and_then(|window| window.crypto().ok());
    let is_filled = crypto.is_some_and(|crypto| crypto.get_random_values_with_u8_array(&mut bytes).is_ok());
    if is_filled {
        u64::from(u32::from_le_bytes(bytes) % 1_000_000)
    } else {
        js_sys::Date::now() as u64 % 1_000_000
    }
}

#[component]
fn RunProgress(props: &PartProps) -> Html {
    let runs = &props.controller.state.runs;
    let changed = props.controller.state.is_changed();
    let (class, message) = match &runs.status {
        RunStatus::Idle => ("meter", say::IDLE.to_owned()),
        RunStatus::Requested => ("meter is-busy", say::LOADING.to_owned()),
        RunStatus::Running { done, total } => ("meter is-busy", say::progress(*done, *total)),
        RunStatus::Finished { .. } if changed => ("meter", say::CHANGED.to_owned()),
        RunStatus::Finished { outcome: JobOutcome::Completed, passed: true } => {
            ("meter is-passed", say::PASSED.to_owned())
        }
        RunStatus::Finished { .. } => {
            match runs.count(ScenarioStatus::Failed) + runs.count(ScenarioStatus::Unknown) {
                0 => ("meter", String::new()),
                count => ("meter is-failed", say::failed(count)),
            }
        }
    };
    let (done, total) = match runs.status {
        RunStatus::Running { done, total } => (done, total.max(1)),
        RunStatus::Idle | RunStatus::Requested | RunStatus::Finished { .. } => (0, 1),
    };
    html! {
        <div {class} data-test="meter">
            <span>{ message }</span>
            <progress value={done.to_string()} max={total.to_string()} hidden={!runs.is_busy()} aria-label={say::RUN} />
        </div>
    }
}
