//! The divider that resizes the lesson column, by dragging or with the arrow keys.

use crate::store;
use crate::strings::task::lesson as texts;
use web_sys::HtmlElement;
use yew::prelude::*;

const STORAGE_KEY: &str = "lesson-width";
/// All widths are in pixels.
const WIDTH_DEFAULT: i32 = 360;
const WIDTH_MIN: i32 = 280;
const WIDTH_MAX: i32 = 720;
const STEP: i32 = 24;

#[derive(Properties, PartialEq)]
pub struct SplitterProps {
    /// The element whose `--lesson-width` is set.
    pub frame: NodeRef,
}

#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    let (width, set_width) = use_lesson_width(&props.frame);
    let dragging = use_mut_ref(|| false);
    let on_key_down = keys_callback(width, set_width.clone());
    let on_down = {
        let dragging = dragging.clone();
        Callback::from(move |event: PointerEvent| {
            *dragging.borrow_mut() = true;
            let handle = event.target_unchecked_into::<HtmlElement>();
            // If the capture fails, a fast pointer can escape the divider, which is harmless.
            let _ = handle.set_pointer_capture(event.pointer_id());
            event.prevent_default();
        })
    };
    let on_move = {
        let (dragging, frame) = (dragging.clone(), props.frame.clone());
        Callback::from(move |event: PointerEvent| {
            if let (true, Some(frame)) = (*dragging.borrow(), frame.cast::<HtmlElement>()) {
                set_width.emit(event.client_x() - frame.get_bounding_client_rect().left() as i32);
            }
        })
    };
    let on_up = Callback::from(move |_: PointerEvent| *dragging.borrow_mut() = false);
    html! {
        <div class="splitter" role="separator" tabindex="0" aria-orientation="vertical" aria-label={texts::RESIZE}
            aria-valuenow={width.to_string()} aria-valuemin={WIDTH_MIN.to_string()}
            aria-valuemax={WIDTH_MAX.to_string()} onkeydown={on_key_down} onpointerdown={on_down}
            onpointermove={on_move} onpointerup={on_up} />
    }
}

/// Returns the width and a callback that changes and saves it. A chosen width is applied to `frame`.
#[hook]
fn use_lesson_width(frame: &NodeRef) -> (i32, Callback<i32>) {
    let clamp = |width: i32| width.clamp(WIDTH_MIN, WIDTH_MAX);
    let preferred = use_state(|| store::read_text(STORAGE_KEY)?.parse().ok().map(clamp));
    let frame = frame.clone();
    use_effect_with(*preferred, move |preferred| {
        if let (Some(width), Some(frame)) = (preferred, frame.cast::<HtmlElement>()) {
            // If this fails, the style sheet's default width applies.
            let _ = frame.style().set_property("--lesson-width", &format!("{width}px"));
        }
    });
    let width = preferred.unwrap_or(WIDTH_DEFAULT);
    let set_width = Callback::from(move |width| {
        let width = clamp(width);
        // If storage is unavailable, the width applies until the page is left.
        store::write_text(STORAGE_KEY, &width.to_string());
        preferred.set(Some(width));
    });
    (width, set_width)
}

fn keys_callback(width: i32, set_width: Callback<i32>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let new_width = match event.key().as_str() {
            "ArrowLeft" => width - STEP,
            "ArrowRight" => width + STEP,
            "Home" => WIDTH_MIN,
            "End" => WIDTH_MAX,
            _ => return,
        };
        event.prevent_default();
        set_width.emit(new_width);
    })
}
