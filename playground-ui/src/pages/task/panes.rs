//! Connects the controller to the components. Each pane gets only the state that it shows.

use super::controller::TaskController;
use crate::components::{
    EditorPane, EmbedMenu, EmbedStart, FocusPane, Lesson, NodeProgramsSelect, RareFailures, Results, RunBar,
    RunProgress, RunView, SeedField, ToolContext,
};
use crate::editor::{EditorHandle, EditorMark};
use crate::route::Route;
use crate::state::{FailureAction, RunStatus, StoryAction, TaskAction};
use protocol::Submission;
use protocol::failure::RunPlan;
use std::rc::Rc;
use tracks::{Task, TrackCard};
use yew::prelude::*;

pub struct Panes<'a> {
    pub track: &'a TrackCard,
    /// The routes and labels of the links that follow a solved task.
    pub next: Vec<(Route, AttrValue)>,
    pub task: &'a Rc<Task>,
    pub controller: &'a TaskController,
    pub editor: &'a EditorHandle,
}

impl Panes<'_> {
    pub fn lesson(&self) -> Html {
        let TaskController { state, on_action, .. } = self.controller;
        html! {
            <Lesson task={self.task} progress={state.progress} hints_revealed={state.hints_revealed}
                solution={state.solution} editor={self.editor.clone()} {on_action} />
        }
    }

    pub fn embed_menu(&self) -> Html {
        let seed = self.controller.state.seed().filter(|seed| *seed != protocol::FIRST_SEED);
        let on_open = move |()| {
            let parameters = seed.map(|seed| format!("&seed={seed}")).unwrap_or_default();
            vec![EmbedStart { label: String::new(), parameters }]
        };
        let card = &self.task.card;
        html! { <EmbedMenu route={Route::task(&self.track.slug, &card.slug)} title={card.title.clone()} {on_open} /> }
    }

    pub fn run_bar(&self) -> Html {
        let TaskController { state, on_action, run, stop, .. } = self.controller;
        let last_seed = state.runs.config.as_ref().map(|config| config.seed);
        html! {
            <RunBar busy={state.runs.is_busy()} can_run={state.seed().is_some()} on_run={run} on_stop={stop}>
                <NodeProgramsSelect modules={self.task.modules.clone()} selected={state.node_programs.clone()}
                    on_change={on_action.reform(TaskAction::SetNodePrograms)} />
                <SeedField text={state.seed_text.clone()} seed={state.seed()} {last_seed}
                    on_change={on_action.reform(TaskAction::SetSeed)} on_submit={run} />
                <RunProgress runs={state.runs.clone()} is_changed={state.is_changed()} />
            </RunBar>
        }
    }

    pub fn editor(&self) -> Html {
        let TaskController { state, on_action, run, .. } = self.controller;
        let diagnostics = state.runs.program_diagnostics();
        let marks: Vec<_> = diagnostics.into_iter().filter_map(EditorMark::from_diagnostic).collect();
        html! {
            <EditorPane key="editor" task={self.task} program={state.draft.text.clone()} file={state.file}
                reference={state.reference.clone()} {marks} notice={state.notice} saved={state.saved}
                editor={self.editor.clone()} {on_action} on_run={run} />
        }
    }

    /// `on_show` receives the actions that open a scenario in the run view.
    pub fn results(&self, on_show: Callback<TaskAction>) -> Html {
        let TaskController { state, best, on_action, stop, .. } = self.controller;
        let selected = state
            .run_view
            .run
            .as_ref()
            .filter(|_| state.shown_plan().is_none())
            .map(|run| run.report.scenario.clone());
        let on_keep_waiting = on_action.reform(|()| TaskAction::KeepWaiting);
        html! {
            <Results task={self.task} runs={state.runs.clone()} {selected} editor={self.editor.clone()}
                next={self.next.clone()} {best} {on_show} on_stop={stop} {on_keep_waiting} />
        }
    }

    pub fn run_view(&self) -> Html {
        let TaskController { state, on_view_action, inspect, .. } = self.controller;
        let has_seed = !matches!(state.shown_plan(), Some(RunPlan::Moves { .. }));
        html! { <RunView run_view={state.run_view.clone()} {has_seed} on_action={on_view_action} on_inspect={inspect} /> }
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

    /// `on_show` receives the actions that select a step in the run view.
    pub fn focus(&self, on_show: Callback<TaskAction>) -> Option<Html> {
        let (focus, on_other) =
            (self.controller.state.failures.focus.clone()?, self.controller.on_action.clone());
        let on_action = Callback::from(move |action| {
            let shows_step = matches!(
                action,
                FailureAction::Story(StoryAction::ShowOriginal(_) | StoryAction::ShowEdited(_))
            );
            if shows_step { &on_show } else { &on_other }.emit(TaskAction::Failure(action));
        });
        Some(html! { <FocusPane {focus} context={ToolContext { on_action, ..self.tool_context() }} /> })
    }

    /// The tools appear after the first run, so that a newcomer sees only one way to begin.
    pub fn rare_failures(&self) -> Option<Html> {
        let state = &self.controller.state;
        let (sweep, search) = (state.failures.sweep.clone(), state.failures.search.clone());
        (self.task.submission == Submission::Node && state.runs.status != RunStatus::Idle).then(|| {
            html! { <RareFailures {sweep} {search} searches={state.runs.searches.clone()} context={self.tool_context()} /> }
        })
    }
}
