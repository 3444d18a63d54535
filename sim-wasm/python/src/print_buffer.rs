//! Collects the text that a program prints into lines for the host.

use crate::interpreter::Host;
use monty_types::{MontyException, PrintWriter, PrintWriterCallback};
use std::borrow::Cow;

/// Output beyond this size between two host calls is dropped.
const PRINTED_BYTES_MAX: usize = 64 * 1024;

#[derive(Debug, Default)]
pub struct PrintBuffer {
    text: String,
    is_truncated: bool,
}

impl PrintBuffer {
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
