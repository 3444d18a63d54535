//! A typed copy of a node's values. Badges, pictures, stories, the debugger and invariants all read this copy.
//!
//! It is stored as bytes, so that writing it allocates nothing and comparing it is quick. A value is a tag, the length of
//! its content in four bytes, and the content. The content of a collection is its identity and its items. A dict has its
//! keys and values in turn, and an object has a header before its names and fields.
//!
//! `writer` makes a snapshot, `print` writes one in Python's notation, and `diff` finds the changes between two.

mod diff;
mod print;
mod writer;

pub use diff::{ValueDifference, ValueEdit, differences};
pub use print::{ShownEntry, ShownValue, show_text};
pub use writer::{OpenValue, SnapshotWriter};

use crate::Value;

const HEADER_BYTES: usize = 5;
const IDENTITY_BYTES: usize = 4;
/// The kind of an object, and its two flags.
const TRAITS_BYTES: usize = 3;

/// The first byte of a value.
mod tag {
    pub const NONE: u8 = 0;
    pub const BOOL: u8 = 1;
    pub const INT: u8 = 2;
    pub const BIG_INT: u8 = 3;
    pub const FLOAT: u8 = 4;
    pub const TEXT: u8 = 5;
    pub const BYTES: u8 = 6;
    pub const LIST: u8 = 7;
    pub const TUPLE: u8 = 8;
    pub const SET: u8 = 9;
    pub const DICT: u8 = 10;
    pub const OBJECT: u8 = 11;
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ValueShape<'a> {
    None,
    Bool(bool),
    Int(i64),
    /// The decimal digits.
    BigInt(&'a str),
    Float(f64),
    Text(&'a str),
    Bytes(&'a [u8]),
    List,
    Tuple,
    Set,
    Dict,
    Object(ObjectHeader<'a>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ObjectHeader<'a> {
    /// The name of the class. A value without a copy has its whole text here.
    pub class: &'a str,
    pub kind: ObjectKind,
    /// Whether the class decides if the object is true, with `__bool__` or `__len__`.
    pub has_own_truth: bool,
    /// Whether the copy lacks some of the fields.
    pub is_partial: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ObjectKind {
    /// Its class has no `__eq__`.
    Plain,
    /// Two of these are equal if their fields are, as with a dataclass.
    Record,
    /// A record that is also ordered by its fields.
    OrderedRecord,
    /// The program's own code compares these.
    OwnEquality,
    NamedTuple,
    /// A member of an enum, with the fields `name` and `value`.
    Member,
    /// A member that also is its value, as in a `StrEnum`.
    ValueMember,
    /// An object of a library, such as a future, a lock or a timer. It says nothing about the protocol.
    Machinery,
    /// A value without a copy, such as a date, or a reference back to an outer value.
    Opaque,
    /// A function, a class or a module.
    Code,
    /// A method or a property, whose value only the node can compute.
    Computed,
}

impl ObjectKind {
    const ALL: [Self; 11] = [
        Self::Plain,
        Self::Record,
        Self::OrderedRecord,
        Self::OwnEquality,
        Self::NamedTuple,
        Self::Member,
        Self::ValueMember,
        Self::Machinery,
        Self::Opaque,
        Self::Code,
        Self::Computed,
    ];

    /// Returns whether the program's lines set the fields one by one.
    #[must_use]
    pub const fn has_own_fields(self) -> bool {
        matches!(self, Self::Plain | Self::Record | Self::OrderedRecord | Self::OwnEquality)
    }
}

impl<'a> ObjectHeader<'a> {
    #[must_use]
    pub const fn new(class: &'a str, kind: ObjectKind) -> Self {
        Self { class, kind, has_own_truth: false, is_partial: false }
    }
}

/// One value. The variables of a node are the fields of one object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Snapshot(Vec<u8>);

impl Snapshot {
    /// A variable is cut short after this many bytes, because a small object with shared parts can be huge as a copy.
    pub const VARIABLE_BYTES_MAX: usize = 4 << 20;

    /// Calls `write`, which must write exactly one value.
    pub fn write(write: impl FnOnce(&mut SnapshotWriter)) -> Self {
        let mut writer = SnapshotWriter::default();
        write(&mut writer);
        writer.finish()
    }

    #[must_use]
    pub fn of_json(value: &Value) -> Self {
        Self::write(|writer| writer.json(value))
    }

    /// Returns the variables of a program that keeps them as JSON.
    pub fn of_variables<N: AsRef<str>>(variables: &[(N, Value)]) -> Self {
        Self::write(|writer| {
            let node = writer.open_node();
            for (name, value) in variables {
                writer.text(name.as_ref());
                writer.json(value);
            }
            writer.close(node);
        })
    }

    #[must_use]
    pub fn root(&self) -> SnapshotValue<'_> {
        SnapshotValue(&self.0)
    }
}

/// A part of a [`Snapshot`]. With `==`, two copies of equal objects differ, so see [`Self::is_same`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SnapshotValue<'a>(&'a [u8]);

impl<'a> SnapshotValue<'a> {
    fn first_of(bytes: &'a [u8]) -> Option<Self> {
        let [_, length @ ..] = *bytes.first_chunk::<HEADER_BYTES>()?;
        Some(Self(&bytes[..HEADER_BYTES + u32::from_le_bytes(length) as usize]))
    }

    const fn tag(self) -> u8 {
        self.0[0]
    }

    fn content(self) -> &'a [u8] {
        &self.0[HEADER_BYTES..]
    }

    #[must_use]
    pub const fn byte_count(self) -> usize {
        self.0.len()
    }

    #[must_use]
    pub fn shape(self) -> ValueShape<'a> {
        let text = || std::str::from_utf8(self.content()).expect("the writer got a text");
        let number = || self.content().try_into().expect("a number has eight bytes");
        match self.tag() {
            tag::NONE => ValueShape::None,
            tag::BOOL => ValueShape::Bool(self.content() == [1]),
            tag::INT => ValueShape::Int(i64::from_le_bytes(number())),
            tag::BIG_INT => ValueShape::BigInt(text()),
            tag::FLOAT => ValueShape::Float(f64::from_le_bytes(number())),
            tag::TEXT => ValueShape::Text(text()),
            tag::BYTES => ValueShape::Bytes(self.content()),
            tag::LIST => ValueShape::List,
            tag::TUPLE => ValueShape::Tuple,
            tag::SET => ValueShape::Set,
            tag::DICT => ValueShape::Dict,
            _ => ValueShape::Object(self.header().expect("the last tag is that of an object")),
        }
    }

    #[must_use]
    pub fn as_text(self) -> Option<&'a str> {
        if let ValueShape::Text(text) = self.shape() { Some(text) } else { None }
    }

    #[must_use]
    pub fn header(self) -> Option<ObjectHeader<'a>> {
        let after_identity = self.content().get(IDENTITY_BYTES..).filter(|_| self.tag() == tag::OBJECT)?;
        let ([kind, has_own_truth, is_partial], rest) = after_identity.split_first_chunk::<TRAITS_BYTES>()?;
        Some(ObjectHeader {
            class: Self::first_of(rest)?.as_text()?,
            kind: ObjectKind::ALL[usize::from(*kind)],
            has_own_truth: *has_own_truth == 1,
            is_partial: *is_partial == 1,
        })
    }

    #[must_use]
    pub fn kind(self) -> Option<ObjectKind> {
        self.header().map(|header| header.kind)
    }

    /// Two paths that lead to one collection or object give the same number. It is 0 if that is unknown.
    #[must_use]
    pub fn identity(self) -> u32 {
        let bytes = self.content().first_chunk().filter(|_| self.tag() >= tag::LIST);
        bytes.map_or(0, |bytes| u32::from_le_bytes(*bytes))
    }

    /// Returns the items of a collection. A dict and an object have their keys and values in turn.
    pub fn items(self) -> impl Iterator<Item = Self> {
        let (mut rest, class_count) = match self.tag() {
            tag::OBJECT => (&self.content()[IDENTITY_BYTES + TRAITS_BYTES..], 1),
            tag::LIST..=tag::DICT => (&self.content()[IDENTITY_BYTES..], 0),
            _ => (&[][..], 0),
        };
        let next_item = move || {
            let item = Self::first_of(rest)?;
            rest = &rest[item.0.len()..];
            Some(item)
        };
        std::iter::from_fn(next_item).skip(class_count)
    }

    /// Returns the entries of a dict, or the fields of an object.
    pub fn pairs(self) -> impl Iterator<Item = (Self, Self)> {
        let mut items = self.items().take_while(move |_| self.tag() >= tag::DICT);
        std::iter::from_fn(move || items.next().zip(items.next()))
    }

    /// Returns the fields of an object that have a copy.
    pub fn fields(self) -> impl Iterator<Item = (&'a str, Self)> {
        let copied = self.pairs().filter(|(_, field)| field.kind() != Some(ObjectKind::Computed));
        copied.filter_map(move |(name, field)| {
            Some((name.as_text().filter(|_| self.tag() == tag::OBJECT)?, field))
        })
    }

    #[must_use]
    pub fn field(self, name: &str) -> Option<Self> {
        self.fields().find_map(|(known, field)| (known == name).then_some(field))
    }

    /// Returns the length of a collection.
    #[must_use]
    pub fn size(self) -> Option<usize> {
        match self.tag() {
            tag::LIST | tag::TUPLE | tag::SET => Some(self.items().count()),
            tag::DICT => Some(self.pairs().count()),
            _ => (self.kind() == Some(ObjectKind::NamedTuple)).then(|| self.pairs().count()),
        }
    }

    /// Returns the value of a member of a `StrEnum` or an `IntEnum`. Any other value stays as it is.
    #[must_use]
    pub fn unwrapped(self) -> Self {
        if self.kind() == Some(ObjectKind::ValueMember) { self.field("value").unwrap_or(self) } else { self }
    }

    /// Returns whether both have the same content in the same order, whatever their identities.
    #[must_use]
    pub fn is_same(self, other: Self) -> bool {
        let has_same_items = || {
            let mut others = other.items();
            self.items().all(|item| others.next().is_some_and(|next| item.is_same(next)))
                && others.next().is_none()
        };
        let may_differ_in_identity = self.tag() >= tag::LIST && self.0.len() == other.0.len();
        self == other || (may_differ_in_identity && self.shape() == other.shape() && has_same_items())
    }

    /// Returns `None` if JSON can't hold the value.
    #[must_use]
    pub fn to_json(self) -> Option<Value> {
        let entry =
            |(key, value): (Self, Self)| Some((key.unwrapped().as_text()?.to_owned(), value.to_json()?));
        match self.unwrapped().shape() {
            ValueShape::None => Some(Value::Null),
            ValueShape::Bool(flag) => Some(Value::Bool(flag)),
            ValueShape::Int(number) => Some(Value::Int(number)),
            ValueShape::Float(number) => number.is_finite().then_some(Value::Float(number)),
            ValueShape::Text(text) => Some(Value::text(text)),
            ValueShape::List | ValueShape::Tuple => {
                self.unwrapped().items().map(Self::to_json).collect::<Option<_>>().map(Value::List)
            }
            ValueShape::Dict => self.pairs().map(entry).collect::<Option<_>>().map(Value::Map),
            ValueShape::Object(ObjectHeader { kind: ObjectKind::NamedTuple, .. }) => {
                self.fields().map(|(_, field)| field.to_json()).collect::<Option<_>>().map(Value::List)
            }
            ValueShape::BigInt(_) | ValueShape::Bytes(_) | ValueShape::Set | ValueShape::Object(_) => None,
        }
    }

    #[must_use]
    pub const fn is_cut_short(self) -> bool {
        self.0.len() > Snapshot::VARIABLE_BYTES_MAX
    }

    /// If JSON can't hold the whole value, the result is its text in about `chars` characters.
    #[must_use]
    pub fn to_json_or_text(self, chars: usize) -> Value {
        let whole = if self.is_cut_short() { None } else { self.to_json() };
        whole.unwrap_or_else(|| Value::Text(self.show(chars)))
    }
}
