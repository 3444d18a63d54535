//! The Web Worker around `judge`: it decodes requests and encodes responses. The bootstrap script of the
//! page's supervisor calls it.
//!
//! A live session runs in the smaller worker `live_main`, which has all modules, until it has a program in Python. The
//! home page uses `home_main`.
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

thread_local! {
    static SESSION: RefCell<WorkerSession> = RefCell::default();
}

fn main() {
    channel::open();
}

/// Handles one request, and posts each response as soon as it is ready.
#[wasm_bindgen(js_name = handleRequest)]
pub fn handle_request(request: &[u8]) {
    let Some(request) = channel::decode(request) else { return };
    SESSION.with_borrow_mut(|session| session.handle(request, &mut |response| channel::post(&response)));
}
