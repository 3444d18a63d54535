//! The names that `from sim import ...` offers, and what each is inside: the tables from which
//! imports are resolved, misspellings corrected, calls checked and reference pages made.

mod director;
mod node;
mod reference;

pub use director::{DIRECTOR, DIRECTOR_PAGE, FAULT_SCHEDULE};
pub use node::{NODE, NODE_PAGE};
pub use reference::reference;

/// A name that a program may import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Export {
    /// As it is imported.
    pub name: &'static str,
    /// What it is called inside.
    pub internal_name: &'static str,
}

/// Something that a program may use, as the reference pages tell it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiEntry {
    /// As it is written: `send`, `net.loss`. Behind a function of the host's that is called
    /// `_sim_net_loss` inside stands the entry `net.loss`.
    pub name: &'static str,
    /// How it is called, brackets included: `(chance, of, everywhere=False)`; empty for what is not
    /// called. Before the brackets stands `await ` when it gives something to await, and `@` when it
    /// stands above a function.
    pub signature: &'static str,
    /// What it does: shapes, units, what it gives back, what it raises.
    pub description: &'static str,
}

/// Entries that belong together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiSection {
    /// Its heading.
    pub title: &'static str,
    /// What is true of all of them; may be empty.
    pub description: &'static str,
    /// In the order of the page.
    pub entries: &'static [ApiEntry],
}

/// A page of reference.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ApiPage {
    /// Its file, in `docs/`.
    pub file: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// What stands above the sections.
    pub description: &'static str,
    /// In their order.
    pub sections: &'static [ApiSection],
    /// A whole program, which the tests run.
    pub example: &'static str,
}

impl ApiPage {
    /// Everything that the page tells of.
    pub fn entries(&self) -> impl Iterator<Item = &'static ApiEntry> {
        self.sections.iter().flat_map(|section| section.entries)
    }

    /// The entry behind a function of the host's.
    pub fn entry_for_host_function(&self, internal_name: &str) -> Option<&'static ApiEntry> {
        let called = internal_name.strip_prefix("_sim_")?.as_bytes();
        self.entries().find(|entry| {
            let name = entry.name.as_bytes();
            let same = |(a, b): (&u8, &u8)| a == b || (*a == b'.' && *b == b'_');
            name.len() == called.len() && name.iter().zip(called).all(same)
        })
    }

    /// The entry of this name.
    pub fn entry(&self, name: &str) -> Option<&'static ApiEntry> {
        self.entries().find(|entry| entry.name == name)
    }
}

impl ApiEntry {
    /// It as a program writes it: `await rpc(dest, body, timeout=1000)`, `@node.on(type)`, `node.id`.
    pub fn usage(&self) -> String {
        let (prefix, brackets) = match self.signature.as_bytes() {
            [b'@', ..] => ("@", &self.signature[1..]),
            [b'a', ..] => ("await ", self.signature.trim_start_matches("await ")),
            _ => ("", self.signature),
        };
        format!("{prefix}{}{brackets}", self.name)
    }

    /// Whether it gives something to await.
    pub fn is_awaitable(&self) -> bool {
        self.signature.starts_with("await ")
    }

    /// The names of its arguments, in their order; `None` when it takes as many as there are.
    pub fn arguments(&self) -> Option<impl Iterator<Item = &'static str>> {
        let parameters = self.signature.split_once('(').map_or("", |(_, rest)| rest.trim_end_matches(')'));
        let name = |part: &'static str| part.split('=').next().unwrap_or_default();
        let parts = parameters.split(", ").filter(|part| !part.is_empty()).map(name);
        (!parameters.contains('*')).then_some(parts)
    }
}

const fn name(name: &'static str, internal_name: &'static str) -> Export {
    Export { name, internal_name }
}

const fn entry(name: &'static str, signature: &'static str, description: &'static str) -> ApiEntry {
    ApiEntry { name, signature, description }
}

/// The inside of an offered name.
pub fn internal_name(table: &'static [Export], name: &str) -> Option<&'static str> {
    table.iter().find(|export| export.name == name).map(|export| export.internal_name)
}

/// The offered name that `wanted` most probably meant.
pub fn nearest(table: &'static [Export], name: &str) -> Option<&'static str> {
    let best = trace::nearest(name, table.iter().map(|export| export.name));
    (trace::distance(best, name) <= 2).then_some(best)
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
    fn an_entry_provides_its_usage_and_parameter_names() {
        let found = |internal_name| NODE_PAGE.entry_for_host_function(internal_name).unwrap();
        assert_eq!(found("_sim_rpc").usage(), "await rpc(dest, body, timeout=1000)");
        assert_eq!(found("_sim_node_on").usage(), "@node.on(type)");
        assert_eq!(found("_sim_node_id").usage(), "node.id");
        let arguments = found("_sim_disk_write").arguments().unwrap().collect::<Vec<_>>();
        assert_eq!(arguments, ["name", "data", "at"]);
        assert!(found("_sim_log").arguments().is_none());
        assert!(NODE_PAGE.entry_for_host_function("_sim_next").is_none());
    }
}
