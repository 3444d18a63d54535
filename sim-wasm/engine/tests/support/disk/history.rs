//! The files of the dumb twin: lists of all changes that were ever made to them.

use super::TestFileName;

/// A change of a file. Nothing is written behind its end: gaps are written, too.
#[derive(Debug, Clone)]
pub enum FileEdit {
    Write(usize, Vec<u8>),
    Truncate(usize),
}

/// A file that there was once; it has no name when it is gone.
#[derive(Debug, Clone)]
pub struct ModelFile {
    pub name: Option<String>,
    pub changes: Vec<FileEdit>,
    pub durable: usize,
    pub unreadable: bool,
    /// How often the syncs under way became void.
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

/// What a list of changes did to `before`: the shortest that it was cut to, and each byte that they wrote
/// and that is still there, with its place.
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

    /// Adds a byte, and the zeros before it that there are none of.
    pub fn write_byte(&mut self, offset: usize, byte: u8) {
        let length = self.content().len();
        self.changes.extend((length..offset).map(|gap| FileEdit::Write(gap, vec![0])));
        self.changes.push(FileEdit::Write(offset, vec![byte]));
    }
}
