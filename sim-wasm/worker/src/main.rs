//! The Web Worker around `judge`: it decodes requests and encodes responses. The bootstrap script of the
//! page's supervisor calls it.
//!
//! Architecture Invariant: this crate contains no checks and no limits, so the browser and the command-line
//! tool judge alike.

mod channel;
mod failures;
mod guest_ends;
mod modules;
mod session;

use session::WorkerSession;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// Tracks allocations, so that a program that exceeds its memory limit is stopped while there is still memory
/// to report the error.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

thread_local! {
    static SESSION: RefCell<WorkerSession> = RefCell::default();
}

fn main() {
    // This enables allocation tracking. It can't fail, because the allocator above is installed.
    let _ = monty_alloc::set_hard_limit(None);
    channel::open();
}

/// Handles one request, and posts each response as soon as it is ready.
#[wasm_bindgen(js_name = handleRequest)]
pub fn handle_request(request: &[u8]) {
    let Some(request) = channel::decode(request) else { return };
    SESSION.with_borrow_mut(|session| session.handle(request, &mut |response| channel::post(&response)));
}
