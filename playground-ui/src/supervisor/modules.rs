//! Collects what a worker needs to run WASI modules: their bytes, and the runtime, which downloads with the first of them.

use crate::strings::external as texts;
use crate::{fetch, store};
use js_sys::{Array, Uint8Array, WebAssembly};
use protocol::ExternalFile;
use std::cell::RefCell;
use wasm_bindgen::JsValue;

thread_local! {
    static RUNTIME: RefCell<Option<WebAssembly::Module>> = RefCell::default();
}

async fn runtime() -> Option<WebAssembly::Module> {
    if RUNTIME.with_borrow(Option::is_none) {
        let module = fetch::module("netsplit-runtime_bg.wasm").await.ok()?;
        RUNTIME.set(Some(module));
    }
    RUNTIME.with_borrow(Clone::clone)
}

/// The modules that one worker has.
#[derive(Default)]
pub struct SentModules(RefCell<Vec<ExternalFile>>);

impl SentModules {
    /// Returns the message for `handleRequest` in `www/worker/modules.js`.
    pub async fn message(&self, request: &Uint8Array, files: Vec<ExternalFile>) -> Array {
        if *self.0.borrow() == files {
            return Array::of1(request);
        }
        let (runtime, mut sent) = (runtime().await, Vec::new());
        let message = Array::of2(request, &runtime.clone().into());
        for file in files {
            let content: JsValue = match store::module::bytes(&file).await {
                None => texts::missing(&file.name).into(),
                Some(_) if runtime.is_none() => texts::NO_RUNTIME.into(),
                Some(bytes) => bytes.into(),
            };
            message.push(&Array::of2(&file.text().into(), &content));
            sent.extend((!content.is_string()).then_some(file));
        }
        self.0.replace(sent);
        message
    }
}
