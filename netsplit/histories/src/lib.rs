//! Implements `netsplit check`, which checks histories that were recorded elsewhere. It returns a [`CaseReport`]
//! for each case in a file, natively or as WebAssembly that `node.mjs` runs in Node.
//!
//! [`judge`] checks a file, [`request`] is the protocol that both targets share, and [`command`] formats the
//! results.
//!
//! Architecture Invariant: this crate depends on neither the engine nor the interpreter, so it builds in
//! seconds. The caller supplies the clock, which affects only the reported durations.

#[cfg(not(target_arch = "wasm32"))]
pub mod arguments;
#[cfg(not(target_arch = "wasm32"))]
pub mod command;
mod judging;
pub mod node;
pub mod request;
mod selection;

pub use judging::{CaseReport, CaseVerdict, HistoryInput, judge, judge_with};
pub use selection::{SelectedCheck, list_checks};

/// The checks that users can select.
pub type CheckFamilies<'a> = &'a [checkers::Family];

/// Returns the milliseconds since an arbitrary instant.
pub type WallClock<'a> = &'a dyn Fn() -> f64;

/// The WebAssembly interface. One shared buffer holds the request and then the response.
#[cfg(target_arch = "wasm32")]
#[allow(
    unsafe_code,
    reason = "exports safe functions to JavaScript; the only unsafe call is to the imported clock"
)]
mod exports {
    use std::cell::RefCell;

    thread_local! {
        static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    }

    #[link(wasm_import_module = "clock")]
    unsafe extern "C" {
        fn now() -> f64;
    }

    /// Resizes the buffer and returns its address.
    #[unsafe(no_mangle)]
    pub extern "C" fn reserve(bytes: u32) -> *mut u8 {
        BUFFER.with_borrow_mut(|buffer| {
            buffer.resize(bytes as usize, 0);
            buffer.as_mut_ptr()
        })
    }

    /// Handles the request in the first `request` bytes of the buffer. The remaining bytes are the file.
    /// Leaves the response in the buffer and returns its length.
    #[unsafe(no_mangle)]
    pub extern "C" fn respond(request: u32) -> u32 {
        BUFFER.with_borrow_mut(|buffer| {
            // SAFETY: `node.mjs` supplies `now` as a function without arguments that returns a number.
            let clock = || unsafe { now() };
            let (request, file) = buffer.split_at(buffer.len().min(request as usize));
            *buffer = super::request::respond(request, file, checkers::FAMILIES, &clock).into_bytes();
            u32::try_from(buffer.len()).expect("a response fits into 32-bit memory")
        })
    }

    /// Returns the address of the buffer.
    #[unsafe(no_mangle)]
    pub extern "C" fn buffer() -> *const u8 {
        BUFFER.with_borrow(|buffer| buffer.as_ptr())
    }
}
