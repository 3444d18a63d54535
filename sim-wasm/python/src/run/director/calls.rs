//! Notes the calls that a scenario makes. A trace has only their effects, so it doesn't show that a scenario has looked
//! at a disk, or has planned a crash that never came.

use super::ScriptDirector;
use super::host::DirectorHost;
use crate::interpreter::values::view_from_python;
use crate::run::arguments::{Arguments, PySignature};
use trace::{Time, Value};

#[derive(Debug, Clone, PartialEq)]
pub struct ScenarioCall {
    /// The name on the reference page, such as `disks.rules` or `check.NAME`.
    pub function: &'static str,
    /// The texts, numbers and flags among the arguments, by the names of their parameters.
    pub arguments: Value,
    pub at: Time,
    /// The number of events in the trace before the call.
    pub event_count: usize,
}

impl ScriptDirector {
    /// Returns the calls since the last time. Before the first time, none are noted.
    pub fn take_calls(&mut self) -> Vec<ScenarioCall> {
        self.state.calls.replace(Vec::new()).unwrap_or_default()
    }
}

impl DirectorHost<'_> {
    pub(super) fn note_call(&mut self, signature: &PySignature, arguments: &Arguments<'_>) {
        let Some(calls) = &mut self.state.calls else { return };
        let plain = signature.parameters.iter().filter_map(|parameter| {
            let argument = arguments.get(parameter.name)?;
            ["str", "int", "float", "bool"].into_iter().find(|kind| argument.type_name() == *kind)?;
            Some((parameter.name, view_from_python(argument).ok()?))
        });
        calls.push(ScenarioCall {
            function: signature.entry.name,
            arguments: Value::map(plain),
            at: self.world.now(),
            event_count: self.world.recorder().log.len(),
        });
    }
}
