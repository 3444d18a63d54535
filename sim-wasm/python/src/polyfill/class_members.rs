//! The interpreter allows only plain methods and single assignments in a class. These edits express decorators, inner
//! classes and other statements in those terms. `␍` is a line break that tracebacks don't count.

use super::Polyfiller;
use super::classes::{EnclosingClass, assigned_members};
use super::library::PREFIX;
use super::object_features::{ObjectFeature, is_supported_in_class};
use super::private_names::mangled;
use ruff_python_ast::helpers::any_over_expr;
use ruff_python_ast::visitor::Visitor;
use ruff_python_ast::{Expr, Stmt, StmtClassDef, StmtFunctionDef};
use ruff_text_size::{Ranged, TextRange, TextSize};

impl<'a> Polyfiller<'a> {
    pub(super) fn visit_member(&mut self, stmt: &'a Stmt, class: &'a StmtClassDef) {
        match stmt {
            Stmt::FunctionDef(method) => return self.visit_method(stmt, method, class),
            _ if is_supported_in_class(stmt) || !self.can_indent(stmt) => return self.visit_stmt(stmt),
            _ => self.move_into_function(stmt, class),
        }
        let Stmt::ClassDef(inner) = stmt else { return self.visit_stmt(stmt) };
        let depth = self.scopes.enter_statement(stmt);
        self.visit_class(inner, " ");
        self.scopes.leave(depth);
    }

    /// `@a␊def f(): ...` becomes `d=a␊def f(): ...␍f=d(f)`.
    fn visit_method(&mut self, stmt: &'a Stmt, method: &'a StmtFunctionDef, class: &'a StmtClassDef) {
        let name = mangled(&method.name, class);
        let mut value = match name.as_str() {
            "__exit__" | "__aexit__" if self.has(ObjectFeature::Exceptions) => {
                format!("{PREFIX}exceptions.exit_method({name})")
            }
            "__new__" if method.decorator_list.is_empty() => format!("{PREFIX}classes.staticmethod_({name})"),
            _ => name.clone(),
        };
        for (index, decorator) in method.decorator_list.iter().enumerate().rev() {
            self.edits.replace(
                TextRange::at(decorator.start(), TextSize::of('@')),
                &format!("_sim_decorator{index}="),
            );
            value = format!("_sim_decorator{index}({value})");
        }
        if value != name {
            let indentation = self.edits.indentation(method.start());
            self.edits.append(method.end(), &format!("\r{indentation}{name}={value}"));
        }
        self.mangle(&method.name, method.name.range);
        self.statements.push(stmt);
        method.decorator_list.iter().for_each(|decorator| self.visit_decorator(decorator));
        self.visit_parameters(&method.parameters);
        let receiver = method.parameters.iter().next().map(|parameter| parameter.name().as_str());
        let outer = self.enclosing.replace(EnclosingClass { class, receiver });
        let depth = self.scopes.enter_statement(stmt);
        self.visit_body(&method.body);
        self.scopes.leave(depth);
        self.statements.pop();
        self.enclosing = outer;
    }

    /// The statement gains one space, so it must start its line, and any block in it must stay deeper.
    fn can_indent(&self, stmt: &Stmt) -> bool {
        let indentation = self.edits.indentation(stmt.start());
        let is_deeper = |first: &Stmt| self.edits.indentation(first.start()).len() > indentation.len() + 1;
        let fits = match stmt {
            Stmt::ClassDef(inner) => inner.body.first().is_some_and(is_deeper),
            _ => matches!(stmt, Stmt::Assign(_) | Stmt::AugAssign(_) | Stmt::Expr(_)),
        };
        fits && indentation.trim().is_empty()
    }

    /// `a, b = c` becomes `def f(c=c):␍ a, b = c␍ return a, b,␍r=f()␍a=r[0]␍b=r[1]`.
    fn move_into_function(&mut self, stmt: &Stmt, class: &StmtClassDef) {
        let text = self.source.text;
        let earlier = class.body.iter().take_while(|other| other.start() < stmt.start());
        let mut read: Vec<String> = earlier.flat_map(|other| assigned_members(other, text)).collect();
        read.retain(|name| reads(stmt, name));
        read.sort_unstable();
        read.dedup();
        let parameters: Vec<String> =
            read.iter().map(|name| format!("{0}={0}", mangled(name, class))).collect();
        let line = format!("\r{}", self.edits.indentation(stmt.start()));
        self.edits.prepend(stmt.start(), &format!("def _sim_member({}):{line} ", parameters.join(",")));
        let names: Vec<String> =
            assigned_members(stmt, text).iter().map(|name| mangled(name, class)).collect();
        let mut suffix =
            vec![format!(" return [{}]", names.join(",")), "_sim_members=_sim_member()".to_owned()];
        suffix.extend(names.iter().enumerate().map(|(index, name)| format!("{name}=_sim_members[{index}]")));
        self.edits.append(stmt.end(), &format!("{line}{}", suffix.join(&line)));
    }
}

/// Returns whether a statement uses a member of the class around it. The body of an inner class can't.
fn reads(stmt: &Stmt, member: &str) -> bool {
    let is_member = |expr: &Expr| expr.as_name_expr().is_some_and(|name| name.id == member);
    match stmt {
        Stmt::ClassDef(inner) => inner.bases().iter().any(|base| any_over_expr(base, is_member)),
        _ => ruff_python_ast::helpers::any_over_body(std::slice::from_ref(stmt), is_member),
    }
}
