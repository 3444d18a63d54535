//! Gives hostile code the stack of a worker in the browser.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread::Builder;
use std::time::Duration;

/// `sim-wasm/worker/build.rs` sets the same size.
const STACK_BYTES: usize = 8 << 20;

/// This only turns a hang into a failure that names its case.
const WATCHDOG: Duration = Duration::from_secs(600);

pub fn on_worker_stack<T: Send + 'static>(label: &str, work: impl FnOnce() -> T + Send + 'static) -> T {
    let (sender, receiver) = mpsc::channel();
    let thread = Builder::new().stack_size(STACK_BYTES);
    thread.spawn(move || sender.send(work())).expect("the thread starts");
    receiver.recv_timeout(WATCHDOG).unwrap_or_else(|error| match error {
        RecvTimeoutError::Timeout => panic!("{label}: the judge hangs"),
        RecvTimeoutError::Disconnected => panic!("{label}: the judge panicked"),
    })
}
