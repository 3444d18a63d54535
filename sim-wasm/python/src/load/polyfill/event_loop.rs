//! Decides whether a node's program gets the event loop in `library/scheduler.py`, and connects the two.
//!
//! A program that uses only `gather` and `sleep` keeps the interpreter's own, which are faster. So do scenarios.

use super::files::{PREFIX, PolyfillFile};
use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Alias, Expr, Stmt};
use trace::Origin;

pub(super) const TASKS: &str = "stdlib_asyncio_tasks";

/// This statement follows the last file of a program that has the event loop.
pub const RUN_FOREVER: &str = "\n_sim_py_scheduler.run_forever()\n";

/// These names of `asyncio` work without the event loop.
const PLAIN_NAMES: [&str; 3] = ["gather", "sleep", "TimeoutError"];

impl PolyfillFile {
    pub(super) fn needs_event_loop(self) -> bool {
        self.defines_stdin() || (self.module() == Some("asyncio") && self.path() != "stdlib/asyncio/aliases")
    }

    pub(super) fn defines_stdin(self) -> bool {
        self.path() == "stdlib/sys/stdin"
    }

    pub(super) fn defines_tasks(self) -> bool {
        self.path() == "stdlib/asyncio/tasks"
    }
}

/// Returns the statements that connect the prelude to the event loop.
pub fn event_loop_setup() -> String {
    format!(
        "_sim_awaitable = {PREFIX}{TASKS}._awaitable\n\
         {PREFIX}scheduler.state.serve = lambda: _sim_main({PREFIX}{TASKS}._worker)\n"
    )
}

pub(super) fn needs_event_loop(text: &str) -> bool {
    let uses = EventLoopUses::find(text, &["asyncio", "maelstrom", "stdin"]);
    uses.has_tasks || uses.is_for_maelstrom
}

/// Returns whether a source receives its messages through Maelstrom's library or from `sys.stdin`.
pub fn is_for_maelstrom(text: &str) -> bool {
    EventLoopUses::find(text, &["maelstrom", "stdin"]).is_for_maelstrom
}

pub(super) fn is_stdin(expr: &Expr) -> bool {
    match expr {
        Expr::Name(name) => name.id == "stdin",
        Expr::Attribute(attribute) => {
            attribute.attr.as_str() == "stdin"
                && attribute.value.as_name_expr().is_some_and(|name| name.id == "sys")
        }
        _ => false,
    }
}

#[derive(Default)]
struct EventLoopUses {
    /// The local names of the module `asyncio`, and of its `gather`.
    modules: Vec<String>,
    gathers: Vec<String>,
    has_tasks: bool,
    is_for_maelstrom: bool,
}

impl EventLoopUses {
    /// Parses the text only if it contains one of the words.
    fn find(text: &str, words: &[&str]) -> Self {
        let mut uses = Self { modules: vec!["asyncio".to_owned()], ..Self::default() };
        if words.iter().any(|word| text.contains(word))
            && let Ok(module) = SourceText::new(text, Origin::Program).parse()
        {
            // The second pass finds the uses that come before their import.
            uses.visit_body(&module.body);
            uses.visit_body(&module.body);
        }
        uses
    }

    fn import(&mut self, module: &str, alias: &Alias) {
        let local_name = super::modules::local_name(alias).to_owned();
        match (module, alias.name.as_str()) {
            ("", "asyncio") => self.modules.push(local_name),
            ("asyncio", "gather") => self.gathers.push(local_name),
            ("asyncio", name) => self.has_tasks |= !PLAIN_NAMES.contains(&name),
            ("", inner) | (inner, _) if inner.starts_with("asyncio.") => self.has_tasks = true,
            ("", "maelstrom") | ("maelstrom", _) | ("sys", "stdin") => self.is_for_maelstrom = true,
            _ => {}
        }
    }

    fn name_in_asyncio<'e>(&self, expr: &'e Expr) -> Option<&'e str> {
        let attribute = expr.as_attribute_expr()?;
        let module = attribute.value.as_name_expr()?;
        self.modules.iter().any(|name| module.id == *name).then_some(attribute.attr.as_str())
    }
}

impl<'a> Visitor<'a> for EventLoopUses {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::Import(import) => import.names.iter().for_each(|alias| self.import("", alias)),
            Stmt::ImportFrom(import) => {
                let module = import.module.as_deref().unwrap_or(".");
                import.names.iter().for_each(|alias| self.import(module, alias));
            }
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        self.is_for_maelstrom |= expr.is_attribute_expr() && is_stdin(expr);
        self.has_tasks |= self.name_in_asyncio(expr).is_some_and(|name| !PLAIN_NAMES.contains(&name));
        if let Expr::Call(call) = expr {
            let is_gather = match &*call.func {
                Expr::Name(called) => self.gathers.iter().any(|name| called.id == *name),
                other => self.name_in_asyncio(other) == Some("gather"),
            };
            self.has_tasks |= is_gather && !call.arguments.keywords.is_empty();
        }
        walk_expr(self, expr);
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gather_and_sleep_alone_need_no_event_loop() {
        assert!(!needs_event_loop("import asyncio\nx: asyncio.Task = asyncio.gather(asyncio.sleep(1))"));
        assert!(!needs_event_loop("from asyncio import gather, TimeoutError\n# asyncio.Lock, maelstrom"));
        assert!(needs_event_loop("def f(): aio.Lock()\nimport asyncio as aio"));
        assert!(needs_event_loop("from asyncio import gather as both\nboth(return_exceptions=True)"));
        assert!(needs_event_loop("from maelstrom import Node"));
    }
}
