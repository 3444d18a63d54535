//! A copy of every value that the program has seen, with the history of its entries. The variables of a call and of the
//! top level are entries too.

use super::run::ReadingId;
use crate::interpreter::snapshot::snapshot_of;
use indexmap::IndexMap;
use monty_types::{MontyObject, ObjectRef};
use rustc_hash::FxBuildHasher;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use trace::{ObjectHeader, ObjectKind, Snapshot, SnapshotWriter, ValueShape};

/// A copy has at most this many containers, because objects can refer to each other.
const CONTAINERS_MAX: usize = 2_000;
const DEPTH_MAX: usize = 10;

index_type!(ValueId, FlowValue);

/// A key, an index or a set's member as [`key_text`] writes it. A variable or a field has its name as a string.
pub type EntryKey = Arc<str>;
pub type FlowEntries = IndexMap<EntryKey, ValueId, FxBuildHasher>;

pub fn key_text(object: ObjectRef<'_>) -> String {
    snapshot_of(object).root().key_text()
}

pub fn name_key(name: &str) -> EntryKey {
    format!("{name:?}").into()
}

pub fn index_key(index: usize) -> EntryKey {
    index.to_string().into()
}

#[derive(Debug, Default)]
pub struct FlowHeap {
    pub values: Vec<FlowValue>,
    /// Equal scalars have the same ID, also on different nodes.
    scalars: FlowEntries,
    /// The present entries of the containers that have been compared with a new report.
    present: BTreeMap<ValueId, FlowEntries>,
    /// An estimate of the memory in use, which is the same on all platforms.
    pub bytes: usize,
}

#[derive(Debug)]
pub struct FlowValue {
    pub shape: FlowShape,
    /// The reading at which the program first saw the value.
    pub born: ReadingId,
    /// The container and the key under which it did.
    pub parent: Option<(ValueId, EntryKey)>,
    pub writes: Vec<EntryWrite>,
}

#[derive(Debug)]
pub enum FlowShape {
    Scalar(Box<MontyObject>),
    Dict {
        has_default: bool,
    },
    List,
    Tuple,
    Set,
    Instance(EntryKey),
    /// A function, a module or an object of a library, with the name of its type.
    Opaque(EntryKey),
    Locals,
    Globals,
}

#[derive(Debug, Clone)]
pub struct EntryWrite {
    pub owner: ValueId,
    pub key: EntryKey,
    /// `None` removes the entry.
    pub value: Option<ValueId>,
    pub at: ReadingId,
    /// Whether the entry was there when the program first saw its container.
    pub is_initial: bool,
}

impl FlowHeap {
    pub fn add(&mut self, shape: FlowShape, born: ReadingId) -> ValueId {
        self.bytes += 120;
        self.values.push(FlowValue { shape, born, parent: None, writes: Vec::new() });
        ValueId(self.values.len() - 1)
    }

    pub fn add_scalar(&mut self, object: ObjectRef<'_>, born: ReadingId) -> ValueId {
        let text = key_text(object);
        // The tracer keeps every copy of a text alive.
        self.bytes += 100 + text.len();
        if let Some(known) = self.scalars.get(text.as_str()) {
            return *known;
        }
        self.bytes += 2 * text.len();
        let id = self.add(FlowShape::Scalar(Box::new(object.to_owned())), born);
        self.scalars.insert(text.into(), id);
        id
    }

    /// Returns `None` unless the program has seen this scalar.
    pub fn find_scalar(&self, object: ObjectRef<'_>) -> Option<ValueId> {
        self.scalars.get(key_text(object).as_str()).copied()
    }

    pub fn write(&mut self, write: EntryWrite) {
        self.bytes += 80 + write.key.len();
        if let Some(present) = self.present.get_mut(&write.owner) {
            match write.value {
                Some(value) => present.insert(write.key.clone(), value),
                None => present.swap_remove(&write.key),
            };
        }
        self.values[write.owner].writes.push(write);
    }

    pub fn set(&mut self, owner: ValueId, key: EntryKey, value: Option<ValueId>, at: ReadingId) {
        self.write(EntryWrite { owner, key, value, at, is_initial: false });
    }

    /// Records the differences between a container's known entries and these.
    pub fn replace_entries(&mut self, owner: ValueId, entries: FlowEntries, at: ReadingId) {
        let old = self.present.remove(&owner).unwrap_or_else(|| self.entries(owner, at));
        for (key, value) in &entries {
            if old.get(key) != Some(value) {
                self.set(owner, key.clone(), Some(*value), at);
            }
        }
        for key in old.into_keys().filter(|key| !entries.contains_key(key)) {
            self.set(owner, key, None, at);
        }
        // A comparison needs little memory, but its time must also have a limit.
        self.bytes += 4 * entries.len();
        self.present.insert(owner, entries);
    }

    pub fn shape(&self, value: ValueId) -> &FlowShape {
        &self.values[value].shape
    }

    pub fn scalar(&self, value: ValueId) -> Option<ObjectRef<'_>> {
        if let FlowShape::Scalar(object) = self.shape(value) {
            Some(MontyObject::as_ref(object))
        } else {
            None
        }
    }

    pub fn is_opaque(&self, value: ValueId) -> bool {
        matches!(self.shape(value), FlowShape::Opaque(_))
    }

    pub fn is_known_container(&self, value: ValueId, now: ReadingId) -> bool {
        let is_container =
            matches!(self.shape(value), FlowShape::Dict { .. } | FlowShape::List | FlowShape::Set);
        is_container && self.values[value].born < now
    }

    pub fn writes(&self, owner: ValueId, until: ReadingId) -> &[EntryWrite] {
        let writes = &self.values[owner].writes;
        &writes[..writes.partition_point(|write| write.at <= until)]
    }

    pub fn last_write(&self, owner: ValueId, key: &str, until: ReadingId) -> Option<&EntryWrite> {
        self.writes(owner, until).iter().rfind(|write| *write.key == *key)
    }

    pub fn entries(&self, owner: ValueId, at: ReadingId) -> FlowEntries {
        let mut entries = FlowEntries::default();
        for write in self.writes(owner, at) {
            match write.value {
                Some(value) => entries.insert(write.key.clone(), value),
                None => entries.shift_remove(&write.key),
            };
        }
        entries
    }

    pub fn part(&self, root: ValueId, path: &[EntryKey], at: ReadingId) -> Option<ValueId> {
        path.iter().try_fold(root, |owner, key| self.last_write(owner, key, at)?.value)
    }

    /// Returns the key of a value, unless the container has that value more than once.
    pub fn only_key_of(&self, owner: ValueId, wanted: ValueId, at: ReadingId) -> Option<EntryKey> {
        let mut found = self.entries(owner, at).into_iter().filter(|(_, value)| *value == wanted);
        let (key, _) = found.next()?;
        found.next().is_none().then_some(key)
    }

    /// Returns the latest change of a value or of anything in it.
    pub fn last_change_within(&self, root: ValueId, until: ReadingId) -> Option<&EntryWrite> {
        let mut seen = BTreeSet::new();
        let mut pending = vec![root];
        let mut changes = Vec::new();
        while let Some(owner) = pending.pop() {
            if let Some(last) = self.writes(owner, until).last()
                && seen.insert(owner)
            {
                changes.push(last);
                pending.extend(self.entries(owner, until).into_values());
            }
        }
        changes.into_iter().filter(|write| !write.is_initial).max_by_key(|write| write.at)
    }

    pub fn text(&self, value: ValueId, at: ReadingId, chars: usize) -> String {
        self.copy(value, at).root().show(chars)
    }

    pub fn key(&self, value: ValueId, at: ReadingId) -> EntryKey {
        self.copy(value, at).root().key_text().into()
    }

    /// Returns a copy that is only good for showing, because its keys are texts.
    pub fn copy(&self, value: ValueId, at: ReadingId) -> Snapshot {
        let mut budget = CONTAINERS_MAX;
        Snapshot::write(|writer| self.write_copy(writer, value, at, 0, &mut budget))
    }

    fn write_copy(
        &self,
        writer: &mut SnapshotWriter,
        value: ValueId,
        at: ReadingId,
        depth: usize,
        budget: &mut usize,
    ) {
        let shape = match self.shape(value) {
            FlowShape::Scalar(object) => {
                return writer.leaf(snapshot_of(MontyObject::as_ref(object)).root().shape());
            }
            FlowShape::Opaque(name) => {
                return writer.opaque(&format!("<{}>", name.trim_start_matches("_Sim")));
            }
            _ if depth > DEPTH_MAX || *budget == 0 => return writer.opaque("…"),
            FlowShape::List => ValueShape::List,
            FlowShape::Tuple => ValueShape::Tuple,
            FlowShape::Set => ValueShape::Set,
            FlowShape::Instance(name) => ValueShape::Object(ObjectHeader::new(name, ObjectKind::Plain)),
            FlowShape::Dict { .. } | FlowShape::Locals | FlowShape::Globals => ValueShape::Dict,
        };
        *budget -= 1;
        let open = writer.open(shape, 0);
        for (key, item) in self.entries(value, at) {
            match shape {
                ValueShape::Dict => writer.opaque(&key),
                ValueShape::Object(_) if key.starts_with("\"_sim_") => continue,
                ValueShape::Object(_) => writer.text(key.trim_matches('"')),
                _ => {}
            }
            self.write_copy(writer, item, at, depth + 1, budget);
        }
        writer.close(open);
    }
}
