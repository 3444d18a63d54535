//! Python data as bytes, so that writing it allocates nothing and comparing it is quick.
//!
//! A value is a tag, the length of its content in four bytes, and the content. A collection holds its items, and a dict
//! its keys and values in turn. An object is like a dict, but begins with the name of its class.

use monty::PeekedKind;
use monty_types::MontyObject;
use monty_types::unstable::{MontyGraph, MontyNode, NodeId, object_from_graph};

const HEADER_BYTES: usize = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SnapshotTag {
    None,
    Bool,
    Int,
    BigInt,
    Float,
    Text,
    Bytes,
    List,
    Tuple,
    Set,
    Dict,
    Object,
    /// A value without a copy, such as a function. It becomes `...`.
    Opaque,
}

impl SnapshotTag {
    const ALL: [Self; 13] = [
        Self::None,
        Self::Bool,
        Self::Int,
        Self::BigInt,
        Self::Float,
        Self::Text,
        Self::Bytes,
        Self::List,
        Self::Tuple,
        Self::Set,
        Self::Dict,
        Self::Object,
        Self::Opaque,
    ];
}

#[inline]
pub fn write(bytes: &mut Vec<u8>, tag: SnapshotTag, content: &[u8]) {
    let length = (content.len() as u32).to_le_bytes();
    bytes.extend_from_slice(&[tag as u8, length[0], length[1], length[2], length[3]]);
    bytes.extend_from_slice(content);
}

/// Begins a collection, and returns the argument for [`close`].
#[inline]
pub fn open(bytes: &mut Vec<u8>, tag: SnapshotTag) -> usize {
    write(bytes, tag, &[]);
    bytes.len()
}

#[inline]
pub fn close(bytes: &mut [u8], start: usize) {
    let length = ((bytes.len() - start) as u32).to_le_bytes();
    bytes[start - length.len()..start].copy_from_slice(&length);
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SnapshotValue<'a>(&'a [u8]);

impl<'a> SnapshotValue<'a> {
    /// Returns `None` for no bytes.
    pub fn first_of(bytes: &'a [u8]) -> Option<Self> {
        let [_, length @ ..] = *bytes.first_chunk::<HEADER_BYTES>()?;
        Some(Self(&bytes[..HEADER_BYTES + u32::from_le_bytes(length) as usize]))
    }

    pub const fn tag(self) -> SnapshotTag {
        SnapshotTag::ALL[self.0[0] as usize]
    }

    fn content(self) -> &'a [u8] {
        &self.0[HEADER_BYTES..]
    }

    pub fn text(self) -> &'a str {
        std::str::from_utf8(self.content()).expect("the value is a text")
    }

    pub fn items(self) -> impl Iterator<Item = Self> {
        let mut rest = self.content();
        std::iter::from_fn(move || {
            let item = Self::first_of(rest)?;
            rest = &rest[item.0.len()..];
            Some(item)
        })
    }

    /// Returns the entries of a dict, or the fields of an object.
    pub fn pairs(self) -> impl Iterator<Item = (Self, Self)> {
        assert!(matches!(self.tag(), SnapshotTag::Dict | SnapshotTag::Object), "the value has keys");
        let mut items = self.items().skip(usize::from(self.tag() == SnapshotTag::Object));
        std::iter::from_fn(move || items.next().zip(items.next()))
    }

    pub fn class(self) -> &'a str {
        self.items().next().expect("an object names its class").text()
    }

    pub fn to_python(self) -> MontyObject {
        let mut graph = MontyGraph::new();
        let root = self.push_to(&mut graph, false);
        object_from_graph(graph, root).expect("the graph has its root")
    }

    /// An object becomes a named tuple. A key must be hashable, so its collections become tuples or frozen sets.
    pub fn push_to(self, graph: &mut MontyGraph, is_key: bool) -> NodeId {
        let number = || self.content().try_into().expect("a number has eight bytes");
        let mut items = |is_key| self.items().map(|item| item.push_to(graph, is_key)).collect();
        let node = match self.tag() {
            SnapshotTag::None => MontyNode::None,
            SnapshotTag::Opaque => MontyNode::Ellipsis,
            SnapshotTag::Bool => MontyNode::Bool(self.content() == [1]),
            SnapshotTag::Int => MontyNode::Int(i64::from_le_bytes(number())),
            SnapshotTag::Float => MontyNode::Float(f64::from_le_bytes(number())),
            SnapshotTag::BigInt => PeekedKind::big_int_node(self.text()).expect("the text has only digits"),
            SnapshotTag::Text => MontyNode::String(self.text().to_owned()),
            SnapshotTag::Bytes => MontyNode::Bytes(self.content().to_vec()),
            SnapshotTag::List | SnapshotTag::Dict if is_key => MontyNode::Tuple(items(true)),
            SnapshotTag::Set if is_key => MontyNode::FrozenSet(items(true)),
            SnapshotTag::Set => MontyNode::Set(items(true)),
            SnapshotTag::List => MontyNode::List(items(false)),
            SnapshotTag::Tuple => MontyNode::Tuple(items(is_key)),
            SnapshotTag::Dict => {
                let pairs =
                    self.pairs().map(|(key, value)| (key.push_to(graph, true), value.push_to(graph, false)));
                MontyNode::Dict(pairs.collect())
            }
            SnapshotTag::Object => MontyNode::NamedTuple {
                type_name: self.class().to_owned(),
                field_names: self.pairs().map(|(name, _)| name.text().to_owned()).collect(),
                values: self.pairs().map(|(_, value)| value.push_to(graph, is_key)).collect(),
            },
        };
        graph.push(node)
    }
}
