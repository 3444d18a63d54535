//! Lets a listener that is installed once call the callback of the latest render.

use yew::prelude::*;

/// Returns a callback that forwards to the most recent `callback`.
#[hook]
pub fn use_latest<T: 'static>(callback: Callback<T>) -> Callback<T> {
    let latest = use_mut_ref(Callback::noop);
    latest.replace(callback);
    use_callback((), move |input, ()| {
        // The call may cause a render, which replaces the callback, so it must not stay borrowed.
        let callback = latest.borrow().clone();
        callback.emit(input);
    })
}
