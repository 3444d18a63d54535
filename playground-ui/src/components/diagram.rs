//! The space-time diagram. It renders the shapes from `picture`, and translates keyboard, wheel and pointer
//! input into actions.

use super::diagram_tools::{Legend, Toolbar};
use super::scene::SceneView;
use crate::hooks::{TaskController, use_width};
use crate::pages::task::{IndexedRun, RunViewAction, RunViewState, TaskAction, ViewportChange};
use crate::strings::task::view as say;
use gloo::events::{EventListener, EventListenerOptions};
use picture::{RenderOptions, Scene, draw};
use std::rc::Rc;
use trace::EventId;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// The width of the column of process names, in pixels.
pub const GUTTER_WIDTH: f64 = 64.0;
/// A click selects a line within this many pixels, which is about half a fingertip.
const HIT_RADIUS: f64 = 12.0;
/// A press that moves fewer pixels than this is a click.
const DRAG_THRESHOLD: f64 = 4.0;
/// One wheel step or key press scales the viewport by this factor.
const ZOOM_STEP: f64 = 0.8;
const PAN_STEP: f64 = 0.2;

#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    pub controller: TaskController,
}

#[derive(Debug, Clone, Copy, Default)]
struct DragState {
    is_pressed: bool,
    start: (f64, f64),
    last_x: f64,
    has_moved: bool,
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let node = use_node_ref();
    let width = (use_width(&node, 640.0) - GUTTER_WIDTH).max(120.0);
    let run_view = &props.controller.state.run_view;
    let scene = use_scene(run_view, width);
    let dispatch = props.controller.state.dispatcher();
    let on_action =
        Callback::from(move |on_action: RunViewAction| dispatch.dispatch(TaskAction::RunView(on_action)));
    let hovered = use_state(|| None::<EventId>);
    use_wheel(&node, width, &on_action);
    let on_key_down = keys_callback(run_view, &on_action);
    let pointer = use_pointer(width, &scene, &on_action, &hovered);
    let readout = match (&run_view.run, hovered.or(run_view.selected)) {
        (Some(run), Some(event)) => describe_event(run, event),
        _ => String::new(),
    };
    html! {
        <div class="diagram">
            <Toolbar key="tools" axis={run_view.axis} on_action={on_action.clone()} />
            <div key="frame" ref={node} class="diagram-frame" tabindex="0" role="application" aria-label={say::DIAGRAM}
                data-test="diagram" onkeydown={on_key_down} onpointerdown={pointer.on_down} onpointermove={pointer.on_move}
                onpointerup={pointer.on_up} onpointerleave={pointer.on_leave}>
                if let Some(run) = &run_view.run {
                    <SceneView scene={Rc::clone(&scene)} run={run.clone()} {width} />
                }
            </div>
            <p key="readout" class="readout" aria-live="polite">{ readout }
                if scene.hidden_count > 0 {
                    <span class="quiet">{ say::hidden(scene.hidden_count) }</span>
                }
            </p>
            <Legend key="legend" run={run_view.run.clone()} />
        </div>
    }
}

fn describe_event(run: &IndexedRun, event: EventId) -> String {
    let at = run.report.trace.events.get(event.index()).map_or(String::new(), |event| event.at.to_string());
    format!("{at}: {}", run.describer().summary(event).description)
}

/// Returns the shapes in the viewport, and recomputes them only if an input has changed.
#[hook]
fn use_scene(run_view: &RunViewState, width: f64) -> Rc<Scene> {
    let witness = run_view.witness.as_ref().map(|witness| Rc::clone(&witness.events));
    let dependencies = (run_view.run.clone(), run_view.viewport, run_view.selected, witness, width);
    use_memo(dependencies, |(run, viewport, selected, witness, width)| {
        let (Some(run), Some(viewport)) = (run, viewport) else { return Scene::default() };
        let witness = witness.as_deref().unwrap_or_default();
        let options = RenderOptions { width: *width, viewport: *viewport, selected: *selected, witness };
        draw(&run.report.trace, &run.trace_index, &options)
    })
}

/// Ctrl+wheel or a pinch zooms, and Shift+wheel or horizontal scrolling pans. The plain wheel still scrolls
/// the page, so the diagram doesn't trap it.
#[hook]
fn use_wheel(node: &NodeRef, width: f64, on_action: &Callback<RunViewAction>) {
    let (node, on_action) = (node.clone(), on_action.clone());
    use_effect_with(width.to_bits(), move |_| {
        let listener = node.cast::<Element>().map(|element| {
            let container = element.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                let x =
                    f64::from(event.client_x()) - container.get_bounding_client_rect().left() - GUTTER_WIDTH;
                if let Some(change) = wheel_change(event, (x / width).clamp(0.0, 1.0), width) {
                    event.prevent_default();
                    on_action.emit(RunViewAction::Move(change));
                }
            })
        });
        move || drop(listener)
    });
}

fn wheel_change(event: &WheelEvent, fraction: f64, width: f64) -> Option<ViewportChange> {
    if event.ctrl_key() || event.meta_key() {
        let factor = if event.delta_y() < 0.0 { ZOOM_STEP } else { 1.0 / ZOOM_STEP };
        return Some(ViewportChange::Zoom(factor, fraction));
    }
    let horizontal =
        if event.shift_key() && event.delta_x() == 0.0 { event.delta_y() } else { event.delta_x() };
    (horizontal.abs() > event.delta_y().abs() || event.shift_key())
        .then(|| ViewportChange::Pan(horizontal / width))
}

fn keys_callback(run_view: &RunViewState, on_action: &Callback<RunViewAction>) -> Callback<KeyboardEvent> {
    let (run, on_action, filter) = (run_view.run.clone(), on_action.clone(), run_view.filter.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some(run) = &run else { return };
        let step = |delta| RunViewAction::Step(Rc::new(filter.rows(run)), delta);
        let action = match event.key().as_str() {
            "ArrowRight" => step(1),
            "ArrowLeft" => step(-1),
            "+" | "=" => RunViewAction::Move(ViewportChange::Zoom(ZOOM_STEP, 0.5)),
            "-" => RunViewAction::Move(ViewportChange::Zoom(1.0 / ZOOM_STEP, 0.5)),
            "0" => RunViewAction::Move(ViewportChange::FitAll),
            "," | "PageUp" => RunViewAction::Move(ViewportChange::Pan(-PAN_STEP)),
            "." | "PageDown" => RunViewAction::Move(ViewportChange::Pan(PAN_STEP)),
            "Home" => RunViewAction::Move(ViewportChange::Edge(false)),
            "End" => RunViewAction::Move(ViewportChange::Edge(true)),
            _ => return,
        };
        if !event.ctrl_key() && !event.meta_key() && !event.alt_key() {
            event.prevent_default();
            on_action.emit(action);
        }
    })
}

/// A click selects the nearest event, dragging pans, and hovering describes an event.
struct PointerCallbacks {
    on_down: Callback<PointerEvent>,
    on_move: Callback<PointerEvent>,
    on_up: Callback<PointerEvent>,
    on_leave: Callback<PointerEvent>,
}

/// Returns the position relative to the lanes, in pixels.
fn pointer_position(event: &PointerEvent) -> (f64, f64) {
    let Some(frame) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return (0.0, 0.0);
    };
    let area = frame.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - area.left() - GUTTER_WIDTH;
    (x, f64::from(event.client_y()) - area.top() + f64::from(frame.scroll_top()))
}

#[hook]
fn use_pointer(
    width: f64,
    scene: &Rc<Scene>,
    on_action: &Callback<RunViewAction>,
    hovered: &UseStateHandle<Option<EventId>>,
) -> PointerCallbacks {
    let drag = use_mut_ref(DragState::default);
    let on_down = {
        let drag = Rc::clone(&drag);
        Callback::from(move |event: PointerEvent| {
            let start = pointer_position(&event);
            *drag.borrow_mut() =
                DragState { is_pressed: event.button() == 0, start, last_x: start.0, has_moved: false };
        })
    };
    let on_move = {
        let (drag, scene, on_action, hovered) =
            (Rc::clone(&drag), Rc::clone(scene), on_action.clone(), hovered.clone());
        Callback::from(move |event: PointerEvent| {
            let (x, y) = pointer_position(&event);
            let mut drag = drag.borrow_mut();
            if !drag.is_pressed {
                let nearest = scene.nearest(x, y, HIT_RADIUS);
                if *hovered != nearest {
                    hovered.set(nearest);
                }
                return;
            }
            drag.has_moved |= (x - drag.start.0).abs() > DRAG_THRESHOLD;
            if drag.has_moved {
                let delta = (drag.last_x - x) / width;
                drag.last_x = x;
                on_action.emit(RunViewAction::Move(ViewportChange::Pan(delta)));
            }
        })
    };
    let on_up = {
        let (drag, scene, on_action) = (Rc::clone(&drag), Rc::clone(scene), on_action.clone());
        Callback::from(move |event: PointerEvent| {
            let gesture = drag.replace(DragState::default());
            let (x, y) = pointer_position(&event);
            if gesture.is_pressed
                && !gesture.has_moved
                && let Some(event) = scene.nearest(x, y, HIT_RADIUS)
            {
                on_action.emit(RunViewAction::Select(event));
            }
        })
    };
    let on_leave = {
        let hovered = hovered.clone();
        Callback::from(move |_: PointerEvent| {
            drag.replace(DragState::default());
            hovered.set(None);
        })
    };
    PointerCallbacks { on_down, on_move, on_up, on_leave }
}
