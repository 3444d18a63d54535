//! Turns a snapshot into dicts, lists and scalars, for the function that draws a picture and for `fault.steal`.

use monty::PeekedKind;
use monty_types::MontyObject;
use monty_types::unstable::{MontyGraph, MontyNode, NodeId, object_from_graph};
use trace::{ObjectKind, SnapshotValue, ValueShape};

const KEY_CHARS: usize = 200;
const OBJECT_CHARS: usize = 4_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ObjectForm {
    /// An object becomes a dict of its fields, and a value without a copy `...`.
    Dict,
    Text,
}

pub struct PlainData {
    pub object: MontyObject,
    /// The number of values in the object.
    pub count: usize,
}

/// Returns a dict of these variables.
pub fn to_plain_data<'a>(
    variables: impl Iterator<Item = (&'a str, SnapshotValue<'a>)>,
    form: ObjectForm,
) -> PlainData {
    let mut writer = DataWriter { graph: MontyGraph::new(), form, count: 0 };
    let root = writer.fields(variables);
    let root = writer.graph.push(root);
    PlainData {
        object: object_from_graph(writer.graph, root).expect("the graph has its root"),
        count: writer.count,
    }
}

/// Returns `None` for a collection or an object.
pub fn scalar_node(shape: ValueShape<'_>) -> Option<MontyNode> {
    match shape {
        ValueShape::None => Some(MontyNode::None),
        ValueShape::Bool(flag) => Some(MontyNode::Bool(flag)),
        ValueShape::Int(number) => Some(MontyNode::Int(number)),
        ValueShape::BigInt(digits) => PeekedKind::big_int_node(digits),
        ValueShape::Float(number) => Some(MontyNode::Float(number)),
        ValueShape::Text(text) => Some(MontyNode::String(text.to_owned())),
        ValueShape::Bytes(bytes) => Some(MontyNode::Bytes(bytes.to_vec())),
        ValueShape::List | ValueShape::Tuple | ValueShape::Set | ValueShape::Dict | ValueShape::Object(_) => {
            None
        }
    }
}

struct DataWriter {
    graph: MontyGraph,
    form: ObjectForm,
    count: usize,
}

impl DataWriter {
    fn fields<'a>(&mut self, fields: impl Iterator<Item = (&'a str, SnapshotValue<'a>)>) -> MontyNode {
        let pair = |(name, field): (&str, _)| {
            (self.graph.push(MontyNode::String(name.to_owned())), self.value(field))
        };
        MontyNode::Dict(fields.map(pair).collect())
    }

    fn value(&mut self, value: SnapshotValue<'_>) -> NodeId {
        self.count += 1;
        let value = value.unwrapped();
        let node = match value.shape() {
            _ if self.form == ObjectForm::Text && value.is_cut_short() => {
                MontyNode::String(value.show(OBJECT_CHARS))
            }
            ValueShape::List => MontyNode::List(value.items().map(|item| self.value(item)).collect()),
            ValueShape::Tuple => MontyNode::Tuple(value.items().map(|item| self.value(item)).collect()),
            ValueShape::Set => MontyNode::Set(value.items().map(|item| self.key(item)).collect()),
            ValueShape::Dict => MontyNode::Dict(
                value.pairs().map(|(key, entry)| (self.key(key), self.value(entry))).collect(),
            ),
            ValueShape::Object(header) => match (self.form, header.kind) {
                (ObjectForm::Text, ObjectKind::NamedTuple) => {
                    MontyNode::List(value.fields().map(|(_, field)| self.value(field)).collect())
                }
                (ObjectForm::Text, _) => MontyNode::String(value.show(OBJECT_CHARS)),
                (ObjectForm::Dict, ObjectKind::Opaque | ObjectKind::Code) => MontyNode::Ellipsis,
                (ObjectForm::Dict, _) => self.fields(value.fields()),
            },
            scalar => scalar_node(scalar).expect("every other value is a scalar"),
        };
        self.graph.push(node)
    }

    /// A key must be hashable, so an object becomes its text. So does any nested key for a picture, which makes labels of keys.
    fn key(&mut self, key: SnapshotValue<'_>) -> NodeId {
        let is_flat =
            key.shape() == ValueShape::Tuple && key.items().all(|item| scalar_node(item.shape()).is_some());
        let is_copied = is_flat || self.form == ObjectForm::Text;
        let node = match key.shape() {
            ValueShape::Tuple if is_copied => {
                MontyNode::Tuple(key.items().map(|item| self.key(item)).collect())
            }
            ValueShape::Set if is_copied => {
                MontyNode::FrozenSet(key.items().map(|item| self.key(item)).collect())
            }
            shape => scalar_node(shape).unwrap_or_else(|| MontyNode::String(key.show(KEY_CHARS))),
        };
        self.graph.push(node)
    }
}
