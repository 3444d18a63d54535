//! The part of the worker that loads only with a learner's WASI module. It checks the module, and can interpret it.
//! `www/worker/modules.js` calls it.

mod guest_ends;

use guest_ends::ENDS;
use runtimes::{FUEL_PER_INPUT, InterpretedModule, MemoryOwner, MeteredModule};
use wasi::runtime::{Guest, Runtime as _, SystemCall};
use wasm_bindgen::prelude::*;

fn main() {}

/// A module for the browser's own runtime.
#[wasm_bindgen(getter_with_clone)]
pub struct MeteredFile {
    pub bytes: Vec<u8>,
    pub functions: Vec<String>,
    pub pages: u32,
    pub fuel: i32,
}

#[wasm_bindgen]
pub fn meter(bytes: &[u8]) -> Result<MeteredFile, String> {
    let MeteredModule { bytes, needs } = MeteredModule::new(bytes, MemoryOwner::Host)?;
    Ok(MeteredFile { bytes, functions: needs.functions, pages: needs.pages, fuel: FUEL_PER_INPUT })
}

#[wasm_bindgen]
pub struct InterpretedFile(InterpretedModule);

#[wasm_bindgen]
impl InterpretedFile {
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<Self, String> {
        InterpretedModule::new(bytes).map(Self)
    }

    pub fn instantiate(&self, pages_max: u32) -> Option<ExportedGuest> {
        Some(ExportedGuest { guest: self.0.instantiate(pages_max).ok()?, call: SystemCall::default() })
    }
}

/// It has the methods that `modules::ScriptGuest` imports.
#[wasm_bindgen]
pub struct ExportedGuest {
    guest: Box<dyn Guest>,
    call: SystemCall,
}

#[wasm_bindgen]
impl ExportedGuest {
    pub fn resume(&mut self, result: u32) -> i32 {
        match self.guest.resume(result) {
            Ok(call) => {
                self.call = call;
                call.import as i32
            }
            Err(end) => {
                let index = ENDS.iter().position(|known| *known == end);
                !(index.expect("only a system call can exit with another code than 0") as i32)
            }
        }
    }

    #[wasm_bindgen(js_name = copyArguments)]
    pub fn copy_arguments(&self, arguments: &mut [u64]) {
        arguments.copy_from_slice(&self.call.arguments);
    }

    pub fn refuel(&mut self) {
        self.guest.refuel();
    }

    pub fn read(&mut self, at: u32, buffer: &mut [u8]) -> bool {
        self.guest.read(at, buffer).is_ok()
    }

    pub fn write(&mut self, at: u32, bytes: &[u8]) -> bool {
        self.guest.write(at, bytes).is_ok()
    }
}
