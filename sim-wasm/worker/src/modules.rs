//! Lets the judge run a learner's WASI module. `www/worker/modules.js` provides its runtime.
//!
//! The page's supervisor sends a module's bytes with the first request that names it. With JSPI, the simulator and the
//! guest suspend in turns, so the Rust code stays synchronous. Without JSPI, or when the browser has no memory left,
//! the interpreter takes over.

use crate::guest_ends::ENDS;
use std::sync::Arc;
use wasi::runtime::{Guest, GuestEnd, ModuleNeeds, Runtime, SystemCall};
use wasi::{Errno, WasiProgram};
use wasm_bindgen::prelude::*;
use worker_api::ExternalFile;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplitModules, js_name = currentRequest)]
    fn current_request() -> Vec<u8>;

    type ScriptModule;
    #[wasm_bindgen(catch, js_namespace = netsplitModules)]
    fn load(bytes: JsValue) -> Result<ScriptModule, JsValue>;
    #[wasm_bindgen(method, getter)]
    fn functions(this: &ScriptModule) -> Vec<String>;
    #[wasm_bindgen(method, getter)]
    fn pages(this: &ScriptModule) -> u32;
    #[wasm_bindgen(method)]
    fn instantiate(this: &ScriptModule, pages_max: u32) -> Option<ScriptGuest>;

    type ScriptGuest;
    /// The script makes this import suspend the whole worker while a compiled guest runs.
    #[wasm_bindgen(js_namespace = netsplitModules, js_name = resumeGuest)]
    fn resume_guest(guest: &ScriptGuest, result: u32) -> i32;
    #[wasm_bindgen(method, js_name = copyArguments)]
    fn copy_arguments(this: &ScriptGuest, arguments: &mut [u64]);
    #[wasm_bindgen(method)]
    fn refuel(this: &ScriptGuest);
    #[wasm_bindgen(method)]
    fn read(this: &ScriptGuest, at: u32, buffer: &mut [u8]) -> bool;
    #[wasm_bindgen(method)]
    fn write(this: &ScriptGuest, at: u32, bytes: &[u8]) -> bool;
    #[wasm_bindgen(method)]
    fn free(this: &ScriptGuest);
}

/// `content` is the bytes of the file that `text` names, or the page's message that says why it has none.
#[wasm_bindgen(js_name = registerModule)]
pub fn register_module(text: &str, content: JsValue) {
    let Some(file) = ExternalFile::parse(text) else { return };
    judge::register_program(&file, load_program(&file, content));
}

fn load_program(file: &ExternalFile, content: JsValue) -> Result<judge::ExternalProgram, String> {
    if let Some(message) = content.as_string() {
        return Err(message);
    }
    // The script throws only sentences.
    let refusal =
        |reason: JsValue| ExternalFile::refusal(&file.name, &reason.as_string().unwrap_or_default());
    let module = load(content).map_err(refusal)?;
    let needs = ModuleNeeds { functions: module.functions(), pages: module.pages() };
    let program = WasiProgram::new(Arc::new(BrowserRuntime { module, needs }), &file.arguments);
    Ok(Arc::new(move || program.node()))
}

/// A call can be suspended only if no JavaScript is part of it. So this export has no argument that would need glue.
#[wasm_bindgen(js_name = handleCurrentRequest)]
pub fn handle_current_request() {
    crate::handle_request(&current_request());
}

struct BrowserRuntime {
    module: ScriptModule,
    needs: ModuleNeeds,
}

impl Runtime for BrowserRuntime {
    fn needs(&self) -> &ModuleNeeds {
        &self.needs
    }

    fn instantiate(&self, pages_max: u32) -> Result<Box<dyn Guest>, GuestEnd> {
        Ok(Box::new(BrowserGuest(self.module.instantiate(pages_max).ok_or(GuestEnd::Trap)?)))
    }
}

struct BrowserGuest(ScriptGuest);

impl Guest for BrowserGuest {
    fn resume(&mut self, result: u32) -> Result<SystemCall, GuestEnd> {
        let code = resume_guest(&self.0, result);
        let import = usize::try_from(code).map_err(|_| ENDS[!code as usize])?;
        let mut call = SystemCall { import, ..SystemCall::default() };
        self.0.copy_arguments(&mut call.arguments);
        Ok(call)
    }

    fn refuel(&mut self) {
        self.0.refuel();
    }

    fn read(&mut self, at: u32, buffer: &mut [u8]) -> Result<(), Errno> {
        self.0.read(at, buffer).then_some(()).ok_or(Errno::BadAddress)
    }

    fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Errno> {
        self.0.write(at, bytes).then_some(()).ok_or(Errno::BadAddress)
    }
}

impl Drop for BrowserGuest {
    fn drop(&mut self) {
        self.0.free();
    }
}
