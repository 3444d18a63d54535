//! The lesson of a task, with its sources.

pub mod achievement;
pub mod figure;
pub mod hints;
pub mod solution;
pub mod sources;
pub mod stages;

use super::SourceList;
use super::controls::icon::{Icon, IconKind};
use super::controls::markdown;
use crate::hooks::HEADING_ID;
use crate::state::StageProgress;
use crate::store::TaskProgress;
use crate::strings::task::lesson as texts;
use crate::strings::{home, project};
use achievement::achievement;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct LessonProps {
    pub task: Rc<Task>,
    pub progress: TaskProgress,
    pub stage: Option<StageProgress>,
}

#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let task = &props.task;
    let text = use_memo((task.lesson.clone(), props.stage.map(|stage| stage.number)), |(lesson, stage)| {
        let text = markdown::render(without_title(lesson));
        if let Some(number) = stage { stages::brief(task, *number, text) } else { text }
    });
    let is_solved = props.stage.map_or(props.progress.is_solved(), StageProgress::is_finished);
    let duration = if props.stage.is_some() { project::duration } else { home::minutes };
    html! {
        <article class="lesson" data-test="lesson">
            <p key="meta" class="lesson-meta">
                <span>{ home::level_short(task.card.level) }</span>
                <span>{ duration(task.card.minutes) }</span>{ super::third_party_tag(task.card.is_third_party) }
                if is_solved && props.stage.is_none() {
                    <span class="state is-solved"><Icon icon={IconKind::Pass} />
                        { home::solved_with(props.progress.seeds) }</span>
                }
            </p>
            <h1 key="title" tabindex="-1" id={HEADING_ID}>{ task.card.title.clone() }</h1>
            // The concepts of a project would give its design away.
            <ul key="concepts" class="concepts" aria-label={texts::CONCEPTS} hidden={props.stage.is_some()}>
                { for task.concepts.iter().map(|concept| html! { <li key={concept.clone()}>{ concept.clone() }</li> }) }
            </ul>
            if let Some(stage) = props.stage { { stages::stepper(task, stage) } }
            if is_solved { { achievement(&task.card, true) } }
            if is_solved && props.stage.is_some() { { stages::break_link(task, "button break-link") } }
            <div key="text" class="prose">{ (*text).clone() }</div>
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
