//! The actions of buttons and steps. They name their targets with selectors, and turn into the plain actions
//! of a session at the moment of the click.

use super::facts::ProcessActivity::{self, Crashed, Paused, Running};
use super::scope::{DemoScope, LinkEnds};
use super::{DemoStep, Selector, StepMoment, tables};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use trace::{MessageId, MessageRef, ProcessId, ProcessKind, Time, Value};
use worker_api::live::{LiveAction, Place, PlacedAction};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum DemoAction {
    Crash(Selector),
    Restart(Selector),
    Pause(Selector),
    Resume(Selector),
    Split(Selector),
    Cut(Selector, Selector),
    HealLink(Selector, Selector),
    Heal,
    Request {
        to: Selector,
        from: Option<Selector>,
        #[serde(deserialize_with = "tables::json")]
        body: String,
    },
    Drop(MessageSelector),
    Delay(MessageSelector, u32),
    LossPercent(#[serde(deserialize_with = "crate::number_ranges::percent")] u8),
    LatencyMs(u32, u32),
    ClockSkewMs(Selector, i32),
    WaitMs(std::num::NonZeroU32),
    /// Starts a fresh cluster, on the same clock.
    Reset,
    WaitUntil(StepMoment),
    DropMessage(NumberedMessage),
    DelayMessage(NumberedMessage, u32),
}

/// One message of a fixed run. Unlike a selector, it can name a message that is sent later in the step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NumberedMessage {
    pub number: MessageId,
    pub from: Selector,
    pub to: Selector,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MessageSelector {
    pub messages: Selector,
    pub from: Option<Selector>,
    pub to: Option<Selector>,
}

impl DemoAction {
    #[must_use]
    pub const fn is_fault(&self) -> bool {
        matches!(
            self,
            Self::Crash(_)
                | Self::Pause(_)
                | Self::Split(_)
                | Self::Cut(..)
                | Self::Drop(_)
                | Self::Delay(..)
                | Self::DropMessage(_)
                | Self::DelayMessage(..)
                | Self::LossPercent(1..)
        )
    }

    #[must_use]
    pub fn selectors(&self) -> Vec<&Selector> {
        match self {
            Self::Crash(one) | Self::Restart(one) | Self::Pause(one) | Self::Resume(one) => vec![one],
            Self::Split(one) | Self::ClockSkewMs(one, _) => vec![one],
            Self::Cut(one, other) | Self::HealLink(one, other) => vec![one, other],
            Self::Request { to, from, .. } => from.iter().chain([to]).collect(),
            Self::Drop(target) | Self::Delay(target, _) => {
                target.from.iter().chain(&target.to).chain([&target.messages]).collect()
            }
            Self::DropMessage(target) | Self::DelayMessage(target, _) => vec![&target.from, &target.to],
            Self::Heal | Self::Reset | Self::LossPercent(_) | Self::LatencyMs(..) => Vec::new(),
            Self::WaitMs(_) | Self::WaitUntil(_) => Vec::new(),
        }
    }
}

pub fn resolve(actions: &[DemoAction], scope: &DemoScope<'_>, place: Place) -> Vec<PlacedAction> {
    let mut resolver = ActionResolver::new(scope, place);
    actions.iter().for_each(|action| resolver.resolve(action));
    resolver.resolved
}

pub struct ResolvedStep {
    /// The actions of `scene`, followed by those of `do`.
    pub actions: Vec<PlacedAction>,
    pub scene_count: usize,
    /// The time after all waits of the scene.
    pub scene_end: Time,
}

pub fn resolve_step(step: &DemoStep, scope: &DemoScope<'_>, place: Place) -> ResolvedStep {
    let mut resolver = ActionResolver::new(scope, place);
    step.scene.iter().for_each(|action| resolver.resolve(action));
    resolver.place = resolver.place.max(step.scene_at.map_or(place, |moment| moment.0));
    let scene_count = resolver.resolved.len();
    let scene_end = resolver.place.at;
    step.actions.iter().for_each(|action| resolver.resolve(action));
    ResolvedStep { actions: resolver.resolved, scene_count, scene_end }
}

struct ActionResolver<'a> {
    scope: &'a DemoScope<'a>,
    place: Place,
    /// The effects of the earlier actions of the list, so that one list can crash a node and restart it.
    activities: BTreeMap<ProcessId, ProcessActivity>,
    resolved: Vec<PlacedAction>,
}

impl<'a> ActionResolver<'a> {
    const fn new(scope: &'a DemoScope<'a>, place: Place) -> Self {
        Self { scope, place, activities: BTreeMap::new(), resolved: Vec::new() }
    }

    fn resolve(&mut self, action: &DemoAction) {
        match action {
            DemoAction::Crash(nodes) => self.change(nodes, &[Running, Paused], Crashed, LiveAction::Crash),
            DemoAction::Restart(nodes) => self.change(nodes, &[Crashed], Running, LiveAction::Restart),
            DemoAction::Pause(nodes) => self.change(nodes, &[Running], Paused, LiveAction::Pause),
            DemoAction::Resume(nodes) => self.change(nodes, &[Paused], Running, LiveAction::Resume),
            DemoAction::Split(side) => self.split(side, self.scope.of_kind(ProcessKind::Node).collect()),
            DemoAction::Cut(side, others) => self.split(side, self.scope.ids(others)),
            DemoAction::HealLink(..) | DemoAction::Heal if !self.has_cut() => {}
            DemoAction::HealLink(side, others) => {
                for one in self.scope.ids(side) {
                    self.add(self.scope.ids(others), |other| LiveAction::HealLink(one, other));
                }
            }
            DemoAction::Heal => self.push(LiveAction::HealNetwork),
            DemoAction::Reset => self.reset(),
            DemoAction::Request { to, from, body } => self.request(to, from.as_ref(), body),
            DemoAction::Drop(target) => self.add(self.messages(target), LiveAction::Drop),
            DemoAction::Delay(target, ms) => {
                self.add(self.messages(target), |message| LiveAction::Delay { message, ms: *ms });
            }
            DemoAction::DropMessage(target) => self.add(self.numbered(target), LiveAction::Drop),
            DemoAction::DelayMessage(target, ms) => {
                self.add(self.numbered(target), |message| LiveAction::Delay { message, ms: *ms });
            }
            DemoAction::WaitUntil(moment) => self.place = self.place.max(moment.place_of_action()),
            &DemoAction::LossPercent(percent) => self.push(LiveAction::SetLoss { percent }),
            &DemoAction::LatencyMs(min_ms, max_ms) => self.push(LiveAction::SetLatency { min_ms, max_ms }),
            DemoAction::ClockSkewMs(nodes, ms) => {
                self.add(self.scope.ids(nodes), |process| LiveAction::SetClockSkew { process, ms: *ms });
            }
            DemoAction::WaitMs(ms) => {
                self.place = Place { at: self.place.at + Time::from_ms(ms.get().into()), offset: 0 };
            }
        }
    }

    fn push(&mut self, action: LiveAction) {
        self.resolved.push(PlacedAction { place: self.place, action });
    }

    fn add<T>(&mut self, targets: Vec<T>, action: impl Fn(T) -> LiveAction) {
        targets.into_iter().for_each(|target| self.push(action(target)));
    }

    fn change(
        &mut self,
        nodes: &Selector,
        from: &[ProcessActivity],
        to: ProcessActivity,
        action: fn(ProcessId) -> LiveAction,
    ) {
        for process in self.scope.ids(nodes) {
            let activity = self.activities.entry(process).or_insert(self.scope.facts.activity(process));
            if from.contains(activity) {
                *activity = to;
                self.push(action(process));
            }
        }
    }

    fn reset(&mut self) {
        self.resolve(&DemoAction::Heal);
        self.add(
            self.scope.facts.in_flight.values().map(|(message, _)| *message).collect(),
            LiveAction::Drop,
        );
        let servers = [ProcessKind::Node, ProcessKind::Service].map(|kind| self.scope.of_kind(kind));
        let servers = Vec::from_iter(servers.into_iter().flatten());
        for &process in &servers {
            let activity = self
                .activities
                .insert(process, Running)
                .unwrap_or_else(|| self.scope.facts.activity(process));
            if activity != Crashed {
                self.push(LiveAction::Crash(process));
            }
        }
        self.add(servers, LiveAction::RestartEmpty);
    }

    fn split(&mut self, side: &Selector, mut others: Vec<ProcessId>) {
        let side = self.scope.ids(side);
        others.retain(|process| !side.contains(process));
        if !side.is_empty() && !others.is_empty() {
            self.push(LiveAction::Split(vec![side, others]));
        }
    }

    fn has_cut(&self) -> bool {
        self.scope.facts.cut.is_some()
            || self.resolved.iter().any(|placed| matches!(placed.action, LiveAction::Split(_)))
    }

    fn messages(&self, target: &MessageSelector) -> Vec<MessageRef> {
        let ends = LinkEnds { from: target.from.as_ref(), to: target.to.as_ref() };
        let items = self.scope.messages(&target.messages, ends);
        items.iter().filter_map(|item| item.message).collect()
    }

    fn numbered(&self, NumberedMessage { number, from, to }: &NumberedMessage) -> Vec<MessageRef> {
        let ends = self.scope.ids(from).pop().zip(self.scope.ids(to).pop());
        Vec::from_iter(ends.map(|(from, to)| MessageRef { message: *number, from, to }))
    }

    fn request(&mut self, to: &Selector, from: Option<&Selector>, body: &str) {
        let client = match from {
            Some(from) => self.scope.ids(from).pop(),
            None => self.scope.of_kind(ProcessKind::Client).next(),
        };
        if let (Some(client), Ok(mut body)) = (client, Value::from_json(body)) {
            self.fill_strings(&mut body);
            self.add(self.scope.ids(to), |node| LiveAction::Request { client, node, body: body.to_json() });
        }
    }

    /// A string that consists of one placeholder takes the type of its value.
    fn fill_strings(&self, value: &mut Value) {
        match value {
            Value::Text(text) => {
                let whole =
                    text.strip_prefix('{').and_then(|rest| self.scope.lookup(rest.strip_suffix('}')?));
                *value = whole.unwrap_or_else(|| Value::Text(self.scope.text(text)));
            }
            Value::List(items) => items.iter_mut().for_each(|item| self.fill_strings(item)),
            Value::Map(pairs) => pairs.iter_mut().for_each(|(_, item)| self.fill_strings(item)),
            _ => {}
        }
    }
}
