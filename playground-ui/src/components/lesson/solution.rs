//! The dialogs that warn before the solution is shown, and compare it with the learner's program. A project's
//! solution has a design of its own, so it is shown without a comparison.

use crate::components::SolutionDiff;
use crate::components::controls::code::CodeBlock;
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dialog::Dialog;
use crate::components::lazy::{AppPart, lazy};
use crate::editor::EditorHandle;
use crate::state::{SolutionVisibility, TaskAction, file_name, program_files};
use crate::strings::task::lesson as texts;
use crate::strings::{common, project};
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct SolutionDialogsProps {
    pub task: Rc<Task>,
    pub program: AttrValue,
    pub visibility: SolutionVisibility,
    pub editor: EditorHandle,
    pub on_action: Callback<TaskAction>,
}

#[component]
pub fn SolutionDialogs(props: &SolutionDialogsProps) -> Html {
    let click = |next| props.on_action.reform(move |_: MouseEvent| TaskAction::SetSolution(next));
    let is_confirming = props.visibility == SolutionVisibility::Confirming;
    let is_shown = props.visibility == SolutionVisibility::Shown;
    // A dialog also reports that it has closed when the other one replaces it.
    let close = |is_open: bool| {
        let on_action = props.on_action.clone();
        move |()| {
            if is_open {
                on_action.emit(TaskAction::SetSolution(SolutionVisibility::Hidden));
            }
        }
    };
    html! {
        <>
            <Dialog title={texts::SOLUTION_CONFIRM_TITLE} open={is_confirming} test_id="solution-dialog"
                on_close={close(is_confirming)}>
                <p>{ texts::SOLUTION_WARNING }</p>
                <p class="dialog-buttons">
                    <button type="button" class="button" onclick={click(SolutionVisibility::Hidden)}>
                        { common::CANCEL }
                    </button>
                    <button type="button" class="button is-primary" data-test="solution-yes"
                        onclick={click(SolutionVisibility::Shown)}>{ texts::SOLUTION_CONFIRM }</button>
                </p>
            </Dialog>
            <Dialog title={if props.task.project.is_some() { project::SOLUTION } else { texts::SOLUTION }} open={is_shown}
                on_close={close(is_shown)}>
                if is_shown { { lazy(AppPart::Solution, props.clone()) } }
            </Dialog>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SolutionFilesProps {
    program: AttrValue,
}

#[component]
fn SolutionFiles(SolutionFilesProps { program }: &SolutionFilesProps) -> Html {
    let files = program_files(program);
    let shown = use_state_eq(|| 0);
    let tab = |(index, file): (usize, &worker_api::ProgramFile<'_>)| {
        let is_shown = *shown == index;
        let shown = shown.setter();
        html! {
            <button type="button" class="pane-tab" aria-pressed={is_shown.to_string()} onclick={move |_| shown.set(index)}>
                { file_name(file.path) }
            </button>
        }
    };
    html! {
        <div class="solution-files">
            <div class="pane-head has-tabs"><div class="pane-tabs">{ for files.iter().enumerate().map(tab) }</div></div>
            <CodeBlock key={*shown} text={files[*shown].text.to_owned()} python=true />
        </div>
    }
}

#[component]
pub fn SolutionComparison(props: &SolutionDialogsProps) -> Html {
    let solution = AttrValue::from(props.task.solution.clone());
    let on_replace = use_callback(props.clone(), |_: MouseEvent, props| {
        props.editor.replace(&props.task.solution);
        props.on_action.emit(TaskAction::SetSolution(SolutionVisibility::Hidden));
        props.on_action.emit(TaskAction::ShowFile(None));
    });
    let is_project = props.task.project.is_some();
    html! {
        <div class="solution" data-test="solution">
            if is_project {
                <SolutionFiles program={&solution} />
            } else {
                <SolutionDiff own={&props.program} reference={&solution} />
            }
            <p class="solution-buttons">
                <span class="quiet">{ if is_project { project::SOLUTION_NOTE } else { texts::SOLUTION_NOTE } }</span>
                // Where there is no clipboard, the button selects this copy.
                <code class="visually-hidden" aria-hidden="true">{ &solution }</code>
                <CopyButton text={solution} label={texts::COPY} />
                <button type="button" class="button is-small" data-test="solution-take" onclick={on_replace}>
                    { texts::SOLUTION_APPLY }
                </button>
            </p>
        </div>
    }
}
