//! The space-time diagram. What is where comes from `picture`; this turns shapes into SVG, and keys,
//! wheel, pointer and buttons into moves.

use super::diagram_tools::{Legend, Tools};
use super::scene::SceneView;
use crate::hooks::{TaskController, use_width};
use crate::pages::task::{Action, Move, RunViewAction, RunViewState, Shown};
use crate::strings::task::view as say;
use gloo::events::{EventListener, EventListenerOptions};
use picture::{Frame, Scene, draw};
use std::rc::Rc;
use trace::EventId;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// The width of the lanes' names, in pixels.
pub const GUTTER: f64 = 64.0;
/// How near to a line one must be to hit it, in pixels: half of a finger.
const HIT_RADIUS: f64 = 12.0;
/// A pointer that moves less than this between down and up has clicked, in pixels.
const CLICK_SLOP: f64 = 4.0;
/// What one turn of the wheel and one press of a key do.
const ZOOM_STEP: f64 = 0.8;
const PAN_STEP: f64 = 0.2;

/// What the diagram needs.
#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    /// The task's state.
    pub controller: TaskController,
}

/// Where a drag began and what it has moved so far.
#[derive(Debug, Clone, Copy, Default)]
struct Drag {
    down: bool,
    from: (f64, f64),
    last_x: f64,
    moved: bool,
}

/// The diagram.
#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let node = use_node_ref();
    let width = (use_width(&node, 640.0) - GUTTER).max(120.0);
    let run_view = &props.controller.state.run_view;
    let scene = use_scene(run_view, width);
    let dispatch = props.controller.state.dispatcher();
    let on_action =
        Callback::from(move |on_action: RunViewAction| dispatch.dispatch(Action::RunView(on_action)));
    let hovered = use_state(|| None::<EventId>);
    use_wheel(&node, width, &on_action);
    let keys = keys_callback(run_view, &on_action);
    let pointer = use_pointer(width, &scene, &on_action, &hovered);
    let readout = match (&run_view.shown, hovered.or(run_view.event)) {
        (Some(shown), Some(event)) => sentence(shown, event),
        _ => String::new(),
    };
    html! {
        <div class="diagram">
            <Tools key="tools" axis={run_view.axis} on_action={on_action.clone()} />
            <div key="frame" ref={node} class="diagram-frame" tabindex="0" role="application" aria-label={say::DIAGRAM}
                data-test="diagram" onkeydown={keys} onpointerdown={pointer.down} onpointermove={pointer.moved}
                onpointerup={pointer.up} onpointerleave={pointer.left}>
                if let Some(shown) = &run_view.shown {
                    <SceneView scene={Rc::clone(&scene)} shown={shown.clone()} {width} />
                }
            </div>
            <p key="readout" class="readout" aria-live="polite">{ readout }
                if scene.hidden > 0 {
                    <span class="quiet">{ say::hidden(scene.hidden) }</span>
                }
            </p>
            <Legend key="legend" shown={run_view.shown.clone()} />
        </div>
    }
}

fn sentence(shown: &Shown, event: EventId) -> String {
    let at = shown.report.trace.events.get(event.index()).map_or(String::new(), |event| event.at.to_string());
    format!("{at}: {}", shown.describer().line(event).what)
}

/// The visible part of the run as shapes, drawn again only when something of it has changed.
#[hook]
fn use_scene(run_view: &RunViewState, width: f64) -> Rc<Scene> {
    let witness = run_view.witness.as_ref().map(|witness| Rc::clone(&witness.events));
    let needed = (run_view.shown.clone(), run_view.view, run_view.event, witness, width);
    use_memo(needed, |(shown, view, selected, witness, width)| {
        let (Some(shown), Some(view)) = (shown, view) else { return Scene::default() };
        let witness = witness.as_deref().unwrap_or_default();
        let frame = Frame { width: *width, view: *view, selected: *selected, witness };
        draw(&shown.report.trace, &shown.trace_index, &frame)
    })
}

/// Wheel with Ctrl (a pinch, on a touchpad) zooms, sideways or with Shift it moves; a plain wheel is
/// the page's, so that nobody gets stuck here while scrolling.
#[hook]
fn use_wheel(node: &NodeRef, width: f64, on_action: &Callback<RunViewAction>) {
    let (node, on_action) = (node.clone(), on_action.clone());
    use_effect_with(width.to_bits(), move |_| {
        let listener = node.cast::<Element>().map(|element| {
            let left = element.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                let x = f64::from(event.client_x()) - left.get_bounding_client_rect().left() - GUTTER;
                if let Some(by) = wheel_move(event, (x / width).clamp(0.0, 1.0), width) {
                    event.prevent_default();
                    on_action.emit(RunViewAction::Move(by));
                }
            })
        });
        move || drop(listener)
    });
}

fn wheel_move(event: &WheelEvent, share: f64, width: f64) -> Option<Move> {
    if event.ctrl_key() || event.meta_key() {
        let factor = if event.delta_y() < 0.0 { ZOOM_STEP } else { 1.0 / ZOOM_STEP };
        return Some(Move::Zoom(factor, share));
    }
    let sideways =
        if event.shift_key() && event.delta_x() == 0.0 { event.delta_y() } else { event.delta_x() };
    (sideways.abs() > event.delta_y().abs() || event.shift_key()).then(|| Move::Pan(sideways / width))
}

fn keys_callback(run_view: &RunViewState, on_action: &Callback<RunViewAction>) -> Callback<KeyboardEvent> {
    let (shown, on_action, filter) = (run_view.shown.clone(), on_action.clone(), run_view.filter.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some(shown) = &shown else { return };
        let step = |by| RunViewAction::Step(Rc::new(filter.rows(shown)), by);
        let done = match event.key().as_str() {
            "ArrowRight" => step(1),
            "ArrowLeft" => step(-1),
            "+" | "=" => RunViewAction::Move(Move::Zoom(ZOOM_STEP, 0.5)),
            "-" => RunViewAction::Move(Move::Zoom(1.0 / ZOOM_STEP, 0.5)),
            "0" => RunViewAction::Move(Move::Whole),
            "," | "PageUp" => RunViewAction::Move(Move::Pan(-PAN_STEP)),
            "." | "PageDown" => RunViewAction::Move(Move::Pan(PAN_STEP)),
            "Home" => RunViewAction::Move(Move::Edge(false)),
            "End" => RunViewAction::Move(Move::Edge(true)),
            _ => return,
        };
        if !event.ctrl_key() && !event.meta_key() && !event.alt_key() {
            event.prevent_default();
            on_action.emit(done);
        }
    })
}

/// What the pointer does: a press selects what is nearest, a drag moves, hovering tells.
struct PointerCallbacks {
    down: Callback<PointerEvent>,
    moved: Callback<PointerEvent>,
    up: Callback<PointerEvent>,
    left: Callback<PointerEvent>,
}

/// Where a pointer is on the lanes, in pixels.
fn place(event: &PointerEvent) -> (f64, f64) {
    let Some(frame) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return (0.0, 0.0);
    };
    let area = frame.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - area.left() - GUTTER;
    (x, f64::from(event.client_y()) - area.top() + f64::from(frame.scroll_top()))
}

#[hook]
fn use_pointer(
    width: f64,
    scene: &Rc<Scene>,
    on_action: &Callback<RunViewAction>,
    hovered: &UseStateHandle<Option<EventId>>,
) -> PointerCallbacks {
    let drag = use_mut_ref(Drag::default);
    let down = {
        let drag = Rc::clone(&drag);
        Callback::from(move |event: PointerEvent| {
            let from = place(&event);
            *drag.borrow_mut() = Drag { down: event.button() == 0, from, last_x: from.0, moved: false };
        })
    };
    let moved = {
        let (drag, scene, on_action, hovered) =
            (Rc::clone(&drag), Rc::clone(scene), on_action.clone(), hovered.clone());
        Callback::from(move |event: PointerEvent| {
            let (x, y) = place(&event);
            let mut drag = drag.borrow_mut();
            if !drag.down {
                let under = scene.nearest(x, y, HIT_RADIUS);
                if *hovered != under {
                    hovered.set(under);
                }
                return;
            }
            drag.moved |= (x - drag.from.0).abs() > CLICK_SLOP;
            if drag.moved {
                let by = (drag.last_x - x) / width;
                drag.last_x = x;
                on_action.emit(RunViewAction::Move(Move::Pan(by)));
            }
        })
    };
    let up = {
        let (drag, scene, on_action) = (Rc::clone(&drag), Rc::clone(scene), on_action.clone());
        Callback::from(move |event: PointerEvent| {
            let clicked = drag.replace(Drag::default());
            let (x, y) = place(&event);
            if clicked.down
                && !clicked.moved
                && let Some(event) = scene.nearest(x, y, HIT_RADIUS)
            {
                on_action.emit(RunViewAction::Select(event));
            }
        })
    };
    let left = {
        let hovered = hovered.clone();
        Callback::from(move |_: PointerEvent| {
            drag.replace(Drag::default());
            hovered.set(None);
        })
    };
    PointerCallbacks { down, moved, up, left }
}
