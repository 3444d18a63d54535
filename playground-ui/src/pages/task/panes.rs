//! Connects the controller to the components. Each pane gets only the state that it shows.

use super::controller::TaskController;
use super::embed_starts::embed_starts;
use crate::address::{Address, Parameter, Route};
use crate::components::{
    EarlierCodeSwitch, EditorPane, EditorPaneProps, EmbedMenu, FilesPane, FunctionList, ModuleDrop,
    NodeProgramsSelect, RunBar, RunOptions, SeedField, SolutionDialogs, traced_lines,
};
use crate::editor::{EditorHandle, EditorMark};
use crate::pages::itinerary::Itinerary;
use crate::state::{
    Column, FileLines, LessonGuide, PartVerdict, RunConfig, Screen, TaskAction, WorkbenchAction,
};
use std::rc::Rc;
use tracks::{Task, TrackCard};
use worker_api::{FIRST_SEED, NodePrograms};
use yew::prelude::*;

pub struct Panes<'a> {
    pub track: &'a TrackCard,
    pub itinerary: &'a Itinerary,
    pub task: &'a Rc<Task>,
    /// The project that this one starts from.
    pub base: Option<&'a Rc<Task>>,
    pub controller: &'a TaskController,
    pub editor: &'a EditorHandle,
    pub screen: Screen,
    /// In an embed, the panes keep their rare controls.
    pub menu: Option<&'a NodeRef>,
    pub is_folder_open: &'a UseStateHandle<bool>,
}

impl Panes<'_> {
    pub fn arrange<T: 'static>(&self, action: WorkbenchAction) -> Callback<T> {
        self.controller.on_action.reform(move |_| TaskAction::Workbench(action))
    }

    /// Only a project shows its program as several files.
    pub fn file_lines(&self, run: Option<&RunConfig>) -> FileLines {
        run.filter(|_| self.task.project.is_some()).map(|run| FileLines::of(&run.program)).unwrap_or_default()
    }

    /// Lets `content` name the lines of a run's program by their files.
    pub fn with_lines(&self, run: Option<&RunConfig>, content: Html) -> Html {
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
        let stage = self.controller.state.stage.map(|number| number as u64);
        let settings = Address::parse(&self.task.id)
            .with_number(Parameter::Stage, stage)
            .with_number(Parameter::Seed, seed);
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
            <RunOptions {changed} is_valid={state.seed().is_some()} is_busy={state.is_running()}>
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

    /// Run stands in the header, where every tab of a phone has it. There, the button also turns to the run.
    pub fn run_bar(&self) -> Html {
        let TaskController { state, run, stop, .. } = self.controller;
        let can_run = state.seed().is_some();
        let watch = (can_run && self.screen == Screen::Phone)
            .then(|| self.arrange(WorkbenchAction::TurnTo(Column::Run)));
        let on_run = run.reform(move |()| watch.iter().for_each(|watch| watch.emit(())));
        html! {
            <RunBar busy={state.is_running()} {can_run} {on_run} on_stop={stop}>
                { self.run_options() }
            </RunBar>
        }
    }

    pub fn editor(&self) -> Html {
        let TaskController { state, on_action, run, .. } = self.controller;
        // An exception can be the answer to a part's question.
        let is_withheld =
            matches!(state.parts().and_then(LessonGuide::verdict), Some(PartVerdict::Withheld(_)));
        let is_hidden = is_withheld || (state.parts().is_some() && state.is_running());
        let diagnostics = if is_hidden { Vec::new() } else { state.told_runs().program_diagnostics() };
        let is_inline = !state.runs.is_busy() && state.runs.unloadable_line().is_some();
        let marks = diagnostics.into_iter().filter_map(EditorMark::from_diagnostic);
        let marks: Vec<_> = marks.map(|mark| EditorMark { is_inline, ..mark }).collect();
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
            tags: self.stand_in_tags(),
            trace,
            was_reset: state.was_reset,
            saved: state.saved,
            editor: self.editor.clone(),
            on_action,
            on_run: run,
            larger_button: self.larger_button(Column::Code),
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
}
