//! Shares one `ResizeObserver` among all components, so that they all measure before any of them renders.
//! With an observer each, Yew renders between their callbacks, and every measurement forces another layout.

use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::Callback;

thread_local! {
    static OBSERVER: ResizeObserver = new_observer();
    static LISTENERS: RefCell<Vec<(Element, Callback<Element>)>> = RefCell::default();
}

/// Reports the first size of an element and every later one, until it is dropped.
pub struct ResizeListener {
    element: Element,
    on_resize: Callback<Element>,
}

impl ResizeListener {
    pub fn new(element: Element, on_resize: Callback<Element>) -> Self {
        LISTENERS.with_borrow_mut(|listeners| listeners.push((element.clone(), on_resize.clone())));
        OBSERVER.with(|observer| {
            // An element that has another listener would otherwise not be reported again.
            observer.unobserve(&element);
            observer.observe(&element);
        });
        Self { element, on_resize }
    }
}

impl Drop for ResizeListener {
    fn drop(&mut self) {
        LISTENERS.with_borrow_mut(|listeners| listeners.retain(|(_, callback)| *callback != self.on_resize));
        if callbacks_of(&self.element).is_empty() {
            OBSERVER.with(|observer| observer.unobserve(&self.element));
        }
    }
}

fn callbacks_of(element: &Element) -> Vec<Callback<Element>> {
    LISTENERS.with_borrow(|listeners| {
        listeners.iter().filter(|(own, _)| own == element).map(|(_, callback)| callback.clone()).collect()
    })
}

fn new_observer() -> ResizeObserver {
    let notify = Closure::<dyn Fn(js_sys::Array)>::new(|entries: js_sys::Array| {
        for entry in entries {
            let element = entry.unchecked_into::<ResizeObserverEntry>().target();
            for callback in callbacks_of(&element) {
                callback.emit(element.clone());
            }
        }
    });
    ResizeObserver::new(notify.into_js_value().unchecked_ref())
        .expect("every supported browser has this class")
}
