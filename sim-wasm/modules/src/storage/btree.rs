//! `b-tree`: an index of the row numbers 1, 2, 3, ... All keys are in the leaves, and inner pages hold separators.

use crate::kit::bodies::{int, natural, reject_unknown};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Item, Message, NodeContext, Picture, PictureData, Recent,
    ReplyTo, Save, Tone, list,
};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "b-tree",
    description: "A model of a B-tree on one node, with at most four keys per page. `insert {count}` adds the next \
           1 to 1,000 of the keys 1, 2, 3, ... `find {key}` → `{found, pages_read}` searches for one. The pages \
           aren't in a file: a restart rebuilds them from a journal.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DurableProcess::new(RowIndex::default())),
};

const MAX_KEYS: usize = 4;

/// A leaf has no children.
#[derive(Debug, Clone, Default)]
struct TreePage {
    keys: Vec<usize>,
    children: Vec<Self>,
}

struct TreeSplit {
    separator: usize,
    right: TreePage,
}

impl TreePage {
    fn position(&self, key: usize) -> usize {
        self.keys.partition_point(|separator| *separator <= key)
    }

    /// Returns the separator and the new right page if this page splits.
    fn insert(&mut self, key: usize) -> Option<TreeSplit> {
        let at = self.position(key);
        if let Some(child) = self.children.get_mut(at) {
            let TreeSplit { separator, right } = child.insert(key)?;
            self.keys.insert(at, separator);
            self.children.insert(at + 1, right);
        } else {
            self.keys.insert(at, key);
        }
        (self.keys.len() > MAX_KEYS).then(|| self.split())
    }

    fn split(&mut self) -> TreeSplit {
        let middle = self.keys.len() / 2;
        let mut keys = self.keys.split_off(middle);
        if self.children.is_empty() {
            return TreeSplit { separator: keys[0], right: Self { keys, children: Vec::new() } };
        }
        TreeSplit {
            separator: keys.remove(0),
            right: Self { keys, children: self.children.split_off(middle + 1) },
        }
    }

    /// Returns the pages from this one down to the leaf in which the key belongs.
    fn path(&self, key: usize) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), move |page| page.children.get(page.position(key)))
    }

    fn page_count(&self) -> usize {
        1 + self.children.iter().map(Self::page_count).sum::<usize>()
    }

    /// Draws the paths to the keys of `focus`, and folds each inner page beside them into the range of its keys.
    fn draw(&self, focus: &[usize], path_tone: Tone) -> Item {
        let first = self.path(0).last().and_then(|leaf| leaf.keys.first()).unwrap_or(&0);
        // Keys arrive in order, so a page keeps its height and its first key when it splits.
        let id = format!("{}-{first}", self.path(0).count());
        if focus.is_empty() && !self.children.is_empty() {
            let last = self.path(usize::MAX).last().and_then(|leaf| leaf.keys.last()).unwrap_or(&0);
            let range = Item::new(format!("{first}–{last}")).with("id", id);
            return range.with("note", format!("{} pages", self.page_count())).tone(Tone::Faded);
        }
        let children = self.children.iter().enumerate().map(|(at, child)| {
            let below: Vec<usize> = focus.iter().copied().filter(|key| self.position(*key) == at).collect();
            child.draw(&below, path_tone)
        });
        Item::new("")
            .with("id", id)
            .with("keys", self.keys.clone())
            .with("children", children.collect::<Vec<_>>())
            .tone(if focus.is_empty() { Tone::Plain } else { path_tone })
    }
}

#[derive(Debug, Clone, Default)]
struct RowIndex {
    root: TreePage,
    last_key: usize,
    /// The keys that clients have searched for since the last insert.
    searches: Recent<usize, 2>,
    /// The client whose request is being synced.
    client: Option<ReplyTo>,
}

impl DurableProtocol for RowIndex {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        self.searches.clear();
        for _ in 0..natural(record, "count") {
            self.last_key += 1;
            if let Some(TreeSplit { separator, right }) = self.root.insert(self.last_key) {
                let left = std::mem::take(&mut self.root);
                self.root = TreePage { keys: vec![separator], children: vec![left, right] };
            }
        }
    }

    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) {}

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match request.kind {
            "insert" if (1..=1000).contains(&natural(request.body, "count")) => {
                self.client = Some(ReplyTo::new(request));
                return Some(Save::ThenContinue(request.body.clone()));
            }
            "insert" => context.reply_error(request, MALFORMED, "`count` must be a number from 1 to 1,000"),
            "find" => {
                let key = natural(request.body, "key");
                self.searches.push(key);
                let found = Value::Bool(self.root.path(key).last()?.keys.contains(&key));
                let pages_read = int(self.root.path(key).count());
                context.reply(request, "find_ok", [("found", found), ("pages_read", pages_read)]);
            }
            _ => reject_unknown(request, "insert and find", context),
        }
        None
    }

    fn on_timer(&mut self, _token: u64, _context: &mut NodeContext<'_, '_>) -> Option<Save> {
        None
    }

    fn on_saved(&mut self, _record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.client.take()?.reply("insert_ok", [], context);
        None
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![
            ("root", list(self.root.keys.iter().copied().map(int))),
            ("levels", int(self.root.path(0).count())),
            ("pages", int(self.root.page_count())),
            ("keys", int(self.last_key)),
        ]
    }

    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let pages = self.root.page_count();
        let levels = self.root.path(0).count();
        let keys = self.last_key;
        let searches: Vec<usize> = self.searches.items().copied().collect();
        let note = match searches[..] {
            [] if pages == 1 => "All keys fit into one page, the root.".to_owned(),
            [] => format!("Full pages have split: {keys} keys need {pages} pages on {levels} levels."),
            [key] => format!("The search for {key} read {levels} of {pages} pages."),
            [key, other, ..] => {
                format!("The searches for {key} and {other} each read {levels} of {pages} pages.")
            }
        };
        let (focus, tone) =
            if searches.is_empty() { (vec![keys], Tone::Plain) } else { (searches, Tone::Marked) };
        let picture = Picture::new("tree", &format!("B-tree with at most {MAX_KEYS} keys per page"))
            .with("roots", [self.root.draw(&focus, tone)])
            .with("changes", tone == Tone::Plain);
        Some(picture.with("note", note).into_value())
    }
}
