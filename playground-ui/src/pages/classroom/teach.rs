//! The page for teachers: how a class works, and the syllabi.

use super::demo_links;
use crate::address::{Address, Link, Parameter, Route};
use crate::hooks::{use_course_progress, use_pack, use_page};
use crate::pages::course::tasks::link_row;
use crate::pages::frame::{page_frame, when_loaded};
use crate::state::CourseProgress;
use crate::strings::classroom::teach as texts;
use crate::strings::{presenter, track};
use links::Assignment;
use tracks::syllabus::{SYLLABI_NAME, Syllabus, TeachingUnit};
use yew::prelude::*;

#[component]
pub fn TeachPage() -> Html {
    let progress = use_course_progress();
    let syllabi = use_pack::<Vec<Syllabus>>(SYLLABI_NAME);
    use_page(texts::TITLE);
    let card = |[title, text, href, label]: [&'static str; 4]| {
        html! { <li><h2>{ title }</h2><p>{ text }</p><a class="button" {href}>{ label }</a></li> }
    };
    let plans = when_loaded(&progress, |progress| {
        when_loaded(&syllabi, |syllabi| {
            let (external, own): (Vec<_>, Vec<_>) = syllabi.iter().partition(|plan| plan.external);
            html! {
                <>
                    if !own.is_empty() { <h2>{ texts::SYLLABI }</h2> }
                    { for own.iter().map(|plan| syllabus(progress, plan)) }
                    if !external.is_empty() { <h2>{ texts::EXTERNAL }</h2><p class="quiet">{ texts::EXTERNAL_LEAD }</p> }
                    { for external.iter().map(|plan| syllabus(progress, plan)) }
                </>
            }
        })
    });
    let lectures = html! {
        <><h2>{ texts::LECTURES }</h2><p>{ texts::LECTURES_LEAD }{ " " }<Link to={Route::Lecture}>{ texts::OPEN_LECTURES }</Link></p></>
    };
    page_frame(
        texts::TITLE,
        texts::LEAD,
        html! { <><ul class="sandbox-choices">{ for texts::CARDS.map(card) }</ul>{ lectures }{ plans }</> },
    )
}

fn syllabus(progress: &CourseProgress, plan: &Syllabus) -> Html {
    html! {
        <details class="syllabus" data-test={if plan.external { "lectures" } else { "syllabus" }} open={plan.units.len() == 1}>
            <summary><strong>{ &plan.title }</strong>{ " " }<span>{ &plan.summary }</span></summary>
            <ol>{ for plan.units.iter().map(|part| unit(progress, part)) }</ol>
        </details>
    }
}

fn assignment(unit: &TeachingUnit) -> Assignment {
    let mut note = unit.goal.clone();
    for source in &unit.reading {
        note += &format!("\n{} {source}", texts::READ);
    }
    Assignment {
        title: unit.title.clone(),
        note,
        demos: unit.demos.clone(),
        tasks: unit.tasks.clone(),
        offers_hints: true,
        offers_solutions: false,
        demands_hunt: false,
    }
}

/// Returns the address that presents the unit's demos and runs in turn, if it has any.
fn lecture_href(unit: &TeachingUnit) -> Option<String> {
    let escaped = |address: &String| address.replace('%', "%25").replace('&', "%26").replace('?', "%3F");
    let items =
        Vec::from_iter(unit.demos.iter().cloned().chain(unit.runs.iter().map(|run| escaped(&run.address))));
    (!items.is_empty())
        .then(|| Address::from(Route::Lecture).with(Parameter::Items, &items.join(",")).to_string())
}

fn unit(progress: &CourseProgress, unit: &TeachingUnit) -> Html {
    let runs =
        unit.runs.iter().map(|run| html! { <a href={format!("#/{}", run.address)}>{ &run.title }</a> });
    let is_absent = unit.demos.is_empty() && unit.runs.is_empty() && unit.tasks.is_empty();
    let coverage = if is_absent { texts::NOT_COVERED } else { texts::PARTLY_COVERED };
    let tasks = progress.find_all(&unit.tasks);
    let links =
        tasks.iter().map(|task| html! { <a href={format!("#/{}", task.id)}>{ &task.card.title }</a> });
    let minutes = tasks.iter().map(|task| u32::from(task.card.minutes)).sum();
    html! {
        <li>
            <h3>{ &unit.title }</h3>
            if !unit.goal.is_empty() { <p>{ &unit.goal }</p> }
            if !unit.missing.is_empty() { <p><strong>{ coverage }</strong>{ " " }{ &unit.missing }</p> }
            { demo_links(progress, &unit.demos) }
            { link_row(texts::BREAK, runs.collect()) }
            { link_row(texts::BUILD, links.collect()) }
            { link_row(texts::READ, unit.reading.iter().map(|source| html! { <cite>{ source }</cite> }).collect()) }
            if !is_absent {
                <p class="tool-row">
                    if let Some(href) = lecture_href(unit) {
                        <a class="button is-small" {href}>{ presenter::PRESENT }<span class="visually-hidden">{ " " }{ &unit.title }</span></a>
                    }
                    <a class="button is-small" href={Address::of_assignment(Route::Assign, &assignment(unit)).to_string()}>
                        { texts::ASSIGN }<span class="visually-hidden">{ " " }{ &unit.title }</span>
                    </a>
                    <span class="quiet">{ track::size(tasks.len(), minutes) }</span>
                </p>
            }
        </li>
    }
}
