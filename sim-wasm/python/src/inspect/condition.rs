//! Evaluates a Python expression on copies of the nodes' variables. It has an interpreter of its own, so it can't
//! change a node.

use crate::inspect::mirror::{MirrorInterpreter, MirrorReader, NodeMirror};
use crate::interpreter::error::PythonError;
use crate::interpreter::host::HostResponse;
use crate::interpreter::resource_limits::LEARNER_LIMIT;
use crate::interpreter::session::Interpreter;
use crate::interpreter::snapshot::WantedNames;
use crate::syntax::edits::{TextEdit, apply, insert};
use crate::syntax::scan::words_of;
use crate::syntax::text::SourceText;
use engine::{ProcessState, World};
use monty_types::{CallArgs, ObjectRef};
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::visitor::{Visitor, walk_expr};
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Origin, ProcessId, Value};
use worker_api::debug::CONDITION_CHARS_MAX;

#[derive(Debug)]
pub struct NodeCondition {
    program: MirrorInterpreter<ConditionReader>,
    /// Only variables whose names occur in the condition are copied.
    words: WantedNames,
    running: BTreeMap<ProcessId, NodeMirror>,
}

/// Why a condition has no value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConditionError {
    /// The condition raised an exception, which it may not do at another moment.
    Raised(String),
    Fatal(String),
}

impl NodeCondition {
    /// Fails with a message unless the text is one expression.
    pub fn new(text: &str) -> Result<Self, String> {
        let text = text.trim();
        if text.chars().count() > CONDITION_CHARS_MAX {
            return Err(format!("the condition is longer than {CONDITION_CHARS_MAX} characters"));
        }
        let module = SourceText::new(text, Origin::Program).parse().map_err(|error| error.message)?;
        let expression = match &module.body[..] {
            [Stmt::Expr(statement)] => &statement.value,
            [Stmt::Assign(_)] => return Err("`=` assigns a value. To compare, write `==`".to_owned()),
            _ => return Err("a condition is one expression, such as `term > 2`".to_owned()),
        };
        let mut reader = NameReader { bound: bound_names(expression), edits: Vec::new() };
        reader.visit_expr(expression);
        let source = format!(
            "{}\ndef _sim_condition():\n    return ({}\n)\n_sim_watch()\n",
            include_str!("condition.py"),
            apply(text, reader.edits)
        );
        let mut program =
            MirrorInterpreter::start(Interpreter::new(0, LEARNER_LIMIT), ConditionReader::default());
        program.feed(&source).map_err(message_of)?;
        let words = words_of(text).map(str::to_owned).collect();
        Ok(Self { program, words, running: BTreeMap::new() })
    }

    /// Reads a node again and evaluates the condition for it. Returns `None` if the node hasn't changed.
    pub fn update(&mut self, world: &mut World, process: ProcessId) -> Option<Result<bool, ConditionError>> {
        let name = world.directory().name(process).to_owned();
        let changed = if matches!(world.state(process), Some(ProcessState::Running | ProcessState::Paused)) {
            let mirror = self.running.entry(process).or_default();
            match mirror.update(world, process, &self.words, &[("id", Value::text(&name))]) {
                Ok(true) => Some(&*mirror),
                Ok(false) => return None,
                Err(message) => return Some(Err(ConditionError::Fatal(message))),
            }
        } else {
            self.running.remove(&process)?;
            None
        };
        match self.program.update(&name, changed, &Value::Null) {
            Ok(()) => self.program.host.reader.0.take().map(|result| result.map_err(ConditionError::Raised)),
            Err(exception) => Some(Err(ConditionError::Fatal(message_of(exception)))),
        }
    }
}

fn message_of(exception: PythonError) -> String {
    match crate::explain::limit_explanation(&exception, "the condition") {
        Some(explanation) => explanation.message,
        None => exception.message().map_or_else(|| exception.summary(), str::to_owned),
    }
}

/// Returns the names of comprehensions and lambdas.
fn bound_names(expression: &Expr) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    any_over_expr(expression, |expr| {
        match expr {
            Expr::Name(name) if name.ctx.is_store() => _ = names.insert(name.id.to_string()),
            Expr::Lambda(lambda) => {
                let parameters = lambda.parameters.iter().flat_map(|all| all.iter());
                names.extend(parameters.map(|parameter| parameter.name().to_string()));
            }
            _ => {}
        }
        false
    });
    names
}

/// Redirects the names and fields that aren't called to `condition.py`.
struct NameReader {
    bound: BTreeSet<String>,
    edits: Vec<TextEdit>,
}

impl<'a> Visitor<'a> for NameReader {
    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) if !self.bound.contains(name.id.as_str()) => {
                self.edits
                    .push(TextEdit { range: name.range, replacement: format!("_sim_name('{}')", name.id) });
            }
            Expr::Attribute(attribute) => {
                insert(&mut self.edits, attribute.start(), "_sim_field((".to_owned());
                self.visit_expr(&attribute.value);
                // The dot is the last one before the name. Brackets may stand between the owner and the dot.
                let name = TextRange::new(attribute.attr.start() - TextSize::of('.'), attribute.end());
                self.edits.push(TextEdit { range: name, replacement: format!("),'{}')", attribute.attr) });
            }
            Expr::Call(call) => {
                match &*call.func {
                    Expr::Name(_) => {}
                    Expr::Attribute(method) => self.visit_expr(&method.value),
                    other => self.visit_expr(other),
                }
                self.visit_arguments(&call.arguments);
            }
            _ => walk_expr(self, expr),
        }
    }
}

/// The condition's latest value, or the text of its exception.
#[derive(Debug, Clone, Default)]
struct ConditionReader(Option<Result<bool, String>>);

impl MirrorReader for ConditionReader {
    fn call(&mut self, _name: &str, args: &CallArgs) -> HostResponse {
        let error = |result: ObjectRef<'_>| result.as_str().unwrap_or_default().to_owned();
        self.0 = args.arg(0).map(|result| result.as_bool().ok_or_else(|| error(result)));
        HostResponse::none()
    }
}
