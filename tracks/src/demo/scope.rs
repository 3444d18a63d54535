//! Evaluates selectors and placeholders at one moment of a run.

use super::facts::DemoFacts;
use super::placeholders::{self, FilledText};
use super::selector::{Selector, SelectorFilter};
use std::borrow::Cow;
use trace::filter::number;
use trace::template::{UNKNOWN_VALUE, field, fill, in_words, literal};
use trace::{MessageRef, Payload, ProcessId, ProcessInfo, ProcessKind, Value};

/// A process with its view, or a message or response with its sender and body.
#[derive(Debug, Clone, Copy)]
pub struct SelectedItem<'a> {
    pub process: ProcessId,
    pub value: Option<&'a Value>,
    pub message: Option<MessageRef>,
}

impl<'a> SelectedItem<'a> {
    pub const fn with_view(process: ProcessId, value: Option<&'a Value>) -> Self {
        Self { process, value, message: None }
    }

    const fn with_payload(process: ProcessId, payload: &'a Payload, message: Option<MessageRef>) -> Self {
        let value = if let Payload::Body(body) = payload { Some(body) } else { None };
        Self { process, value, message }
    }

    pub fn field(&self, path: &str) -> Option<Cow<'a, Value>> {
        field(self.value?, path)
    }
}

/// The senders and the receivers to look for. `None` accepts every process.
#[derive(Clone, Copy)]
pub struct LinkEnds<'a> {
    pub from: Option<&'a Selector>,
    pub to: Option<&'a Selector>,
}

#[derive(Debug)]
pub struct DemoScope<'a> {
    pub processes: &'a [ProcessInfo],
    pub facts: &'a DemoFacts,
    /// A later name hides an earlier one.
    pub names: Vec<(&'a str, Vec<SelectedItem<'a>>)>,
}

impl<'a> DemoScope<'a> {
    /// Adds names. Each selector can use the names before it.
    pub fn define(&mut self, names: &'a [(String, Selector)]) {
        for (name, selector) in names {
            self.names.push((name, self.select(selector)));
        }
    }

    pub fn of_kind(&self, kind: ProcessKind) -> impl Iterator<Item = ProcessId> {
        (0..).zip(self.processes).filter(move |(_, info)| info.kind == kind).map(|(id, _)| ProcessId(id))
    }

    pub fn select(&self, selector: &Selector) -> Vec<SelectedItem<'a>> {
        let starts_with_names = matches!(selector.filters.first(), Some((false, SelectorFilter::Named(_))));
        let all =
            (0..).zip(self.processes).filter(|(_, info)| starts_with_names || info.kind == ProcessKind::Node);
        self.filter(selector, all.map(|(id, _)| self.process(ProcessId(id))).collect())
    }

    pub fn ids(&self, selector: &Selector) -> Vec<ProcessId> {
        self.select(selector).iter().map(|item| item.process).collect()
    }

    pub fn messages(&self, selector: &Selector, ends: LinkEnds<'_>) -> Vec<SelectedItem<'a>> {
        let is_on_link = self.link_test(ends);
        let messages =
            self.facts.in_flight.values().filter(|(message, _)| is_on_link(message.from, message.to));
        let items = messages
            .map(|(message, payload)| SelectedItem::with_payload(message.from, payload, Some(*message)));
        self.filter(selector, items.collect())
    }

    pub fn responses(&self, selector: &Selector, ends: LinkEnds<'_>) -> Vec<SelectedItem<'a>> {
        let is_on_link = self.link_test(ends);
        let responses = self.facts.responses.iter().filter(|response| is_on_link(response.from, response.to));
        let items =
            responses.map(|response| SelectedItem::with_payload(response.from, &response.payload, None));
        self.filter(selector, items.collect())
    }

    fn link_test(&self, ends: LinkEnds<'_>) -> impl Fn(ProcessId, ProcessId) -> bool {
        let senders = ends.from.map(|from| self.ids(from));
        let receivers = ends.to.map(|to| self.ids(to));
        move |from, to| {
            senders.as_ref().is_none_or(|ids| ids.contains(&from))
                && receivers.as_ref().is_none_or(|ids| ids.contains(&to))
        }
    }

    pub fn filter(&self, selector: &Selector, mut items: Vec<SelectedItem<'a>>) -> Vec<SelectedItem<'a>> {
        for (is_negated, filter) in &selector.filters {
            let mut matches = self.matches(filter, &items).into_iter();
            items.retain(|_| matches.next() != Some(*is_negated));
        }
        items
    }

    /// Returns for each item whether the filter keeps it.
    fn matches(&self, filter: &SelectorFilter, items: &[SelectedItem<'a>]) -> Vec<bool> {
        let each = |test: &dyn Fn(&SelectedItem<'a>) -> bool| items.iter().map(test).collect();
        let extreme = |path: &str, pick: fn(f64, f64) -> f64| {
            let read = |item: &SelectedItem<'a>| number(&*item.field(path)?);
            let best = items.iter().filter_map(read).reduce(pick);
            each(&|item| best.is_some() && read(item) == best)
        };
        match filter {
            SelectorFilter::All => each(&|_| true),
            SelectorFilter::Named(names) => {
                let named: Vec<_> = names.iter().filter_map(|name| self.named(name)).flatten().collect();
                each(&|item| named.iter().any(|other| other.process == item.process))
            }
            SelectorFilter::Activity(activity) => {
                each(&|item| self.facts.activity(item.process) == *activity)
            }
            SelectorFilter::Test(test) => {
                let operand = fill(&test.operand, &|path| self.lookup(path).as_ref().map(literal));
                let passes = |actual: Cow<'_, Value>| test.passes(&actual, &operand);
                each(&|item| !operand.contains(UNKNOWN_VALUE) && item.field(&test.path).is_some_and(passes))
            }
            SelectorFilter::Highest(path) => extreme(path, f64::max),
            SelectorFilter::Lowest(path) => extreme(path, f64::min),
            SelectorFilter::First(count) => (0..items.len()).map(|index| index < *count).collect(),
            SelectorFilter::Last(count) => (0..items.len()).rev().map(|index| index < *count).collect(),
        }
    }

    fn process(&self, process: ProcessId) -> SelectedItem<'a> {
        SelectedItem::with_view(process, self.facts.views.get(process))
    }

    fn named(&self, name: &str) -> Option<Vec<SelectedItem<'a>>> {
        if let Some((_, items)) = self.names.iter().rfind(|(defined, _)| *defined == name) {
            return Some(items.clone());
        }
        let (id, _) = (0..).zip(self.processes).find(|(_, info)| info.name == name)?;
        Some(vec![self.process(ProcessId(id))])
    }

    /// Returns the value of a placeholder.
    pub fn lookup(&self, placeholder: &str) -> Option<Value> {
        if placeholder == "n" {
            return Some(Value::Int(self.facts.requests.len() as i64 + 1));
        }
        let (name, path) = placeholder.split_once('.').unwrap_or((placeholder, ""));
        let name_of = |item: &SelectedItem<'_>| Value::text(&self.processes[item.process.index()].name);
        match (self.named(name)?.as_slice(), path) {
            (items, "size") => Some(Value::Int(items.len() as i64)),
            ([], _) => None,
            ([only], "") => Some(name_of(only)),
            (items, "") => Some(Value::List(items.iter().map(name_of).collect())),
            ([first, ..], _) => first.field(path).map(Cow::into_owned),
        }
    }

    pub fn text(&self, template: &str) -> String {
        self.filled(template).text
    }

    pub fn filled(&self, template: &str) -> FilledText {
        placeholders::fill(template, &|placeholder| self.lookup(placeholder).as_ref().map(in_words))
    }
}
