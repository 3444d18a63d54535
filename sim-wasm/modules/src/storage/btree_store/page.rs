//! A page of the B-tree, and how pages split and join.

use crate::kit::bodies::{int, items};
use crate::kit::list;
use trace::Value;

pub const KEYS_MIN: usize = 2;
pub const KEYS_MAX: usize = 4;

/// A leaf has one value per key. An inner page has one child more than keys, and a key that equals a separator is
/// in the child to its right.
#[derive(Debug, Clone, Default)]
pub struct StoredPage {
    pub keys: Vec<String>,
    pub values: Vec<Value>,
    pub children: Vec<usize>,
}

pub struct PageSplit {
    pub separator: String,
    pub right: StoredPage,
}

impl StoredPage {
    pub const fn is_leaf(&self) -> bool {
        self.children.is_empty()
    }

    pub fn child_index(&self, key: &str) -> usize {
        self.keys.partition_point(|separator| separator.as_str() <= key)
    }

    /// Changes an entry of a leaf. `None` removes it.
    pub fn set(&mut self, key: &str, value: Option<Value>) {
        let at = self.keys.partition_point(|other| other.as_str() < key);
        if self.keys.get(at).is_some_and(|other| other == key) {
            self.keys.remove(at);
            self.values.remove(at);
        }
        if let Some(value) = value {
            self.keys.insert(at, key.to_owned());
            self.values.insert(at, value);
        }
    }

    /// Keeps the left half, and returns the separator and the right half.
    pub fn split(&mut self) -> PageSplit {
        let middle = self.keys.len() / 2;
        let mut keys = self.keys.split_off(middle);
        if self.is_leaf() {
            return PageSplit {
                separator: keys[0].clone(),
                right: Self { keys, values: self.values.split_off(middle), ..Self::default() },
            };
        }
        PageSplit {
            separator: keys.remove(0),
            right: Self { keys, children: self.children.split_off(middle + 1), ..Self::default() },
        }
    }

    /// Undoes a split.
    pub fn join(mut self, separator: String, right: Self) -> Self {
        if !self.is_leaf() {
            self.keys.push(separator);
        }
        self.keys.extend(right.keys);
        self.values.extend(right.values);
        self.children.extend(right.children);
        self
    }

    pub fn to_record(&self) -> Value {
        let content = if self.is_leaf() {
            ("values", Value::List(self.values.clone()))
        } else {
            ("children", list(self.children.iter().copied().map(int)))
        };
        Value::map([("keys", list(self.keys.iter().map(Value::text))), content])
    }

    pub fn from_record(record: &Value) -> Option<Self> {
        let keys = items(record, "keys").iter().map(|key| Some(key.as_text()?.to_owned()));
        let children = items(record, "children").iter().map(|slot| usize::try_from(slot.as_int()?).ok());
        Some(Self {
            keys: keys.collect::<Option<_>>()?,
            values: items(record, "values").to_vec(),
            children: children.collect::<Option<_>>()?,
        })
    }
}
