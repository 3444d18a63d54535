//! Describes the difference between two snapshots for `patch.py`, so that a long log isn't copied for each new entry.
//!
//! A patch is a tuple of its kind and two arguments.

use super::snapshot::{SnapshotTag, SnapshotValue};
use monty_types::MontyObject;
use monty_types::unstable::{MontyGraph, MontyNode, NodeId, object_from_graph};

/// `patch.py` has the same numbers.
enum PatchKind {
    /// Has the new value twice.
    Replace,
    /// Has a dict of new fields, and a list of patched ones.
    Object,
    /// Has the number of items that stay, and the items after them.
    List,
    /// Has the removed keys, and a list of patched entries.
    Dict,
    /// Has the removed items, and the added ones.
    Set,
}

pub fn between(old: Option<SnapshotValue<'_>>, new: SnapshotValue<'_>) -> MontyObject {
    let mut writer = PatchWriter(MontyGraph::with_capacity(32));
    let root = writer.patch(old, new);
    object_from_graph(writer.0, root).expect("the graph has its root")
}

/// Returns whether `new` can be built from parts of `old`.
fn is_patchable(old: SnapshotValue<'_>, new: SnapshotValue<'_>) -> bool {
    match new.tag() {
        tag if tag != old.tag() => false,
        SnapshotTag::Object => {
            old.class() == new.class()
                && old.pairs().map(|field| field.0).eq(new.pairs().map(|field| field.0))
        }
        SnapshotTag::Dict => old.pairs().chain(new.pairs()).all(|(key, _)| is_plain_key(key)),
        SnapshotTag::Set => old.items().all(is_plain_key),
        SnapshotTag::List => true,
        _ => false,
    }
}

/// Two different objects can have equal copies, so only other keys are sure to name one entry.
fn is_plain_key(key: SnapshotValue<'_>) -> bool {
    match key.tag() {
        SnapshotTag::Tuple => key.items().all(is_plain_key),
        tag => matches!(tag, SnapshotTag::Text | SnapshotTag::Int),
    }
}

struct PatchWriter(MontyGraph);

impl PatchWriter {
    fn patch(&mut self, old: Option<SnapshotValue<'_>>, new: SnapshotValue<'_>) -> NodeId {
        let Some(old) = old.filter(|old| is_patchable(*old, new)) else {
            let value = new.push_to(&mut self.0, false);
            return self.tuple(PatchKind::Replace, [value, value]);
        };
        let (kind, arguments) = match new.tag() {
            SnapshotTag::Object => (PatchKind::Object, self.object(old, new)),
            SnapshotTag::List => (PatchKind::List, self.list(old, new)),
            SnapshotTag::Dict => (PatchKind::Dict, self.dict(old, new)),
            SnapshotTag::Set => (PatchKind::Set, self.set(old, new)),
            tag => unreachable!("{tag:?} isn't patchable"),
        };
        let arguments = arguments.map(|node| self.0.push(node));
        self.tuple(kind, arguments)
    }

    fn tuple(&mut self, kind: PatchKind, [first, second]: [NodeId; 2]) -> NodeId {
        let kind = self.0.push(MontyNode::Int(kind as i64));
        self.0.push(MontyNode::Tuple(vec![kind, first, second]))
    }

    fn entry(
        &mut self,
        key: SnapshotValue<'_>,
        old: Option<SnapshotValue<'_>>,
        new: SnapshotValue<'_>,
    ) -> NodeId {
        let pair = vec![key.push_to(&mut self.0, true), self.patch(old, new)];
        self.0.push(MontyNode::Tuple(pair))
    }

    fn object(&mut self, old: SnapshotValue<'_>, new: SnapshotValue<'_>) -> [MontyNode; 2] {
        let mut replaced = Vec::new();
        let mut patched = Vec::new();
        for ((name, old), (_, new)) in old.pairs().zip(new.pairs()) {
            if old != new && is_patchable(old, new) {
                patched.push(self.entry(name, Some(old), new));
            } else if old != new {
                replaced.push((name.push_to(&mut self.0, true), new.push_to(&mut self.0, false)));
            }
        }
        [MontyNode::Dict(replaced), MontyNode::List(patched)]
    }

    fn list(&mut self, old: SnapshotValue<'_>, new: SnapshotValue<'_>) -> [MontyNode; 2] {
        let kept = old.items().zip(new.items()).take_while(|(old, new)| old == new).count();
        let added = new.items().skip(kept).map(|item| item.push_to(&mut self.0, false));
        [MontyNode::Int(kept as i64), MontyNode::List(added.collect())]
    }

    /// A key that has moved is removed and added again, so the copy keeps the order.
    fn dict(&mut self, old: SnapshotValue<'_>, new: SnapshotValue<'_>) -> [MontyNode; 2] {
        let mut removed = Vec::new();
        let mut patched = Vec::new();
        let mut remaining = new.pairs().peekable();
        for (key, old) in old.pairs() {
            match remaining.next_if(|(next, _)| *next == key) {
                None => removed.push(key.push_to(&mut self.0, true)),
                Some((_, new)) if old != new => patched.push(self.entry(key, Some(old), new)),
                Some(_) => {}
            }
        }
        patched.extend(remaining.map(|(key, new)| self.entry(key, None, new)));
        [MontyNode::List(removed), MontyNode::List(patched)]
    }

    fn set(&mut self, old: SnapshotValue<'_>, new: SnapshotValue<'_>) -> [MontyNode; 2] {
        let mut remaining = new.items().peekable();
        let removed = old.items().filter(|item| remaining.next_if_eq(item).is_none());
        let removed = removed.map(|item| item.push_to(&mut self.0, true)).collect();
        let added = remaining.map(|item| item.push_to(&mut self.0, true)).collect();
        [MontyNode::Set(removed), MontyNode::Set(added)]
    }
}
