//! Stands in for a task's live run until its first result. It is the same for all scenarios, so a prerendered page can
//! have it, and it says which program it shows.

use crate::components::{DataDrawing, render_code_spans};
use crate::strings::embed::poster as texts;
use picture::Emphasis;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

/// The drawing fits a phone at its real size, and is stretched on wider screens.
const WIDTH: f64 = 340.0;
const HEIGHT_MAX: f64 = 260.0;

#[derive(Properties, PartialEq)]
pub struct RunPosterProps {
    pub task: Rc<Task>,
}

#[component]
pub fn RunPoster(RunPosterProps { task }: &RunPosterProps) -> Html {
    let origin = if task.is_incident() { texts::OF_FAULTY_PROGRAM } else { texts::OF_SOLUTION };
    html! {
        <div class="run-poster" data-test="poster">
            if let Some(poster) = &task.poster {
                <figure>
                    <DataDrawing data={Rc::new(poster.data.clone())} width={WIDTH} height_max={HEIGHT_MAX}
                        named={poster.caption.clone()} emphasis={Rc::new(Emphasis::default())} />
                    <figcaption class="quiet">{ origin }</figcaption>
                </figure>
            }
            if let Some(sentence) = poster_sentence(task) { <p class="poster-sentence">{ render_code_spans(sentence) }</p> }
            <p class="quiet" role="status">{ texts::LOADING }</p>
        </div>
    }
}

/// The title of an incident's scenario could give the cause away, and its summary names only the symptom.
pub fn poster_sentence(task: &Task) -> Option<&String> {
    let incident = task.card.case.as_ref().filter(|_| task.is_incident());
    incident.map(|case| &case.summary).or(task.poster.as_ref().map(|poster| &poster.caption))
}
