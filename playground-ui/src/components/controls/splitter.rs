//! A divider that resizes the pane beside it, by dragging, with the arrow keys or from the menu.
//!
//! The size is a custom property of the splitter's parent. The style sheet has its default and its limits.

use super::icon::{Icon, IconKind};
use super::more::{InMenu, MenuGroup, use_has_menu};
use crate::hooks::use_size;
use crate::store;
use crate::strings::task::columns as texts;
use picture::DrawnSize;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const STEP_PX: f64 = 24.0;
/// This is more than any screen has, so the style sheet's limit applies.
const SIZE_PX_MAX: f64 = 8_000.0;

/// The edge of the pane at which the splitter lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PaneEdge {
    Right,
    Bottom,
}

#[derive(Properties, PartialEq, Clone)]
pub struct SplitterProps {
    /// Names both the custom property and the key in local storage.
    pub name: &'static str,
    pub label: &'static str,
    pub pane: NodeRef,
    pub edge: PaneEdge,
    /// The style sheet hides a splitter that has nothing to resize, and the menu must then leave it out too.
    pub is_offered: bool,
}

#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    let DrawnSize { width, height } = use_size(&props.pane, DrawnSize::default());
    let is_upright = props.edge == PaneEdge::Right;
    let size = if is_upright { width } else { height };
    let has_menu = use_has_menu();
    use_effect_with(props.clone(), |props| {
        props.apply(store::read_text(props.name).and_then(|text| text.parse().ok()));
    });
    let on_key_down = use_callback(props.clone(), |event: KeyboardEvent, props| {
        if let Some(size) = props.size_after(&event.key()) {
            event.prevent_default();
            props.resize(Some(size));
        }
    });
    let on_down = |event: PointerEvent| {
        // If the capture fails, the keys still work.
        _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
        event.prevent_default();
    };
    let on_move = use_callback(props.clone(), |event: PointerEvent, props| {
        if event.target_unchecked_into::<Element>().has_pointer_capture(event.pointer_id()) {
            props.resize(props.size_at(&event));
        }
    });
    let on_reset = use_callback(props.clone(), |_: MouseEvent, props| props.resize(None));
    html! {
        <>
            <div class="splitter" data-size={props.name} role="separator" tabindex="0"
                aria-orientation={if is_upright { "vertical" } else { "horizontal" }}
                aria-label={props.label} title={texts::RESIZE_TITLE} aria-valuenow={size.to_string()}
                aria-valuemax={SIZE_PX_MAX.to_string()} aria-valuetext={texts::pixels(size)} onkeydown={on_key_down}
                onpointerdown={on_down} onpointermove={on_move} ondblclick={on_reset} />
            if has_menu && props.is_offered { <InMenu group={MenuGroup::Layout}>{ step_buttons(props, size) }</InMenu> }
        </>
    }
}

/// These serve a pointer that can't drag, or can't hit the narrow splitter.
fn step_buttons(props: &SplitterProps, size: f64) -> Html {
    let button = |label: &'static str, icon: IconKind, change: f64| {
        let props = props.clone();
        let onclick = move |_| props.resize(Some(size + change));
        html! { <button type="button" aria-label={label} title={label} {onclick}><Icon {icon} /></button> }
    };
    let [less, more] = match props.edge {
        PaneEdge::Right => [texts::NARROWER, texts::WIDER],
        PaneEdge::Bottom => [texts::SHORTER, texts::TALLER],
    };
    html! {
        <div class="splitter-steps">
            { props.label }
            <div class="switch" role="group" aria-label={props.label}>
                { button(less, IconKind::Minus, -2.0 * STEP_PX) }
                { button(more, IconKind::Plus, 2.0 * STEP_PX) }
            </div>
        </div>
    }
}

impl SplitterProps {
    /// `None` restores the default.
    fn resize(&self, size: Option<f64>) {
        let size = size.map(|size| size.clamp(0.0, SIZE_PX_MAX) as u16);
        // If storage is unavailable, the size applies until the page is left.
        store::write_text(self.name, &size.map(|size| size.to_string()).unwrap_or_default());
        self.apply(size);
    }

    fn apply(&self, size: Option<u16>) {
        if let Some(parent) = self.pane.cast::<Element>().and_then(|pane| pane.parent_element()) {
            let value = size.map(|size| format!("{size}px")).unwrap_or_default();
            // If this fails, the default applies.
            _ = parent
                .unchecked_into::<HtmlElement>()
                .style()
                .set_property(&format!("--{}", self.name), &value);
        }
    }

    fn size_at(&self, pointer: &PointerEvent) -> Option<f64> {
        let pane = self.pane.cast::<Element>()?.get_bounding_client_rect();
        Some(match self.edge {
            PaneEdge::Right => f64::from(pointer.client_x()) - pane.left(),
            PaneEdge::Bottom => f64::from(pointer.client_y()) - pane.top(),
        })
    }

    fn size_after(&self, key: &str) -> Option<f64> {
        let pane = self.pane.cast::<Element>()?.get_bounding_client_rect();
        match (self.edge, key) {
            (PaneEdge::Right, "ArrowRight") => Some(pane.width() + STEP_PX),
            (PaneEdge::Right, "ArrowLeft") => Some(pane.width() - STEP_PX),
            (PaneEdge::Bottom, "ArrowDown") => Some(pane.height() + STEP_PX),
            (PaneEdge::Bottom, "ArrowUp") => Some(pane.height() - STEP_PX),
            (_, "Home") => Some(0.0),
            (_, "End") => Some(SIZE_PX_MAX),
            _ => None,
        }
    }
}
