//! The hunt in the results: its progress after a Run that passes, and the notice about a find.

use super::ToolContext;
use crate::components::{Icon, IconKind};
use crate::state::{HuntAction, HuntPhase, HuntState, RunConfig, RunResults};
use crate::strings::failures::{hunt as texts, invariant};
use worker_api::failure::HuntReport;
use yew::prelude::*;

/// Only the phase is announced, because the progress changes every second.
pub fn hunt_progress(
    hunt: &HuntState,
    has_open_bug: bool,
    config: &RunConfig,
    context: &ToolContext,
    on_action: &Callback<HuntAction>,
) -> Html {
    let total = hunt.whole();
    let purpose = if has_open_bug { texts::CHECKING } else { texts::RUNNING };
    let (status, button) = match &hunt.phase {
        HuntPhase::Idle => return Html::default(),
        HuntPhase::Broken(problem) => {
            return html! { <><p>{ texts::BROKEN }</p>{ context.problem(Some(problem), config.seed) }</> };
        }
        HuntPhase::Running => (purpose.into(), Some((texts::STOP, HuntAction::Stop))),
        HuntPhase::Stopped if context.edited_since(config).is_some() => (texts::EDITED.into(), None),
        HuntPhase::Stopped => (texts::STOPPED.into(), Some((texts::RESUME, HuntAction::Resume))),
        HuntPhase::Ended => (result(hunt), None),
    };
    html! {
        <div class="hunt" data-test="hunt">
            <p role="status">{ status }</p>
            if let Some((label, action)) = button {
                <p class="tool-row">
                    <button type="button" class="button is-small" onclick={on_action.reform(move |_| action.clone())}>{ label }</button>
                    <progress value={total.events.to_string()} max={hunt.whole_budget().to_string()} aria-label={texts::PROGRESS} />
                    <span class="numeric">{ texts::runs(total.runs) }</span>
                </p>
            }
        </div>
    }
}

fn result(hunt: &HuntState) -> Html {
    if let Some(unclear) = hunt.rechecked().find(|total| !total.closes_bug()) {
        return unclear.recheck_summary().into();
    }
    let rechecks = hunt.rechecked().map(|total| format!(" {}", total.recheck_summary()));
    match hunt.runs.total.summary() {
        Ok(summary) => {
            html! { <><Icon icon={IconKind::Shield} /><span><strong>{ texts::NOTHING }</strong>{ " " }{ summary }{ for rechecks }</span></> }
        }
        Err(problem) => problem.into(),
    }
}

/// If the hunt has no find, then Run has repeated an earlier one.
pub fn find_notice(runs: &RunResults, total: &HuntReport) -> Html {
    let text = match runs.find() {
        Some(_) if total.find.is_some() => texts::found(total.runs),
        Some(_) => texts::FAILS_AGAIN.to_owned(),
        None if runs.run_with_broken_invariant().is_some() => invariant::KEEPS_PASS.to_owned(),
        None => return Html::default(),
    };
    html! { <p class="hunt-find" role="alert" data-test="hunt-find">{ text }</p> }
}
