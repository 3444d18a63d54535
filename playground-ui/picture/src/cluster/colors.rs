//! Gives processes and messages their colours and labels, so that they agree with the cells of the picture.
//!
//! The rules of an author come first. Without them, a node takes the colour of its term or its name, and a message that of a
//! value which the picture shows too.

use super::message::{body_of, completed, message_body, message_word};
use super::{ClientCall, ClusterIndex, ClusterState, ProcessPicture, guesses};
use crate::data::printable;
use crate::numeral::is_number;
use crate::{DrawingOptions, Hue, Palette, Thing, ThingKind, draw_picture};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{
    EventId, EventKind, Look, LookRule, NodeRank, OpOutcome, ProcessKind, Trace, Value, fill_all, is_response,
};

/// The labels of messages without a rule, in the order of preference. The cells of the picture rank after the first two.
const KEY_LABELS: [&str; 2] = ["{key}={value}", "{entries.0.command.key}={entries.0.command.value}"];
const VALUE_LABELS: [&str; 3] = ["{value}", "{message}", "{element}"];
const LABEL_CHARS_MAX: usize = 12;
/// The search for a cell's label looks at this many values of a message.
const SEARCHED_VALUES_MAX: usize = 40;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct MessageLook {
    pub hue: Option<Hue>,
    pub label: String,
    /// The type, in words.
    pub kind: String,
    pub is_response: bool,
    pub is_useless: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ProcessFill {
    /// The process holds nothing that has a colour.
    Empty,
    Pale(Option<Hue>),
    Solid(Option<Hue>),
}

/// The colours of a run beside one picture.
#[derive(Debug, Default)]
pub struct RunColors {
    pub palette: Palette,
    /// The labels of the picture's items.
    cells: BTreeMap<String, Option<Hue>>,
    rules: Vec<LookRule>,
    /// Rules say what the colour of a node means, so a node without a view has none.
    has_node_colors: bool,
    messages: RefCell<BTreeMap<EventId, Rc<MessageLook>>>,
}

impl ClusterIndex {
    /// Returns the colours that the pictures, the nodes and the messages of the whole run have asked for.
    #[must_use]
    pub fn palette(&self) -> Palette {
        let mut palette = self.cast().colors_beside.clone();
        let mut values = self.pictures.first_colors();
        self.cast().looks.colors.iter().for_each(|(value, color)| palette.pin(value, *color));
        values.include(&self.looks.colors);
        values.include(&self.message_colors);
        palette.extend(&values.into_values());
        palette
    }
}

impl ProcessFill {
    pub const fn hue(self) -> Option<Hue> {
        match self {
            Self::Empty => None,
            Self::Pale(hue) | Self::Solid(hue) => hue,
        }
    }
}

impl RunColors {
    #[must_use]
    pub fn new(trace: &Trace, index: &ClusterIndex, picture: Option<&Value>) -> Self {
        let looks = &index.cast().looks;
        let rules = looks.messages.clone();
        let has_node_colors = looks.nodes.iter().any(LookRule::has_color);
        let mut colors = Self { palette: index.palette(), rules, has_node_colors, ..Self::default() };
        let options = DrawingOptions { palette: Some(&colors.palette), ..DrawingOptions::default() };
        let Some(drawing) = picture.map(|data| draw_picture(data, &options)) else { return colors };
        let is_process = |label: &str| trace.processes.iter().any(|process| process.name == label);
        for topic in drawing.topics().filter(|topic| !topic.is_row_name && !is_process(&topic.label)) {
            // A label that has several colours says nothing about the colour of a message.
            let known = colors.cells.entry(topic.label.clone()).or_insert(topic.hue);
            if *known != topic.hue {
                *known = None;
            }
        }
        Self { palette: drawing.palette, ..colors }
    }

    /// Blue is the colour of everything in a run that has no other colour. Elsewhere it would claim to be one of the values.
    #[must_use]
    pub fn plain(&self) -> Option<Hue> {
        self.palette.has_only_blue().then_some(Hue::BLUE)
    }

    fn of_text(&self, text: &str) -> Option<Hue> {
        self.palette.owned_by(text).or_else(|| *self.cells.get(text)?).filter(|_| !is_number(text))
    }

    pub(super) fn fill(&self, process: &ProcessPicture) -> ProcessFill {
        let look = &process.look;
        let own =
            Some(&look.own.color).filter(|color| !color.is_empty()).map(|color| self.palette.choose(color));
        let of_badge =
            || self.palette.owned_by(&look.badges.first().filter(|badge| badge.number.is_none())?.value);
        let is_service = process.kind == ProcessKind::Service;
        let is_decided = look.has_color_rule || (self.has_node_colors && !look.shows_badge);
        let implied =
            || self.palette.owned_by(&process.name).or_else(of_badge).filter(|_| !is_decided || is_service);
        let is_ahead = process.is_ahead && self.plain().is_some();
        match own.or_else(implied) {
            Some(hue) if look.own.is_pale => ProcessFill::Pale(Some(hue)),
            Some(hue) => ProcessFill::Solid(Some(hue)),
            None if look.leads() || look.highlight.is_some() || is_ahead => ProcessFill::Solid(self.plain()),
            None if look.rank == Some(NodeRank::Candidate) => ProcessFill::Pale(self.plain()),
            None => ProcessFill::Empty,
        }
    }

    /// Returns what a sentence can name in the cluster.
    #[must_use]
    pub fn things(&self, state: &ClusterState) -> Vec<Thing> {
        let is_fact =
            |value: &&str| !is_number(value) && state.processes.iter().all(|process| process.name != *value);
        let fact = |label: &str, hue| Thing { kind: ThingKind::Fact, label: label.to_owned(), hue };
        let mut things = Vec::from_iter(
            self.palette.values().filter(is_fact).map(|value| fact(value, self.palette.owned_by(value))),
        );
        for process in state.shown() {
            let hue = self.fill(process).hue().filter(|_| self.plain().is_none() && process.status.is_none());
            let Look { color, label, .. } = &process.look.own;
            // The label "term 2" spells out the colour 2.
            if !color.is_empty() && label != color && label.ends_with(color) {
                things.push(fact(label, hue));
            }
            // A name must not have one colour in the sentence, and another in the picture.
            let hue = hue.filter(|hue| self.palette.owned_by(&process.name).is_none_or(|own| own == *hue));
            things.push(Thing { kind: ThingKind::Process, label: process.name.clone(), hue });
        }
        things
    }

    /// Takes the event that holds the message.
    pub(super) fn message(&self, trace: &Trace, content: EventId) -> Rc<MessageLook> {
        let look = || message_body(trace, content).map(|body| self.look_of(&body)).unwrap_or_default();
        Rc::clone(self.messages.borrow_mut().entry(content).or_insert_with(|| Rc::new(look())))
    }

    /// A client shows its request, completed by the response. If that has no label, it shows a short type such as "read".
    pub(super) fn call(&self, trace: &Trace, call: ClientCall) -> Option<MessageLook> {
        let EventKind::Invoke { body, .. } = &trace.events.get(call.invoked.index())?.kind else {
            return None;
        };
        let request = body_of(body)?;
        let fields = match call.returned.map(|event| &trace.events[event.index()].kind) {
            Some(EventKind::Return { outcome: OpOutcome::Ok(response), .. }) => completed(&request, response),
            _ => Value::clone(&request),
        };
        let look =
            [self.look_of(&fields), self.look_of(&request)].into_iter().find(|look| !look.label.is_empty());
        let kind = self.look_of(&request).kind;
        let with_key = fill_all("{key}", &request).map(|key| printable(&format!("{kind} {key}")));
        let label =
            with_key.into_iter().chain([kind]).find(|text| text.len() <= LABEL_CHARS_MAX).unwrap_or_default();
        Some(look.unwrap_or_else(|| MessageLook { label, ..self.look_of(&fields) }))
    }

    fn look_of(&self, body: &Value) -> MessageLook {
        let kind = printable(&message_word(&self.rules, body).unwrap_or_default().replace('_', " "));
        let is_response = is_response(body);
        let chosen = |color: &str| (!color.is_empty()).then(|| self.palette.choose(color));
        let own = fill_all("{color}", body).and_then(|color| chosen(&color));
        if let Some(Look { color, label, is_useless, .. }) = Look::by_rules(&self.rules, body) {
            let hue = own.or_else(|| chosen(&color)).or_else(|| self.of_text(&label));
            return MessageLook { hue, label: printable(&label), kind, is_response, is_useless };
        }
        let texts = texts_in(body);
        let is_short = |label: &String| label.chars().count() <= LABEL_CHARS_MAX;
        // The size of a collection says nothing about a message.
        let has_collection = matches!(body.get("value"), Some(Value::List(_) | Value::Map(_)));
        let first_of = |templates: &[&str]| {
            templates
                .iter()
                .filter_map(|template| fill_all(template, body))
                .find(|label| !has_collection && is_short(label))
        };
        let of_cell =
            || texts.iter().find(|text| self.cells.contains_key(**text)).map(|text| (*text).to_owned());
        let label =
            first_of(&KEY_LABELS).or_else(|| of_cell().filter(is_short)).or_else(|| first_of(&VALUE_LABELS));
        let of_values = || {
            label.iter().map(String::as_str).chain(texts.iter().copied()).find_map(|text| self.of_text(text))
        };
        let hue = own.or_else(|| self.of_term(body)).or_else(of_values);
        MessageLook {
            hue,
            label: printable(&label.unwrap_or_default()),
            kind,
            is_response,
            is_useless: false,
        }
    }

    /// A term has a colour if some term does. A long run has more terms than colours.
    fn of_term(&self, body: &Value) -> Option<Hue> {
        let term = guesses::message_color(body)?;
        self.palette.has_numbers().then(|| self.palette.choose(&term))
    }
}

/// Returns the first texts in a message apart from its type, the outer ones first.
fn texts_in(body: &Value) -> Vec<&str> {
    let mut values = vec![body];
    let mut next = 0;
    while let Some(value) = values.get(next).copied() {
        let room = SEARCHED_VALUES_MAX.saturating_sub(values.len());
        match value {
            Value::List(items) => values.extend(items.iter().take(room)),
            Value::Map(fields) => values
                .extend(fields.iter().filter(|(name, _)| name != "type").map(|(_, value)| value).take(room)),
            _ => {}
        }
        next += 1;
    }
    values.into_iter().filter_map(Value::as_text).filter(|text| !text.is_empty()).collect()
}
