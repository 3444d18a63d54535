//! The interpreter reads only its own dicts as mappings, and writes only its own values as JSON. Where a program has
//! subclasses of these, such arguments are converted first.

use super::Polyfiller;
use super::object_features::{ObjectFeature, last_name};
use ruff_python_ast::Expr;

impl Polyfiller<'_> {
    pub(super) fn convert_containers(&mut self, expr: &Expr) {
        let mut mappings: Vec<&Expr> = Vec::new();
        match expr {
            _ if !self.has(ObjectFeature::Containers) => {}
            Expr::Dict(dict) => {
                mappings.extend(dict.iter().filter(|item| item.key.is_none()).map(|item| &item.value))
            }
            Expr::Call(call) => {
                let unpacked = call.arguments.keywords.iter().filter(|keyword| keyword.arg.is_none());
                mappings.extend(unpacked.map(|keyword| &keyword.value));
                let is_plain =
                    |argument: &&Expr| !argument.is_starred_expr() && !argument.is_generator_expr();
                let last = call.arguments.args.last().filter(is_plain);
                match (last_name(&call.func), last) {
                    (Some("dict" | "defaultdict" | "Counter" | "update"), _) => mappings.extend(last),
                    (Some("dumps" | "join"), Some(value)) => self.edits.wrap(value, "containers.deep_data"),
                    _ => {}
                }
            }
            _ => {}
        }
        for mapping in mappings {
            self.edits.wrap(mapping, "containers.mapping");
        }
    }
}
