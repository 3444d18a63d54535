//! The master's tree of directories and files. Its operation log holds one record per change.

use crate::kit::bodies::{field, natural};
use crate::kit::error_codes::{ALREADY_EXISTS, MALFORMED, NOT_FOUND, PRECONDITION_FAILED};
use std::collections::BTreeMap;
use trace::Value;

pub struct Refusal {
    pub code: i64,
    pub text: &'static str,
}

pub const NO_SUCH_FILE: Refusal = Refusal { code: NOT_FOUND, text: "there is no such file" };

#[derive(Debug, Clone)]
enum PathEntry {
    Directory,
    /// The names of the file's chunks, in order.
    File(Vec<String>),
}

#[derive(Debug, Clone)]
pub struct DirectoryTree {
    entries: BTreeMap<String, PathEntry>,
    chunk_count: usize,
}

impl Default for DirectoryTree {
    fn default() -> Self {
        Self { entries: BTreeMap::from([("/".to_owned(), PathEntry::Directory)]), chunk_count: 0 }
    }
}

fn path<'a>(operation: &'a Value, name: &str) -> Result<&'a str, Refusal> {
    let is_valid = |path: &&str| path.starts_with('/') && !path[1..].split('/').any(str::is_empty);
    let path = operation.get(name).and_then(Value::as_text).filter(is_valid);
    path.ok_or(Refusal { code: MALFORMED, text: "a path must look like /logs/today" })
}

fn is_below(path: &str, directory: &str) -> bool {
    path.strip_prefix(directory).is_some_and(|rest| rest.starts_with('/'))
}

impl DirectoryTree {
    pub fn chunks(&self, path: &str) -> Option<&[String]> {
        if let PathEntry::File(chunks) = self.entries.get(path)? { Some(chunks) } else { None }
    }

    pub fn listing(&self) -> Value {
        let kind = |entry: &PathEntry| if matches!(entry, PathEntry::Directory) { "dir" } else { "file" };
        Value::Map(
            self.entries.iter().map(|(path, entry)| (path.clone(), Value::text(kind(entry)))).collect(),
        )
    }

    /// Carries out `mkdir`, `create`, `delete`, `rename` or `allocate`. A refused operation changes nothing.
    pub fn apply(&mut self, operation: &Value) -> Result<(), Refusal> {
        let target = path(operation, "path")?;
        match field(operation, "type").as_text() {
            Some("mkdir") => self.add(target, PathEntry::Directory),
            Some("create") => self.add(target, PathEntry::File(Vec::new())),
            Some("delete") => self.delete(target),
            Some("rename") => self.rename(target, path(operation, "to")?),
            _ => self.allocate(target, natural(operation, "index")),
        }
    }

    fn require_free(&self, path: &str) -> Result<(), Refusal> {
        let parent = path.rsplit_once('/').map(|(parent, _)| parent).filter(|parent| !parent.is_empty());
        if !matches!(self.entries.get(parent.unwrap_or("/")), Some(PathEntry::Directory)) {
            return Err(Refusal { code: NOT_FOUND, text: "the parent directory doesn't exist" });
        }
        if self.entries.contains_key(path) {
            Err(Refusal { code: ALREADY_EXISTS, text: "this path exists" })
        } else {
            Ok(())
        }
    }

    fn add(&mut self, path: &str, entry: PathEntry) -> Result<(), Refusal> {
        self.require_free(path)?;
        self.entries.insert(path.to_owned(), entry);
        Ok(())
    }

    fn delete(&mut self, path: &str) -> Result<(), Refusal> {
        if self.entries.keys().any(|other| is_below(other, path)) {
            return Err(Refusal { code: PRECONDITION_FAILED, text: "this directory isn't empty" });
        }
        self.entries.remove(path).map(drop).ok_or(NO_SUCH_FILE)
    }

    fn rename(&mut self, from: &str, to: &str) -> Result<(), Refusal> {
        self.entries.get(from).ok_or(NO_SUCH_FILE)?;
        self.require_free(to)?;
        if is_below(to, from) {
            return Err(Refusal { code: PRECONDITION_FAILED, text: "a directory can't move into itself" });
        }
        let moved = |path: String| match path == from || is_below(&path, from) {
            true => format!("{to}{}", &path[from.len()..]),
            false => path,
        };
        let entries = std::mem::take(&mut self.entries).into_iter();
        self.entries = entries.map(|(path, entry)| (moved(path), entry)).collect();
        Ok(())
    }

    /// A file is written once, from its first chunk to its last.
    fn allocate(&mut self, path: &str, index: usize) -> Result<(), Refusal> {
        let Some(PathEntry::File(chunks)) = self.entries.get_mut(path) else { return Err(NO_SUCH_FILE) };
        if index != chunks.len() {
            return Err(Refusal {
                code: ALREADY_EXISTS,
                text: "a file is written only once: delete it and create it again",
            });
        }
        self.chunk_count += 1;
        chunks.push(format!("chunk-{}", self.chunk_count));
        Ok(())
    }
}
