//! The divider that resizes the lesson column, by dragging or with the arrow keys.

use crate::store;
use crate::strings::task::lesson as say;
use web_sys::HtmlElement;
use yew::prelude::*;

const STORAGE_KEY: &str = "lesson-width";
/// The (minimum, default, maximum) width of the lesson, in pixels.
const WIDTH: (i32, i32, i32) = (280, 420, 720);
const STEP: i32 = 24;

#[derive(Properties, PartialEq)]
pub struct SplitterProps {
    /// The element whose `--lesson-width` is set.
    pub frame: NodeRef,
}

#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    let (min, default, max) = WIDTH;
    let preferred = use_state(|| store::read_text(STORAGE_KEY).and_then(|text| text.parse::<i32>().ok()));
    let width = preferred.unwrap_or(default).clamp(min, max);
    let dragging = use_mut_ref(|| false);
    {
        let frame = props.frame.clone();
        use_effect_with(*preferred, move |preferred| {
            if let (Some(width), Some(frame)) = (preferred, frame.cast::<HtmlElement>()) {
                // If this fails, the style sheet's default width applies.
                let _ =
                    frame.style().set_property("--lesson-width", &format!("{}px", width.clamp(&min, &max)));
            }
        });
    }
    let set_width = {
        let preferred = preferred.clone();
        move |to: i32| {
            let to = to.clamp(min, max);
            // If storage is unavailable, the width applies until the page is left.
            store::write_text(STORAGE_KEY, &to.to_string());
            preferred.set(Some(to));
        }
    };
    let on_key_down = {
        let (set_width, current) = (set_width.clone(), width);
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                "ArrowLeft" => set_width(current - STEP),
                "ArrowRight" => set_width(current + STEP),
                "Home" => set_width(min),
                "End" => set_width(max),
                _ => return,
            }
            event.prevent_default();
        })
    };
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
                set_width(event.client_x() - frame.get_bounding_client_rect().left() as i32);
            }
        })
    };
    let on_up = Callback::from(move |_: PointerEvent| *dragging.borrow_mut() = false);
    html! {
        <div class="splitter" role="separator" tabindex="0" aria-orientation="vertical" aria-label={say::RESIZE}
            aria-valuenow={width.to_string()} aria-valuemin={min.to_string()} aria-valuemax={max.to_string()}
            onkeydown={on_key_down} onpointerdown={on_down} onpointermove={on_move} onpointerup={on_up} />
    }
}
