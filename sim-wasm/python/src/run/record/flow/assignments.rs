//! Makes assignments report the variables, entries and fields that they have set.

use super::code::{AssignedValue, FlowProbeKind, ProbeId, ProbedKey};
use super::heap::index_key;
use super::statements::FlowProber;
use ruff_python_ast::{self as ast, Expr};

impl FlowProber<'_> {
    pub fn assigned_value(&mut self, value: &Expr) -> AssignedValue {
        self.probe(value).map_or(AssignedValue::Other, |probe| AssignedValue::Part(probe, Vec::new()))
    }

    pub fn assigned_item(&mut self, items: &Expr) -> AssignedValue {
        self.probe(items).map_or(AssignedValue::Other, |probe| AssignedValue::Item(probe, Vec::new()))
    }

    pub fn assignment(&mut self, targets: &[Expr], value: &Expr) -> Vec<String> {
        let value = self.assigned_value(value);
        targets.iter().flat_map(|target| self.assign(target, value.clone())).collect()
    }

    /// Returns the calls that report an assignment after it has happened.
    pub fn assign(&mut self, target: &Expr, value: AssignedValue) -> Vec<String> {
        match target {
            Expr::Name(name) => Vec::from_iter(self.bind(&name.id, value)),
            Expr::Starred(rest) => self.assign(&rest.value, value),
            Expr::Tuple(ast::ExprTuple { elts, .. }) | Expr::List(ast::ExprList { elts, .. }) => {
                self.unpack(elts, &value)
            }
            Expr::Attribute(field) => {
                self.code.fields.insert(field.attr.to_string());
                let owner = self.hold(&field.value);
                vec![self.store(owner, Some(ProbedKey::Field(field.attr.to_string())), value)]
            }
            Expr::Subscript(item) => {
                let owner = self.hold(&item.value);
                let key = self.hold_key(&item.slice);
                vec![self.store(owner, key, value)]
            }
            _ => Vec::new(),
        }
    }

    fn unpack(&mut self, targets: &[Expr], value: &AssignedValue) -> Vec<String> {
        let mut calls = Vec::new();
        for (index, target) in targets.iter().enumerate() {
            let mut part = value.clone();
            if targets[..=index].iter().any(Expr::is_starred_expr) {
                part = AssignedValue::Other;
            } else if let AssignedValue::Part(_, path) | AssignedValue::Item(_, path) = &mut part {
                path.push(index_key(index));
            }
            calls.extend(self.assign(target, part));
        }
        calls
    }

    pub fn bind(&mut self, name: &str, value: AssignedValue) -> Option<String> {
        if name.starts_with("_sim_") {
            return None;
        }
        let function = if matches!(value, AssignedValue::Update(_)) { "updated" } else { "see" };
        let probe = self.add_probe(FlowProbeKind::Bind(self.scoped(name), value));
        Some(format!("_sim_flow_{function}({name},{},{})", self.frame(), probe.0))
    }

    fn store(&mut self, owner: ProbeId, key: Option<ProbedKey>, value: AssignedValue) -> String {
        let selector = match &key {
            Some(ProbedKey::Field(name)) => format!("'{name}'"),
            Some(ProbedKey::Computed(key)) => key.0.to_string(),
            Some(ProbedKey::Constant(_)) | None => "None".to_owned(),
        };
        let is_update = u8::from(matches!(value, AssignedValue::Update(_)));
        let probe = self.add_probe(FlowProbeKind::Store { owner, key, value });
        format!("_sim_flow_stored({},{},{},{selector},{is_update})", self.frame(), probe.0, owner.0)
    }
}
