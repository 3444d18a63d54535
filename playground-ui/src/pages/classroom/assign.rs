//! The form in which a teacher makes an assignment. The address follows the form, so a reload keeps it.

use super::picker::TaskPicker;
use super::{AssignmentFormProps, bad_link, site_notice, use_addressed_assignment};
use crate::address::{Address, Parameter, Route, amend};
use crate::components::form::{FormValues, checkbox, labelled};
use crate::components::link_box;
use crate::hooks::{use_course_progress, use_freshness, use_page};
use crate::pages::frame::{page_frame, when_loaded};
use crate::state::CourseProgress;
use crate::store::moves::with_new_ids;
use crate::strings::classroom::{assign as texts, grade};
use crate::strings::track;
use links::Assignment;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn AssignPage() -> Html {
    let progress = use_course_progress();
    let addressed = use_addressed_assignment();
    let empty = || Rc::new(Assignment { offers_hints: true, ..Assignment::default() });
    use_page(texts::TITLE);
    let content = match addressed.transpose().map(|start| start.unwrap_or_else(empty)) {
        Ok(start) => when_loaded(
            &progress,
            |progress| html! { <AssignForm key={start.encode().unwrap_or_default()} {progress} start={with_new_ids(&start)} /> },
        ),
        Err(error) => bad_link(error),
    };
    page_frame(texts::TITLE, texts::LEAD, content)
}

#[component]
fn AssignForm(AssignmentFormProps { progress, start }: &AssignmentFormProps) -> Html {
    let assignment = use_state(|| (**start).clone());
    let form = use_node_ref();
    let freshness = use_freshness(());
    // An incomplete assignment has no link, so the address keeps the last complete one.
    use_effect_with(assignment.encode().ok(), |link| {
        link.iter().for_each(|link| amend(Parameter::Assignment, link))
    });
    let oninput = use_callback((assignment.clone(), form.clone()), |_: InputEvent, (assignment, form)| {
        let value = |name| FormValues::read(form)?.text(name);
        assignment.set(Assignment {
            title: value(texts::NAME).unwrap_or_default(),
            note: value(texts::NOTE).unwrap_or_default(),
            offers_hints: value(texts::HINTS).is_some(),
            offers_solutions: value(texts::SOLUTIONS).is_some(),
            demands_hunt: value(grade::HUNT).is_some(),
            ..(**assignment).clone()
        });
    });
    html! {
        <>
            <form ref={form} class="form" {oninput} onsubmit={|event: SubmitEvent| event.prevent_default()}>
                { labelled(texts::NAME, html! { <input class="field" name={texts::NAME} dir="auto" ~defaultValue={start.title.clone()} /> }) }
                { labelled(texts::NOTE, html! { <textarea class="field" name={texts::NOTE} dir="auto" rows="4" defaultvalue={start.note.clone()} /> }) }
                <fieldset>{ checkbox(texts::HINTS, start.offers_hints) }{ checkbox(texts::SOLUTIONS, start.offers_solutions) }</fieldset>
                <small class="quiet">{ texts::NO_SECRET }</small>
                { checkbox(grade::HUNT, start.demands_hunt) }
            </form>
            <TaskPicker {progress} assignment={assignment.clone()} offers_demos=true />
            { site_notice(progress, &assignment, freshness) }
            <section class="card" data-test="assignment-link"><h2>{ texts::LINK }</h2>{ result(progress, &assignment) }</section>
        </>
    }
}

fn result(progress: &CourseProgress, assignment: &Assignment) -> Html {
    let link = match assignment.encode() {
        Ok(text) => Address::from(Route::Assignment).with(Parameter::Assignment, &text).url(),
        Err(reason) => return html! { <p role="status">{ reason }</p> },
    };
    let minutes = progress.find_all(&assignment.tasks).iter().map(|task| u32::from(task.card.minutes)).sum();
    html! {
        <>
            <p>{ track::size(assignment.tasks.len(), minutes) }{ ". " }{ texts::KEEP }</p>
            { link_box(&link) }
            <p><a href={Address::of_assignment(Route::Grade, assignment).to_string()}>{ grade::TITLE }</a></p>
        </>
    }
}
