//! `--watch`: runs again when a file of the program changes.
//!
//! It compares the content at intervals. File system events would miss network drives and containers, and editors
//! that save by renaming.

use crate::local_program::LocalProgram;
use crate::terminal;
use std::io::IsTerminal as _;
use std::time::Duration;

const INTERVAL: Duration = Duration::from_millis(100);
const CLEAR_SCREEN: &str = "\x1b[2J\x1b[H";

type ProgramReading = Result<LocalProgram, String>;

/// Calls `run` now and after every change, until the process is ended. Only an error of the first call ends it.
pub fn on_every_change(
    read: impl Fn() -> ProgramReading,
    run: impl Fn(&LocalProgram, bool) -> Result<bool, String>,
) -> Result<bool, String> {
    let first = read()?;
    run(&first, true)?;
    let main = first.paths.main().to_owned();
    let mut judged = Ok(first);
    loop {
        let has_several = judged.as_ref().is_ok_and(|program| program.paths.has_several());
        let others = if has_several { " and the files that it imports" } else { "" };
        terminal::note(&format!("\nWaiting for changes to {main}{others} (Ctrl-C stops it)"));
        judged = wait_for_change(&judged, &read);
        if std::io::stdout().is_terminal() {
            anstream::print!("{CLEAR_SCREEN}");
        }
        if let Err(message) = judged.as_ref().map_err(String::clone).and_then(|program| run(program, false)) {
            terminal::print_error(&message);
        }
    }
}

/// Returns the new content once it has stayed the same for an interval, because saving can take several writes.
fn wait_for_change(judged: &ProgramReading, read: impl Fn() -> ProgramReading) -> ProgramReading {
    let mut previous = read();
    loop {
        std::thread::sleep(INTERVAL);
        let content = read();
        if content != *judged && content == previous {
            return content;
        }
        previous = content;
    }
}
