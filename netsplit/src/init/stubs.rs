//! Type stubs, from which an editor completes names and shows their documentation. They are generated from the
//! same tables as the reference pages.

use python::{ApiEntry, ApiPage, DIRECTOR_PAGE, FAULT_SCHEDULE, NODE, NODE_PAGE};
use std::collections::BTreeSet;
use worker_api::{GivenFile, Submission};

const HEADER: &str = "\"\"\"The functions of the simulator. Only your editor reads this file.\"\"\"
from typing import Any, Callable, TypeVar

_Handler = TypeVar(\"_Handler\", bound=Callable[..., Any])
";

/// Each function that returns an object, with the name that the object has in the reference.
const CONSTRUCTORS: [(&str, &str); 2] = [("connect", "conn"), ("mailbox", "mailbox")];

/// Returns the text of `sim.pyi`.
pub fn sim_module(submission: Submission) -> String {
    let (exports, page) = match submission {
        Submission::Node => (NODE, &NODE_PAGE),
        Submission::FaultSchedule => (FAULT_SCHEDULE, &DIRECTOR_PAGE),
    };
    let owners = exports.iter().map(|export| constructed_by(export.name).unwrap_or(export.name));
    let classes = owners.collect::<BTreeSet<_>>().into_iter().filter_map(|owner| class(page, owner));
    let definitions = exports.iter().map(|export| match page.entry(export.name) {
        Some(entry) => definition(entry, export.name, false),
        None => format!("{}: {}\n", export.name, class_name(export.name)),
    });
    [HEADER.to_owned()].into_iter().chain(classes).chain(definitions).collect::<Vec<_>>().join("\n")
}

/// Returns the text of `__builtins__.pyi`. Pyright and Pylance make its names known in every file, just as the
/// given files and the program share one namespace.
pub fn given_names(given: &[GivenFile]) -> String {
    let import = |file: &GivenFile| format!("from given.{} import *\n", file.name.trim_end_matches(".py"));
    let imports: String = given.iter().map(import).collect();
    format!("\"\"\"Tells your editor that the names of the given code need no import.\"\"\"\n{imports}")
}

fn constructed_by(function: &str) -> Option<&'static str> {
    CONSTRUCTORS.iter().find(|(name, _)| *name == function).map(|(_, owner)| *owner)
}

fn class_name(owner: &str) -> String {
    format!("_{}{}", owner[..1].to_uppercase(), &owner[1..])
}

fn class(page: &ApiPage, owner: &str) -> Option<String> {
    let member =
        |entry: &ApiEntry| Some(definition(entry, entry.name.strip_prefix(owner)?.strip_prefix('.')?, true));
    let members: String = page.entries().filter_map(member).collect();
    (!members.is_empty()).then(|| format!("class {}:\n{}", class_name(owner), indent(&members)))
}

fn definition(entry: &ApiEntry, name: &str, is_method: bool) -> String {
    let docstring = format!("\"\"\"{}\n\"\"\"\n", entry.description.replace('\\', "\\\\"));
    let parameters = entry.signature.split_once('(').and_then(|(_, rest)| rest.strip_suffix(')'));
    let (parameters, result) = match (entry.signature.starts_with('@'), parameters) {
        (false, None) => return format!("{name}: Any\n{docstring}"),
        (true, None) => ("handler: _Handler", "_Handler".to_owned()),
        (true, Some(parameters)) => (parameters, "Callable[[_Handler], _Handler]".to_owned()),
        (false, Some(parameters)) => {
            (parameters, constructed_by(entry.name).map_or("Any".to_owned(), class_name))
        }
    };
    let receiver = is_method.then(|| "self".to_owned());
    let parameters = parameters.split(", ").filter(|parameter| !parameter.is_empty());
    // Without an annotation, an editor would demand the type of the default value.
    let parameters = parameters.map(|parameter| match parameter.split_once('=') {
        Some((name, default)) => format!("{name}: Any = {default}"),
        None => parameter.to_owned(),
    });
    let parameters = receiver.into_iter().chain(parameters).collect::<Vec<_>>().join(", ");
    let prefix = if entry.is_awaitable() { "async " } else { "" };
    format!("{prefix}def {name}({parameters}) -> {result}:\n{}", indent(&docstring))
}

fn indent(text: &str) -> String {
    text.lines().map(|line| format!("    {line}").trim_end().to_owned() + "\n").collect()
}
