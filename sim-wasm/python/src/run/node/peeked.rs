//! Reads the variables of a node that waits: all of them, those with given names, or the short ones as a view.

use crate::interpreter::snapshot::{SnapshotReader, WantedNames};
use crate::load::own_files::peek_variable;
use crate::load::program::ProgramCode;
use monty::{PeekedKind, PeekedSession, PeekedValue};
use trace::{Snapshot, SnapshotWriter, Value};

/// A live session reads its nodes after every handler, so it copies only collections with at most this many short items.
const BRIEF_ITEMS_MAX: usize = 8;
const BRIEF_TEXT_BYTES_MAX: usize = 40;
const BRIEF_NUMBER_MAX: f64 = 1e15;

/// A Python node that waits for its next input.
#[derive(Clone, Copy)]
pub struct PeekedNode<'a> {
    pub program: &'a ProgramCode,
    pub session: PeekedSession<'a>,
    /// The interpreter's names for the program's files.
    pub script_names: &'a [String],
}

impl<'a> PeekedNode<'a> {
    fn variables(self) -> impl Iterator<Item = (&'a str, PeekedValue<'a>)> {
        let names = self.program.variables().into_iter();
        names.filter_map(move |name| Some((name, peek_variable(&self.session, name)?)))
    }

    /// Copies all top-level variables.
    pub fn snapshot(self) -> Snapshot {
        SnapshotReader::variables(self.script_names, self.variables())
    }

    /// Writes the variables with these names as fields. An object gets only these fields too, unless it is data.
    pub fn write_named(
        self,
        writer: &mut SnapshotWriter,
        names: &WantedNames,
        is_taken: impl Fn(&str) -> bool,
    ) {
        let mut reader = SnapshotReader::new(writer, self.script_names, Some(names));
        for name in names.iter().filter(|name| !is_taken(name)) {
            let full_name = self.program.full_names.get(name).unwrap_or(name);
            if let Some(value) = peek_variable(&self.session, full_name) {
                reader.field(name, value);
            }
        }
    }

    /// Returns the short variables as a view, unless the program has a view of its own.
    pub fn default_view(self) -> Option<Value> {
        let own_view = self.session.global("_sim_node")?.get("_view")?;
        let is_shown = |name: &str| {
            name != worker_api::PICTURE_FIELD
                && name.rsplit('.').next().is_some_and(|last| last.starts_with(char::is_lowercase))
        };
        let shown = self.variables().filter(|(name, _)| is_shown(name));
        let fields = shown.filter_map(|(name, value)| Some((name.to_owned(), self.brief(name, value)?)));
        matches!(own_view.kind(), PeekedKind::None).then(|| Value::Map(fields.collect()))
    }

    fn brief(self, name: &str, value: PeekedValue<'a>) -> Option<Value> {
        let copy = || SnapshotReader::bounded(self.script_names, value, usize::MAX);
        let Some(size) = value.size() else { return is_short(value).then(|| copy().root().to_json())? };
        let mut is_small = size <= BRIEF_ITEMS_MAX;
        if is_small {
            value.for_each_item(|item| is_small &= is_short(item));
        }
        let text = if is_small {
            copy().root().collection_summary(name)?.badge_text()
        } else {
            trace::size_text(size, matches!(value.kind(), PeekedKind::Dict))
        };
        Some(Value::Text(text))
    }
}

fn is_short(value: PeekedValue<'_>) -> bool {
    match value.kind() {
        PeekedKind::None | PeekedKind::Bool(_) => true,
        PeekedKind::Int(number) => (number as f64).abs() < BRIEF_NUMBER_MAX,
        PeekedKind::Float(number) => number.abs() < BRIEF_NUMBER_MAX,
        PeekedKind::Str(text) => text.len() <= BRIEF_TEXT_BYTES_MAX,
        _ => false,
    }
}
