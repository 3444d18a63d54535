//! Tells which line of the learner's functions a statement of the rewritten program stands for.

use crate::load::code_statements::code_statements;
use crate::load::script::PythonScript;
use crate::run::record::sites::MODULE_BODY;
use ruff_python_ast::Stmt;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_parser::parse_module;
use ruff_text_size::TextRange;
use std::ops::RangeInclusive;

#[derive(Debug, Clone)]
pub struct ReportedLines {
    /// The lines of each statement as the learner wrote it, sorted by their first line.
    statements: Vec<RangeInclusive<u32>>,
    /// The places of the learner's functions in each rewritten file. Rewrites add statements on their last lines too.
    functions: Vec<Vec<TextRange>>,
}

impl ReportedLines {
    /// `files` were made from `source`.
    pub fn new(source: &str, files: &[PythonScript]) -> Self {
        let statements = code_statements(source).expect("the program has been parsed");
        let functions_of = |script: &PythonScript| {
            let mut finder = FunctionPlaces::default();
            // A rewritten file that doesn't parse runs no statement.
            if let (None, Ok(module)) = (&script.file, parse_module(&script.text)) {
                finder.visit_body(&module.syntax().body);
            }
            finder.0
        };
        Self {
            statements: statements.into_iter().map(|statement| statement.lines).collect(),
            functions: files.iter().map(functions_of).collect(),
        }
    }

    /// Returns the first line of the statement at this byte and this line of a file.
    pub fn first_line(&self, file: usize, offset: u32, line: u32) -> Option<u32> {
        self.functions[file].iter().find(|function| function.contains(offset.into()))?;
        let earlier = &self.statements[..self.statements.partition_point(|lines| *lines.start() <= line)];
        earlier.last().filter(|lines| lines.contains(&line)).map(|lines| *lines.start())
    }
}

#[derive(Default)]
struct FunctionPlaces(Vec<TextRange>);

impl<'a> Visitor<'a> for FunctionPlaces {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(function) if function.name.as_str() != MODULE_BODY => {
                self.0.push(function.range)
            }
            _ => walk_stmt(self, stmt),
        }
    }
}
