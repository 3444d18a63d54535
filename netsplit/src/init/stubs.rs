//! Type stubs, from which an editor completes names and shows their documentation.
//!
//! The documentation comes from the same tables as the reference pages. The types of a node's calls come from the package
//! `sim` for CPython, where each signature has one line. The calls of a fault schedule have no types.

use publish::folder::SIM_MODULES;
use python::{ApiEntry, ApiPage, DIRECTOR_PAGE, FAULT_SCHEDULE, INVARIANTS, NODE, NODE_PAGE};
use std::collections::BTreeSet;
use trace::capitalize;
use worker_api::Submission;

const HEADER: &str = "\"\"\"The functions of the simulator. Only your editor reads this file.\"\"\"\n";

/// Returns the text of `sim.pyi`.
pub fn sim_module(submission: Submission) -> String {
    let (exports, page, declare): (_, _, fn(&ApiEntry) -> String) = match submission {
        Submission::Node => (NODE, &NODE_PAGE, |entry| typed_declaration(entry.name)),
        Submission::FaultSchedule => (FAULT_SCHEDULE, &DIRECTOR_PAGE, untyped_declaration),
    };
    let (_, aliases) = source_of("aliases").split_once('\n').expect("the module begins with a docstring");
    let mut parts = vec![format!("{HEADER}import builtins\nfrom typing import NoReturn\n{aliases}")];
    let owners = exports.iter().map(|export| if export.name == "connect" { "conn" } else { export.name });
    parts.extend(owners.collect::<BTreeSet<_>>().into_iter().filter_map(|owner| class(page, owner, declare)));
    parts.extend(exports.iter().map(|export| match page.entry(export.name) {
        Some(entry) => documented(&declare(entry), entry),
        None => format!("{}: {}\n", export.name, capitalize(export.name)),
    }));
    if submission == Submission::Node {
        parts.extend(INVARIANTS.iter().map(|export| typed_declaration(export.name) + " ...\n"));
    }
    parts.join("\n")
}

fn source_of(module: &str) -> &'static str {
    SIM_MODULES.iter().find(|(name, _)| *name == module).expect("the package has this module").1
}

fn class(page: &ApiPage, owner: &str, declare: fn(&ApiEntry) -> String) -> Option<String> {
    let entries = page.entries().filter(|entry| owner_of(entry.name) == owner);
    let members: String = entries.map(|entry| documented(&as_method(declare(entry)), entry)).collect();
    (!members.is_empty()).then(|| format!("class {}:\n{}", capitalize(owner), indent(&members)))
}

/// Returns `disk` for `disk.sync`. A function has an empty owner.
fn owner_of(name: &str) -> &str {
    name.split_once('.').map_or("", |(owner, _)| owner)
}

/// Returns `sync` for `disk.sync`.
fn own_name(name: &str) -> &str {
    name.split_once('.').map_or(name, |(_, own)| own)
}

fn as_method(declaration: String) -> String {
    if declaration.contains("(self") { declaration } else { declaration.replacen('(', "(self, ", 1) }
}

fn typed_declaration(full_name: &str) -> String {
    let owner = owner_of(full_name);
    let name = own_name(full_name);
    let (modules, margin): (&[&str], _) = match owner {
        "" => (&["messages", "process", "encoding", "simulated"], ""),
        "node" => (&["messages"], "    "),
        "mailbox" => (&["process"], "    "),
        "conn" => (&["simulated"], "    "),
        _ => (&[owner], ""),
    };
    let starts = [format!("def {name}("), format!("async def {name}("), format!("{name}: ")];
    let mut lines = modules
        .iter()
        .flat_map(|module| source_of(module).lines())
        .filter_map(|line| line.strip_prefix(margin));
    let line = lines.find(|line| starts.iter().any(|start| line.starts_with(start)));
    line.unwrap_or_else(|| panic!("the package sim lacks {full_name}")).trim_end_matches(" ...").to_owned()
}

fn untyped_declaration(entry: &ApiEntry) -> String {
    let name = own_name(entry.name);
    let Some(parameters) = entry.signature.split_once('(').and_then(|(_, rest)| rest.strip_suffix(')'))
    else {
        return format!("{name}: Any");
    };
    // Without an annotation, an editor would demand the type of the default value.
    let parameters = parameters.replace('=', ": Any = ");
    let prefix = if entry.is_awaitable() { "async " } else { "" };
    format!("{prefix}def {name}({parameters}) -> Any:")
}

fn documented(declaration: &str, entry: &ApiEntry) -> String {
    let docstring = format!("\"\"\"{}\n\"\"\"\n", entry.description.replace('\\', "\\\\"));
    let is_function = declaration.ends_with(':');
    format!("{declaration}\n{}", if is_function { indent(&docstring) } else { docstring })
}

fn indent(text: &str) -> String {
    text.lines().map(|line| format!("    {line}").trim_end().to_owned() + "\n").collect()
}
