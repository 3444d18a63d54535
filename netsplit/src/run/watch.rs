//! `--watch`: runs again when the program's file changes.
//!
//! It compares the content at intervals. File system events would miss network drives and containers, and editors
//! that save by renaming.

use crate::terminal;
use std::io::IsTerminal as _;
use std::path::Path;
use std::time::Duration;

const INTERVAL: Duration = Duration::from_millis(100);
const CLEAR_SCREEN: &str = "\x1b[2J\x1b[H";

/// Calls `run` now and after every change, until the process is ended. Only an error of the first call ends it.
pub fn on_every_change(path: &Path, run: impl Fn(bool) -> Result<bool, String>) -> Result<bool, String> {
    let read = || std::fs::read(path).ok();
    let mut judged = read();
    run(true)?;
    loop {
        terminal::note(&format!("\nWaiting for changes to {} (Ctrl-C stops it)", path.display()));
        judged = wait_for_change(judged.as_deref(), read);
        if std::io::stdout().is_terminal() {
            anstream::print!("{CLEAR_SCREEN}");
        }
        if let Err(message) = run(false) {
            terminal::print_error(&message);
        }
    }
}

/// Returns the new content once it has stayed the same for an interval, because saving can take several writes.
fn wait_for_change(judged: Option<&[u8]>, read: impl Fn() -> Option<Vec<u8>>) -> Option<Vec<u8>> {
    let mut previous = read();
    loop {
        std::thread::sleep(INTERVAL);
        let content = read();
        if content.as_deref() != judged && content == previous {
            return content;
        }
        previous = content;
    }
}
