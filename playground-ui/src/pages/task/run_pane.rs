//! The run's place, which has the picture, its caption and its animator, or else the task's poster.

use super::controller::TaskController;
use super::panes::Panes;
use crate::components::{InMenu, MenuGroup, RunAtRest, RunView, debug_button};
use crate::state::{Column, RunKind, TaskAction};
use crate::strings::task::{figure, parts};
use worker_api::failure::RunPlan;
use yew::prelude::*;

impl Panes<'_> {
    fn run_at_rest(&self) -> RunAtRest<'_> {
        let state = &self.controller.state;
        let poster = RunAtRest::of(self.task, state.is_running());
        match state.parts() {
            Some(guide) => self.run_at_rest_of_part(guide, poster),
            None => poster,
        }
    }

    /// The marks of a picture's latest change could give the answer.
    fn is_asking(&self) -> bool {
        let state = &self.controller.state;
        let is_coming = state.run_view.run.is_none()
            && state.parts().is_some_and(|guide| guide.is_asking(guide.place.open));
        is_coming || state.is_run_held()
    }

    /// In parts, the learner's runs alternate with ours, so both are labelled.
    fn origin(&self) -> Option<&'static str> {
        let state = &self.controller.state;
        let config = state.shown_run()?.config;
        let is_own = config.kind == RunKind::Goal || config.is_unassisted();
        match state.shown_figure() {
            _ if state.shows_our_try() => Some(parts::OUR_TRY),
            Some(shown) => Some(if shown.is_starter { figure::OF_STARTER } else { figure::OF_SOLUTION }),
            None => (is_own && state.parts().is_some()).then_some(parts::OWN_CODE),
        }
    }

    pub fn run_pane(&self) -> Html {
        let TaskController { state, on_action, on_view_action, inspect, source, .. } = self.controller;
        let has_seed = !matches!(state.shown_plan(), Some(RunPlan::Moves { .. }));
        let tools = html! {
            <>
                if state.can_debug() {
                    <InMenu group={MenuGroup::Run}>{ debug_button(state.debugger.is_open, &on_action.reform(TaskAction::Debugger)) }</InMenu>
                }
                { self.larger_button(Column::Run) }
            </>
        };
        let on_inspect = state.shown_run().filter(|run| !run.config.is_external()).map(|_| inspect.clone());
        // The lesson says what to look for in the starter's run. In a case, the starter is the program with the bug.
        let is_starter =
            state.shown_run().is_some_and(|run| run.config.program.trim() == self.task.starter.trim());
        // The picture of a question keeps its size when the answer plays.
        let is_own = state.shown_figure().is_none() && state.run_view.pause.is_none();
        let has_evidence = is_own && (!is_starter || self.task.case.is_some());
        html! {
            <div class="pane run-pane" data-asking={self.is_asking().then_some("")}>
                if state.run_view.run.is_some() {
                    <RunView run_view={state.run_view.clone()} {has_seed} on_action={on_view_action} {on_inspect} origin={self.origin()} {has_evidence}
                        source={source.clone()} told_failure={self.told_failure()} {tools} on_pass={on_action.reform(TaskAction::TellPass)} />
                } else {
                    { self.run_at_rest().view(self.larger_button(Column::Run)) }
                }
            </div>
        }
    }
}
