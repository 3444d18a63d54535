//! The lesson column: the lesson text, hints, the solution and the sources.

pub mod achievement;
pub mod sources;

use super::SourceList;
use super::controls::code::CodeBlock;
use super::controls::copy::CopyButton;
use super::controls::dialog::Dialog;
use super::controls::icon::{Icon, IconKind};
use super::controls::markdown;
use crate::editor::EditorHandle;
use crate::hooks::HEADING_ID;
use crate::state::{SolutionVisibility, TaskAction};
use crate::store::TaskProgress;
use crate::strings::task::lesson as texts;
use crate::strings::{common, home};
use achievement::achievement;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct LessonProps {
    pub task: Rc<Task>,
    pub progress: TaskProgress,
    pub hints_revealed: usize,
    pub solution: SolutionVisibility,
    pub editor: EditorHandle,
    pub on_action: Callback<TaskAction>,
}

#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let task = &props.task;
    let text = use_memo(task.lesson.clone(), |lesson| markdown::render(without_title(lesson)));
    html! {
        <article class="lesson" data-test="lesson">
            <p key="meta" class="lesson-meta">
                <span>{ home::level_short(task.card.level) }</span>
                <span>{ home::minutes(task.card.minutes) }</span>
                if props.progress.is_solved() {
                    <span class="state is-solved"><Icon icon={IconKind::Pass} />
                        { home::solved_with(props.progress.seeds) }</span>
                }
            </p>
            <h1 key="title" tabindex="-1" id={HEADING_ID}>{ task.card.title.clone() }</h1>
            <ul key="concepts" class="concepts" aria-label={texts::CONCEPTS}>
                { for task.concepts.iter().map(|concept| html! { <li key={concept.clone()}>{ concept.clone() }</li> }) }
            </ul>
            if props.progress.is_solved() { { achievement(&task.card, true) } }
            <div key="text" class="prose">{ (*text).clone() }</div>
            <Hints key="hints" ..props.clone() />
            <SolutionSection key="solution" ..props.clone() />
            <section key="sources" class="lesson-part" aria-label={texts::SOURCES} hidden={task.citations.is_empty()}>
                <h2>{ texts::SOURCES }</h2>
                <SourceList list={task.citations.clone()} />
            </section>
        </article>
    }
}

/// Removes the first heading, because the page renders the title separately.
fn without_title(lesson: &str) -> &str {
    match lesson.trim_start().strip_prefix("# ") {
        Some(rest) => rest.split_once('\n').map_or("", |(_, rest)| rest),
        None => lesson,
    }
}

#[component]
fn Hints(props: &LessonProps) -> Html {
    let (hints, revealed) = (&props.task.hints, props.hints_revealed);
    if hints.is_empty() {
        return Html::default();
    }
    let on_click = props.on_action.reform(|_: MouseEvent| TaskAction::RevealHint);
    let hint = |(index, text): (usize, &String)| {
        html! {
            <li key={index} data-test="hint">
                <p class="hint-number">{ texts::hint(index + 1, hints.len()) }</p>
                <div class="prose">{ markdown::render(text) }</div>
            </li>
        }
    };
    html! {
        <section class="lesson-part" aria-label={texts::HINTS}>
            <h2>{ texts::HINTS }</h2>
            <ol class="hints" aria-live="polite">{ for hints.iter().enumerate().take(revealed).map(hint) }</ol>
            if revealed < hints.len() {
                <button type="button" class="button" data-test="hint-button" onclick={on_click}>
                    { if revealed == 0 { texts::HINT_FIRST } else { texts::HINT_NEXT } }
                </button>
            }
        </section>
    }
}

#[component]
fn SolutionSection(props: &LessonProps) -> Html {
    let solution = props.solution;
    let click = |next| props.on_action.reform(move |_: MouseEvent| TaskAction::SetSolution(next));
    let is_shown = solution == SolutionVisibility::Shown;
    let (label, next) = if is_shown {
        (texts::SOLUTION_HIDE, SolutionVisibility::Hidden)
    } else {
        (texts::SOLUTION_SHOW, SolutionVisibility::Confirming)
    };
    html! {
        <section class="lesson-part" aria-label={texts::SOLUTION}>
            <h2>{ texts::SOLUTION }</h2>
            <button type="button" class="button" data-test="solution-button" aria-expanded={is_shown.to_string()}
                onclick={click(next)}><Icon icon={IconKind::Eye} /><span>{ label }</span></button>
            if is_shown {
                <SolutionText key="text" ..props.clone() />
            }
            <Dialog key="confirm" title={texts::SOLUTION_CONFIRM_TITLE}
                open={solution == SolutionVisibility::Confirming} test_id="solution-dialog"
                on_close={close_callback(props)}>
                <p>{ texts::SOLUTION_WARNING }</p>
                <p class="dialog-buttons">
                    <button type="button" class="button" onclick={click(SolutionVisibility::Hidden)}>
                        { common::CANCEL }
                    </button>
                    <button type="button" class="button is-primary" data-test="solution-yes"
                        onclick={click(SolutionVisibility::Shown)}>{ texts::SOLUTION_CONFIRM }</button>
                </p>
            </Dialog>
        </section>
    }
}

/// Dismissing the dialog cancels. The close event also fires after a confirmation, and is then ignored.
fn close_callback(props: &LessonProps) -> Callback<()> {
    let (on_action, solution) = (props.on_action.clone(), props.solution);
    Callback::from(move |()| {
        if solution == SolutionVisibility::Confirming {
            on_action.emit(TaskAction::SetSolution(SolutionVisibility::Hidden));
        }
    })
}

#[component]
fn SolutionText(props: &LessonProps) -> Html {
    let on_replace = {
        let (editor, solution, on_action) =
            (props.editor.clone(), props.task.solution.clone(), props.on_action.clone());
        Callback::from(move |_: MouseEvent| {
            editor.replace(&solution);
            on_action.emit(TaskAction::DismissNotice);
        })
    };
    html! {
        <div class="solution" data-test="solution">
            <CodeBlock text={props.task.solution.clone()} python=true />
            <p class="solution-buttons">
                <CopyButton text={props.task.solution.clone()} label={texts::COPY} />
                <button type="button" class="button is-small" data-test="solution-take" onclick={on_replace}>
                    { texts::SOLUTION_APPLY }
                </button>
            </p>
        </div>
    }
}
