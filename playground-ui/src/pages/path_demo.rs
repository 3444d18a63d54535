//! A demo on the site, where it can be part of the path that the learner follows.

use super::demo::DemoPage;
use super::frame::SlugProps;
use super::itinerary::{along_path, breadcrumbs, enter_course, use_was_open};
use crate::components::{DemoOnPath, markdown};
use crate::hooks::use_course_progress;
use crate::route::{Destination, Route};
use crate::store::{self, TaskProgress};
use tracks::Course;
use worker_api::SEEDS_PER_RUN;
use yew::prelude::*;

#[component]
pub fn PathDemo(SlugProps { slug }: &SlugProps) -> Html {
    let (id, progress) = (format!("demo/{slug}"), use_course_progress().0.ready());
    use_memo(progress.is_some(), |_| progress.as_deref().map(enter_course));
    let next = NextPuzzle(progress.as_ref().and_then(|progress| next_puzzle(&progress.course, slug)));
    let was_open = use_was_open(progress.as_deref(), &id);
    let itinerary = progress.and_then(|progress| along_path(&progress, &id, "", was_open));
    use_effect_with(itinerary.is_some().then(|| id.clone()), |id| {
        id.as_ref().inspect(|id| _ = store::write_text(store::LAST_TASK_KEY, id));
    });
    let context = itinerary.map(|itinerary| DemoOnPath {
        breadcrumbs: breadcrumbs(&itinerary),
        ending: html! { <DemoEnding {id} note={itinerary.notes.after} /> },
        next: itinerary.next,
    });
    html! {
        <ContextProvider<Option<DemoOnPath>> {context}>
            <ContextProvider<NextPuzzle> context={next}><DemoPage slug={slug.clone()} /></ContextProvider<NextPuzzle>>
        </ContextProvider<Option<DemoOnPath>>>
    }
}

/// The context that names the puzzle after the open one.
#[derive(Clone, PartialEq)]
pub struct NextPuzzle(pub Option<Destination>);

fn next_puzzle(course: &Course, slug: &str) -> Option<Destination> {
    let next = course.puzzles().skip_while(|puzzle| puzzle.slug != slug).nth(1)?;
    Some(Destination::new(&Route::demo(&next.slug), &next.title))
}

#[derive(Properties, PartialEq)]
struct DemoEndingProps {
    id: String,
    note: String,
}

/// A demo counts as passed once the learner has seen its ending.
#[component]
fn DemoEnding(DemoEndingProps { id, note }: &DemoEndingProps) -> Html {
    use_effect_with(id.clone(), |id| TaskProgress::default().with_run(SEEDS_PER_RUN).save(id));
    markdown::render(note)
}
