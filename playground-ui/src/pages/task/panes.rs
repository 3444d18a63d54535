//! Connects the controller to the components. Each pane gets only the state that it shows.

use super::controller::TaskController;
use super::embed_starts::embed_starts;
use super::figures::ProjectFigures;
use super::navigation::Itinerary;
use crate::components::{
    DebuggerProps, EarlierCodeSwitch, EditorPane, EditorPaneProps, EmbedMenu, FilesPane, FocusPane,
    FunctionList, Hints, Icon, IconKind, InMenu, MenuGroup, ModuleDrop, NodeProgramsSelect, Output, Results,
    ResultsPane, RunBar, RunOptions, RunProgress, RunView, SearchList, SeedField, SolutionDialogs,
    ToolContext, debug_button, dom, find_notice, hunt_progress, maximize_button, traced_lines,
};
use crate::editor::{EditorHandle, EditorMark};
use crate::pages::{AppPart, Lazy};
use crate::route::Route;
use crate::state::{
    FailureAction, FailureFocus, FileLines, Pane, Reading, ResultsTab, RunConfig, RunStatus, StageProgress,
    StoryAction, TaskAction, WorkbenchAction,
};
use crate::strings::failures::search;
use crate::strings::task::{figure, lesson, panes as texts, results};
use protocol::failure::RunPlan;
use protocol::{FIRST_SEED, NodePrograms, Submission};
use std::rc::Rc;
use tracks::{Task, TrackCard};
use yew::prelude::*;

pub struct Panes<'a> {
    pub track: &'a TrackCard,
    pub itinerary: &'a Itinerary,
    pub task: &'a Rc<Task>,
    /// The project that this one starts from.
    pub base: Option<&'a Rc<Task>>,
    pub controller: &'a TaskController,
    pub editor: &'a EditorHandle,
    /// Whether the lesson has a column of its own.
    pub is_wide: bool,
    /// On a phone and in an embed, the panes keep their rare controls.
    pub menu: Option<&'a NodeRef>,
    /// Receives the actions that open a moment in the run view.
    pub on_show: Callback<TaskAction>,
}

impl Panes<'_> {
    pub fn arrange<T: 'static>(&self, action: WorkbenchAction) -> Callback<T> {
        self.controller.on_action.reform(move |_| TaskAction::Workbench(action))
    }

    /// The button in a pane's head. The way back from a maximised pane is always in view.
    pub fn maximize(&self, pane: Pane) -> Html {
        let is_needed = self.menu.is_none() || self.controller.state.workbench.maximized == Some(pane);
        html! { if is_needed { { self.maximize_toggle(pane) } } }
    }

    pub fn pane_commands(&self) -> Html {
        let buttons =
            [Pane::Lesson, Pane::Code, Pane::Results, Pane::Run].map(|pane| self.maximize_toggle(pane));
        let on_reference: Callback<MouseEvent> =
            self.arrange(WorkbenchAction::ShowReading(Reading::Reference));
        html! {
            if self.menu.is_some() {
                <InMenu group={MenuGroup::Panes}>
                    <button type="button" class="button" onclick={on_reference}>{ lesson::REFERENCE }</button>
                    { Html::from_iter(buttons) }
                </InMenu>
            }
        }
    }

    fn maximize_toggle(&self, pane: Pane) -> Html {
        let name = match pane {
            Pane::Lesson => texts::LESSON,
            Pane::Code => texts::CODE,
            Pane::Results => texts::RESULTS,
            Pane::Run => texts::RUN,
        };
        let is_maximized = self.controller.state.workbench.maximized == Some(pane);
        maximize_button(name, is_maximized, self.arrange(WorkbenchAction::ToggleMaximized(pane)))
    }

    /// Only a project shows its program as several files.
    fn file_lines(&self, run: Option<&RunConfig>) -> FileLines {
        run.filter(|_| self.task.project.is_some()).map(|run| FileLines::of(&run.program)).unwrap_or_default()
    }

    /// Lets `content` name the lines of a run's program by their files.
    fn with_lines(&self, run: Option<&RunConfig>, content: Html) -> Html {
        html! { <ContextProvider<FileLines> context={self.file_lines(run)}>{ content }</ContextProvider<FileLines>> }
    }

    pub fn solution(&self) -> Html {
        let TaskController { state, on_action, .. } = self.controller;
        html! {
            <SolutionDialogs task={self.task} program={state.draft.text.clone()} visibility={state.solution}
                editor={self.editor.clone()} {on_action} />
        }
    }

    pub fn embed_menu(&self) -> Html {
        let seed = self.controller.state.seed().filter(|seed| *seed != FIRST_SEED);
        let stage = self.controller.state.stage.map(|number| format!("&stage={number}")).unwrap_or_default();
        let settings = stage + &seed.map(|seed| format!("&seed={seed}")).unwrap_or_default();
        let task = Rc::clone(self.task);
        let on_open = move |()| embed_starts(&task, &settings);
        let card = &self.task.card;
        html! { <EmbedMenu route={Route::task(&self.track.slug, &card.slug)} title={card.title.clone()} {on_open} /> }
    }

    fn run_options(&self) -> Html {
        let TaskController { state, on_action, run, .. } = self.controller;
        let last_seed = state.runs.config.as_ref().map(|config| config.seed);
        let changed = usize::from(state.seed() != Some(FIRST_SEED))
            + usize::from(state.node_programs != NodePrograms::Learner)
            + usize::from(!state.earlier.is_empty())
            + state.reference.len();
        html! {
            <RunOptions {changed} is_valid={state.seed().is_some()} is_busy={state.runs.is_busy()}>
                <SeedField text={state.seed_text.clone()} seed={state.seed()} {last_seed}
                    on_change={on_action.reform(TaskAction::SetSeed)} on_submit={run} />
                <NodeProgramsSelect task={self.task} selected={state.node_programs.clone()}
                    on_change={on_action.reform(TaskAction::SetNodePrograms)} />
                if !self.task.functions.is_empty() {
                    <FunctionList task={self.task} program={state.draft.text.clone()} reference={state.reference.clone()}
                        on_toggle={on_action.reform(TaskAction::ToggleReference)}
                        on_line={on_action.reform(|line| TaskAction::ShowLine(None, line))} />
                }
                <EarlierCodeSwitch task={self.task} used={Rc::clone(&state.earlier)} {on_action} />
            </RunOptions>
        }
    }

    fn editor_tools(&self) -> Html {
        let TaskController { state, run, stop, .. } = self.controller;
        html! {
            <>
                <button type="button" class="button is-quiet is-small lesson-toggle" title={lesson::TOGGLE_TITLE}
                    aria-keyshortcuts="F2" aria-pressed={self.shows(Reading::Lesson).to_string()}
                    onclick={self.toggle_reading(Reading::Lesson)}>
                    <Icon icon={IconKind::Book} />{ lesson::TITLE }<kbd aria-hidden="true">{ "F2" }</kbd>
                </button>
                <RunBar busy={state.runs.is_busy()} can_run={state.seed().is_some()} on_run={run} on_stop={stop}>
                    { self.run_options() }
                </RunBar>
                { self.maximize(Pane::Code) }
            </>
        }
    }

    pub fn editor(&self) -> Html {
        let TaskController { state, on_action, run, .. } = self.controller;
        let diagnostics = state.runs.program_diagnostics();
        let marks: Vec<_> = diagnostics.into_iter().filter_map(EditorMark::from_diagnostic).collect();
        let file = state.file.and_then(|index| self.task.given.get(index)).map(|file| file.name.as_str());
        let is_traced = state.debugger.is_open && (file.is_some() || !state.is_shown_run_edited());
        let trace = if is_traced { traced_lines(&state.debugger, file) } else { Vec::new() };
        let pane = yew::props!(EditorPaneProps {
            task: self.task,
            program: state.draft.text.clone(),
            module: state.module.clone(),
            file: state.file,
            jump: state.jump,
            marks,
            trace,
            was_reset: state.was_reset,
            saved: state.saved,
            editor: self.editor.clone(),
            on_action,
            on_run: run,
            tools: self.editor_tools(),
        });
        if state.stage.is_none() {
            return html! { <EditorPane ..pane /> };
        }
        html! {
            <ModuleDrop slot={self.task.id.clone()} on_change={on_action.reform(TaskAction::SetModule)}>
                <FilesPane {pane} run_lines={self.file_lines(state.runs.config.as_ref())} base={self.base.cloned()} />
            </ModuleDrop>
        }
    }

    pub fn results(&self) -> Html {
        let TaskController { state, on_action, .. } = self.controller;
        let tab = state.workbench.results_tab;
        let report = state.run_view.run.as_ref().map(|run| run.report.clone());
        let on_select = on_action.reform(|tab| TaskAction::Workbench(WorkbenchAction::ShowResults(tab)));
        let tools = html! {
            <>
                <RunProgress runs={state.runs.clone()} is_changed={state.is_changed()} has_failed_order={state.has_failed_order()} />
                { self.maximize(Pane::Results) }
            </>
        };
        let is_solved = self.controller.stage.map_or(state.progress.is_solved(), StageProgress::is_finished);
        let pane = html! {
            <ResultsPane {tab} {on_select} report={report.clone()} {tools}>
                <div class="results-list" tabindex="0" role="group" aria-label={results::LIST} hidden={tab != ResultsTab::Results}>
                    if state.runs.has_find() { { find_notice(&state.hunt.runs.total) } }
                    { self.focus().unwrap_or_default() }{ self.scenarios() }{ self.rare_failures().unwrap_or_default() }
                </div>
                if tab == ResultsTab::Output {
                    <Output {report} selected={state.run_view.selected} on_show={&self.on_show} />
                }
                <Hints task={self.task} revealed={state.hints_revealed} {is_solved}
                    is_shown={tab == ResultsTab::Hints} {on_action} />
            </ResultsPane>
        };
        self.with_lines(state.runs.config.as_ref(), pane)
    }

    fn scenarios(&self) -> Html {
        let TaskController { state, best, on_action, stop, .. } = self.controller;
        let shown = state.run_view.judged.as_ref().filter(|_| state.shown_plan().is_none());
        let on_hunt = on_action.reform(TaskAction::Hunt);
        let hunt = state
            .runs
            .config
            .as_ref()
            .map(|config| hunt_progress(&state.hunt, config, &self.tool_context(), &on_hunt));
        html! {
            <Results task={self.task} runs={state.runs.clone()} selected={shown.map(|report| report.scenario.clone())}
                editor={self.editor.clone()} next={self.itinerary.next.clone()} {best} on_show={&self.on_show} hunt={hunt.unwrap_or_default()}
                on_stop={stop} {on_action} stage={state.stage} projects={self.itinerary.projects.clone()}
                node_programs={state.node_programs.clone()} on_run={&self.controller.run}
                search={self.search_button().unwrap_or_default()}>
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

    pub fn run_view(&self) -> Html {
        let TaskController { state, on_view_action, inspect, .. } = self.controller;
        let has_seed = !matches!(state.shown_plan(), Some(RunPlan::Moves { .. }));
        let on_action = self.controller.on_action.reform(TaskAction::Debugger);
        let is_open = state.debugger.is_open;
        let figure = state.shown_figure();
        let origin =
            figure.map(|shown| if shown.is_starter { figure::OF_STARTER } else { figure::OF_SOLUTION });
        let can_debug = state.run_view.run.is_some() && state.can_debug();
        let button = can_debug.then(|| debug_button(is_open, &on_action));
        let on_inspect =
            state.shown_run().filter(|(config, _)| !config.is_external()).map(|_| inspect.clone());
        let debugger = is_open.then(|| {
            let (has_given, is_edited) = (!self.task.given.is_empty(), state.is_shown_run_edited());
            let debugger =
                DebuggerProps { debugger: state.debugger.clone(), has_given, is_edited, on_action };
            let config = state.shown_run().map(|(config, _)| config);
            self.with_lines(config.as_ref(), html! { <Lazy part={AppPart::Debugger} {debugger} /> })
        });
        html! {
            <RunView run_view={state.run_view.clone()} {has_seed} on_action={on_view_action} {on_inspect}
                {origin} source={self.controller.source.clone()} debugger={debugger.unwrap_or_default()} tools={html! { <>{ button }{ self.maximize(Pane::Run) }</> }} />
        }
    }

    fn tool_context(&self) -> ToolContext {
        let TaskController { state, on_action, .. } = self.controller;
        let route = Route::task(&self.track.slug, &self.task.card.slug);
        ToolContext {
            config: state.run_config(),
            route,
            editor: self.editor.clone(),
            on_action: on_action.reform(TaskAction::Failure),
        }
    }

    fn focus(&self) -> Option<Html> {
        let on_show = self.on_show.clone();
        let focus = self.controller.state.failures.focus.clone()?;
        let on_other = self.controller.on_action.clone();
        let on_action = Callback::from(move |action| {
            let shows_step = matches!(
                action,
                FailureAction::Story(StoryAction::ShowOriginal(_) | StoryAction::ShowEdited(_))
            );
            let receiver = if shows_step { &on_show } else { &on_other };
            receiver.emit(TaskAction::Failure(action));
        });
        let run = match &focus {
            FailureFocus::Story(story) => Some(&story.config),
            FailureFocus::Play(play) => Some(&play.config),
            FailureFocus::BadLink(_) => None,
        };
        let context = ToolContext { on_action, ..self.tool_context() };
        let is_unasked = self.controller.state.failures.is_unasked;
        Some(self.with_lines(run, html! { <FocusPane focus={focus.clone()} {is_unasked} {context} /> }))
    }

    /// The searches stand below all scenarios, so the green box starts the first one and leads there.
    fn search_button(&self) -> Option<Html> {
        let TaskController { state, on_action, .. } = self.controller;
        let first = state.runs.searches.first().filter(|_| self.task.submission == Submission::Node)?;
        let start = FailureAction::StartSearch(state.run_config()?, first.clone(), true);
        let onclick = on_action.reform(move |_: MouseEvent| {
            dom::go_to(".search-card");
            TaskAction::Failure(start.clone())
        });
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
