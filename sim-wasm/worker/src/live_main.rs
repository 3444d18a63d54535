//! The small Web Worker for live sessions of modules. It has no Python, so that a demo starts quickly.

mod channel;

use live::LiveSimulator;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use worker_api::{Request, Response};

thread_local! {
    static SIMULATOR: RefCell<LiveSimulator> = RefCell::default();
}

fn main() {
    channel::open();
}

#[wasm_bindgen(js_name = handleRequest)]
pub fn handle_request(request: &[u8]) {
    let Some(request) = channel::decode(request) else { return };
    channel::post(&match request {
        Request::Slice(request) => {
            Response::Slice(Box::new(SIMULATOR.with_borrow_mut(|simulator| simulator.slice(*request))))
        }
        Request::Catalog => Response::Catalog(live::catalog()),
        _ => Response::InternalError { message: "this worker runs only live sessions".to_owned() },
    });
}
