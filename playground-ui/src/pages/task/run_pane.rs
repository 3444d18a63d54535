//! The run's column: the verdict, and below it the picture, a story or the debugger.

use super::controller::TaskController;
use super::figures::ProjectFigures;
use super::panes::Panes;
use crate::components::{
    DebuggerProps, FocusPaneProps, InMenu, MenuGroup, Output, Results, ResultsPane, RunProgress, RunView,
    SearchList, SimilarMistakes, ToolContext, debug_button, find_notice, hunt_progress, open_bug_notice,
    story_reason, why_button,
};
use crate::pages::{AppPart, Lazy};
use crate::route::Route;
use crate::state::{
    BugReplay, Column, DebuggerAction, FailureAction, FailureFocus, LateResult, RunConfig, RunStatus,
    Standing, TaskAction, WorkbenchAction,
};
use crate::strings::failures::search;
use crate::strings::task::{figure, results, run};
use crate::strings::{project, standing};
use worker_api::Submission;
use worker_api::failure::RunPlan;
use yew::prelude::*;

impl Panes<'_> {
    pub fn run_pane(&self) -> Html {
        let results = self.with_lines(self.controller.state.runs.config.as_ref(), self.results());
        html! { <div class="pane run-pane">{ results }{ self.run_view() }</div> }
    }

    fn results(&self) -> Html {
        let state = &self.controller.state;
        let shares_room = state.run_view.run.is_some() || state.failures.focus.is_some();
        let is_brief = shares_room && !state.workbench.shows_all_results;
        let on_toggle = shares_room.then(|| self.arrange(WorkbenchAction::ShowAllResults(is_brief)));
        html! {
            <ResultsPane verdict={self.verdict()} {is_brief} {on_toggle} has_figures={!state.runs.figures.is_empty()}>
                { self.offer().unwrap_or_default() }{ self.open_bug() }
                { find_notice(&state.runs, &state.hunt.runs.total) }
                { self.story_verdict().filter(|_| is_brief).unwrap_or_default() }
                { self.scenarios() }{ self.rare_failures().unwrap_or_default() }
            </ResultsPane>
        }
    }

    fn story_verdict(&self) -> Option<Html> {
        let TaskController { state, on_action, .. } = self.controller;
        let question = state.failure_question().filter(|_| state.can_debug());
        let why = question.map(|question| why_button(question, &on_action.reform(TaskAction::Debugger)));
        story_reason(state.shown_story()?, why)
    }

    /// The known mistakes are recognised in the last Run, and a story can be about another program.
    fn similar_mistakes(&self) -> Html {
        let state = &self.controller.state;
        let is_of_run = matches!(&state.failures.focus, Some(FailureFocus::Story(story)) if Some(&story.config) == state.runs.config.as_ref());
        html! { if is_of_run && state.stage.is_none() { <SimilarMistakes task={self.task} runs={state.runs.clone()} /> } }
    }

    fn offer(&self) -> Option<Html> {
        let label = match self.controller.state.offer.as_ref()? {
            LateResult::Run(_) => run::SHOW_NEW_RUN,
            LateResult::Failure(_) | LateResult::Counterexample(_) => run::SHOW_FAILURE,
        };
        let onclick = self.controller.on_action.reform(|_: MouseEvent| TaskAction::AcceptOffer);
        Some(html! {
            <p class="late-result" data-test="late-result">
                <span role="status">{ run::OFFER }</span>
                <button type="button" class="button is-small" {onclick}>{ label }</button>
            </p>
        })
    }

    fn open_bug(&self) -> Html {
        let TaskController { state, stages, .. } = self.controller;
        // The lesson has the same notice.
        let needs_notice = self.controller.standing() == Standing::OpenBug
            && state.runs.status == RunStatus::Idle
            && !self.shows(Column::Lesson);
        html! {
            if state.bug_replay == Some(BugReplay::Failed) {
                <p class="hunt-find" role="status" data-test="replayed-bug">{ standing::BUG_REPLAYED }</p>
            } else if needs_notice {
                <div class="results-body">{ open_bug_notice(&self.task.id, stages, state.stage) }</div>
            }
        }
    }

    fn verdict(&self) -> Html {
        let state = &self.controller.state;
        let is_unassisted = state.runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
        let passed = match state.stage {
            _ if !is_unassisted => run::PASSED.to_owned(),
            Some(number) if number < self.task.card.last_stage() => project::stage_passed(number),
            Some(_) => project::SOLVED.to_owned(),
            None => results::SOLVED.to_owned(),
        };
        html! {
            <RunProgress runs={state.runs.clone()} is_changed={state.is_changed()} has_failed_order={state.has_failed_order()}
                has_open_bug={is_unassisted && self.controller.standing() == Standing::OpenBug} {passed} />
        }
    }

    /// The mark of an earlier program says nothing about this one.
    fn standing_of_run(&self) -> Standing {
        let state = &self.controller.state;
        match self.controller.standing() {
            Standing::Survived if !state.hunt.has_survived() || state.has_failed_order() => Standing::Passed,
            stored => stored,
        }
    }

    fn scenarios(&self) -> Html {
        let TaskController { state, best, on_action, stop, .. } = self.controller;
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
                editor={self.editor.clone()} next={self.itinerary.next.clone()} {best} on_show={on_action} hunt={hunt.unwrap_or_default()}
                {standing} on_stop={stop} {on_action} stage={state.stage} projects={self.itinerary.projects.clone()}
                node_programs={state.node_programs.clone()} on_run={&self.controller.run} folder={self.folder_button("button").unwrap_or_default()}
                path_note={self.itinerary.notes.after.clone()} search={self.search_button().unwrap_or_default()}>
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
        Some(html! { <ProjectFigures task={self.task} {reports} {seed} {best} /> })
    }

    fn run_view(&self) -> Html {
        let TaskController { state, on_view_action, inspect, .. } = self.controller;
        let has_seed = !matches!(state.shown_plan(), Some(RunPlan::Moves { .. }));
        let on_action = self.controller.on_action.reform(TaskAction::Debugger);
        let is_open = state.debugger.is_open;
        let figure = state.shown_figure();
        let origin =
            figure.map(|shown| if shown.is_starter { figure::OF_STARTER } else { figure::OF_SOLUTION });
        let can_debug = state.run_view.run.is_some() && state.can_debug();
        let failure = state.failure_question();
        // A failure has one way in, which leads on to the debugger.
        let stays = is_open || failure.is_none();
        let button = can_debug.then(|| html! { <InMenu group={MenuGroup::Run} {stays}>{ debug_button(is_open, &on_action) }</InMenu> });
        let on_inspect =
            state.shown_run().filter(|(config, _)| !config.is_external()).map(|_| inspect.clone());
        let debugger = is_open.then(|| {
            let (has_given, is_edited) = (!self.task.given.is_empty(), state.is_shown_run_edited());
            let debugger =
                DebuggerProps { debugger: state.debugger.clone(), has_given, is_edited, failure, on_action };
            let config = state.shown_run().map(|(config, _)| config);
            self.with_lines(config.as_ref(), html! { <Lazy part={AppPart::Debugger} {debugger} /> })
        });
        let report = state.run_view.run.as_ref().map(|run| run.report.clone());
        let output = html! { <Output {report} selected={state.run_view.selected} on_show={&self.controller.on_action} /> };
        html! {
            <RunView run_view={state.run_view.clone()} {has_seed} on_action={on_view_action} {on_inspect} {origin}
                source={self.controller.source.clone()} {debugger} story={self.focus()} output={Some(output)}
                told_failure={state.told_failure()} tools={button.unwrap_or_default()} />
        }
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
            mistakes: self.similar_mistakes(),
        }
    }

    fn focus(&self) -> Option<Html> {
        let focus = self.controller.state.failures.focus.clone()?;
        let run = match &focus {
            FailureFocus::Story(story) => Some(&story.config),
            FailureFocus::Play(play) => Some(&play.config),
            FailureFocus::BadLink(_) => None,
        };
        let context = self.tool_context();
        let is_unasked = self.controller.state.failures.is_unasked;
        let pane = FocusPaneProps { focus: focus.clone(), is_unasked, context };
        Some(self.with_lines(run, html! { <Lazy part={AppPart::FocusPane} focus={pane} /> }))
    }

    /// The searches stand below all scenarios, so the green box starts the first one and leads there.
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
        let (searches, search) = (state.runs.searches.clone(), state.failures.search.clone());
        let has_tools = self.task.submission == Submission::Node && !searches.is_empty();
        (has_tools && state.runs.status != RunStatus::Idle).then(|| {
            html! {
                <section class="rare-failures" aria-label={search::PANE} data-test="rare-failures">
                    <header class="pane-head"><h2>{ search::PANE }</h2></header>
                    <SearchList {searches} {search} context={self.tool_context()} />
                </section>
            }
        })
    }
}
