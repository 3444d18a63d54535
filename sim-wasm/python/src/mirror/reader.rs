//! Writes the snapshot of a node. A program that isn't Python has the fields of its view in place of variables.

use super::snapshot::{SnapshotTag, close, open, write};
use super::{MEMBER_FIELDS, MirroredNames, as_script};
use crate::node::ScriptProcess;
use crate::own_files::peek_variable;
use crate::program::NodeProgram;
use engine::World;
use monty::{PeekedKind, PeekedSession, PeekedValue};
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// Reading stops here, because a small object with shared parts can be huge as a copy.
pub const SNAPSHOT_BYTES_MAX: usize = 4 << 20;

pub struct SnapshotReader<'a, 'v> {
    names: &'a MirroredNames,
    bytes: &'a mut Vec<u8>,
    members: &'a mut BTreeSet<Vec<u8>>,
    /// The values around the current one. A reference back to one of them is opaque.
    ancestors: Vec<PeekedValue<'v>>,
}

impl<'v> SnapshotReader<'_, 'v> {
    pub fn read_node(
        world: &mut World,
        node: ProcessId,
        names: &MirroredNames,
        extra: &[(&str, Value)],
        bytes: &mut Vec<u8>,
        members: &mut BTreeSet<Vec<u8>>,
    ) {
        let start = open(bytes, SnapshotTag::Object);
        write(bytes, SnapshotTag::Text, b"Node");
        for (name, value) in extra {
            write_json_field(bytes, name, value);
        }
        let own_names = names.iter().filter(|name| extra.iter().all(|(taken, _)| taken != name));
        let read = world.inspect(node, |process, context| {
            if let Some((program, session)) = as_script(process).and_then(ScriptProcess::peek) {
                SnapshotReader { names, bytes, members, ancestors: Vec::new() }
                    .variables(program, &session, own_names);
            } else if let Some(view) = process.view(context) {
                for name in own_names {
                    view.get(name).into_iter().for_each(|value| write_json_field(bytes, name, value));
                }
            }
        });
        assert!(read.is_some(), "the node is running");
        close(bytes, start);
    }

    fn variables<'n>(
        &mut self,
        program: &NodeProgram,
        session: &'v PeekedSession<'_>,
        names: impl Iterator<Item = &'n String>,
    ) {
        for name in names {
            let full_name = program.full_names.get(name).unwrap_or(name);
            let Some(value) = peek_variable(session, full_name) else { continue };
            if !matches!(value.kind(), PeekedKind::Other | PeekedKind::Instance("_SimNode")) {
                write(self.bytes, SnapshotTag::Text, name.as_bytes());
                self.value(value, false);
            }
        }
    }

    /// Unless `is_whole`, a plain object gets only the named fields.
    fn value(&mut self, value: PeekedValue<'v>, is_whole: bool) {
        if self.bytes.len() > SNAPSHOT_BYTES_MAX {
            return;
        }
        match value.kind() {
            PeekedKind::None => write(self.bytes, SnapshotTag::None, &[]),
            PeekedKind::Bool(flag) => write(self.bytes, SnapshotTag::Bool, &[flag.into()]),
            PeekedKind::Int(number) => write(self.bytes, SnapshotTag::Int, &number.to_le_bytes()),
            PeekedKind::Float(number) => write(self.bytes, SnapshotTag::Float, &number.to_le_bytes()),
            PeekedKind::BigInt(digits) => write(self.bytes, SnapshotTag::BigInt, digits.as_bytes()),
            PeekedKind::Str(text) => write(self.bytes, SnapshotTag::Text, text.as_bytes()),
            PeekedKind::Bytes(data) => write(self.bytes, SnapshotTag::Bytes, data),
            PeekedKind::Other => write(self.bytes, SnapshotTag::Opaque, &[]),
            _ if !self.may_enter(value) => write(self.bytes, SnapshotTag::Opaque, &[]),
            PeekedKind::List => self.collection(value, SnapshotTag::List),
            PeekedKind::Tuple => self.collection(value, SnapshotTag::Tuple),
            PeekedKind::Set => self.collection(value, SnapshotTag::Set),
            PeekedKind::Dict => self.dict(value, is_whole),
            PeekedKind::NamedTuple(class) => self.object(value, class, true),
            PeekedKind::Instance(class) => self.instance(value, class, is_whole),
        }
    }

    fn may_enter(&self, value: PeekedValue<'v>) -> bool {
        self.ancestors.len() < Value::DEPTH_MAX && !self.ancestors.iter().any(|outer| outer.is(value))
    }

    fn collection(&mut self, value: PeekedValue<'v>, tag: SnapshotTag) {
        let start = self.enter(value, tag);
        value.for_each_item(|item| self.value(item, true));
        self.leave(start);
    }

    fn dict(&mut self, value: PeekedValue<'v>, is_whole: bool) {
        let start = self.enter(value, SnapshotTag::Dict);
        let mut is_key = true;
        value.for_each_item(|item| {
            self.value(item, is_whole || is_key);
            is_key = !is_key;
        });
        self.leave(start);
    }

    /// A polyfill keeps the content of a `bytearray`, or of a subclass of `dict` or the like, in one field.
    fn instance(&mut self, value: PeekedValue<'v>, class: &str, is_whole: bool) {
        let mut content = None;
        let mut member_name = None;
        value.for_each_field(|name, field| match name {
            "_sim_data" | "_sim_buffer" => content = Some(field),
            "_name_" => member_name = Some(field),
            _ => {}
        });
        match content {
            Some(content) if !matches!(content.kind(), PeekedKind::Instance(_)) => {
                if let Some(name) = member_name {
                    self.remember_member(content, name);
                }
                self.value(content, is_whole)
            }
            _ => self.object(
                value,
                class,
                is_whole || member_name.is_some() || value.get("__dataclass_fields__").is_some(),
            ),
        }
    }

    fn remember_member(&mut self, value: PeekedValue<'v>, name: PeekedValue<'v>) {
        if !MEMBER_FIELDS.iter().any(|field| self.names.contains(*field)) {
            return;
        }
        let length = self.bytes.len();
        let start = open(self.bytes, SnapshotTag::Tuple);
        self.value(value, true);
        self.value(name, true);
        close(self.bytes, start);
        self.members.insert(self.bytes.split_off(length));
    }

    fn object(&mut self, value: PeekedValue<'v>, class: &str, is_whole: bool) {
        let start = self.enter(value, SnapshotTag::Object);
        write(self.bytes, SnapshotTag::Text, class.as_bytes());
        let first_field = self.bytes.len();
        value.for_each_field(|name, field| {
            // The private fields of a future or a lock lead to the whole event loop.
            if (is_whole && !name.starts_with('_')) || self.names.contains(name) {
                write(self.bytes, SnapshotTag::Text, name.as_bytes());
                self.value(field, is_whole);
            }
        });
        if self.bytes.len() == first_field {
            // An object is true, but an empty named tuple would be false.
            write(self.bytes, SnapshotTag::Text, b"_");
            write(self.bytes, SnapshotTag::Opaque, &[]);
        }
        self.leave(start);
    }

    fn enter(&mut self, value: PeekedValue<'v>, tag: SnapshotTag) -> usize {
        self.ancestors.push(value);
        open(self.bytes, tag)
    }

    fn leave(&mut self, start: usize) {
        self.ancestors.pop();
        close(self.bytes, start);
    }
}

fn write_json_field(bytes: &mut Vec<u8>, name: &str, value: &Value) {
    write(bytes, SnapshotTag::Text, name.as_bytes());
    write_json(bytes, value);
}

fn write_json(bytes: &mut Vec<u8>, value: &Value) {
    match value {
        Value::Null => write(bytes, SnapshotTag::None, &[]),
        Value::Bool(flag) => write(bytes, SnapshotTag::Bool, &[(*flag).into()]),
        Value::Int(number) => write(bytes, SnapshotTag::Int, &number.to_le_bytes()),
        Value::Float(number) => write(bytes, SnapshotTag::Float, &number.to_le_bytes()),
        Value::Text(text) => write(bytes, SnapshotTag::Text, text.as_bytes()),
        Value::List(items) => {
            let start = open(bytes, SnapshotTag::List);
            items.iter().for_each(|item| write_json(bytes, item));
            close(bytes, start);
        }
        Value::Map(pairs) => {
            let start = open(bytes, SnapshotTag::Dict);
            pairs.iter().for_each(|(name, field)| write_json_field(bytes, name, field));
            close(bytes, start);
        }
    }
}
