//! Evaluates a Python expression on copies of the nodes' variables. It has an interpreter of its own, so it can't
//! change a node.

use super::show::{fields, show};
use crate::interpreter::{Host, HostResponse, Interpreter, TimeLimit};
use crate::rewrite::{TextEdit, apply, insert};
use crate::source::SourceText;
use crate::values::{to_python, unwrapped};
use crate::variables::PythonVariables;
use engine::World;
use monty_types::unstable::{MontyNode, node};
use monty_types::{CallArgs, MontyException, MontyObject, ObjectRef};
use protocol::debug::CONDITION_CHARS_MAX;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::visitor::{Visitor, walk_expr};
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::{Ranged, TextRange};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Origin, ProcessId, Value};

/// A node's variables are cut off after this many values, because a small object with shared parts can be huge as a copy.
const VALUES_MAX: usize = 200_000;
const HOST_CALLS_MAX: u32 = 10_000;
const KEY_CHARS: usize = 200;

#[derive(Debug)]
pub struct NodeCondition {
    interpreter: Interpreter,
    host: ConditionHost,
    /// Only variables whose names occur in the condition are copied.
    words: BTreeSet<String>,
    latest: BTreeMap<ProcessId, MontyObject>,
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
            "{}\ndef _sim_condition():\n    return ({}\n)\nawait _sim_watch()\n",
            include_str!("condition.py"),
            apply(text, reader.edits)
        );
        let (mut interpreter, mut host) =
            (Interpreter::new(0, TimeLimit::LEARNER_CODE), ConditionHost::default());
        interpreter.feed(&source, &mut host).map_err(message_of)?;
        let words =
            text.split(|next: char| !next.is_alphanumeric() && next != '_').map(str::to_owned).collect();
        Ok(Self { interpreter, host, words, latest: BTreeMap::new() })
    }

    /// Reads a node again and evaluates the condition for it. Returns `None` if the node hasn't changed.
    pub fn update(&mut self, world: &mut World, process: ProcessId) -> Option<Result<bool, ConditionError>> {
        let variables = self.read(world, process).unwrap_or_else(MontyObject::none);
        if self.latest.get(&process) == Some(&variables) {
            return None;
        }
        self.latest.insert(process, variables.clone());
        let name = MontyObject::string(world.directory().name(process));
        let (call, update) =
            (self.host.waiting.take()?, HostResponse::Value(MontyObject::tuple([name, variables])));
        self.host.calls = 0;
        match self.interpreter.resolve(call, update, &mut self.host) {
            Ok(()) => self.host.result.take().map(|result| result.map_err(ConditionError::Raised)),
            Err(exception) => Some(Err(ConditionError::Fatal(message_of(exception)))),
        }
    }

    /// A module has no variables, so the fields of its view take their place.
    fn read(&self, world: &mut World, process: ProcessId) -> Option<MontyObject> {
        let native = world.inspect(process, |program, context| program.native_variables(context))?;
        let Some(variables) = native.and_then(|native| native.downcast::<PythonVariables>().ok()) else {
            let Some(Value::Map(mut view)) = world.view(process) else { return Some(MontyObject::dict([])) };
            view.retain(|(name, _)| self.words.contains(name));
            return Some(to_python(&Value::Map(view)));
        };
        let mut budget = VALUES_MAX;
        // The variables of a learner's module have names such as `ring.nodes`, and are known here as `nodes`.
        let named = variables.iter().filter_map(|(name, value)| Some((name.rsplit('.').next()?, value)));
        let used = named.filter(|(name, _)| self.words.contains(*name));
        Some(MontyObject::dict(
            used.map(|(name, value)| (MontyObject::string(name), copy(value, 0, &mut budget))),
        ))
    }
}

fn message_of(exception: MontyException) -> String {
    match crate::explain::limit_explanation(&exception, "the condition") {
        Some((message, _)) => message,
        None => exception.message().unwrap_or_default().to_owned(),
    }
}

/// Copies a value for another interpreter. An instance becomes a dict of its fields, and a value without a copy `...`.
fn copy(object: ObjectRef<'_>, depth: usize, budget: &mut usize) -> MontyObject {
    *budget = budget.saturating_sub(1);
    if depth > Value::DEPTH_MAX || *budget == 0 {
        return MontyObject::ellipsis();
    }
    let object = unwrapped(object);
    let (items, mut inner) =
        (object.items().unwrap_or_default().into_iter(), |item| copy(item, depth + 1, budget));
    match node(object) {
        MontyNode::List(_) => MontyObject::list(items.map(inner)),
        MontyNode::Tuple(_) => MontyObject::tuple(items.map(inner)),
        MontyNode::Set(_) | MontyNode::FrozenSet(_) => MontyObject::set(items.map(key)),
        MontyNode::Dict(_) => {
            let pairs = object.pairs().unwrap_or_default().into_iter();
            MontyObject::dict(pairs.map(|(name, value)| (key(name), inner(value))))
        }
        MontyNode::ClassInstance { .. } => {
            // An enum member keeps its name in `_name_`.
            let fields = fields(object).unwrap_or_default().into_iter();
            let name = |name: &str| {
                MontyObject::string(if name.ends_with('_') { name.trim_matches('_') } else { name })
            };
            MontyObject::dict(fields.map(|(field, value)| (name(field), inner(value))))
        }
        MontyNode::NamedTuple { field_names, .. } => {
            MontyObject::dict(field_names.iter().map(MontyObject::string).zip(items.map(inner)))
        }
        _ if is_scalar(object) => object.to_owned(),
        _ => MontyObject::ellipsis(),
    }
}

fn is_scalar(object: ObjectRef<'_>) -> bool {
    matches!(object.type_name(), "NoneType" | "bool" | "int" | "float" | "str" | "bytes")
}

/// A key must be hashable, so an instance becomes its text.
fn key(object: ObjectRef<'_>) -> MontyObject {
    let is_plain_tuple = || {
        object.type_name() == "tuple" && object.items().is_some_and(|items| items.into_iter().all(is_scalar))
    };
    if is_scalar(object) || is_plain_tuple() {
        object.to_owned()
    } else {
        MontyObject::string(show(object, KEY_CHARS))
    }
}

/// Returns the names of comprehensions and lambdas.
fn bound_names(expression: &Expr) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    any_over_expr(expression, |expr| {
        match expr {
            Expr::Name(name) if name.ctx.is_store() => _ = names.insert(name.id.to_string()),
            Expr::Lambda(lambda) => {
                names.extend(
                    lambda.parameters.iter().flat_map(|all| all.iter()).map(|one| one.name().to_string()),
                );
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
                self.edits.push((name.range, format!("_sim_name('{}')", name.id)));
            }
            Expr::Attribute(attribute) => {
                insert(&mut self.edits, attribute.start(), "_sim_field((".to_owned());
                self.visit_expr(&attribute.value);
                // The dot is the last one before the name. Brackets may stand between the owner and the dot.
                let name = TextRange::new(
                    attribute.attr.start() - ruff_text_size::TextSize::new(1),
                    attribute.end(),
                );
                self.edits.push((name, format!("),'{}')", attribute.attr)));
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

#[derive(Debug, Default)]
struct ConditionHost {
    waiting: Option<u32>,
    result: Option<Result<bool, String>>,
    calls: u32,
}

impl Host for ConditionHost {
    fn call(&mut self, id: u32, name: &str, args: &CallArgs) -> HostResponse {
        if name == "_sim_next" {
            self.waiting = Some(id);
            return HostResponse::Pending;
        }
        let error = |result: ObjectRef<'_>| result.as_str().unwrap_or_default().to_owned();
        self.result = args.arg(0).map(|result| result.as_bool().ok_or_else(|| error(result)));
        HostResponse::none()
    }

    fn wall_clock(&self) -> u64 {
        0
    }

    fn monotonic_clock(&self) -> u64 {
        0
    }

    fn print(&mut self, _line: String) {}

    fn admit_call(&mut self) -> bool {
        self.calls += 1;
        self.calls <= HOST_CALLS_MAX
    }
}
