//! The smallest Web Worker. It has only the module of the home page, so the first visit doesn't load more as the course
//! grows.

mod channel;

use live::LiveSimulator;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use worker_api::{Request, Response};

thread_local! {
    static SIMULATOR: RefCell<LiveSimulator> = const { RefCell::new(LiveSimulator::for_home_page()) };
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
        _ => Response::InternalError { message: "this worker runs only live sessions".to_owned() },
    });
}
