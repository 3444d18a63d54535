//! The debugger's question "Why?" and its answer, which is a trail of lines that ran.

use crate::debug::{CodeLine, LineVisit, RepeatedRun};
use serde::{Deserialize, Serialize};
use trace::{EventId, Outcome, ShownValue, Time, Trace, Value};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhyRequest {
    pub run: RepeatedRun,
    pub question: WhyQuestion,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhyQuestion {
    /// The event of the handler, or the last event of a failure. The replay ends there.
    pub event: EventId,
    pub point: HandlerPoint,
    pub topic: WhyTopic,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HandlerPoint {
    Before(CodeLine, LineVisit),
    After(CodeLine, LineVisit),
    /// A number from an earlier answer about the same run.
    Reading(usize),
    End,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum WhyTopic {
    /// Which line set this value? The path comes from [`ShownValue::path`].
    Value { root: ValueRoot, path: Vec<String> },
    /// Which conditions, calls and messages led to the line at this point?
    Ran,
    /// Like `Ran`, but the answer lands on the hop of a [`LineCondition`].
    Condition(usize),
    /// Which condition last kept this line from running on this node?
    NotRan(CodeLine),
    /// Which lines produced these events, and which had the check's value? The most important event comes first.
    Failure { events: Vec<EventId>, value: Option<Value> },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ValueRoot {
    Variable(String),
    /// The body of the handler's nth message.
    Sent(usize),
    /// The [`LineInput`] at this point.
    Input,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhyAnswer {
    /// The expression and the value that the question was about, if it was about a value.
    pub subject: String,
    /// The trail back in time, and the related lines.
    pub hops: Vec<WhyHop>,
    /// For a failure, the bodies of its most important messages.
    pub messages: Vec<LineInput>,
    /// The index of the hop that answers the question. Those before it only passed something on.
    pub landing: usize,
    pub end: TrailEnd,
}

/// One run of one line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhyHop {
    pub role: HopRole,
    pub handler: EventId,
    pub at: Time,
    pub place: CodeLine,
    pub code: String,
    /// This is `None` if the debugger has no step for the line, as at the top level.
    pub visit: Option<LineVisit>,
    pub reading: usize,
    /// The value, the condition's result or the file's name that the role refers to.
    pub detail: String,
    /// Whether the node restarted between this line and the question.
    pub is_before_restart: bool,
    pub inputs: Vec<LineInput>,
    pub conditions: Vec<LineCondition>,
}

/// One of the nearest conditions, waits and messages that let a line run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineCondition {
    /// Its place in the answer to [`WhyTopic::Ran`].
    pub index: usize,
    pub code: String,
    pub role: HopRole,
    pub detail: String,
}

/// A value that a line has read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineInput {
    /// An expression with the actual keys, such as `self.log[3]`.
    pub label: String,
    pub value: ShownValue,
    pub handler: EventId,
    pub reading: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HopRole {
    Set,
    Removed,
    Copied,
    Computed,
    Sent,
    Received,
    ChangedFile,
    SyncedFile,
    ReadFile,
    Condition,
    Loop,
    Called,
    Awaited,
    Woke,
    /// A `return`, `raise`, `break` or `continue`.
    Left,
    /// The line was still waiting, or had raised an exception.
    Unfinished,
    RanLast,
    Ran,
    /// A condition on the way was false, so its block didn't run.
    Skipped,
    SetEarlier,
    RemovedEarlier,
    /// The network dropped the message.
    SentInVain,
    /// The node crashed before its next sync had ended.
    UnsyncedFile,
    /// The line kept this other line from running, which might have changed the value or ended the wait.
    Prevented(CodeLine),
    /// A failure is about given code, and this line of the learner's ran last before that.
    OwnRanLast,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TrailEnd {
    /// The hops say everything.
    Complete,
    /// The entry has been missing since the last line of the trail.
    Missing,
    /// The trail leads to this event, which no line of the program produced.
    Outside(EventId),
    /// No line called the function, and no known condition prevented a call.
    NotCalled,
    /// The trail is longer than an answer.
    Continues,
    /// The trail leads into code that isn't recorded.
    Unknown,
    /// The log ended before the moment of the question.
    TooLong,
}

impl WhyQuestion {
    /// Starts at the response whose promise was broken. Returns `None` unless the check has failed and names an event.
    #[must_use]
    pub fn of_failure(outcome: &Outcome) -> Option<Self> {
        let Outcome::Fail { witness, subject, .. } = outcome else { return None };
        let named = subject.promise.iter().chain(&subject.symptom);
        let events: Vec<EventId> = named.chain(witness.iter().rev()).copied().collect();
        Some(Self {
            event: *events.iter().max()?,
            point: HandlerPoint::End,
            topic: WhyTopic::Failure { events, value: subject.value.clone() },
        })
    }

    /// Like [`Self::of_failure`], but a failure without events is about the end of its run.
    #[must_use]
    pub fn of_failure_in(trace: &Trace, outcome: &Outcome) -> Option<Self> {
        let event = outcome.moment(trace)?;
        let topic = WhyTopic::Failure { events: vec![event], value: None };
        Self::of_failure(outcome).or(Some(Self { event, point: HandlerPoint::End, topic }))
    }
}

impl WhyHop {
    #[must_use]
    pub const fn question(&self, topic: WhyTopic) -> WhyQuestion {
        WhyQuestion { event: self.handler, point: HandlerPoint::Reading(self.reading), topic }
    }
}

impl LineInput {
    #[must_use]
    pub const fn question(&self, path: Vec<String>) -> WhyQuestion {
        let topic = WhyTopic::Value { root: ValueRoot::Input, path };
        WhyQuestion { event: self.handler, point: HandlerPoint::Reading(self.reading), topic }
    }
}

impl HopRole {
    /// Returns whether the line is only related to the trail, and no part of it.
    #[must_use]
    pub const fn is_related(&self) -> bool {
        matches!(
            self,
            Self::Skipped
                | Self::SetEarlier
                | Self::RemovedEarlier
                | Self::SentInVain
                | Self::UnsyncedFile
                | Self::Prevented(_)
                | Self::OwnRanLast
        )
    }
}
