//! The hints, which appear one at a time, and the button that leads to the solution.

use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::markdown;
use crate::state::{SolutionVisibility, TaskAction};
use crate::store::assignment;
use crate::strings::classroom::assignment::NO_HINTS;
use crate::strings::project;
use crate::strings::task::lesson as texts;
use std::rc::Rc;
use tracks::Task;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HintsProps {
    pub task: Rc<Task>,
    pub revealed: usize,
    /// The verdict has the latest hint too, and tells it to a screen reader.
    pub is_told: bool,
    pub is_solved: bool,
    /// Hidden hints are still printed.
    pub is_shown: bool,
    pub on_action: Callback<TaskAction>,
}

/// The recipe is the last hint.
pub fn hints_of(task: &Task) -> Vec<&str> {
    task.hints.iter().map(String::as_str).chain(task.recipe()).collect()
}

#[component]
pub fn Hints(props: &HintsProps) -> Html {
    let hints = hints_of(&props.task);
    let (revealed, body) = (props.revealed, use_node_ref());
    use_effect_with((body.clone(), revealed), |(body, _)| {
        body.cast::<Element>().inspect(|body| body.set_scroll_top(body.scroll_height()));
    });
    let hint = |(index, text): (usize, &&str)| {
        html! {
            <li key={index} data-test="hint">
                <p class="hint-number">{ texts::hint(index + 1, hints.len()) }</p>
                <div class="prose">{ markdown::render(text) }</div>
            </li>
        }
    };
    let (is_project, has_hints) = (props.task.project.is_some(), assignment::offers_hints(&props.task.id));
    let introduction = if is_project { project::hints_intro } else { texts::hints_intro };
    let (label, solution) = if props.is_solved {
        (if is_project { project::SOLUTION_READ } else { texts::SOLUTION_COMPARE }, SolutionVisibility::Shown)
    } else {
        (texts::SOLUTION_SHOW, SolutionVisibility::Confirming)
    };
    html! {
        <div ref={body} class="results-body lesson-hints" hidden={!props.is_shown}>
            <p class="quiet" hidden={revealed > 0}>{ if has_hints { introduction(hints.len()) } else { NO_HINTS.to_owned() } }</p>
            <ol class="hints" aria-live={if props.is_told { "off" } else { "polite" }}>{ for hints.iter().enumerate().take(revealed).map(hint) }</ol>
            <p class="tool-row">
                <button type="button" class="button" data-test="hint-button" hidden={!has_hints} aria-disabled={(revealed >= hints.len()).to_string()}
                    onclick={props.on_action.reform(|_| TaskAction::RevealHint)}>
                    { if revealed == 0 { texts::HINT_FIRST } else { texts::HINT_NEXT } }
                </button>
                <button type="button" class="button is-quiet" data-test="solution-button" hidden={!assignment::offers_solution(&props.task.id)}
                    onclick={props.on_action.reform(move |_| TaskAction::SetSolution(solution))}>
                    <Icon icon={IconKind::Eye} /><span>{ label }</span>
                </button>
            </p>
        </div>
    }
}
