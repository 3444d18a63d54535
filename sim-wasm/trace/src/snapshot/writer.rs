//! Writes the values of a snapshot one after the other.

use super::{
    HEADER_BYTES, IDENTITY_BYTES, ObjectHeader, ObjectKind, Snapshot, SnapshotValue, ValueShape, tag,
};
use crate::Value;

#[derive(Debug, Default)]
pub struct SnapshotWriter(Vec<u8>);

/// A collection or an object that still takes items.
#[derive(Debug)]
#[must_use = "the writer must close it"]
pub struct OpenValue(usize);

impl SnapshotWriter {
    /// Writes into the memory of a snapshot that nobody needs any more.
    #[must_use]
    pub fn reusing(Snapshot(mut bytes): Snapshot) -> Self {
        bytes.clear();
        Self(bytes)
    }

    #[must_use]
    pub fn finish(self) -> Snapshot {
        let first = SnapshotValue::first_of(&self.0).map(SnapshotValue::byte_count);
        assert_eq!(first, Some(self.0.len()), "a snapshot has one value");
        Snapshot(self.0)
    }

    #[must_use]
    pub const fn byte_count(&self) -> usize {
        self.0.len()
    }

    #[inline]
    fn write(&mut self, tag: u8, content: &[u8]) {
        let length = (content.len() as u32).to_le_bytes();
        self.0.extend_from_slice(&[tag, length[0], length[1], length[2], length[3]]);
        self.0.extend_from_slice(content);
    }

    #[inline]
    pub fn text(&mut self, text: &str) {
        self.write(tag::TEXT, text.as_bytes());
    }

    /// Writes a value without items.
    #[inline]
    pub fn leaf(&mut self, shape: ValueShape<'_>) {
        match shape {
            ValueShape::None => self.write(tag::NONE, &[]),
            ValueShape::Bool(flag) => self.write(tag::BOOL, &[flag.into()]),
            ValueShape::Int(number) => self.write(tag::INT, &number.to_le_bytes()),
            ValueShape::BigInt(digits) => self.write(tag::BIG_INT, digits.as_bytes()),
            ValueShape::Float(number) => self.write(tag::FLOAT, &number.to_le_bytes()),
            ValueShape::Text(text) => self.text(text),
            ValueShape::Bytes(bytes) => self.write(tag::BYTES, bytes),
            ValueShape::List
            | ValueShape::Tuple
            | ValueShape::Set
            | ValueShape::Dict
            | ValueShape::Object(_) => {
                let empty = self.open(shape, 0);
                self.close(empty);
            }
        }
    }

    /// Writes a value of which only this text is known.
    pub fn opaque(&mut self, text: &str) {
        let header = ObjectHeader::new(text, ObjectKind::Opaque);
        self.leaf(ValueShape::Object(ObjectHeader { has_own_truth: true, ..header }));
    }

    /// Begins a collection or an object.
    #[inline]
    pub fn open(&mut self, shape: ValueShape<'_>, identity: u32) -> OpenValue {
        let tag = match shape {
            ValueShape::List => tag::LIST,
            ValueShape::Tuple => tag::TUPLE,
            ValueShape::Set => tag::SET,
            ValueShape::Dict => tag::DICT,
            ValueShape::Object(_) => tag::OBJECT,
            scalar => unreachable!("{scalar:?} has no items"),
        };
        let open = OpenValue(self.0.len());
        self.write(tag, &identity.to_le_bytes());
        if let ValueShape::Object(ObjectHeader { class, kind, has_own_truth, is_partial }) = shape {
            self.0.extend_from_slice(&[kind as u8, has_own_truth.into(), is_partial.into()]);
            self.text(class);
        }
        open
    }

    /// Begins the object whose fields are the variables of a node.
    pub fn open_node(&mut self) -> OpenValue {
        self.open(ValueShape::Object(ObjectHeader::new("Node", ObjectKind::Plain)), 0)
    }

    #[inline]
    pub fn close(&mut self, OpenValue(start): OpenValue) {
        let length = (self.0.len() - start - HEADER_BYTES) as u32;
        self.0[start + 1..start + HEADER_BYTES].copy_from_slice(&length.to_le_bytes());
    }

    /// Like [`Self::close`], for a value whose identity follows from its bytes.
    pub fn close_with_identity(&mut self, open: OpenValue, identity_of: impl FnOnce(&[u8]) -> u32) {
        let content = open.0 + HEADER_BYTES;
        self.close(open);
        let identity = identity_of(&self.0[content..]);
        self.0[content..content + IDENTITY_BYTES].copy_from_slice(&identity.to_le_bytes());
    }

    pub fn json(&mut self, value: &Value) {
        match value {
            Value::Null => self.leaf(ValueShape::None),
            Value::Bool(flag) => self.leaf(ValueShape::Bool(*flag)),
            Value::Int(number) => self.leaf(ValueShape::Int(*number)),
            Value::Float(number) => self.leaf(ValueShape::Float(*number)),
            Value::Text(text) => self.text(text),
            Value::List(items) => {
                let list = self.open(ValueShape::List, 0);
                items.iter().for_each(|item| self.json(item));
                self.close(list);
            }
            Value::Map(pairs) => {
                let dict = self.open(ValueShape::Dict, 0);
                for (key, entry) in pairs {
                    self.text(key);
                    self.json(entry);
                }
                self.close(dict);
            }
        }
    }
}
