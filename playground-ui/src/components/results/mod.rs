//! The results, which list every scenario with its checks. Before the first run, they list the task's
//! requirements.

pub mod check;
pub mod diagnostics;
pub mod earlier_code;
pub mod figure_table;
pub mod node_programs;
pub mod notices;
pub mod nudge;
pub mod output;
mod passed;
pub mod run_bar;
pub mod run_options;
pub mod scenario;
mod stages;
pub mod tradeoff;
pub mod verdict;

use super::controls::dom::scroll_to_top;
use super::controls::markdown::render_code_spans;
use crate::address::Destination;
use crate::editor::EditorHandle;
use crate::state::{RunResults, RunStatus, ScenarioResult, Standing, TaskAction};
use crate::store::BestResults;
use crate::strings::project;
use crate::strings::task::results as texts;
use notices::RunNotices;
use scenario::{ScenarioPreview, ScenarioRow};
use stages::scenario_list;
use std::rc::Rc;
use trace::TracebackFrame;
use tracks::Task;
use worker_api::{NodePrograms, Submission};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct ResultsProps {
    pub task: Rc<Task>,
    pub runs: RunResults,
    pub best: Rc<BestResults>,
    /// The name of the scenario that the run view shows.
    pub selected: Option<String>,
    pub editor: EditorHandle,
    /// Receives the actions that open a scenario in the run view.
    pub on_show: Callback<TaskAction>,
    /// The programs that the next run will use.
    pub node_programs: NodePrograms,
    pub on_run: Callback<()>,
    pub on_action: Callback<TaskAction>,
    /// The projects that follow this task.
    pub projects: Vec<Destination>,
    /// The stage of a project, from 1.
    pub stage: Option<usize>,
    /// The standing of the program of the latest Run, if that has passed.
    pub standing: Standing,
    /// The progress of the hunt.
    pub hunt: Html,
    /// The button that tries all orders.
    pub search: Html,
    /// The button that saves a finished system.
    pub folder: Html,
    /// This stands under the scenario in view.
    pub tools: Html,
    /// These stand between the notices and the scenarios.
    pub children: Html,
}

#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let node = use_node_ref();
    // The cause of a failure comes first, so new results begin at the top.
    use_effect_with((node.clone(), props.runs.is_busy()), |(node, _)| scroll_to_top(node, ".results-list"));
    html! {
        <div ref={node} class="results-body" data-test="results">
            <div key="notices" class="results-notices"><RunNotices ..props.clone() /></div>
            { props.children.clone() }
            if props.runs.status == RunStatus::Idle {
                <Requirements key="requirements" ..props.clone() />
            } else {
                <ScenarioList key="scenarios" ..props.clone() />
            }
        </div>
    }
}

impl ResultsProps {
    /// Returns the callback that opens a line of a stack trace in the editor.
    fn on_frame(&self) -> Callback<TracebackFrame> {
        let task = Rc::clone(&self.task);
        let on_action = self.on_action.clone();
        Callback::from(move |frame: TracebackFrame| {
            let file = task.given.iter().position(|file| Some(&file.name) == frame.file.as_ref());
            if file.is_some() == frame.file.is_some() {
                on_action.emit(TaskAction::ShowLine(file, frame.line));
            }
        })
    }
}

#[component]
fn Requirements(props: &ResultsProps) -> Html {
    let check = |(name, description): &(String, String)| {
        html! { <li key={name.clone()}><code>{ name.clone() }</code><span>{ render_code_spans(description) }</span></li> }
    };
    let introduction = match props.task.submission {
        Submission::Node if props.stage.is_some() => project::INTRO,
        Submission::Node => texts::PROGRAM_INTRO,
        Submission::FaultSchedule => texts::FAULT_SCHEDULE_INTRO,
    };
    // A project's later stages bring more checks.
    let is_used = |(name, _): &&(String, String)| {
        props.stage.is_none() || props.runs.scenarios.iter().any(|result| result.info.checks.contains(name))
    };
    let preview = |ScenarioResult { info, .. }: &ScenarioResult| {
        html! { <ScenarioPreview key={info.name.clone()} info={info.clone()} best={props.best.of_scenario(&info.name)} /> }
    };
    html! {
        <div class="requirements">
            <div><h3>{ texts::REQUIREMENTS }</h3><p class="quiet">{ introduction }</p></div>
            <ul class="required-checks" data-test="required-checks">{ for props.task.checks.iter().filter(is_used).map(check) }</ul>
            <h3>{ texts::SCENARIOS }</h3>
            if props.runs.scenarios.is_empty() {
                <p class="quiet">{ texts::SCENARIOS_LOADING }</p>
            } else {
                { scenario_list(props, &preview) }
            }
        </div>
    }
}

#[component]
fn ScenarioList(props: &ResultsProps) -> Html {
    let leading = props.runs.run_with_exception().and_then(|report| Some(report.exception()?.error.clone()));
    let row = |result: &ScenarioResult| {
        let name = &result.info.name;
        let selected = props.selected.as_ref() == Some(name);
        let figures: Vec<_> =
            props.runs.figures.iter().filter(|run| run.scenario == *name).cloned().collect();
        html! {
            <ScenarioRow key={result.info.name.clone()} task={Rc::clone(&props.task)} result={result.clone()} {selected}
                tools={if selected { props.tools.clone() } else { Html::default() }} {figures} best={props.best.of_scenario(name)}
                leading={leading.clone()} editor={props.editor.clone()} on_frame={props.on_frame()} on_show={props.on_show.clone()} />
        }
    };
    scenario_list(props, &row)
}
