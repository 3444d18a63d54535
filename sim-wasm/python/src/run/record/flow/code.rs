//! Describes the statements and the probes of an instrumented program.

use super::heap::EntryKey;
use ruff_text_size::{TextRange, TextSize};
use std::collections::{BTreeMap, BTreeSet};
use worker_api::debug::CodeLine;

index_type!(SiteId, FlowSite);
index_type!(ProbeId, FlowProbe);

#[derive(Debug, Default)]
pub struct FlowCode {
    pub sites: Vec<FlowSite>,
    /// An expression comes right after its last operand.
    pub probes: Vec<FlowProbe>,
    /// The program's classes, each with its annotated fields.
    pub classes: BTreeMap<String, Vec<String>>,
    /// The names of all fields, because the interpreter can't list those of an object.
    pub fields: BTreeSet<String>,
}

/// A statement, or the header of a block.
#[derive(Debug)]
pub struct FlowSite {
    pub place: CodeLine,
    pub last_line: u32,
    pub code: String,
    pub start: TextSize,
    /// The header of the enclosing function. A header refers to itself.
    pub function: Option<SiteId>,
    pub kind: FlowSiteKind,
    /// The statement has ended when this probe has a value.
    pub last_probe: ProbeId,
    /// Whether the debugger has steps for this statement.
    pub has_steps: bool,
}

#[derive(Debug)]
pub enum FlowSiteKind {
    Plain,
    Function {
        name: String,
        is_async: bool,
        is_generator: bool,
    },
    /// A lambda within another site.
    Callback {
        definition: SiteId,
    },
    Condition {
        if_true: TextRange,
        if_false: TextRange,
        is_loop: bool,
        is_constant: bool,
    },
    /// Evaluates the iterable of a `for` or the subject of a `match`, which decides what runs in the body.
    Choice {
        body: TextRange,
    },
    Iteration {
        choice: SiteId,
        body: TextRange,
    },
    With,
    Jump {
        skipped: TextRange,
        has_result: bool,
    },
}

#[derive(Debug)]
pub struct FlowProbe {
    pub site: SiteId,
    pub kind: FlowProbeKind,
}

#[derive(Debug)]
pub enum FlowProbeKind {
    /// The statement begins.
    Begin,
    Variable(ScopedName),
    /// The object that holds the top-level variables of a learner's module.
    Namespace,
    Entry(EntryAccess),
    /// A test with `in` or `not in`.
    Membership(EntryAccess, &'static str),
    Slice(ProbeId),
    Call(Box<ProbedCall>),
    Await(Option<ProbeId>),
    /// A generator is about to yield the value of this operand.
    Yielded(Option<ProbeId>),
    /// A dict, list or tuple that is written out. An item without a key is unpacked with `**`.
    Literal(Vec<(Option<ProbedKey>, Option<ProbeId>)>),
    /// A variable has got the probe's value.
    Bind(ScopedName, AssignedValue),
    /// An entry of the probe's value has been assigned. A slice has no key.
    Store {
        owner: ProbeId,
        key: Option<ProbedKey>,
        value: AssignedValue,
    },
    Other,
}

#[derive(Debug, Clone)]
pub struct ScopedName {
    pub name: String,
    /// The number of functions between the use and the variable, or `None` for a top-level variable.
    pub distance: Option<usize>,
}

#[derive(Debug, Clone)]
pub struct EntryAccess {
    pub owner: ProbeId,
    pub key: ProbedKey,
}

#[derive(Debug, Clone)]
pub enum ProbedKey {
    Field(String),
    Constant(EntryKey),
    Computed(ProbeId),
}

#[derive(Debug, Clone)]
pub enum AssignedValue {
    /// The part of an expression that these indices unpack.
    Part(ProbeId, Vec<EntryKey>),
    /// An item of this iterable, or the part of an item that these indices unpack.
    Item(ProbeId, Vec<EntryKey>),
    /// An operator such as `+=` with this operand.
    Update(Option<ProbeId>),
    Parameter {
        position: usize,
    },
    Other,
}

/// A constant argument has no probe.
#[derive(Debug, Default)]
pub struct ProbedCall {
    pub name: String,
    pub receiver: Option<ProbeId>,
    /// The arguments before the first `*`.
    pub arguments: Vec<Option<ProbeId>>,
    /// An argument without a name is unpacked with `**`.
    pub keywords: Vec<(Option<EntryKey>, Option<ProbeId>)>,
    /// The entry that a method such as `get` reads.
    pub access: Option<EntryAccess>,
    /// The container that a function such as `append` changes.
    pub changed: Option<ProbeId>,
}

impl FlowSite {
    pub fn function_name(&self) -> Option<&str> {
        if let FlowSiteKind::Function { name, .. } = &self.kind { Some(name) } else { None }
    }
}

impl FlowProbeKind {
    pub fn access(&self) -> Option<&EntryAccess> {
        match self {
            Self::Entry(access) | Self::Membership(access, _) => Some(access),
            _ => self.call()?.access.as_ref(),
        }
    }

    pub fn call(&self) -> Option<&ProbedCall> {
        if let Self::Call(call) = self { Some(call) } else { None }
    }
}

impl ProbedCall {
    pub fn is_one_of(&self, names: &str) -> bool {
        crate::syntax::scan::has_word(names, &self.name)
    }

    /// Returns `x` for both `copy(x)` and `x.copy()`.
    pub fn operand(&self) -> Option<ProbeId> {
        self.arguments.first().copied().unwrap_or(self.receiver)
    }
}
