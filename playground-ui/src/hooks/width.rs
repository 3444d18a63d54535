//! Tracks the width of an element with a `ResizeObserver`.

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// Returns the width of `node` in pixels, or `fallback` until it has been measured.
#[hook]
pub fn use_width(node: &NodeRef, fallback: f64) -> f64 {
    let width = use_state(|| fallback);
    {
        let (width, node) = (width.clone(), node.clone());
        use_effect_with((), move |()| {
            let subscription = node.cast::<Element>().and_then(|element| {
                let target = element.clone();
                let measure = Closure::<dyn Fn()>::new(move || {
                    let current = f64::from(target.client_width());
                    if current > 0.0 {
                        width.set(current);
                    }
                });
                let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok()?;
                observer.observe(&element);
                Some((observer, measure))
            });
            move || {
                if let Some((observer, _measure)) = subscription {
                    observer.disconnect();
                }
            }
        });
    }
    *width
}
