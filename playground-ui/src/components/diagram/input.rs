//! Translates keyboard, wheel and pointer input on the diagram into actions.

use super::scene::GUTTER_WIDTH;
use crate::browser::text_scale;
use crate::components::controls::dom::has_modifier;
use crate::components::controls::keys::shortcut;
use crate::state::{RunViewAction, RunViewState, ViewportChange};
use gloo::events::{EventListener, EventListenerOptions};
use picture::{DrawnPoint, Scene};
use std::cell::RefCell;
use std::rc::Rc;
use trace::EventId;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// A click selects a line within this many pixels, which is about half a fingertip.
const HIT_RADIUS: f64 = 12.0;
/// A press that moves fewer pixels than this is a click.
const DRAG_THRESHOLD: f64 = 4.0;
/// One wheel step or key press scales the viewport by this factor.
const ZOOM_STEP: f64 = 0.8;
const PAN_STEP: f64 = 0.2;

/// Ctrl+wheel or a pinch zooms, and Shift+wheel or horizontal scrolling pans. The plain wheel still scrolls
/// the page, so the diagram doesn't trap it.
#[hook]
pub fn use_wheel(node: &NodeRef, width: f64, on_action: &Callback<RunViewAction>) {
    let node = node.clone();
    let on_action = on_action.clone();
    use_effect_with(width.to_bits(), move |_| {
        let listener = node.cast::<Element>().map(|element| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                let x = pointer_position(&node, event).x;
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

pub fn keys_callback(
    run_view: &RunViewState,
    on_action: &Callback<RunViewAction>,
) -> Callback<KeyboardEvent> {
    let run = run_view.run.clone();
    let on_action = on_action.clone();
    let filter = run_view.filter.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some(run) = &run else { return };
        let step = |delta| RunViewAction::Step(Rc::new(filter.rows(run)), delta);
        let action = match shortcut(&event).as_str() {
            "ArrowRight" => step(1),
            "ArrowLeft" => step(-1),
            "+" | "=" => RunViewAction::Move(ViewportChange::Zoom(ZOOM_STEP, 0.5)),
            "-" => RunViewAction::Move(ViewportChange::Zoom(1.0 / ZOOM_STEP, 0.5)),
            "0" => RunViewAction::Move(ViewportChange::FitAll),
            "," => RunViewAction::Move(ViewportChange::Pan(-PAN_STEP)),
            "." => RunViewAction::Move(ViewportChange::Pan(PAN_STEP)),
            "Home" => RunViewAction::Move(ViewportChange::Edge(false)),
            "End" => RunViewAction::Move(ViewportChange::Edge(true)),
            _ => return,
        };
        if !has_modifier(&event) {
            event.prevent_default();
            on_action.emit(action);
        }
    })
}

/// A click selects the nearest event, dragging pans, and hovering describes an event.
pub struct PointerCallbacks {
    pub on_down: Callback<PointerEvent>,
    pub on_move: Callback<PointerEvent>,
    pub on_up: Callback<PointerEvent>,
    pub on_leave: Callback<PointerEvent>,
}

/// Returns the position relative to the lanes inside `frame`, in their units. The event's `current_target` can't
/// replace `frame`, because Yew attaches all listeners to the root of the app.
pub fn pointer_position(frame: &NodeRef, event: &MouseEvent) -> DrawnPoint {
    let Some(frame) = frame.cast::<Element>() else { return DrawnPoint::default() };
    let area = frame.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - area.left();
    let y = f64::from(event.client_y()) - area.top() + f64::from(frame.scroll_top());
    let scale = text_scale();
    DrawnPoint::new(x / scale - GUTTER_WIDTH, y / scale)
}

#[hook]
pub fn use_pointer(
    frame: &NodeRef,
    width: f64,
    scene: &Rc<Scene>,
    on_action: &Callback<RunViewAction>,
    hovered: &UseStateHandle<Option<EventId>>,
) -> PointerCallbacks {
    let drag = use_mut_ref(DragState::default);
    let handler = Rc::new(PointerHandler {
        frame: frame.clone(),
        width,
        scene: Rc::clone(scene),
        drag,
        hovered: hovered.clone(),
        on_action: on_action.clone(),
    });
    let bind = |method: fn(&PointerHandler, &PointerEvent)| {
        let handler = Rc::clone(&handler);
        Callback::from(move |event| method(&handler, &event))
    };
    PointerCallbacks {
        on_down: bind(PointerHandler::on_down),
        on_move: bind(PointerHandler::on_move),
        on_up: bind(PointerHandler::on_up),
        on_leave: bind(PointerHandler::on_leave),
    }
}

#[derive(Debug, Clone, Copy, Default)]
struct DragState {
    is_pressed: bool,
    start_x: f64,
    last_x: f64,
    has_moved: bool,
}

struct PointerHandler {
    frame: NodeRef,
    width: f64,
    scene: Rc<Scene>,
    drag: Rc<RefCell<DragState>>,
    hovered: UseStateHandle<Option<EventId>>,
    on_action: Callback<RunViewAction>,
}

impl PointerHandler {
    fn on_down(&self, event: &PointerEvent) {
        let x = pointer_position(&self.frame, event).x;
        let is_pressed = event.button() == 0;
        self.drag.replace(DragState { is_pressed, start_x: x, last_x: x, has_moved: false });
    }

    fn on_move(&self, event: &PointerEvent) {
        let pointer = pointer_position(&self.frame, event);
        let x = pointer.x;
        let mut drag = self.drag.borrow_mut();
        if !drag.is_pressed {
            let nearest = self.scene.nearest(pointer, HIT_RADIUS);
            if *self.hovered != nearest {
                self.hovered.set(nearest);
            }
            return;
        }
        drag.has_moved |= (x - drag.start_x).abs() > DRAG_THRESHOLD;
        if drag.has_moved {
            let delta = (drag.last_x - x) / self.width;
            drag.last_x = x;
            self.on_action.emit(RunViewAction::Move(ViewportChange::Pan(delta)));
        }
    }

    fn on_up(&self, event: &PointerEvent) {
        let drag = self.drag.take();
        let is_click = drag.is_pressed && !drag.has_moved;
        let pointer = pointer_position(&self.frame, event);
        if is_click && let Some(nearest) = self.scene.nearest(pointer, HIT_RADIUS) {
            self.on_action.emit(RunViewAction::Pick(nearest));
        }
    }

    fn on_leave(&self, _: &PointerEvent) {
        self.drag.take();
        self.hovered.set(None);
    }
}
