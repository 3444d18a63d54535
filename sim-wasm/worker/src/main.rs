//! The Web Worker around `judge`: it decodes requests and encodes responses. The bootstrap script of the
//! page's supervisor calls it.
//!
//! Architecture Invariant: this crate contains no checks and no limits, so the browser and the command-line
//! tool judge alike.

mod session;

use js_sys::{Reflect, Uint8Array};
use session::{ResponseSink, WorkerSession};
use std::cell::RefCell;
use trace::protocol::Response;
use wasm_bindgen::prelude::*;
use web_sys::DedicatedWorkerGlobalScope;

/// Tracks allocations, so that a program that exceeds its memory limit is stopped while there is still memory
/// to report the error.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

thread_local! {
    static SESSION: RefCell<WorkerSession> = RefCell::default();
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

fn post(response: &Response) {
    // Encoding plain data can't fail. If it did, the page would notice the missing response.
    let Ok(bytes) = postcard::to_allocvec(response) else { return };
    let array = Uint8Array::from(bytes.as_slice());
    // There is no other channel on which to report a failure.
    let _ = scope().post_message_with_transfer(&array, &js_sys::Array::of1(&array.buffer()));
}

/// Returns the ID that the build prepends to the glue script, or an empty string if there is none.
fn build_id() -> String {
    let id = Reflect::get(&js_sys::global(), &JsValue::from_str("netsplitBuild"));
    id.ok().and_then(|id| id.as_string()).unwrap_or_default()
}

fn main() {
    std::panic::set_hook(Box::new(|info| post(&Response::InternalError { message: info.to_string() })));
    // This enables allocation tracking. It can't fail, because the allocator above is installed.
    let _ = monty_alloc::set_hard_limit(None);
    post(&Response::Ready { build: build_id() });
}

/// Handles one request, and posts each response as soon as it is ready.
#[wasm_bindgen(js_name = handleRequest)]
pub fn handle_request(request: &[u8]) {
    let post: &mut ResponseSink<'_> = &mut |response| post(&response);
    match postcard::from_bytes(request) {
        Ok(request) => SESSION.with_borrow_mut(|session| session.handle(request, post)),
        Err(error) => {
            post(Response::InternalError { message: format!("couldn't decode the request: {error}") })
        }
    }
}
