//! Rewrites `async with`, `async for` and a loop over `sys.stdin`, and lets `await` accept the tasks and futures of
//! `stdlib/asyncio`. The interpreter can wait inside `__enter__` and `__exit__`, but not inside `__next__`.
//!
//! ```text
//! async with lock:        with Manager(lock):
//! async for x in items:   for steps in Steps():
//!                             for x in await steps.take(steps.is_started or (items)): break
//!                             else: continue
//! await task              await awaitable(task)
//! ```

use super::Polyfiller;
use super::event_loop::{TASKS, is_stdin};
use super::files::PolyfillFile;
use crate::syntax::scan::{line_before, line_breaks};
use ruff_python_ast::{Comprehension, Expr, Stmt, StmtFor};
use ruff_text_size::{Ranged, TextRange, TextSize};

const STEPS: &str = "for _sim_steps in _sim_py_stdlib_builtins_async_for._Steps()";

impl Polyfiller<'_> {
    pub(super) fn redirect_async_statement(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::With(block) if block.is_async => {
                self.replace_async_keywords(block.start(), "with", "with");
                for item in &block.items {
                    self.edits.wrap(&item.context_expr, "stdlib_builtins_async_with._Manager");
                }
            }
            Stmt::For(block) if block.is_async => {
                let indentation = self.end_inner_loop(block);
                self.replace_async_keywords(block.start(), "for", &format!("{STEPS}:\r{indentation}for"));
                self.take_one_item(&block.iter);
            }
            Stmt::For(block) if self.has_tasks() && is_stdin(&block.iter) => {
                let indentation = self.end_inner_loop(block);
                self.edits.prepend(block.start(), &format!("while True:\r{indentation}"));
                self.edits.surround(&*block.iter, "[", ".readline()]");
            }
            Stmt::Expr(statement)
                if self.has_tasks() && self.facts.file.is_none() && self.source.file.is_none() =>
            {
                if let Expr::Call(call) = &*statement.value {
                    let line = self.source.position(stmt.start().to_usize()).line;
                    let name = waiting_method(&call.func).unwrap_or_default();
                    self.edits.wrap_with(call, &format!("{TASKS}._discard"), &format!("'{name}',{line}"));
                }
            }
            _ => {}
        }
    }

    pub(super) fn redirect_await(&mut self, expr: &Expr) {
        if let Expr::Await(wait) = expr
            && self.has_tasks()
        {
            self.edits.wrap(&*wait.value, &format!("{TASKS}._awaitable"));
        }
    }

    pub(super) fn redirect_async_clause(&mut self, clause: &Comprehension) {
        if clause.is_async {
            self.replace_async_keywords(clause.start(), "for", &format!("{STEPS} for"));
            self.take_one_item(&clause.iter);
        }
    }

    fn has_tasks(&self) -> bool {
        self.facts.features.has_event_loop && !self.facts.file.is_some_and(PolyfillFile::defines_tasks)
    }

    /// Makes a `for` header a loop that only assigns its target, and returns the indentation of the body after it.
    fn end_inner_loop(&mut self, block: &StmtFor) -> String {
        let text = self.source.text;
        let colon = TextRange::at(self.edits.token_after(&*block.iter), TextSize::of(':'));
        let body = block.body.first().map_or(colon.end(), Ranged::start);
        let gap = &text[TextRange::new(colon.end(), body)];
        let is_inline = gap.trim_start_matches([' ', '\t']).starts_with('\\') || !gap.contains(['\n', '\r']);
        let indentation = if is_inline {
            format!("{} ", line_before(text, block.start()))
        } else {
            line_before(text, body).to_owned()
        };
        let end = format!(":break\r{indentation}else:continue");
        if is_inline {
            let lines = line_breaks(gap);
            self.edits.replace(colon.cover_offset(body), &format!("{end}{lines}\r{indentation}"));
        } else {
            self.edits.replace(colon, &end);
        }
        indentation
    }

    /// Replaces `async`, and removes the keyword after it.
    fn replace_async_keywords(&mut self, start: TextSize, keyword: &str, replacement: &str) {
        let first = TextRange::at(start, TextSize::of("async"));
        self.edits.replace(first, replacement);
        self.edits.replace(TextRange::at(self.edits.token_after(&first), TextSize::of(keyword)), "");
    }

    fn take_one_item(&mut self, iterable: &Expr) {
        self.edits.surround(iterable, "await _sim_steps.take(_sim_steps.is_started or (", "))");
    }
}

/// Returns the name of a method of the library that does nothing without `await`. It only selects a note.
fn waiting_method(function: &Expr) -> Option<&str> {
    const METHODS: [&str; 9] = ["_send", "acquire", "join", "log", "put", "rpc", "sleep", "wait", "wait_for"];
    Some(function.as_attribute_expr()?.attr.as_str()).filter(|name| METHODS.contains(name))
}
