//! Sequential specifications of the objects that clients use. A model applies a call to a state, or explains
//! why the call's result is impossible. States and calls are integer IDs, so that the search can compare and
//! hash them cheaply.

mod collection;
mod counter;
mod id_table;
mod lock;
mod log;
mod product;
mod register;
mod set;

use super::fast_path::ContainerHistory;
use crate::history::Operation;
use crate::verdict::MalformedEvidence;
use settings::{Setting, SettingType, Settings, any, count};
use trace::Value;

pub(super) use product::ProductMachine;

/// The settings that `linearizable` and `sequential` share.
pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        name: "model",
        value_type: SettingType::Choice {
            default: "cas-register",
            choices: &[
                "register",
                "cas-register",
                "kv",
                "set",
                "counter",
                "queue",
                "stack",
                "priority-queue",
                "lock",
                "semaphore",
                "log",
            ],
        },
        description: "The object that the clients use. The table of models lists its functions.",
    },
    any(
        "initial",
        "The initial value of a register, a key or a counter. Without it, a register holds null, a key holds the value of \
               `absent`, and a counter starts at 0.",
    ),
    any(
        "absent",
        "The value that `get` of the model `kv` returns for a missing key: null, or \"\" for stores that don't distinguish \
               the two.",
    ),
    Setting {
        name: "appends",
        value_type: SettingType::Choice { default: "text", choices: &["text", "list"] },
        description: "What `append` of the model `kv` does with a text: \"text\" adds it to the end of a text, \"list\" adds it to a \
               list as a new item. Other values are always added as an item.",
    },
    count("permits", 1, 1..=1_000_000, "How many permits a semaphore has."),
    count(
        "budget",
        2_000_000,
        1..=1_000_000_000,
        "The most steps that the search may take. One step tries one operation.",
    ),
];

/// Classifies calls for the pruning rules of the search.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CallEffect {
    ReadOnly,
    /// The call is valid in every state, and its resulting state doesn't depend on the previous one.
    Overwrite,
    Update,
}

/// The earlier calls that can be responsible for the rejection of a call.
pub(super) enum ConflictSource {
    /// No call is responsible: the rejected call is invalid in every order.
    Unattributed,
    /// The last call that changed the state is responsible.
    AnyChange,
    /// The last of these calls is responsible.
    Calls(Vec<u32>),
}

/// The part of a model that the search uses.
pub(super) trait StateMachine {
    fn initial_state(&mut self) -> u32;

    /// Returns the state after a call, or `None` if the call's result is impossible in `state`.
    fn step(&mut self, state: u32, call: u32) -> Option<u32>;

    fn call_effect(&self, call: u32) -> CallEffect;

    /// Estimates the memory use of all known states in 64-bit words.
    fn size_in_words(&self) -> usize;
}

/// A state machine that can also encode operations and describe them in failure messages.
pub(super) trait ObjectModel: StateMachine {
    /// Returns the call ID of an operation. Equal calls have equal IDs.
    ///
    /// # Errors
    /// Fails if the model doesn't support the operation.
    fn encode(&mut self, operation: &Operation, process: &str) -> Result<u32, MalformedEvidence>;

    /// Records a failed operation, so that explanations can mention it.
    fn record_failed(&mut self, _operation: &Operation, _process: &str) {}

    /// Formats a call's arguments and result: the `3` of `write 3`.
    fn describe_call(&self, call: u32, process: &str) -> String;

    /// Names the object with this key, as the subject of a sentence.
    fn object_name(&self, key: Option<&Value>) -> String;

    /// Describes a state as the rest of a sentence about the object: `held 3`.
    fn describe_state(&self, state: u32) -> String;

    /// Explains why a call is invalid in `state`, as the rest of a sentence about the call:
    /// `returned 4, but ...`.
    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String;

    /// Encodes the calls for the fast path, if the model has one. The values need not be distinct.
    fn container(&self, _calls: &[u32]) -> Option<ContainerHistory> {
        None
    }

    /// Formats one of the values that [`Self::container`] returned.
    fn describe_value(&self, _value: u32) -> String {
        String::new()
    }

    /// Returns the calls that may have caused a rejection. The explanation names the last of them in the
    /// order.
    fn conflict_source(&self, _state: u32, _call: u32) -> ConflictSource {
        ConflictSource::AnyChange
    }
}

/// Creates the model that the settings select.
///
/// # Errors
/// Fails if the `initial` setting is invalid for the model.
pub(super) fn from_settings(settings: &Settings) -> Result<Box<dyn ObjectModel>, MalformedEvidence> {
    Ok(match settings.choice("model") {
        "register" => Box::new(register::RegisterModel::plain(settings)),
        "kv" => Box::new(register::RegisterModel::key_value(settings)),
        "set" => Box::new(set::SetModel::default()),
        "counter" => Box::new(counter::CounterModel::new(settings)?),
        "queue" => Box::new(collection::CollectionModel::new(collection::QUEUE)),
        "stack" => Box::new(collection::CollectionModel::new(collection::STACK)),
        "priority-queue" => Box::new(collection::CollectionModel::new(collection::PRIORITY_QUEUE)),
        "lock" => Box::new(lock::LockModel::default()),
        "semaphore" => Box::new(lock::SemaphoreModel::new(settings)),
        "log" => Box::new(log::LogModel::default()),
        _ => Box::new(register::RegisterModel::with_cas(settings)),
    })
}

/// Returns a name such as `the queue` or `the queue "a"`.
fn name_with_key(kind: &str, key: Option<&Value>) -> String {
    key.map_or_else(|| format!("the {kind}"), |key| format!("the {kind} {}", format_value(key)))
}

/// The number of characters shown at each end of a long value.
const ELIDED_END_CHARS: usize = 28;

/// Formats a value as JSON, and elides the middle if it is long.
fn format_value(value: &Value) -> String {
    let text = value.to_json();
    let length = if text.len() <= 2 * ELIDED_END_CHARS { 0 } else { text.chars().count() };
    if length <= 2 * ELIDED_END_CHARS + 5 {
        return text;
    }
    let head: String = text.chars().take(ELIDED_END_CHARS).collect();
    let tail: String = text.chars().skip(length - ELIDED_END_CHARS).collect();
    format!("{head} ... {tail}")
}

/// Formats values as `1, 2 and 3`. A long list ends with the number of omitted values.
fn format_values<'a>(values: impl ExactSizeIterator<Item = &'a Value>) -> String {
    const SHOWN_MAX: usize = 8;
    let more = values.len().saturating_sub(SHOWN_MAX);
    let mut words: Vec<String> = values.take(SHOWN_MAX).map(format_value).collect();
    if more > 0 {
        words.push(format!("{more} more"));
    }
    crate::phrases::join_and(&words, "")
}

fn optional_result<'a>(operation: &'a Operation, field: &str) -> Option<&'a Value> {
    operation.output().and_then(|output| output.get(field))
}

fn invalid_result(operation: &Operation, expected: &str, actual: &Value) -> MalformedEvidence {
    let location = operation.returned.unwrap_or(operation.called);
    MalformedEvidence::at(
        location,
        format!("the response to `{}` must have {expected}, not {actual}", operation.function),
    )
}

fn invalid_argument(operation: &Operation, expected: &str, actual: &Value) -> MalformedEvidence {
    MalformedEvidence::at(
        operation.called,
        format!("the `{}` request must have {expected}, not {actual}", operation.function),
    )
}
