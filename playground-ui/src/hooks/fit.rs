//! Shrinks the text of a box until all of it shows, because a room can't scroll a projector.

use super::use_size;
use picture::DrawnSize;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The styles multiply the size of the box's text by this variable.
const VARIABLE: &str = "--fit";
/// A box with still more content scrolls.
const SCALE_MIN: f64 = 0.5;
/// Each round of the search costs a layout, and halves the error.
const ROUNDS: usize = 6;

/// Fits the text again whenever `content` or the size of the box changes. With `None`, the box is left alone.
#[hook]
pub fn use_fitted_text<T>(node: &NodeRef, content: Option<T>)
where
    T: PartialEq + 'static,
{
    let size = use_size(node, DrawnSize::default());
    use_effect_with((node.clone(), size, content), |(node, _, content)| {
        if let Some(element) = node.cast::<HtmlElement>().filter(|_| content.is_some()) {
            fit(&element);
        }
    });
}

fn fit(element: &HtmlElement) {
    let fits_at = |scale: f64| {
        element
            .style()
            .set_property(VARIABLE, &scale.to_string())
            .expect("an element's own style can change");
        element.scroll_height() <= element.client_height()
    };
    if fits_at(1.0) {
        return;
    }
    let mut fitting = SCALE_MIN;
    let mut too_large = 1.0;
    for _ in 0..ROUNDS {
        let middle = f64::midpoint(fitting, too_large);
        if fits_at(middle) {
            fitting = middle;
        } else {
            too_large = middle;
        }
    }
    fits_at(fitting);
}
