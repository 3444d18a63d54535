//! The connection to the page, which both workers share: requests arrive as bytes, and responses leave as bytes.

use js_sys::{Reflect, Uint8Array};
use wasm_bindgen::prelude::*;
use web_sys::DedicatedWorkerGlobalScope;
use worker_api::{Request, Response};

/// Tells the page that the worker is ready, and reports any later panic to it.
pub fn open() {
    std::panic::set_hook(Box::new(|info| post(&Response::InternalError { message: info.to_string() })));
    post(&Response::Ready { build: build_id() });
}

/// Reports an error to the page and returns `None` if the bytes are not a request.
pub fn decode(bytes: &[u8]) -> Option<Request> {
    let report =
        |error| post(&Response::InternalError { message: format!("couldn't decode the request: {error}") });
    postcard::from_bytes(bytes).map_err(report).ok()
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

pub fn post(response: &Response) {
    let bytes = postcard::to_allocvec(response).expect("a response holds only plain data");
    let array = Uint8Array::from(bytes.as_slice());
    // There is no other channel on which to report a failure.
    let _ = scope().post_message_with_transfer(&array, &js_sys::Array::of1(&array.buffer()));
}

/// Returns the ID that the build prepends to the glue script, or an empty string if there is none.
fn build_id() -> String {
    let id = Reflect::get(&js_sys::global(), &JsValue::from_str("netsplitBuild"));
    id.ok().and_then(|id| id.as_string()).unwrap_or_default()
}
