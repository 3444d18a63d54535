//! The tree of znodes. A write is first checked and turned into a record, and the record is applied after its sync.

use super::{
    BAD_ARGUMENTS, BAD_VERSION, ITEMS_MAX, KeeperError, NO_CHILDREN_FOR_EPHEMERALS, NO_NODE, NODE_EXISTS,
    NOT_EMPTY, QUOTA_EXCEEDED, has_flag,
};
use crate::kit::bodies::field;
use crate::kit::{Fields, Message, list};
use std::collections::BTreeMap;
use trace::Value;

const ANY_VERSION: i64 = -1;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ZnodeEvent {
    Created,
    Deleted,
    DataChanged,
}

#[derive(Debug, Clone)]
struct Znode {
    data: Value,
    version: i64,
    /// The session of an ephemeral znode.
    owner: Option<i64>,
    /// The number of children that were ever created, which is the next sequence number.
    counter: u64,
}

impl Znode {
    const fn new(data: Value, owner: Option<i64>) -> Self {
        Self { data, version: 0, owner, counter: 0 }
    }
}

#[derive(Debug, Clone)]
pub struct ZnodeTree(BTreeMap<String, Znode>);

impl Default for ZnodeTree {
    fn default() -> Self {
        let mut znodes = BTreeMap::new();
        znodes.insert("/".to_owned(), Znode::new(Value::Null, None));
        Self(znodes)
    }
}

pub fn parent_of(path: &str) -> &str {
    path.rsplit_once('/').map(|(parent, _)| parent).filter(|parent| !parent.is_empty()).unwrap_or("/")
}

pub fn valid_path(path: Option<&str>) -> Result<&str, KeeperError> {
    let has_valid_names = |names: &str| names.split('/').all(|name| !matches!(name, "" | "." | ".."));
    path.filter(|path| *path == "/" || path.strip_prefix('/').is_some_and(has_valid_names))
        .ok_or(BAD_ARGUMENTS)
}

#[derive(Clone, Debug)]
pub struct ZnodeChange {
    pub path: String,
    pub event: ZnodeEvent,
}

impl ZnodeTree {
    fn children<'a>(&'a self, parent: &'a str) -> impl Iterator<Item = &'a str> {
        let paths = self.0.keys().filter(move |path| *path != "/" && parent_of(path) == parent);
        paths.filter_map(|path| path.rsplit('/').next())
    }

    /// Returns the paths of the children, in the order of their sequence numbers.
    pub fn child_paths(&self, parent: &str) -> Vec<&str> {
        let paths = self.0.keys().map(String::as_str);
        let mut paths: Vec<_> = paths.filter(|path| *path != "/" && parent_of(path) == parent).collect();
        paths.sort_by_key(|path| path.get(path.len().saturating_sub(10)..));
        paths
    }

    pub fn owner(&self, path: &str) -> Option<i64> {
        self.0.get(path)?.owner
    }

    pub fn read(&self, kind: &str, path: &str) -> Result<Fields, KeeperError> {
        let znode = self.0.get(path);
        let version = ("version", znode.map_or(Value::Null, |znode| Value::Int(znode.version)));
        if kind == "exists" {
            return Ok(vec![version]);
        }
        let znode = znode.ok_or(NO_NODE)?;
        if kind == "get_data" {
            return Ok(vec![("data", znode.data.clone()), version]);
        }
        Ok(vec![("children", list(self.children(path).map(Value::text)))])
    }

    pub fn prepare_create(&self, request: &Message<'_>, session: Option<i64>) -> Result<Fields, KeeperError> {
        let mut path = request.text("path").ok_or(BAD_ARGUMENTS)?.to_owned();
        let parent = self.0.get(parent_of(&path));
        if has_flag(request, "sequential") {
            path = format!("{path}{:010}", parent.map_or(0, |parent| parent.counter));
        }
        valid_path(Some(&path))?;
        let owner = if has_flag(request, "ephemeral") {
            Value::Int(session.ok_or(BAD_ARGUMENTS)?)
        } else {
            Value::Null
        };
        if self.0.contains_key(&path) {
            return Err(NODE_EXISTS);
        }
        if parent.ok_or(NO_NODE)?.owner.is_some() {
            return Err(NO_CHILDREN_FOR_EPHEMERALS);
        }
        if self.0.len() >= ITEMS_MAX {
            return Err(QUOTA_EXCEEDED);
        }
        Ok(vec![("path", Value::Text(path)), ("data", field(request.body, "data")), ("owner", owner)])
    }

    /// Checks a `set_data` or a `delete`.
    pub fn prepare_update(&self, request: &Message<'_>) -> Result<Fields, KeeperError> {
        let path = valid_path(request.text("path"))?;
        let is_delete = request.kind == "delete";
        if is_delete && path == "/" {
            return Err(BAD_ARGUMENTS);
        }
        let version = self.0.get(path).ok_or(NO_NODE)?.version;
        let expected = request.get("version").map_or(Some(ANY_VERSION), Value::as_int);
        if expected != Some(ANY_VERSION) && expected != Some(version) {
            return Err(BAD_VERSION);
        }
        if is_delete && self.children(path).next().is_some() {
            return Err(NOT_EMPTY);
        }
        Ok(vec![
            ("path", Value::text(path)),
            ("data", field(request.body, "data")),
            ("version", Value::Int(version + 1)),
        ])
    }

    pub fn apply(&mut self, record: &Message<'_>) -> Option<ZnodeChange> {
        let path = record.text("path")?;
        let data = field(record.body, "data");
        let event = match record.kind {
            "create" => {
                self.0.get_mut(parent_of(path))?.counter += 1;
                self.0.insert(path.to_owned(), Znode::new(data, record.int("owner")));
                ZnodeEvent::Created
            }
            "set_data" => {
                let znode = self.0.get_mut(path)?;
                znode.data = data;
                znode.version += 1;
                ZnodeEvent::DataChanged
            }
            _ => {
                self.0.remove(path)?;
                ZnodeEvent::Deleted
            }
        };
        Some(ZnodeChange { path: path.to_owned(), event })
    }

    pub fn remove_ephemerals(&mut self, session: i64) -> Vec<ZnodeChange> {
        let mut changes = Vec::new();
        self.0.retain(|path, znode| {
            let is_owned = znode.owner == Some(session);
            if is_owned {
                changes.push(ZnodeChange { path: path.clone(), event: ZnodeEvent::Deleted });
            }
            !is_owned
        });
        changes
    }

    pub fn paths(&self) -> Value {
        list(self.0.keys().map(Value::text))
    }

    pub fn owners(&self) -> Value {
        Value::Map(
            self.0
                .iter()
                .filter_map(|(path, znode)| Some((path.clone(), Value::Int(znode.owner?))))
                .collect(),
        )
    }
}
