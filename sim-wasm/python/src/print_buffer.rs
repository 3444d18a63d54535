//! Collects the text that a program prints into lines for the host.
//!
//! Printing is the only way out of a function that the interpreter itself calls, such as `__contains__`. So
//! `polyfill/library/clocks.py` reads the clocks there by printing a request, which raises the readings.

use crate::interpreter::Host;
use monty_types::{ExcType, MontyException, PrintWriter, PrintWriterCallback};
use std::borrow::Cow;

/// Output beyond this size between two host calls is dropped.
const PRINTED_BYTES_MAX: usize = 64 * 1024;

const READINGS_REQUEST: &str = "\0_sim_readings";

#[derive(Debug, Default)]
pub struct PrintBuffer {
    text: String,
    is_truncated: bool,
    /// The wall clock and the monotonic clock, in microseconds.
    clocks: (u64, u64),
    /// The call whose result has resumed the program, or 0 at the top level.
    resumption: u64,
}

impl PrintBuffer {
    /// Creates the buffer for one source, or for the resumption of one call.
    pub fn new(call: Option<u32>, host: &dyn Host) -> Self {
        let mut buffer = Self { resumption: call.map_or(0, |id| u64::from(id) + 1), ..Self::default() };
        buffer.read_clocks(host);
        buffer
    }

    pub fn read_clocks(&mut self, host: &dyn Host) {
        self.clocks = (host.wall_clock(), host.monotonic_clock());
    }

    pub fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    /// Passes on all text, even if its last line has no newline.
    pub fn finish(&mut self, host: &mut dyn Host) {
        if !self.text.ends_with('\n') && (self.is_truncated || !self.text.is_empty()) {
            self.text.push('\n');
        }
        self.flush(host);
    }

    /// Passes on the complete lines.
    pub fn flush(&mut self, host: &mut dyn Host) {
        let Some(end) = self.text.rfind('\n') else { return };
        self.text[..end].split('\n').for_each(|line| host.print(line.to_owned()));
        self.text.drain(..=end);
        if std::mem::take(&mut self.is_truncated) {
            host.print("… (the rest of the output was cut)".to_owned());
        }
    }
}

impl PrintWriterCallback for PrintBuffer {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        if output == READINGS_REQUEST {
            let readings = format!("{} {} {}", self.clocks.0, self.clocks.1, self.resumption);
            return Err(MontyException::new(ExcType::LookupError, Some(readings)));
        }
        if self.text.len() + output.len() <= PRINTED_BYTES_MAX {
            self.text.push_str(&output);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }

    fn stdout_push(&mut self, end: char) -> Result<(), MontyException> {
        if self.text.len() < PRINTED_BYTES_MAX
            || (self.is_truncated && end == '\n' && !self.text.ends_with('\n'))
        {
            self.text.push(end);
        } else {
            self.is_truncated = true;
        }
        Ok(())
    }
}
