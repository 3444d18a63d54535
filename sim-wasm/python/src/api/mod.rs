//! Tables of everything that `sim` offers. They are used to resolve imports, correct misspellings, check
//! arguments and generate the reference pages.

pub mod aliases;
#[cfg(test)]
mod completions;
mod director;
mod node;
mod reference;

pub use director::{DIRECTOR, DIRECTOR_PAGE, FAULT_SCHEDULE, FORBIDDEN_IN_SCHEDULE, keyword_for_setting};
pub use node::{INVARIANTS, NODE, NODE_PAGE};
pub use reference::reference;

/// A name that a program may import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Export {
    pub name: &'static str,
    /// The name of its definition in the prelude or the host.
    pub internal_name: &'static str,
}

/// A function, decorator or field on a reference page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiEntry {
    /// The public name, such as `send` or `net.loss`. The host function of `net.loss` is `_sim_net_loss`.
    pub name: &'static str,
    /// The parameter list with its brackets, or empty for a field. The prefix `await ` marks an awaitable
    /// function, and `@` a decorator.
    pub signature: &'static str,
    /// Markdown that covers the arguments, units, result and exceptions.
    pub description: &'static str,
    /// A correct call, which the reference page and argument errors show.
    pub example: Option<&'static str>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiSection {
    pub title: &'static str,
    /// An introduction that applies to all entries. It may be empty.
    pub description: &'static str,
    pub entries: &'static [ApiEntry],
}

/// A generated reference page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiPage {
    /// The file name in `docs/`.
    pub file: &'static str,
    pub title: &'static str,
    /// The introduction above the sections.
    pub description: &'static str,
    pub sections: &'static [ApiSection],
    /// A complete program, which the tests run.
    pub example: &'static str,
}

impl ApiPage {
    pub fn entries(&self) -> impl Iterator<Item = &'static ApiEntry> {
        self.sections.iter().flat_map(|section| section.entries)
    }

    pub fn entry(&self, name: &str) -> Option<&'static ApiEntry> {
        self.entries().find(|entry| entry.name == name)
    }
}

impl ApiEntry {
    /// Formats the entry as code, such as `await rpc(dest, body, timeout=1000)`, `@node.on(type)` or
    /// `node.id`.
    pub fn usage(&self) -> String {
        let (prefix, brackets) = match self.signature.as_bytes() {
            [b'@', ..] => ("@", &self.signature[1..]),
            [b'a', ..] => ("await ", self.signature.trim_start_matches("await ")),
            _ => ("", self.signature),
        };
        format!("{prefix}{}{brackets}", self.name)
    }

    pub fn is_awaitable(&self) -> bool {
        self.signature.starts_with("await ")
    }
}

const fn name(name: &'static str, internal_name: &'static str) -> Export {
    Export { name, internal_name }
}

/// Only native code writes the manual and the stubs, so the worker's download does without their text.
const fn manual_text(text: &'static str) -> &'static str {
    if cfg!(target_arch = "wasm32") { "" } else { text.trim_ascii_end() }
}

const fn entry(name: &'static str, signature: &'static str, description: &'static str) -> ApiEntry {
    ApiEntry { name, signature, description: manual_text(description), example: None }
}

const fn function(
    name: &'static str,
    signature: &'static str,
    description: &'static str,
    example: &'static str,
) -> ApiEntry {
    ApiEntry { name, signature, description: manual_text(description), example: Some(example) }
}

/// Returns `_sim_net_loss` for `net.loss`.
pub fn host_function_name(name: &str) -> String {
    format!("_sim_{}", name.replace('.', "_"))
}

pub fn internal_name(table: &'static [Export], name: &str) -> Option<&'static str> {
    table.iter().find(|export| export.name == name).map(|export| export.internal_name)
}

/// Returns the closest exported name within an edit distance of 2.
pub fn nearest(table: &'static [Export], name: &str) -> Option<&'static str> {
    let best = spelling::nearest(name, table.iter().map(|export| export.name));
    (spelling::distance(best, name) <= 2).then_some(best)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_name_gets_a_suggestion() {
        assert_eq!(nearest(NODE, "repyl"), Some("reply"));
        assert_eq!(nearest(NODE, "Send"), Some("send"));
        assert_eq!(nearest(NODE, "numpy"), None);
    }

    #[test]
    fn usage_puts_await_and_the_decorator_sign_before_the_name() {
        let usage = |name| NODE_PAGE.entry(name).unwrap().usage();
        assert_eq!(usage("rpc"), "await rpc(dest, body, timeout=1000)");
        assert_eq!(usage("node.on"), "@node.on(type)");
        assert_eq!(usage("node.id"), "node.id");
    }
}
