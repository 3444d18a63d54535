//! The run's place, which has the picture, its caption and its player, or else the task's poster.

use super::controller::TaskController;
use super::panes::Panes;
use crate::components::{InMenu, MenuGroup, RunView, debug_button, run_at_rest};
use crate::state::{Column, TaskAction};
use crate::strings::task::figure;
use worker_api::failure::RunPlan;
use yew::prelude::*;

impl Panes<'_> {
    pub fn run_pane(&self) -> Html {
        let TaskController { state, on_action, on_view_action, inspect, source, .. } = self.controller;
        let has_seed = !matches!(state.shown_plan(), Some(RunPlan::Moves { .. }));
        let origin = state
            .shown_figure()
            .map(|shown| if shown.is_starter { figure::OF_STARTER } else { figure::OF_SOLUTION });
        let tools = html! {
            <>
                if state.can_debug() {
                    <InMenu group={MenuGroup::Run}>{ debug_button(state.debugger.is_open, &on_action.reform(TaskAction::Debugger)) }</InMenu>
                }
                { self.larger_button(Column::Run) }
            </>
        };
        let on_inspect =
            state.shown_run().filter(|(config, _)| !config.is_external()).map(|_| inspect.clone());
        // The lesson says what to look for in the starter's run. In a case, the starter is the program with the bug.
        let is_starter =
            state.shown_run().is_some_and(|(config, _)| config.program.trim() == self.task.starter.trim());
        let has_evidence = origin.is_none() && (!is_starter || self.task.case.is_some());
        html! {
            <div class="pane run-pane">
                if state.run_view.run.is_some() {
                    <RunView run_view={state.run_view.clone()} {has_seed} on_action={on_view_action} {on_inspect} {origin} {has_evidence}
                        source={source.clone()} told_failure={self.told_failure()} {tools} on_pass={on_action.reform(TaskAction::TellPass)} />
                } else {
                    { run_at_rest(self.task, state.runs.is_busy(), self.larger_button(Column::Run)) }
                }
            </div>
        }
    }
}
