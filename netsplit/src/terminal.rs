//! Output for people and for scripts: colours, progress bars and JSON.
//!
//! Commands format plain text. This module colours it as it is printed, and only on a terminal. It recognises a
//! line by the same label or function that has written it, so no colour depends on a wording.

use crate::files;
use clap::builder::styling::{AnsiColor, Style};
use histories::CaseVerdict;
use indicatif::{MultiProgress, ProgressBar, ProgressFinish, ProgressStyle};
use serde::Serialize;
use std::io::{ErrorKind, Write as _};
use std::path::Path;
use std::sync::LazyLock;

const GOOD: Style = AnsiColor::Green.on_default();
const BAD: Style = AnsiColor::Red.on_default().bold();
const UNSURE: Style = AnsiColor::Yellow.on_default();

/// A line that begins with one of these labels has it in colour.
pub const PASS: &str = "pass";
pub const FAIL: &str = "FAIL";
pub const UNDECIDED: &str = "?";
pub const NOTE: &str = "note";
pub const ERROR: &str = "error";
pub const FATAL: &str = "fatal";

const LABEL_STYLES: [(&str, Style); 10] = [
    (PASS, GOOD),
    (FAIL, BAD),
    (UNDECIDED, UNSURE),
    (NOTE, UNSURE),
    (ERROR, BAD),
    (FATAL, BAD),
    (CaseVerdict::Pass.name(), GOOD),
    (CaseVerdict::Fail.name(), BAD),
    (CaseVerdict::Unknown.name(), UNSURE),
    (CaseVerdict::Error.name(), BAD),
];

/// The exit code that a shell reports for a process that SIGPIPE ended.
const PIPE_CLOSED: i32 = 141;

/// This file name stands for standard output.
pub const STDOUT: &str = "-";

/// A note clears the bars while it is printed.
static BARS: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// Prints lines, with the verdict at the start of each line in colour.
pub fn print(text: &str) {
    exit_if_pipe_closed(try_print(text));
}

pub fn try_print(text: &str) -> std::io::Result<()> {
    text.lines().try_for_each(|line| writeln!(anstream::stdout(), "{}", highlight(&escape_controls(line))))
}

/// Prints text unchanged, for scripts.
pub fn print_plain(text: &str) {
    exit_if_pipe_closed(std::io::stdout().write_all(text.as_bytes()));
}

pub fn print_json(data: &impl Serialize) {
    print_plain(&(serde_json::to_string_pretty(data).expect("reports have only text keys") + "\n"));
}

/// Writes text to a file, or prints it if the name is [`STDOUT`].
pub fn write_or_print(path: &Path, text: &str) -> Result<(), String> {
    if path == STDOUT {
        print_plain(text);
        return Ok(());
    }
    files::write(path, text)
}

pub fn print_error(message: &str) {
    let lines: Vec<String> = message.lines().map(escape_controls).collect();
    _ = writeln!(anstream::stderr(), "{BAD}error:{BAD:#} {}", lines.join("\n"));
}

/// The allocator calls this, so it must not allocate. The lock keeps other threads from repeating the message.
pub fn exit_out_of_memory() -> ! {
    let mut stderr = std::io::stderr().lock();
    _ = stderr
        .write_all(b"error: Netsplit ran out of memory. Give it more memory, or use a smaller input.\n");
    std::process::exit(2);
}

/// Prints a remark that is no part of the result, so that it doesn't disturb JSON.
pub fn note(message: &str) {
    let lines: Vec<String> = message.split('\n').map(escape_controls).collect();
    _ = BARS.suspend(|| writeln!(std::io::stderr(), "{}", lines.join("\n")));
}

/// Names each flag that is set, but has no effect in this situation. Earlier releases accepted these, so they are no errors.
pub fn note_unused(situation: &str, flags: &[(&str, bool)]) {
    for (flag, _) in flags.iter().filter(|(_, is_set)| *is_set) {
        note(&format!("note: {flag} has no effect {situation}."));
    }
}

/// Returns a bar that shows the time left. It appears only on a terminal, and vanishes when it is dropped.
#[must_use]
pub fn progress(unit: &str, total: usize) -> ProgressBar {
    let template = format!("{{wide_bar}} {{pos}} of {{len}} {unit}, {{eta}} left");
    let style = ProgressStyle::with_template(&template).expect("the template has only known keys");
    BARS.add(ProgressBar::new(total as u64).with_style(style).with_finish(ProgressFinish::AndClear))
}

/// Works like [`progress`], for work of unknown length.
#[must_use]
pub fn counter(unit: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(&format!("{{spinner}} {{human_pos}} {unit}, {{elapsed}}"));
    progress(unit, 0).with_style(style.expect("the template has only known keys"))
}

/// Ends the process like other Unix tools when its reader stops early, as in `netsplit run ... | head`. Rust
/// ignores SIGPIPE, and restoring the signal would need unsafe code.
fn exit_if_pipe_closed(result: std::io::Result<()>) {
    let Err(error) = result else { return };
    if error.kind() == ErrorKind::BrokenPipe {
        std::process::exit(PIPE_CLOSED);
    }
    print_error(&format!("The results can't be printed: {error}"));
    std::process::exit(2);
}

/// Reports quote the text of programs and files, which must not be able to control the terminal.
fn escape_controls(line: &str) -> String {
    let escape =
        |c: char| if c.is_control() && c != '\t' { c.escape_default().collect() } else { c.to_string() };
    line.chars().map(escape).collect()
}

/// Returns the last line of a report, which scripts read.
#[must_use]
pub fn format_totals(passed: usize, failed: usize) -> String {
    format!("{passed} passed, {failed} failed")
}

fn styled_totals(text: &str) -> Option<(&str, Style)> {
    let mut numbers = text.split(' ').filter_map(|word| word.parse().ok());
    let passed = numbers.next()?;
    let failed = numbers.next()?;
    (text == format_totals(passed, failed)).then_some((text, if failed == 0 { GOOD } else { BAD }))
}

fn highlight(line: &str) -> String {
    let text = line.trim_start();
    let first_word = text.split([' ', ',', ':']).next();
    let label = LABEL_STYLES.into_iter().find(|(label, _)| first_word == Some(label));
    let Some((marked, style)) = label.or_else(|| styled_totals(text)) else { return line.to_owned() };
    line.replacen(marked, &format!("{style}{marked}{style:#}"), 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_verdicts_and_totals_get_a_colour() {
        assert_eq!(highlight("  pass  passes"), "  \x1b[32mpass\x1b[0m  passes");
        assert_eq!(highlight("3 passed, 0 failed"), "\x1b[32m3 passed, 0 failed\x1b[0m");
        assert!(highlight("3 passed, 10 failed").contains("\x1b[31m"));
        assert_eq!(highlight("failover: A node fails"), "failover: A node fails");
    }

    #[test]
    fn text_from_a_program_cannot_control_the_terminal() {
        assert_eq!(escape_controls("\x1b[2Jé\r"), "\\u{1b}[2Jé\\r");
    }
}
