//! The objects that clients may use, each as one process would see it: what a call does to a state, or why it cannot
//! have given what it gave. States and calls are numbers, so that a search compares and hashes nothing larger.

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
use trace::{Setting, SettingType, Settings, Value};

pub(super) use product::ProductMachine;

/// What may be set about every check that searches.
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
    Setting {
        name: "initial",
        value_type: SettingType::Any,
        description: "The initial value of a register, a key or a counter. Without it, a register holds null, a key holds the value of \
               `absent`, and a counter starts at 0.",
    },
    Setting {
        name: "absent",
        value_type: SettingType::Any,
        description: "The value that `get` of the model `kv` returns for a missing key: null, or \"\" for stores that don't distinguish \
               the two.",
    },
    Setting {
        name: "appends",
        value_type: SettingType::Choice { default: "text", choices: &["text", "list"] },
        description: "What `append` of the model `kv` does with a text: \"text\" adds it to the end of a text, \"list\" adds it to a \
               list as a new item. Other values are always added as an item.",
    },
    Setting {
        name: "permits",
        value_type: SettingType::Count { default: 1, min: 1, max: 1_000_000 },
        description: "How many permits a semaphore has.",
    },
    Setting {
        name: "budget",
        value_type: SettingType::Count { default: 2_000_000, min: 1, max: 1_000_000_000 },
        description: "The most steps that the search may take. One step tries one operation.",
    },
];

/// What a call can do to a state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CallEffect {
    /// It never changes anything.
    ReadOnly,
    /// It always fits, and what was before does not matter to it or to anything after it.
    Overwrite,
    /// Anything else.
    Update,
}

/// What may be in the way of a call.
pub(super) enum ConflictSource {
    /// Nothing: it could never come.
    Unattributed,
    /// The last call that changed anything.
    AnyChange,
    /// The last of these calls.
    Calls(Vec<u32>),
}

/// What a search asks of an object.
pub(super) trait StateMachine {
    /// The state before anything happened.
    fn initial_state(&mut self) -> u32;

    /// The state after a call, if it can give what it gave.
    fn step(&mut self, state: u32, call: u32) -> Option<u32>;

    /// What the call can do.
    fn call_effect(&self, call: u32) -> CallEffect;

    /// What its states take, in words of 64 bits.
    fn size_in_words(&self) -> usize;
}

/// An object that can be read from a history and told about.
pub(super) trait ObjectModel: StateMachine {
    /// An operation as a call; equal calls have equal numbers.
    ///
    /// # Errors
    /// When it is none of this model's.
    fn encode(&mut self, operation: &Operation, process: &str) -> Result<u32, MalformedEvidence>;

    /// Hears of an operation that did not happen, to tell of it.
    fn record_failed(&mut self, _operation: &Operation, _process: &str) {}

    /// What a call took and gave: the `3` of `write 3`.
    fn describe_call(&self, call: u32, process: &str) -> String;

    /// The object under a key, as the subject of a sentence.
    fn object_name(&self, key: Option<&Value>) -> String;

    /// The rest of that sentence: what it held.
    fn describe_state(&self, state: u32) -> String;

    /// Why a call cannot come next, as a sentence whose subject is the call: `returned 4, but ...`.
    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String;

    /// These calls as those on a container whose values may all be different, if there is a decider for it.
    fn container(&self, _calls: &[u32]) -> Option<ContainerHistory> {
        None
    }

    /// A value of a container, for a sentence.
    fn describe_value(&self, _value: u32) -> String {
        String::new()
    }

    /// Which calls may have brought about what is in its way: the last of them in the order is told.
    fn conflict_source(&self, _state: u32, _call: u32) -> ConflictSource {
        ConflictSource::AnyChange
    }
}

/// The model that was set.
///
/// # Errors
/// When it cannot begin as was set.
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

/// An object by what it is: "the queue", of several "the queue \"a\"".
fn name_with_key(kind: &str, key: Option<&Value>) -> String {
    key.map_or_else(|| format!("the {kind}"), |key| format!("the {kind} {}", format_value(key)))
}

/// Letters of a value that are told from each end of one that is too long.
const ELIDED_END_CHARS: usize = 28;

/// A value for a sentence; of a long one its ends.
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

/// Values for a sentence: `1, 2 and 3`; of many the first and how many more.
fn format_values<'a>(values: impl ExactSizeIterator<Item = &'a Value>) -> String {
    const SHOWN_MAX: usize = 8;
    let more = values.len().saturating_sub(SHOWN_MAX);
    let mut words: Vec<String> = values.take(SHOWN_MAX).map(format_value).collect();
    if more > 0 {
        words.push(format!("{more} more"));
    }
    crate::phrases::join_and(&words, "")
}

/// A result that the operation may leave out.
fn optional_result<'a>(operation: &'a Operation, field: &str) -> Option<&'a Value> {
    operation.output().and_then(|output| output.get(field))
}

/// Something wrong with what an operation gave.
fn invalid_result(operation: &Operation, expected: &str, actual: &Value) -> MalformedEvidence {
    let place = operation.returned.unwrap_or(operation.called);
    MalformedEvidence::at(
        place,
        format!("the response to `{}` must have {expected}, not {actual}", operation.function),
    )
}

/// Something wrong with what an operation took.
fn invalid_argument(operation: &Operation, expected: &str, actual: &Value) -> MalformedEvidence {
    MalformedEvidence::at(
        operation.called,
        format!("the `{}` request must have {expected}, not {actual}", operation.function),
    )
}
