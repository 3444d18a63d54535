//! Finds out what the instances of a class do, from its members and from the files that define them.

use super::WantedNames;
use monty::{PeekedClass, PeekedKind, PeekedValue};
use trace::ObjectKind;

const ORDERS: [&str; 4] = ["__lt__", "__le__", "__gt__", "__ge__"];
/// A subclass of `list` or the like can define these methods, and still read like its base.
const WRITERS: [&str; 9] = [
    "__init__",
    "__post_init__",
    "__new__",
    "__repr__",
    "__str__",
    "__hash__",
    "__setitem__",
    "__delitem__",
    "__missing__",
];
/// The copy of such a subclass has the base's version of these methods.
const READERS: [&str; 6] = ["get", "items", "keys", "values", "index", "count"];

#[derive(Default)]
pub struct ClassTraits<'v> {
    /// Netsplit's library defines the class, and not the program.
    pub is_library: bool,
    pub has_own_truth: bool,
    /// The program has replaced an operator, or a method of the base that an invariant calls.
    pub has_own_reading: bool,
    /// The methods, properties and class variables whose names an invariant uses. `None` stands for `__getattr__`.
    pub named_members: Vec<(&'v str, Option<PeekedValue<'v>>)>,
    has_equality: bool,
    has_own_equality: bool,
    has_order: bool,
    /// The fields that the methods of a dataclass compare.
    compared_fields: Option<Vec<&'v str>>,
}

impl<'v> ClassTraits<'v> {
    pub fn of(class: PeekedClass<'v>, script_names: &[String], names: Option<&'v WantedNames>) -> Self {
        let is_own_file = |filename: &str| script_names.iter().any(|name| name == filename);
        let mut traits = Self { is_library: !is_own_file(class.filename()), ..Self::default() };
        let mut has_getattr = false;
        for (name, member) in class.members() {
            let is_own = || member.filename().is_some_and(is_own_file);
            if name.starts_with("__") {
                traits.add_special(name, member, is_own());
                has_getattr |= name == "__getattr__";
            } else if names.is_some_and(|names| names.contains(name)) {
                traits.has_own_reading |= READERS.contains(&name) && is_own();
                traits.named_members.push((name, Some(member)));
            }
        }
        for name in names.into_iter().flatten().filter(|_| has_getattr) {
            if traits.named_members.iter().all(|(known, _)| known != name) {
                traits.named_members.push((name, None));
            }
        }
        traits
    }

    fn add_special(&mut self, name: &str, member: PeekedValue<'v>, is_own: bool) {
        self.has_own_reading |= is_own && !WRITERS.contains(&name);
        match name {
            "__bool__" | "__len__" => self.has_own_truth = true,
            "__eq__" | "__ne__" => {
                self.has_equality = true;
                self.has_own_equality |= is_own;
            }
            "__dataclass_fields__" => self.compared_fields = Some(compared_fields(member)),
            _ if ORDERS.contains(&name) => self.has_order = true,
            _ => {}
        }
    }

    pub const fn is_dataclass(&self) -> bool {
        self.compared_fields.is_some()
    }

    /// Takes the names of an instance's fields. A dataclass is a record only if it compares all of them.
    pub fn kind<'n>(&self, fields: impl Iterator<Item = &'n str>) -> ObjectKind {
        match &self.compared_fields {
            _ if !self.has_equality && self.is_library => ObjectKind::Machinery,
            _ if !self.has_equality => ObjectKind::Plain,
            None if self.is_library => ObjectKind::Record,
            Some(compared) if !self.has_own_equality && fields.eq(compared.iter().copied()) => {
                let is_ordered = self.has_order && !self.has_own_reading;
                if is_ordered { ObjectKind::OrderedRecord } else { ObjectKind::Record }
            }
            _ => ObjectKind::OwnEquality,
        }
    }
}

fn compared_fields(fields: PeekedValue<'_>) -> Vec<&str> {
    let has = |field: PeekedValue<'_>, option: &str, wanted: bool| {
        field
            .get(option)
            .is_some_and(|value| matches!(value.kind(), PeekedKind::Bool(flag) if flag == wanted))
    };
    let compared = fields
        .entries()
        .filter(|(_, field)| !has(*field, "compare", false) && !has(*field, "is_init_only", true));
    compared
        .filter_map(|(name, _)| if let PeekedKind::Str(name) = name.kind() { Some(name) } else { None })
        .collect()
}
