//! The reference model stores a file as the list of all its changes.

use super::TestFileName;

/// A write never starts past the end of the file, because gaps are written explicitly.
#[derive(Debug, Clone)]
pub enum FileEdit {
    Write(usize, Vec<u8>),
    Truncate(usize),
}

/// A deleted file stays in the model without a name.
#[derive(Debug, Clone)]
pub struct ModelFile {
    pub name: Option<String>,
    pub changes: Vec<FileEdit>,
    pub durable: usize,
    pub unreadable: bool,
    /// Incrementing this invalidates all pending syncs.
    pub generation: usize,
}

fn replay(changes: &[FileEdit]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for change in changes {
        match change {
            FileEdit::Truncate(length) => bytes.truncate(*length),
            FileEdit::Write(offset, data) => {
                for (index, byte) in data.iter().enumerate() {
                    if offset + index == bytes.len() {
                        bytes.push(*byte)
                    } else {
                        bytes[offset + index] = *byte
                    }
                }
            }
        }
    }
    bytes
}

/// Returns the shortest length to which `changes` truncate `before`, and each written byte that remains, with
/// its offset.
pub fn net_effect(before: &[u8], changes: &[FileEdit]) -> (Option<usize>, Vec<(usize, u8)>) {
    let mut bytes: Vec<(u8, bool)> = before.iter().map(|byte| (*byte, false)).collect();
    let mut shortest = None;
    for change in changes {
        match change {
            FileEdit::Truncate(length) if *length < bytes.len() => {
                bytes.truncate(*length);
                shortest = Some(shortest.map_or(*length, |shortest: usize| shortest.min(*length)));
            }
            FileEdit::Truncate(_) => {}
            FileEdit::Write(offset, data) => {
                let end = bytes.len().max(offset + data.len());
                bytes.resize(end, (0, false));
                data.iter().enumerate().for_each(|(index, byte)| bytes[offset + index] = (*byte, true));
            }
        }
    }
    let written =
        (0..bytes.len()).filter(|offset| bytes[*offset].1).map(|offset| (offset, bytes[offset].0)).collect();
    (shortest, written)
}

impl ModelFile {
    pub fn new(name: TestFileName) -> Self {
        Self {
            name: Some(name.to_owned()),
            changes: Vec::new(),
            durable: 0,
            unreadable: false,
            generation: 0,
        }
    }

    pub fn content(&self) -> Vec<u8> {
        replay(&self.changes)
    }

    pub fn durable(&self) -> Vec<u8> {
        replay(&self.changes[..self.durable])
    }

    /// Writes one byte, and fills any gap before it with zeros.
    pub fn write_byte(&mut self, offset: usize, byte: u8) {
        let length = self.content().len();
        self.changes.extend((length..offset).map(|gap| FileEdit::Write(gap, vec![0])));
        self.changes.push(FileEdit::Write(offset, vec![byte]));
    }
}
