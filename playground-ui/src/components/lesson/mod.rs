//! The lesson of a task, with its sources.

pub mod case;
pub mod figure;
pub mod hints;
pub mod part;
pub mod solution;
pub mod sources;
pub mod stages;
pub mod terms;

use super::SourceList;
use super::dom::scroll_to_top;
use super::{InvariantButton, achievement, open_bug_notice, standing_label};
use crate::hooks::HEADING_ID;
use crate::state::Standing;
use crate::strings::task::lesson as texts;
use crate::strings::{home, project};
use std::rc::Rc;
use terms::TextWithTerms;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct LessonProps {
    pub task: Rc<Task>,
    /// The standing of each stage. A task is one stage.
    pub stages: Rc<Vec<Standing>>,
    /// The stage of a project, from 1.
    pub stage: Option<usize>,
    /// No claim about the learner's system may stand beside a failure.
    pub has_failure: bool,
    /// This stands above the text.
    pub path_note: Html,
}

#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let task = &props.task;
    let is_solved = props.stages.iter().all(|stage| stage.is_passed());
    let standing = Standing::of_whole(&props.stages);
    let node = use_node_ref();
    // The story of a case appears above its report.
    use_effect_with((node.clone(), is_solved && task.case.is_some()), |(node, has_story)| {
        if *has_story {
            scroll_to_top(node, ".lesson-column");
        }
    });
    html! {
        <article ref={node} class="lesson" data-test="lesson">
            { meta_line(props) }
            <h1 key="title" tabindex="-1" id={HEADING_ID}>{ task.card.title.clone() }</h1>
            if let Some(stage) = props.stage { { stages::stepper(task, stage, &props.stages) } }
            if standing == Standing::OpenBug {
                { open_bug_notice(&task.id, &props.stages, props.stage) }
            } else if is_solved && !props.has_failure {
                { achievement(&task.id, &task.card, standing) }
            }
            if is_solved && props.stage.is_some() { { stages::break_link(task, "button break-link") } }
            { case::story(task).filter(|_| is_solved).unwrap_or_default() }
            { props.path_note.clone() }
            <div key="text" class="prose">{ text(task, props.stage) }</div>
            { case::by_hand(task).unwrap_or_default() }
            { sources(task) }
        </article>
    }
}

fn meta_line(LessonProps { task, stages, stage, .. }: &LessonProps) -> Html {
    let duration = if stage.is_some() { project::whole_duration } else { home::minutes };
    html! {
        <p key="meta" class="lesson-meta">
            <span>{ home::level_short(task.card.level) }</span>
            <span>{ duration(task.card.minutes) }</span>
            { super::elective_tag(task.card.is_elective) }
            if stage.is_none() { { standing_label(Standing::of_whole(stages)) } }
        </p>
    }
}

/// The sources of a case are part of its story.
fn sources(task: &Task) -> Html {
    html! {
        if !task.citations.is_empty() && task.case.is_none() {
            <section class="lesson-part" aria-label={texts::SOURCES}>
                <h2>{ texts::SOURCES }</h2>
                <SourceList list={task.citations.clone()} />
            </section>
        }
    }
}

/// The recipe is the last hint.
fn text(task: &Task, stage: Option<usize>) -> Html {
    let lesson = task.lesson_without_recipe();
    let text = html! { <TextWithTerms markdown={without_title(&lesson).to_owned()} /> };
    if let Some(stage) = stage {
        stages::brief(task, stage, html! { <>{ text }<InvariantButton /></> })
    } else {
        text
    }
}

/// Removes the first heading, because the page renders the title separately.
fn without_title(lesson: &str) -> &str {
    match lesson.trim_start().strip_prefix("# ") {
        Some(rest) => rest.split_once('\n').map_or("", |(_, rest)| rest),
        None => lesson,
    }
}
