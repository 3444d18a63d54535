//! Copies a value that the interpreter has passed to the host, such as a key or a label, so that it can be printed.

use crate::interpreter::values::{bytes_of, to_text, unwrapped};
use monty_types::ObjectRef;
use monty_types::unstable::{MontyNode, node};
use trace::{ObjectHeader, ObjectKind, Snapshot, SnapshotWriter, Value, ValueShape};

const BYTES_MAX: usize = 1 << 20;
const OPAQUE_CHARS: usize = 200;

pub fn snapshot_of(object: ObjectRef<'_>) -> Snapshot {
    Snapshot::write(|writer| write(writer, object, 0))
}

fn write(writer: &mut SnapshotWriter, object: ObjectRef<'_>, depth: usize) {
    let is_member =
        object.pairs().is_some_and(|pairs| pairs.iter().any(|(name, _)| name.as_str() == Some("_name_")));
    let object = if is_member { object } else { unwrapped(object) };
    let of_class = |kind| ValueShape::Object(ObjectHeader::new(object.type_name(), kind));
    let shape = match node(object) {
        _ if depth > Value::DEPTH_MAX || writer.byte_count() > BYTES_MAX => return writer.opaque("…"),
        MontyNode::None => return writer.leaf(ValueShape::None),
        MontyNode::Bool(flag) => return writer.leaf(ValueShape::Bool(*flag)),
        MontyNode::Int(number) => return writer.leaf(ValueShape::Int(*number)),
        MontyNode::BigInt(number) => return writer.leaf(ValueShape::BigInt(&number.to_string())),
        MontyNode::Float(number) => return writer.leaf(ValueShape::Float(*number)),
        MontyNode::String(text) => return writer.text(text),
        _ if let Some(bytes) = bytes_of(object) => return writer.leaf(ValueShape::Bytes(bytes)),
        MontyNode::List(_) => ValueShape::List,
        MontyNode::Tuple(_) => ValueShape::Tuple,
        MontyNode::Set(_) | MontyNode::FrozenSet(_) => ValueShape::Set,
        MontyNode::Dict(_) => ValueShape::Dict,
        MontyNode::NamedTuple { type_name, .. } => {
            ValueShape::Object(ObjectHeader::new(type_name, ObjectKind::NamedTuple))
        }
        MontyNode::ClassInstance { .. } => {
            of_class(if is_member { ObjectKind::Member } else { ObjectKind::Plain })
        }
        _ => return writer.opaque(&to_text(object, OPAQUE_CHARS)),
    };
    let open = writer.open(shape, 0);
    write_parts(writer, object, depth + 1);
    writer.close(open);
}

fn write_parts(writer: &mut SnapshotWriter, object: ObjectRef<'_>, depth: usize) {
    let is_instance = matches!(node(object), MontyNode::ClassInstance { .. });
    for (index, item) in object.items().into_iter().flatten().enumerate() {
        if let MontyNode::NamedTuple { field_names, .. } = node(object) {
            writer.text(&field_names[index]);
        }
        write(writer, item, depth);
    }
    let is_internal =
        |key: ObjectRef<'_>| is_instance && key.as_str().is_none_or(|name| name.starts_with("_sim_"));
    for (key, value) in object.pairs().into_iter().flatten().filter(|(key, _)| !is_internal(*key)) {
        write(writer, key, depth);
        write(writer, value, depth);
    }
}
