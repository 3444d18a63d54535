//! The tabs of the left column that are about a run: the results, the output, the story and the debugger.

use super::controller::TaskController;
use super::figures::ProjectFiguresProps;
use super::panes::Panes;
use crate::address::Route;
use crate::components::lazy::{lazy, quietly};
use crate::components::{
    DebuggerProps, FocusPaneProps, IconKind, OutputProps, Results, SearchListProps, ToolContext,
    hunt_progress, icon_button,
};
use crate::pages::AppPart;
use crate::state::{
    DebuggerAction, FailureAction, FailureFocus, Reading, RunKind, RunStatus, SharedReport, Standing,
    TaskAction, WorkbenchAction,
};
use crate::strings::debugger;
use crate::strings::failures::search;
use crate::strings::task::{output, results};
use worker_api::Submission;
use yew::prelude::*;

impl Panes<'_> {
    /// A hidden tab stays in the page, so that it keeps its place and its jobs.
    pub fn run_texts(&self) -> Html {
        let TaskController { state, on_action, .. } = self.controller;
        let is_hidden = |reading| reading != state.workbench.reading;
        let results = html! { <>{ self.scenarios() }{ self.rare_failures().unwrap_or_default() }</> };
        html! {
            <>
                <section class="reading results" aria-label={results::TITLE} hidden={is_hidden(Reading::Results)}>
                    <h2 class="visually-hidden">{ results::TITLE }</h2>
                    <div class="results-list" tabindex="0" role="group" aria-label={results::LIST}>
                        { self.with_lines(state.runs.config.as_ref(), results) }
                    </div>
                </section>
                <div class="reading" hidden={is_hidden(Reading::Output)}>
                    if !is_hidden(Reading::Output) {
                        { lazy(AppPart::Output, OutputProps { report: self.shown_report(), selected: state.run_view.selected, on_show: on_action.clone() }) }
                    }
                </div>
                <div class="reading reading-story" hidden={is_hidden(Reading::Story)}>{ self.focus() }</div>
                <div class="reading reading-debugger" hidden={is_hidden(Reading::Debugger)}>{ self.debugger() }</div>
            </>
        }
    }

    pub fn shown_report(&self) -> Option<SharedReport> {
        let state = &self.controller.state;
        state.run_view.run.as_ref().filter(|_| !state.is_run_held()).map(|run| run.report.clone())
    }

    fn debugger(&self) -> Option<Html> {
        let TaskController { state, on_action, .. } = self.controller;
        let on_action = on_action.reform(TaskAction::Debugger);
        let close =
            icon_button(IconKind::Close, debugger::CLOSE, on_action.reform(|_| DebuggerAction::Close));
        state.debugger.is_open.then(|| {
            let has_given = !self.task.given.is_empty();
            let is_edited = state.is_shown_run_edited();
            let failure = state.failure_question();
            let debugger = DebuggerProps { debugger: state.debugger.clone(), has_given, is_edited, failure, on_action };
            let config = state.shown_run().map(|run| run.config);
            let panel = lazy(AppPart::Debugger, debugger);
            html! { <><h2 class="visually-hidden">{ debugger::TITLE }</h2>{ self.with_lines(config.as_ref(), panel) }{ close }</> }
        })
    }

    fn scenario_tools(&self) -> Html {
        let TaskController { state, on_action, .. } = self.controller;
        let on_debug = on_action.reform(|_| TaskAction::Debugger(DebuggerAction::Open));
        html! {
            <>
                <button type="button" class="check-show" onclick={self.arrange(WorkbenchAction::EnterReading(Reading::Output))}>
                    { output::TITLE }
                </button>
                if state.can_debug() { <button type="button" class="check-show" onclick={on_debug}>{ debugger::OPEN }</button> }
            </>
        }
    }

    /// The mark of an earlier program says nothing about this one.
    pub fn standing_of_run(&self) -> Standing {
        let state = &self.controller.state;
        match self.controller.standing() {
            Standing::Survived if !state.hunt.has_survived() || state.has_failed_order() => Standing::Passed,
            stored => stored,
        }
    }

    fn scenarios(&self) -> Html {
        let TaskController { state, best, on_action, .. } = self.controller;
        // A run that the viewer has changed has no verdict.
        let is_judged = state.shown_plan().is_none() && state.run_view.record.is_none();
        let shown = state.run_view.judged.as_ref().filter(|_| is_judged);
        let on_hunt = on_action.reform(TaskAction::Hunt);
        let standing = self.standing_of_run();
        let hunt = state.runs.config.as_ref().map(|config| {
            hunt_progress(&state.hunt, standing == Standing::OpenBug, config, &self.tool_context(), &on_hunt)
        });
        html! {
            <Results task={self.task} runs={state.runs.clone()} selected={shown.map(|report| report.scenario.clone())}
                editor={self.editor.clone()} {best} on_show={on_action} hunt={hunt.unwrap_or_default()}
                {standing} {on_action} stage={state.stage} projects={self.itinerary.projects.clone()}
                node_programs={state.node_programs.clone()} on_run={&self.controller.run} folder={self.folder_button("button").unwrap_or_default()}
                tools={self.scenario_tools()} search={self.search_button().unwrap_or_default()}>
                { self.figures().unwrap_or_default() }
            </Results>
        }
    }

    /// Only a run that finishes a project is compared with the reference solution.
    fn figures(&self) -> Option<Html> {
        let TaskController { state, best, .. } = self.controller;
        let has_passed = matches!(state.runs.status, RunStatus::Finished { passed: true, .. });
        let is_finish = has_passed && state.stage == Some(self.task.stages().len());
        let seed = state.runs.config.as_ref().filter(|config| is_finish && config.is_unassisted())?.seed;
        let reports = state.runs.scenarios.iter().filter_map(|result| result.report.clone());
        let reports: Vec<_> = reports.filter(|report| !report.figures.is_empty()).collect();
        let figures = ProjectFiguresProps { task: self.task.clone(), reports, seed, best: best.clone() };
        Some(quietly(AppPart::ProjectFigures, figures))
    }

    fn tool_context(&self) -> ToolContext {
        let TaskController { state, on_action, .. } = self.controller;
        let route = Route::task(&self.track.slug, &self.task.card.slug);
        ToolContext {
            config: state.run_config(),
            route,
            selected: state.run_view.judged.clone().zip(state.run_view.selected),
            editor: self.editor.clone(),
            on_action: on_action.reform(TaskAction::Failure),
            on_debug: state
                .can_debug()
                .then(|| on_action.reform(|_| TaskAction::Debugger(DebuggerAction::Open))),
        }
    }

    fn focus(&self) -> Option<Html> {
        let focus = self.controller.state.failures.focus.clone()?;
        let run = match &focus {
            FailureFocus::Story(story) => Some(&story.config),
            FailureFocus::Play(play) => Some(&play.config),
            FailureFocus::BadLink(_) => None,
        };
        let mut context = self.tool_context();
        // The story of a part's goal compares an edited program under the same conditions.
        if let Some((config, goal)) = context.config.as_mut().zip(run.filter(|run| run.kind == RunKind::Goal))
        {
            config.reference = goal.reference.clone();
            config.kind = RunKind::Goal;
        }
        let is_unasked = self.controller.state.failures.is_unasked;
        let pane = FocusPaneProps { focus: focus.clone(), is_unasked, context };
        Some(self.with_lines(run, lazy(AppPart::FocusPane, pane)))
    }

    /// The searches stand below all scenarios, so the box of a pass starts the first one and leads there.
    fn search_button(&self) -> Option<Html> {
        let TaskController { state, on_action, .. } = self.controller;
        let first = state.runs.searches.first().filter(|_| self.task.submission == Submission::Node)?;
        let start = FailureAction::StartSearch(state.run_config()?, first.clone(), true);
        let onclick = on_action.reform(move |_: MouseEvent| TaskAction::Failure(start.clone()));
        Some(
            html! { <button type="button" class="button" title={search::INTRO} {onclick}>{ search::START }</button> },
        )
    }

    /// The tools appear after the first run, so that a newcomer sees only one way to begin.
    fn rare_failures(&self) -> Option<Html> {
        let state = &self.controller.state;
        let searches = state.runs.searches.clone();
        let search = state.failures.search.clone();
        let has_tools = self.task.submission == Submission::Node && !searches.is_empty();
        (has_tools && state.runs.status != RunStatus::Idle).then(|| {
            html! {
                <section class="rare-failures" aria-label={search::PANE} data-test="rare-failures">
                    <header class="pane-head"><h2>{ search::PANE }</h2></header>
                    { lazy(AppPart::SearchList, SearchListProps { searches, search, context: self.tool_context() }) }
                </section>
            }
        })
    }
}
