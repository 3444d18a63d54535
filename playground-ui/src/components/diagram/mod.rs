//! The space-time diagram, with its toolbar, its legend and a description of the event under the pointer.

pub mod input;
pub mod overview;
pub mod scene;
pub mod tools;

use crate::components::protect_code;
use crate::describe::shape_sentence;
use crate::hooks::{measured_text_scale, use_size};
use crate::state::{IndexedRun, RunViewAction, RunViewState};
use crate::strings::cluster::LEGEND;
use crate::strings::task::view as texts;
use input::{keys_callback, use_pointer, use_wheel};
use picture::{DrawnSize, RenderOptions, Scene, draw};
use scene::{GUTTER_WIDTH, SceneView};
use std::rc::Rc;
use tools::{Legend, Toolbar};
use trace::EventId;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    pub run_view: RunViewState,
    pub on_action: Callback<RunViewAction>,
    /// A live diagram leaves out everything after the selected event, which could give away an answer.
    #[prop_or_default]
    pub is_live: bool,
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let node = use_node_ref();
    let DiagramProps { run_view, on_action, is_live } = props;
    let room = use_size(&node, DrawnSize::new(640.0, f64::MAX));
    let scale = measured_text_scale();
    let width = (room.width / scale - GUTTER_WIDTH).max(120.0);
    let scene = use_scene(run_view, width, room.height / scale);
    let future = is_live.then(|| width * past_share(run_view).unwrap_or(0.0));
    let hovered = use_state(|| None::<EventId>);
    use_wheel(&node, width, on_action);
    let on_key_down = keys_callback(run_view, on_action);
    let pointer = use_pointer(&node, width, &scene, on_action, &hovered);
    let readout = match (&run_view.run, hovered.or(run_view.selected)) {
        (Some(run), Some(event)) => describe_event(run, event),
        _ => String::new(),
    };
    let events = run_view.run.as_ref().map_or(&[][..], |run| &run.report.trace.events);
    let position = run_view.selected.map_or(0, |event| event.index() + 1);
    let selected = run_view.selected.and_then(|event| events.get(event.index()));
    let time = selected.map_or(texts::NO_SELECTION.to_owned(), |event| event.at.label());
    html! {
        <div class="diagram">
            <Toolbar key="tools" axis={run_view.axis} on_action={on_action.clone()} />
            // Like the cluster's arena, this is a slider so that a screen reader passes the arrow keys on.
            <div key="frame" ref={node} class="diagram-frame" tabindex="0" role="slider"
                aria-valuenow={position.to_string()} aria-valuemax={events.len().to_string()} aria-valuetext={time}
                aria-label={texts::DIAGRAM} data-test="diagram" onkeydown={on_key_down}
                onpointerdown={pointer.on_down} onpointermove={pointer.on_move} onpointerup={pointer.on_up}
                onpointerleave={pointer.on_leave}>
                if let Some(run) = &run_view.run {
                    <SceneView scene={Rc::clone(&scene)} run={run.clone()} {width} {scale} {future} />
                }
            </div>
            <p key="readout" class="readout" aria-live="polite">{ protect_code(&readout) }
                if scene.hidden_count > 0 {
                    <span class="quiet">{ texts::hidden(scene.hidden_count) }</span>
                }
            </p>
            <details key="legend" class="diagram-legend">
                <summary>{ LEGEND }</summary>
                <div>
                    <Legend run={run_view.run.clone()} has_folds={has_folds(run_view)} />
                    { for run_view.run.as_ref().and_then(shape_note) }
                </div>
            </details>
        </div>
    }
}

/// Returns the share of the viewport that lies before the selected event.
fn past_share(run_view: &RunViewState) -> Option<f64> {
    let trace = &run_view.run.as_ref()?.report.trace;
    Some(run_view.viewport?.fraction_of(trace, run_view.selected?).max(0.0))
}

fn has_folds(run_view: &RunViewState) -> bool {
    run_view.viewport.is_some_and(|viewport| viewport.folds().next().is_some())
}

fn shape_note(run: &IndexedRun) -> Option<Html> {
    let links = Some(&run.trace_index.links).filter(|links| !links.is_empty())?;
    Some(html! { <p class="shape-note" data-test="shape">{ shape_sentence(&run.report.trace, links) }</p> })
}

fn describe_event(run: &IndexedRun, event: EventId) -> String {
    let at = run.report.trace.events.get(event.index()).map_or(String::new(), |event| event.at.label());
    format!("{at}: {}", run.describer().summary(event).description)
}

/// Returns the shapes in the viewport, and recomputes them only if an input has changed.
#[hook]
fn use_scene(run_view: &RunViewState, width: f64, height_max: f64) -> Rc<Scene> {
    let witness = run_view.marked_events();
    let dependencies =
        (run_view.run.clone(), run_view.viewport, run_view.selected, witness, width, height_max);
    use_memo(dependencies, |(run, viewport, selected, witness, width, _)| {
        let Some(run) = run else { return Scene::default() };
        let Some(viewport) = viewport else { return Scene::default() };
        let witness = witness.as_deref().unwrap_or_default();
        let options =
            RenderOptions { width: *width, height_max, viewport: *viewport, selected: *selected, witness };
        draw(&run.report.trace, &run.trace_index, &options)
    })
}
