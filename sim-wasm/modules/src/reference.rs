//! Writes `docs/modules.md`, the reference of all modules, from their table. A test fails when the page is out of date.

use crate::{FAMILIES, Module, ModuleFamily, ModuleRole};
use settings::options_table;
use std::fmt::Write as _;

const INTRODUCTION: &str = "\
# Modules

Modules are prebuilt programs, written in Rust. There are two kinds:

- A **node** module runs on nodes of the cluster: `cluster(nodes=3, program=\"echo\")`, \
`cluster(nodes=3, programs={\"n3\": \"echo\"})` or `join(program=\"echo\")`.
- A **service** module runs beside the cluster: `service(\"lin-kv\")`. Its options are arguments of this call.

If a task lists a node module in `modules`, learners can run it instead of their own program, on all nodes or on every \
second node.

`echo {echo}` stands for a message of type `echo` with a field `echo`. `→` leads from a request to its response.
";

/// Returns the content of `docs/modules.md`.
#[must_use]
pub fn reference() -> String {
    let mut text = INTRODUCTION.to_owned();
    for ModuleFamily { heading: family, modules } in FAMILIES {
        // Writing to a String cannot fail.
        let _ = write!(text, "\n## {family}\n");
        modules.iter().for_each(|module| describe(module, &mut text));
    }
    text
}

fn describe(module: &Module, text: &mut String) {
    let role = match module.role {
        ModuleRole::Node => "Node.",
        ModuleRole::Service => "Service.",
    };
    let _ = write!(text, "\n### `{}`\n\n{role} {}\n", module.name, module.description);
    text.push_str(&options_table(module.settings, str::to_owned));
}
