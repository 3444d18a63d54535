//! The chapters of the short path. Each leads to its first step that needs work.

use crate::address::{Address, Route};
use crate::components::standing_bar;
use crate::pages::course::tasks::{link, path_count};
use crate::state::{CourseProgress, CourseTask};
use crate::strings::{course, home as texts};
use yew::prelude::*;

pub fn first_path(progress: &CourseProgress) -> Option<Html> {
    let path = progress.course.paths.first()?;
    let item = |(number, ids): (usize, &[String])| {
        chapter(
            number,
            path.chapter_at(&ids[0]).unwrap_or(course::PATH_TASKS),
            &progress.on_path(ids),
            &path.slug,
        )
    };
    Some(html! {
        <section data-test="path">
            <h2>{ &path.title }</h2>
            <p class="lead">{ &path.summary }</p>
            <p class="link-row">{ path_count(&progress.on_path(&path.tasks)) }{ link(Route::path(&path.slug), "", course::SEE_ROAD) }</p>
            <ol class="chapters">{ for (1..).zip(path.chapters()).filter_map(item) }</ol>
        </section>
    })
}

fn chapter(number: usize, title: &str, steps: &[CourseTask], path: &str) -> Option<Html> {
    let next = steps.iter().find(|step| step.needs_work());
    let solved = steps.iter().filter(|step| step.progress.is_solved()).count();
    Some(html! {
        <li class={classes!("chapter", next.is_none().then_some("is-done"))} data-solved-count={solved.to_string()}>
            <a href={Address::on_road(&next.or(steps.first())?.id, path).to_string()}>
                <span class="chapter-disc" aria-hidden="true">{ number }</span>
                { standing_bar(&Vec::from_iter(steps.iter().map(CourseTask::standing))) }
                <small>{ texts::steps(solved, steps.len()) }</small>{ " " }{ title }
            </a>
        </li>
    })
}
