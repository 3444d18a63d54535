//! Builds the data of pictures, as `docs/drawing.md` describes it, and adds it to the views of live sessions.

use engine::{Context, Input, Process, ViewUpdate};
use trace::{FieldChange, Snapshot, Value};

const FIELD: &str = "picture";
/// The pictures of all nodes may use a quarter of what a run can retain, so that they never cut a session short.
const CLUSTER_BYTES_MAX: usize = 16 << 20;
const TOO_LONG: &str = "This run is too long to draw. Go back in time to see its pictures.";

/// Anything that can be a field of a picture or of an item.
pub trait PictureData {
    fn into_value(self) -> Value;
}

macro_rules! picture_data {
    ($($kind:ty => $convert:expr),* $(,)?) => {$(
        impl PictureData for $kind {
            fn into_value(self) -> Value {
                $convert(self)
            }
        }
    )*};
}

picture_data! {
    Value => std::convert::identity,
    &Value => Value::clone,
    bool => Value::Bool,
    i64 => Value::Int,
    i32 => |number: i32| Value::Int(number.into()),
    u32 => |number: u32| Value::Int(number.into()),
    u64 => |number: u64| Value::Int(number.cast_signed()),
    usize => |number: usize| (number as u64).into_value(),
    &str => Value::text,
    &String => Value::text,
    String => Value::Text,
    Picture => |picture: Picture| Value::Map(picture.0),
    Item => |item: Item| Value::Map(item.0),
}

impl<T: PictureData> PictureData for Option<T> {
    fn into_value(self) -> Value {
        self.map_or(Value::Null, T::into_value)
    }
}

impl<T: PictureData> PictureData for Vec<T> {
    fn into_value(self) -> Value {
        Value::List(self.into_iter().map(T::into_value).collect())
    }
}

impl<T: PictureData, const N: usize> PictureData for [T; N] {
    fn into_value(self) -> Value {
        Vec::from(self).into_value()
    }
}

type Pairs = Vec<(String, Value)>;

/// A field that is null is left out, so that an `Option` can decide whether a field exists.
fn set(pairs: &mut Pairs, name: &str, value: Value) {
    match pairs.iter_mut().find(|(existing, _)| existing == name) {
        _ if value == Value::Null => {}
        Some((_, slot)) => *slot = value,
        None => pairs.push((name.to_owned(), value)),
    }
}

/// One node's part of a picture. Parts with the same kind and title are drawn as one.
#[derive(Debug, Clone)]
pub struct Picture(Pairs);

impl Picture {
    pub fn new(kind: &str, title: &str) -> Self {
        Self(Vec::new()).with("kind", kind).with("title", title)
    }

    /// Sets a field, unless the value is `None`.
    #[must_use]
    pub fn with(mut self, field: &str, value: impl PictureData) -> Self {
        set(&mut self.0, field, value.into_value());
        self
    }

    /// Sets one key of a dict such as `rows`, `notes` or `values`, unless the value is `None`.
    #[must_use]
    pub fn entry(mut self, field: &str, key: &str, value: impl PictureData) -> Self {
        self.set_entry(field, key, value.into_value());
        self
    }

    fn set_entry(&mut self, field: &str, key: &str, value: Value) {
        match self.0.iter_mut().find(|(existing, _)| existing == field) {
            _ if value == Value::Null => {}
            Some((_, Value::Map(entries))) => set(entries, key, value),
            _ => set(&mut self.0, field, Value::Map(vec![(key.to_owned(), value)])),
        }
    }

    #[must_use]
    pub fn row<T: PictureData>(self, name: &str, items: impl IntoIterator<Item = T>) -> Self {
        self.entry("rows", name, items.into_iter().collect::<Vec<_>>())
    }

    /// Adds a row without items, so that it shows before anything happens in it.
    #[must_use]
    pub fn empty_row(self, name: &str) -> Self {
        self.entry("rows", name, Value::List(Vec::new()))
    }

    /// Starts with no rows, because a picture of rows needs the field even if none follows.
    #[must_use]
    pub fn without_rows(self) -> Self {
        self.with("rows", Value::Map(Vec::new()))
    }

    /// Adds a row of a table, which has its items by column.
    #[must_use]
    pub fn table_row<K: Into<String>, T: PictureData>(
        self,
        name: &str,
        cells: impl IntoIterator<Item = (K, T)>,
    ) -> Self {
        let cells = cells.into_iter().map(|(column, item)| (column, item.into_value()));
        self.entry("rows", name, Value::map(cells.filter(|(_, item)| *item != Value::Null)))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    Plain,
    /// Committed, running or chosen.
    Solid,
    /// Not yet certain.
    Dashed,
    /// Old or deleted.
    Faded,
    Marked,
    Bad,
}

/// Something that a picture shows, such as a cell, a node of a tree or a span.
#[derive(Debug, Clone)]
pub struct Item(Pairs);

impl Item {
    pub fn new(label: impl PictureData) -> Self {
        Self(Vec::new()).with("label", label)
    }

    /// Sets a field such as `note`, `color` or `at`, unless the value is `None`.
    #[must_use]
    pub fn with(mut self, field: &str, value: impl PictureData) -> Self {
        set(&mut self.0, field, value.into_value());
        self
    }

    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        let name = match tone {
            Tone::Plain => return self,
            Tone::Solid => "solid",
            Tone::Dashed => "dashed",
            Tone::Faded => "faded",
            Tone::Marked => "marked",
            Tone::Bad => "bad",
        };
        self.with("tone", name)
    }

    /// Sets the ends of a range, an interval, an edge or an arrow.
    #[must_use]
    pub fn between(self, from: impl PictureData, to: impl PictureData) -> Self {
        self.with("from", from).with("to", to)
    }
}

/// The process of a module. It draws only inside a [`PicturedProcess`], so that other runs pay nothing.
pub trait ModuleProcess: Process {
    /// Returns the node's part of a picture, or a list of such parts.
    fn picture(&self, _context: &mut Context<'_>) -> Option<Value> {
        None
    }

    fn boxed_clone(&self) -> Box<dyn ModuleProcess>;
}

/// Runs a module, and adds its picture to its view.
pub struct PicturedProcess {
    module: Box<dyn ModuleProcess>,
    last_picture: Option<Value>,
    recorded_bytes: usize,
}

impl PicturedProcess {
    pub fn new(module: Box<dyn ModuleProcess>) -> Self {
        Self { module, last_picture: None, recorded_bytes: 0 }
    }

    fn picture(&self, context: &mut Context<'_>) -> Option<Value> {
        if self.recorded_bytes > CLUSTER_BYTES_MAX / context.directory.nodes.len().max(1) {
            return Some(Value::text(TOO_LONG));
        }
        self.module.picture(context)
    }
}

fn with_picture(view: Option<Value>, picture: Option<Value>) -> Option<Value> {
    match (view, picture) {
        (Some(Value::Map(mut fields)), Some(picture)) => {
            fields.push((FIELD.to_owned(), picture));
            Some(Value::Map(fields))
        }
        (None, Some(picture)) => Some(Value::Map(vec![(FIELD.to_owned(), picture)])),
        (view, _) => view,
    }
}

impl Process for PicturedProcess {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        self.module.handle(input, context);
    }

    fn on_crash(&mut self) {
        self.module.on_crash();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(Self {
            module: self.module.boxed_clone(),
            last_picture: self.last_picture.clone(),
            ..*self
        }))
    }

    fn reads_text(&self) -> bool {
        self.module.reads_text()
    }

    fn accepts_connections(&self) -> bool {
        self.module.accepts_connections()
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Option<Snapshot> {
        self.module.variables(context)
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        with_picture(self.module.view(context), self.picture(context))
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        let picture = self.picture(context);
        if picture != self.last_picture {
            self.recorded_bytes += picture.as_ref().map_or(0, Value::footprint);
            self.last_picture.clone_from(&picture);
        }
        match self.module.view_update(fields, context) {
            ViewUpdate::Whole(view) => ViewUpdate::Whole(with_picture(view, picture)),
            ViewUpdate::Fields(mut changes) => {
                changes.push((FIELD.to_owned(), picture.map_or(FieldChange::Removed, FieldChange::Whole)));
                ViewUpdate::Fields(changes)
            }
        }
    }
}
