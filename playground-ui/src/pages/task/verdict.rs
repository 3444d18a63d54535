//! Decides what the verdict says: an invitation before the first Run, then the failure or the pass.

use super::controller::TaskController;
use super::panes::Panes;
use crate::components::{EarlyEnd, NoticeLevel, TaskVerdict, VerdictLine, VerdictTone, early_end};
use crate::state::{LateResult, Reading, RunStatus, Standing, TaskAction, WorkbenchAction};
use crate::strings::task::verdict as texts;
use crate::strings::{common, standing};
use crate::supervisor::JobOutcome;
use yew::prelude::*;

impl Panes<'_> {
    pub fn verdict(&self) -> Html {
        let state = &self.controller.state;
        let mut verdict = self.verdict_of_run();
        if let Some(offer) = &state.offer {
            let label =
                if matches!(offer, LateResult::Run(_)) { texts::SHOW_NEW_RUN } else { texts::SHOW_FAILURE };
            let onclick = self.controller.on_action.reform(|_| TaskAction::AcceptOffer);
            verdict.buttons = html! { <button type="button" class="button" data-test="late-result" {onclick}>{ label }</button> };
        }
        let is_outdated = state.is_changed() && !state.is_running();
        html! {
            <>
                <VerdictLine {verdict} runs={state.runs.clone()} {is_outdated} is_of_part={self.is_verdict_of_part()}
                    is_solved={state.passed_run().is_some()}
                    on_results={self.arrange(WorkbenchAction::EnterReading(Reading::Results))} />
                { self.failure_text_dialog() }
            </>
        }
    }

    pub fn verdict_button(&self, label: &str, action: TaskAction) -> Html {
        let onclick = self.controller.on_action.reform(move |_| action.clone());
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    }

    pub fn details_button(&self) -> Html {
        self.verdict_button(
            texts::DETAILS,
            TaskAction::Workbench(WorkbenchAction::EnterReading(Reading::Results)),
        )
    }

    fn verdict_of_run(&self) -> TaskVerdict {
        let runs = self.controller.state.active_runs();
        match &runs.status {
            _ if runs.is_slow => TaskVerdict::new(VerdictTone::Open, "", texts::SLOW)
                .with_button(self.verdict_button(texts::WAIT, TaskAction::KeepWaiting)),
            RunStatus::Requested => TaskVerdict::new(VerdictTone::Neutral, texts::LOADING, ""),
            RunStatus::Running { .. } => TaskVerdict::new(VerdictTone::Neutral, texts::RUNNING, ""),
            RunStatus::Finished { outcome, .. } if let Some(end) = early_end(outcome) => {
                self.ended_early(outcome, end)
            }
            _ if let Some(verdict) = self.load_error().or_else(|| self.part_verdict()) => verdict,
            _ if let Some(verdict) = self.failure() => verdict,
            RunStatus::Finished { passed: true, .. } => self.pass(),
            _ if Standing::of_whole(&self.controller.stages) == Standing::OpenBug => self.open_bug(),
            _ => TaskVerdict::new(VerdictTone::Neutral, texts::INVITATION, ""),
        }
    }

    fn ended_early(&self, outcome: &JobOutcome, EarlyEnd { level, title, advice }: EarlyEnd) -> TaskVerdict {
        let tone = if level == NoticeLevel::Error { VerdictTone::Failed } else { VerdictTone::Open };
        let button = match outcome {
            JobOutcome::Outdated => {
                html! { <button type="button" class="button" onclick={|_| crate::address::reload()}>{ common::RELOAD }</button> }
            }
            JobOutcome::InternalError(_) => self.details_button(),
            _ => Html::default(),
        };
        TaskVerdict::new(tone, title, advice).with_button(button)
    }

    fn open_bug(&self) -> TaskVerdict {
        let TaskController { state, stages, .. } = self.controller;
        let first = stages.iter().position(|stage| *stage == Standing::OpenBug).map(|index| index + 1);
        let link = first.filter(|first| state.stage.is_some_and(|shown| shown != *first)).map(|number| {
            html! { <a class="button" href={format!("#/{}", tracks::stage_id(&self.task.id, number))}>{ standing::stage_of_bug(number) }</a> }
        });
        TaskVerdict::new(VerdictTone::Open, texts::OPEN_BUG, standing::BUG_ADVICE)
            .with_button(link.unwrap_or_default())
    }
}
