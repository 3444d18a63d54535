//! The director's part in a search over all orders. The search's function builds the cluster and describes the search.
//! Then the prelude waits for states, and evaluates the properties in each.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::view_from_python;
use crate::run::director::files::scenarios::{ScenarioDeclaration, ScenarioKind};
use crate::run::director::host::{DirectorHost, required_text};
use crate::syntax::scan::demangle;
use monty_types::{CallArgs, ExcType, MontyObject};
use trace::Value;

#[derive(Debug, Default, Clone)]
pub struct SearchExchange {
    /// The latest value from the prelude: first the description of the search, then the verdicts on a state.
    pub output: Option<Value>,
    /// The call that waits for the next state.
    pub waiter: Option<u32>,
}

impl DirectorHost<'_> {
    pub(crate) fn declare_search(&mut self, raw_args: &CallArgs) -> HostResult {
        let name = demangle(&required_text(raw_args.arg(0), "a search's name")?);
        let title = required_text(raw_args.arg(1), "a search's title")?;
        let declaration = ScenarioDeclaration {
            name: name.clone(),
            title,
            checks: Vec::new(),
            seeds: 1,
            kind: ScenarioKind::Search,
        };
        self.state.declarations.push(declaration);
        Ok(HostResponse::Value(MontyObject::string(name)))
    }

    pub(crate) fn exchange_with_search(&mut self, call: u32, raw_args: &CallArgs) -> HostResult {
        let output = raw_args.arg(0).map(view_from_python).transpose();
        let output = output.map_err(|reason| PyError {
            kind: ExcType::TypeError,
            message: format!("a search cannot hold {reason}"),
        })?;
        self.state.search = SearchExchange { output, waiter: Some(call) };
        Ok(HostResponse::Pending)
    }
}
