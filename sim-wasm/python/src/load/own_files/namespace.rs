//! Gives a module its own namespace. Each top-level name becomes an attribute of the module's object, so the module's
//! own functions and its importers use the same variable. The file becomes a function, which its first import calls.
//!
//! This is the last rewrite of a source. It moves no line, because tracebacks don't count a "\r" as a line break.

use super::scopes::{ScopeNames, certain_bindings, imported_locals, indentation_before, is_global};
use super::{IMPORTING, OwnFile};
use crate::load::polyfill::is_builtin_name;
use crate::syntax::bindings::{ScopeBindings, exception_name};
use crate::syntax::edits::{TextEdit, apply};
use crate::syntax::text::SourceText;
use ruff_python_ast::helpers::is_docstring_stmt;
use ruff_python_ast::token::TokenKind;
use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{
    Comprehension, ConversionFlag, ExceptHandler, Expr, ExprName, InterpolatedStringElement, MatchCase, Stmt,
    StmtClassDef, StmtFunctionDef,
};
use ruff_python_parser::{Mode, lexer::lex, parse_module};
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, Origin};

/// The parameter that holds the module's object.
const OBJECT: &str = "_sim_namespace";

/// `importing.py` sets these before the module runs.
const PRESET_NAMES: [&str; 4] = ["__name__", "__file__", "__package__", "__doc__"];

/// Returns a source that defines the module without running it. Other files may assign the names in
/// `hidden_builtins`, so the source must load before these files run.
pub fn enclose(text: &str, file: &OwnFile, hidden_builtins: &BTreeSet<String>) -> Result<String, Diagnostic> {
    let syntax_error =
        |error| crate::syntax::errors::syntax_error(SourceText::new(text, Origin::Program), &error);
    let module = parse_module(text).map_err(syntax_error)?.into_syntax();
    let mut editor = NamespaceEditor {
        text,
        own_names: ScopeNames::of_module(&module.body),
        certain: certain_bindings(&module.body),
        hidden_builtins,
        scopes: Vec::new(),
        uncertain: BTreeSet::new(),
        is_in_pattern: false,
        edits: Vec::new(),
    };
    editor.certain.extend(PRESET_NAMES.map(|name| (name, TextSize::new(0))));
    if let Some(docstring) = module.body.first().filter(|stmt| is_docstring_stmt(stmt)) {
        editor.insert(docstring.start(), format!("{OBJECT}.__doc__="));
    }
    editor.visit_body(&module.body);
    let save = |name| format!("try: {IMPORTING}.builtins.{name} = {name}\nexcept NameError: pass\n");
    let saved: String = editor.uncertain.iter().map(save).collect();
    let name = &file.name;
    let path = &file.path;
    let package = file.package();
    Ok(format!(
        "def _sim_body({OBJECT}, {OBJECT}_with):\r\t{}\n\tpass\n{saved}\
         {IMPORTING}.define('{name}', '{path}', '{package}', _sim_body)\n",
        indent(&apply(text, editor.edits))
    ))
}

/// Removes the objects that [`enclose`] has put before the names in a piece of code.
pub fn without_namespaces(code: &str) -> String {
    let mut parts = code.split(OBJECT);
    let first = parts.next().unwrap_or_default();
    [first].into_iter().chain(parts.map(|part| part.split_once('.').map_or(part, |(_, name)| name))).collect()
}

/// Indents every line that doesn't begin inside a string. A tab keeps any mixture of tabs and spaces consistent.
fn indent(text: &str) -> String {
    let mut lexer = lex(text, Mode::Module);
    let mut edits = Vec::new();
    loop {
        match lexer.next_token() {
            TokenKind::EndOfFile => return apply(text, edits),
            TokenKind::Newline | TokenKind::NonLogicalNewline => {
                edits.push(TextEdit {
                    range: TextRange::empty(lexer.current_range().end()),
                    replacement: "\t".to_owned(),
                });
            }
            _ => {}
        }
    }
}

struct NamespaceEditor<'a> {
    text: &'a str,
    own_names: BTreeSet<String>,
    certain: BTreeMap<&'a str, TextSize>,
    hidden_builtins: &'a BTreeSet<String>,
    scopes: Vec<ScopeNames>,
    /// The names that may be read while the module has no value for them.
    uncertain: BTreeSet<&'a str>,
    is_in_pattern: bool,
    edits: Vec<TextEdit>,
}

impl<'a> NamespaceEditor<'a> {
    fn insert(&mut self, at: TextSize, text: String) {
        self.edits.push(TextEdit { range: TextRange::empty(at), replacement: text });
    }

    fn is_own(&self, name: &str) -> bool {
        self.own_names.contains(name) && is_global(&self.scopes, name) && !name.starts_with("_sim_")
    }

    /// `x` becomes `object.x`. If it may have no value, `object_with('x').x` falls back on the built-in names.
    fn qualify(&mut self, name: &'a ExprName, is_read: bool) {
        let id = name.id.as_str();
        let is_own = self.is_own(id);
        let is_built_in = is_builtin_name(id) && !self.hidden_builtins.contains(id);
        if id.starts_with("_sim_") || !is_global(&self.scopes, id) || (is_built_in && !is_own) {
            return;
        }
        let has_value = self.certain.get(id).is_some_and(|from| *from <= name.start());
        if has_value || !is_read {
            return self.insert(name.start(), format!("{OBJECT}."));
        }
        let owner = match self.is_in_pattern {
            // A pattern can't contain a call.
            true if is_own => format!("{OBJECT}."),
            true => format!("{IMPORTING}.builtins."),
            false => format!("{OBJECT}_with('{id}')."),
        };
        self.uncertain.insert(id);
        self.insert(name.start(), owner);
    }

    /// Returns calls that copy local variables to the object. A statement such as `def` can bind only a plain name.
    fn copies<'n>(&self, names: impl IntoIterator<Item = &'n str>) -> Option<String> {
        let copy = |name| format!("{IMPORTING}.assign({OBJECT},'{name}',{name}),");
        let calls: String = names.into_iter().filter(|name| self.is_own(name)).map(copy).collect();
        (!calls.is_empty()).then(|| format!("[{calls}]"))
    }

    /// Returns the text that separates a statement from another one in its block.
    fn separator(&self, stmt: &Stmt) -> String {
        indentation_before(self.text, stmt.start())
            .map_or_else(|| ";".to_owned(), |indent| format!("\r{indent}"))
    }

    fn insert_before(&mut self, body: &[Stmt], code: Option<String>) {
        if let Some((first, code)) = body.first().zip(code) {
            self.insert(first.start(), code + &self.separator(first));
        }
    }

    fn in_scope(&mut self, scope: ScopeNames, visit: impl FnOnce(&mut Self)) {
        self.scopes.push(scope);
        visit(self);
        self.scopes.pop();
    }

    fn function(&mut self, function: &'a StmtFunctionDef) {
        function.decorator_list.iter().for_each(|decorator| self.visit_decorator(decorator));
        self.visit_parameters(&function.parameters);
        let scope = ScopeNames::of(&function.body).with_parameters(Some(&function.parameters));
        self.in_scope(scope, |editor| editor.visit_body(&function.body));
    }

    /// In `size = size`, a class reads the top-level name, because it has no such member yet.
    fn class(&mut self, class: &'a StmtClassDef) {
        class.decorator_list.iter().for_each(|decorator| self.visit_decorator(decorator));
        class.arguments.iter().for_each(|bases| self.visit_arguments(bases));
        let mut scope = ScopeNames::of(&class.body);
        scope.is_class = true;
        scope.locals = BTreeSet::new();
        self.in_scope(scope, |editor| class.body.iter().for_each(|stmt| editor.member(stmt)));
    }

    fn member(&mut self, stmt: &'a Stmt) {
        let declare = |editor: &mut Self| {
            if let Some(class) = editor.scopes.last_mut() {
                class.locals.append(&mut ScopeNames::of(std::slice::from_ref(stmt)).locals);
            }
        };
        match stmt {
            Stmt::Assign(assign) => self.visit_expr(&assign.value),
            Stmt::AnnAssign(assign) if assign.value.is_none() => return,
            Stmt::AnnAssign(assign) => assign.value.iter().for_each(|value| self.visit_expr(value)),
            Stmt::FunctionDef(function) => self.function(function),
            Stmt::ClassDef(class) => self.class(class),
            _ => {
                declare(self);
                return self.visit_stmt(stmt);
            }
        }
        declare(self);
        if let Stmt::Assign(assign) = stmt {
            assign.targets.iter().for_each(|target| self.visit_expr(target));
        }
    }

    /// Only the first iterable of a comprehension is outside its scope.
    fn comprehension(&mut self, clauses: &'a [Comprehension], results: &[&'a Expr]) {
        let mut targets = ScopeBindings::default();
        clauses.iter().for_each(|clause| targets.visit_expr(&clause.target));
        clauses.iter().take(1).for_each(|clause| self.visit_expr(&clause.iter));
        self.in_scope(ScopeNames::with_locals(targets.bound), |editor| {
            let iterables = clauses.iter().skip(1).map(|clause| &clause.iter);
            let others = clauses.iter().flat_map(|clause| clause.ifs.iter().chain([&clause.target]));
            iterables.chain(others).chain(results.iter().copied()).for_each(|expr| editor.visit_expr(expr));
        });
    }
}

impl<'a> Visitor<'a> for NamespaceEditor<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        let mut bound: Vec<&str> = imported_locals(stmt).collect();
        match stmt {
            Stmt::FunctionDef(function) => {
                self.function(function);
                bound.push(&function.name);
            }
            Stmt::ClassDef(class) => {
                self.class(class);
                bound.push(&class.name);
            }
            // The declaration must not reach the variable of the main file.
            Stmt::Global(global) => {
                let names = global.names.iter().filter(|name| !name.starts_with("_sim_"));
                names.for_each(|name| self.insert(name.start(), "_sim_unused_".to_owned()));
            }
            Stmt::AugAssign(update) if let Expr::Name(name) = &*update.target => {
                self.qualify(name, true);
                self.visit_expr(&update.value);
            }
            _ => visitor::walk_stmt(self, stmt),
        }
        if let Some(copies) = self.copies(bound) {
            self.insert(stmt.end(), self.separator(stmt) + &copies);
        }
    }

    /// Annotations never run.
    fn visit_annotation(&mut self, _: &'a Expr) {}

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) => self.qualify(name, name.ctx.is_load()),
            Expr::Named(named) => match &*named.target {
                Expr::Name(name) if self.is_own(&name.id) => {
                    self.insert(named.start(), format!("{IMPORTING}.assign({OBJECT},'{}',", name.id));
                    self.visit_expr(&named.value);
                    self.insert(named.end(), ")".to_owned());
                }
                _ => self.visit_expr(&named.value),
            },
            Expr::Lambda(lambda) => {
                lambda.parameters.iter().for_each(|parameters| self.visit_parameters(parameters));
                let mut bindings = ScopeBindings::default();
                bindings.visit_expr(&lambda.body);
                let scope =
                    ScopeNames::with_locals(bindings.bound).with_parameters(lambda.parameters.as_deref());
                self.in_scope(scope, |editor| editor.visit_expr(&lambda.body));
            }
            Expr::ListComp(list) => self.comprehension(&list.generators, &[&list.elt]),
            Expr::SetComp(set) => self.comprehension(&set.generators, &[&set.elt]),
            Expr::Generator(items) => self.comprehension(&items.generators, &[&items.elt]),
            Expr::DictComp(dict) => {
                let results: Vec<&Expr> = dict.key.as_deref().into_iter().chain([&*dict.value]).collect();
                self.comprehension(&dict.generators, &results);
            }
            _ => visitor::walk_expr(self, expr),
        }
    }

    fn visit_except_handler(&mut self, handler: &'a ExceptHandler) {
        let ExceptHandler::ExceptHandler(clause) = handler;
        self.insert_before(&clause.body, self.copies(exception_name(handler).map(|name| name.as_str())));
        visitor::walk_except_handler(self, handler);
    }

    fn visit_match_case(&mut self, case: &'a MatchCase) {
        self.is_in_pattern = true;
        self.visit_pattern(&case.pattern);
        self.is_in_pattern = false;
        let mut captures = ScopeBindings::default();
        captures.visit_pattern(&case.pattern);
        let copies = self.copies(captures.bound.iter().map(String::as_str));
        if let Some(guard) = &case.guard {
            self.insert(guard.start(), format!(" {} and (", copies.as_deref().unwrap_or("True")));
            self.visit_expr(guard);
            self.insert(guard.end(), ")".to_owned());
        } else {
            self.insert_before(&case.body, copies);
        }
        self.visit_body(&case.body);
    }

    /// `f"{x=}"` prints its own source, so it becomes `f"{'x='}{x!r}"`.
    fn visit_interpolated_string_element(&mut self, element: &'a InterpolatedStringElement) {
        let field = element.as_interpolation().filter(|field| field.debug_text.is_some());
        let Some(field) = field else { return visitor::walk_interpolated_string_element(self, element) };
        let rest = &self.text[field.expression.end().to_usize()..];
        let sign = field.expression.end() + TextSize::of(&rest[..rest.find('=').unwrap_or_default()]);
        let after = &self.text[sign.to_usize() + 1..];
        let end =
            sign + TextSize::of("=") + (TextSize::of(after) - TextSize::of(after.trim_start_matches(' ')));
        let label = &self.text[TextRange::new(field.start() + TextSize::of("{"), end)];
        let label: String = label.chars().map(|next| format!("\\U{:08x}", u32::from(next))).collect();
        self.insert(field.start(), format!("{{'{label}'}}"));
        visitor::walk_interpolated_string_element(self, element);
        let is_plain = field.conversion == ConversionFlag::None && field.format_spec.is_none();
        self.edits.push(TextEdit {
            range: TextRange::new(sign, end),
            replacement: if is_plain { "!r" } else { "" }.to_owned(),
        });
    }
}
