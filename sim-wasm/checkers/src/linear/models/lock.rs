//! The models of a lock and a counting semaphore.

use super::id_table::IdTable;
use super::{CallEffect, ObjectModel, StateMachine, format_value, name_with_key};
use crate::history::Operation;
use crate::intern::Interner;
use crate::verdict::MalformedEvidence;
use settings::Settings;
use trace::{Value, pluralize};

const FUNCTIONS: &[&str] = &["acquire", "release"];

/// The state is 0 if the lock is free, and the owner's ID plus 1 otherwise.
#[derive(Default)]
pub(super) struct LockModel {
    owners: Interner,
    calls: IdTable<LockCall>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum LockCall {
    Acquire(u32),
    Release(u32),
}

impl LockModel {
    fn owner(&self, owner: u32) -> String {
        let owner = self.owners.value(owner);
        owner.as_text().map_or_else(|| format_value(owner), str::to_owned)
    }
}

impl StateMachine for LockModel {
    fn initial_state(&mut self) -> u32 {
        0
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        match *self.calls.get(call) {
            LockCall::Acquire(owner) => (state == 0).then_some(owner + 1),
            LockCall::Release(owner) => (state == owner + 1).then_some(0),
        }
    }

    fn call_effect(&self, _: u32) -> CallEffect {
        CallEffect::Update
    }

    fn size_in_words(&self) -> usize {
        0
    }
}

impl ObjectModel for LockModel {
    fn encode(&mut self, operation: &Operation, process: &str) -> Result<u32, MalformedEvidence> {
        if !FUNCTIONS.contains(&operation.function.as_str()) {
            return Err(operation.unknown_function(FUNCTIONS));
        }
        let owner = match operation.argument("owner") {
            Some(owner) => self.owners.intern(owner),
            None => self.owners.intern(&Value::text(client(process))),
        };
        let call =
            if operation.function == "acquire" { LockCall::Acquire(owner) } else { LockCall::Release(owner) };
        Ok(self.calls.intern(call))
    }

    fn describe_call(&self, call: u32, process: &str) -> String {
        let (LockCall::Acquire(owner) | LockCall::Release(owner)) = *self.calls.get(call);
        let owner = self.owner(owner);
        if owner == client(process) { String::new() } else { format!("for {owner}") }
    }

    fn object_name(&self, key: Option<&Value>) -> String {
        name_with_key("lock", key)
    }

    fn describe_state(&self, state: u32) -> String {
        match state.checked_sub(1) {
            None => "was free".to_owned(),
            Some(owner) => format!("was held by {}", self.owner(owner)),
        }
    }

    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String {
        let holder = state.checked_sub(1).map(|holder| self.owner(holder));
        let (LockCall::Acquire(owner) | LockCall::Release(owner)) = *self.calls.get(call);
        let owner = self.owner(owner);
        match (self.calls.get(call), holder) {
            (LockCall::Acquire(_), Some(holder)) if holder == owner => {
                format!("succeeded, but {owner} already held {name}")
            }
            (_, Some(holder)) => format!("succeeded for {owner}, but {holder} held {name}"),
            (LockCall::Acquire(_), None) => format!("succeeded for {owner}"),
            (LockCall::Release(_), None) => format!("succeeded for {owner}, but {name} was free"),
        }
    }
}

/// Strips the process suffix, because a client keeps its locks when it continues as a new process after an
/// unknown outcome.
fn client(process: &str) -> &str {
    process.split('/').next().unwrap_or(process)
}

/// The state is the number of permits that are held.
pub(super) struct SemaphoreModel {
    permits: u32,
}

impl SemaphoreModel {
    pub(super) fn new(settings: &Settings) -> Self {
        Self { permits: u32::try_from(settings.count("permits")).unwrap_or(u32::MAX) }
    }
}

/// The call ID of `acquire`. The ID of `release` is 1.
const ACQUIRE: u32 = 0;

impl StateMachine for SemaphoreModel {
    fn initial_state(&mut self) -> u32 {
        0
    }

    fn step(&mut self, state: u32, call: u32) -> Option<u32> {
        if call == ACQUIRE { (state < self.permits).then_some(state + 1) } else { state.checked_sub(1) }
    }

    fn call_effect(&self, _: u32) -> CallEffect {
        CallEffect::Update
    }

    fn size_in_words(&self) -> usize {
        0
    }
}

impl ObjectModel for SemaphoreModel {
    fn encode(&mut self, operation: &Operation, _: &str) -> Result<u32, MalformedEvidence> {
        match operation.function.as_str() {
            "acquire" => Ok(ACQUIRE),
            "release" => Ok(ACQUIRE + 1),
            _ => Err(operation.unknown_function(FUNCTIONS)),
        }
    }

    fn describe_call(&self, _: u32, _: &str) -> String {
        String::new()
    }

    fn object_name(&self, key: Option<&Value>) -> String {
        name_with_key("semaphore", key)
    }

    fn describe_state(&self, state: u32) -> String {
        format!("had {} of {} free", self.permits - state, pluralize(self.permits, "permit"))
    }

    fn describe_rejection(&self, state: u32, call: u32, name: &str) -> String {
        let verb = if call == ACQUIRE { "acquired" } else { "released" };
        format!("{verb} a permit, but {name} {}", self.describe_state(state))
    }
}
