//! The box after a Run that passes: the hunt, the achievement, and the ways to go on.

use super::ResultsProps;
use super::earlier_code::EarlierCodeCredit;
use crate::components::lesson::stages::break_link;
use crate::components::{Icon, IconKind, achievement, markdown};
use crate::route::Destination;
use crate::state::{Reading, SolutionVisibility, Standing, TaskAction, WorkbenchAction};
use crate::store::assignment;
use crate::strings::task::{NEXT, UP_NEXT, lesson};
use crate::strings::{cases, project};
use yew::prelude::*;

pub fn passed_notice(props: &ResultsProps) -> Html {
    let ResultsProps { task, stage, standing, on_action, .. } = props;
    let is_whole = stage.is_none_or(|number| number == task.card.last_stage());
    // While a bug is open, nothing urges the learner on.
    let (tone, onward) = if *standing == Standing::OpenBug {
        ("is-warning", "button")
    } else {
        ("is-solved", "button is-primary")
    };
    let has_claim = is_whole && (*standing == Standing::Survived || !task.card.has_hunt);
    let on_story = on_action.reform(|_| TaskAction::Workbench(WorkbenchAction::ShowReading(Reading::Lesson)));
    let on_solution = on_action.reform(|_| TaskAction::SetSolution(SolutionVisibility::Shown));
    html! {
        <div key="solved" class={classes!("notice", "passed-box", tone)} data-test="solved">
            <div class="path-note" hidden={props.path_note.is_empty()}>{ markdown::render(&props.path_note) }</div>
            <p class="notice-buttons">
                if task.case.as_ref().is_some_and(|case| !case.story.is_empty()) {
                    <button type="button" class={onward} onclick={on_story}>{ cases::READ_STORY }</button>
                }
                if is_whole && stage.is_some() { { break_link(task, onward) } }
                if let Some(next) = &props.next {
                    <a href={&next.href} class={onward}>{ next_label(next, *stage) }<Icon icon={IconKind::Right} /></a>
                }
                { for props.projects.iter().map(|next| html! {
                    <a href={&next.href} class="button">{ format!("{}: {}", project::PROJECT, next.title) }</a>
                }) }
                <button type="button" class="button" hidden={!is_whole || !assignment::offers_solution(&task.id)} onclick={on_solution}>
                    { if stage.is_some() { project::SOLUTION_READ } else { lesson::SOLUTION_COMPARE } }
                </button>
                { props.search.clone() }
                if is_whole { { props.folder.clone() } }
            </p>
            <EarlierCodeCredit ..props.clone() />
            { props.hunt.clone() }
            if has_claim { { achievement(&task.id, &task.card, *standing) } }
        </div>
    }
}

/// In an assignment or on a path, something else than a stage can follow a stage.
fn next_label(next: &Destination, stage: Option<usize>) -> String {
    let kind = match (stage, tracks::split_stage(&next.href).1) {
        (None, _) => NEXT,
        (Some(_), Some(_)) => project::NEXT_STAGE,
        (Some(_), None) => UP_NEXT,
    };
    format!("{kind}: {}", next.title)
}
