//! `btree-store`: a B-tree in a file. All entries are in the leaves. A change copies the path from its leaf to the
//! root, so it needs no log.

mod page;
mod page_file;

use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{DiskAction, DiskPlan, DiskProcess, DiskProtocol, Fields, Message, NodeContext};
use crate::kit::{StorageFailure, list};
use crate::{Module, ModuleRole};
use page::{KEYS_MAX, KEYS_MIN, PageSplit, StoredPage};
use page_file::{PAGES, PageFile};
use std::collections::BTreeSet;
use trace::Value;

pub const MODULE: Module = Module {
    name: "btree-store",
    description: "A copy-on-write B-tree on one node, with texts as keys and two to four keys per page. It serves \
           `put {key, value}`, `delete {key}`, `get {key}` → `{value}`, `scan {start?, end?}` → `{entries}`, \
           `stats {}` → `{pages, root}` and `pages {}` → `{root, pages}`. A key and its value may have 100 bytes \
           of JSON together.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DiskProcess::<BtreeStore>::default()),
};

/// Four such entries, or four such keys and five children, fit into a slot.
const ENTRY_BYTES_MAX: usize = 100;
/// Only a damaged file can have a deeper tree.
const LEVELS_MAX: usize = 32;

type PageList = Vec<(usize, StoredPage)>;

#[derive(Debug, Clone, Default)]
struct BtreeStore {
    file: PageFile,
}

struct JoinedPage {
    position: usize,
    page: StoredPage,
}

impl BtreeStore {
    /// Reads the pages that can have keys from `first` to `last`, both included. The leaves come in key order.
    fn read_range(
        &self,
        first: &str,
        last: Option<&str>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<PageList, StorageFailure> {
        let mut pages = Vec::new();
        let mut seen = BTreeSet::new();
        let mut pending = Vec::from_iter(self.file.root);
        while let Some(slot) = pending.pop() {
            if !seen.insert(slot) {
                return Err(StorageFailure::damaged(PAGES));
            }
            let page = PageFile::read(slot, context)?;
            let range = page.child_index(first)..=last.map_or(page.keys.len(), |last| page.child_index(last));
            pending.extend(page.children.get(range).unwrap_or_default().iter().rev());
            pages.push((slot, page));
        }
        Ok(pages)
    }

    fn read(
        &self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<Fields, StorageFailure> {
        let (first, last) = match request.kind {
            "get" => (request.text("key"), request.text("key")),
            "scan" => (request.text("start"), request.text("end")),
            _ => (None, None),
        };
        let pages = self.read_range(first.unwrap_or_default(), last, context)?;
        let entries =
            pages.iter().flat_map(|(_, page)| page.keys.iter().map(String::as_str).zip(&page.values));
        let mut entries = entries.filter(|(key, _)| Some(*key) >= first);
        Ok(match request.kind {
            "get" => {
                let entry = entries.next().filter(|(key, _)| Some(*key) == first);
                vec![("value", entry.map_or(Value::Null, |(_, value)| value.clone()))]
            }
            "scan" => {
                let entries = entries.take_while(|(key, _)| last.is_none_or(|end| *key < end));
                vec![("entries", list(entries.map(|(key, value)| list([Value::text(key), value.clone()]))))]
            }
            _ => {
                let pages = if pages.is_empty() { &vec![(0, StoredPage::default())] } else { &pages };
                let numbered = pages.iter().map(|(slot, page)| list([int(*slot), page.to_record()]));
                vec![("root", int(pages[0].0)), ("pages", list(numbered))]
            }
        })
    }

    /// Stores a changed child of `parent`, in two pages if it has too many keys.
    fn store_child(&mut self, parent: &mut StoredPage, at: usize, mut child: StoredPage) {
        if child.keys.len() > KEYS_MAX {
            let PageSplit { separator, right } = child.split();
            parent.keys.insert(at, separator);
            parent.children.insert(at + 1, self.file.add(&right));
        }
        parent.children[at] = self.file.add(&child);
    }

    /// Joins a child that has too few keys with a neighbour.
    fn join_with_neighbour(
        &mut self,
        parent: &mut StoredPage,
        at: usize,
        child: StoredPage,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<JoinedPage, StorageFailure> {
        let left_at = at.saturating_sub(1);
        let neighbour = self.file.take(parent.children[if at == 0 { 1 } else { left_at }], context)?;
        let (left, right) = if at == 0 { (child, neighbour) } else { (neighbour, child) };
        parent.children.remove(left_at + 1);
        Ok(JoinedPage { position: left_at, page: left.join(parent.keys.remove(left_at), right) })
    }

    /// Puts a value, or deletes the key if the value is `None`.
    fn change(&mut self, key: &str, value: Option<Value>, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        let mut page =
            self.file.root.map_or(Ok(StoredPage::default()), |root| self.file.take(root, context))?;
        let mut ancestors = Vec::new();
        while let Some(&slot) = page.children.get(page.child_index(key)) {
            if ancestors.len() == LEVELS_MAX {
                return Err(StorageFailure::damaged(PAGES));
            }
            ancestors.push(std::mem::replace(&mut page, self.file.take(slot, context)?));
        }
        page.set(key, value);
        while let Some(mut parent) = ancestors.pop() {
            let mut at = parent.child_index(key);
            if page.keys.len() < KEYS_MIN {
                JoinedPage { position: at, page } =
                    self.join_with_neighbour(&mut parent, at, page, context)?;
            }
            self.store_child(&mut parent, at, page);
            page = parent;
        }
        let root = self.store_root(page);
        Ok(self.file.commit(root))
    }

    /// The tree gains a level when its root splits, and loses one when its root has only one child left.
    fn store_root(&mut self, page: StoredPage) -> usize {
        match page.children[..] {
            [only_child] => only_child,
            _ if page.keys.len() > KEYS_MAX => {
                let mut root = StoredPage { children: vec![0], ..StoredPage::default() };
                self.store_child(&mut root, 0, page);
                self.file.add(&root)
            }
            _ => self.file.add(&page),
        }
    }
}

impl DiskProtocol for BtreeStore {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        self.file = PageFile::open(context)?;
        self.file.used_slots =
            self.read_range("", None, context)?.into_iter().map(|(slot, _)| slot).collect();
        Ok(Vec::new())
    }

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        let value = field(request.body, "value");
        let fits = field(request.body, "key").to_json().len() + value.to_json().len() <= ENTRY_BYTES_MAX;
        let (mut actions, fields) = match (request.kind, request.text("key")) {
            ("put", Some(key)) if fits => (self.change(key, Some(value), context)?, Vec::new()),
            ("delete", Some(key)) => (self.change(key, None, context)?, Vec::new()),
            ("get", Some(_)) | ("scan" | "pages", _) => (Vec::new(), self.read(request, context)?),
            ("stats", _) => (Vec::new(), self.view(context)),
            ("put" | "delete" | "get", _) => {
                let text = "`key` must be a text, and a key and its value may have 100 bytes together";
                context.reply_error(request, MALFORMED, text);
                return Ok(Vec::new());
            }
            _ => {
                reject_unknown(request, "put, delete, get, scan, stats and pages", context);
                return Ok(Vec::new());
            }
        };
        actions.push(DiskAction::confirm(request, fields));
        Ok(actions)
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![("pages", int(self.file.used_slots.len())), ("root", self.file.root.map_or(Value::Null, int))]
    }
}
