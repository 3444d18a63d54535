//! Selects the program of each process: the submission, the reference solution, a prebuilt module, or a Python program
//! from `tracks/lib`.
//!
//! A scenario can name a module of [`modules::FAMILIES`] with `cluster(program=...)`. Otherwise the learner's choice
//! counts ([`NodePrograms`]): the module on all nodes, or on every second one. The reference solution counts as a
//! module, and loads as given code. [`crate::can_mix`] tells whether a task has nodes for a mix.

use crate::programs::external::ExternalProgram;
use engine::{Process, World};
use modules::{ModuleRole, module, modules};
use python::{Invariants, LibraryNodes, NodeRules, ProgramProvider, ProvidedProgram, ScriptNodes};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use trace::{Diagnostic, Origin, Severity, Value};
use worker_api::{NodePrograms, SOLUTION_FILE, TaskSpec};

/// An error lists the available modules up to this count. Above it, the error suggests the most similar name.
const LISTED_NAMES_MAX: usize = 12;

/// The learner's program.
#[derive(Clone)]
pub enum SubmittedProgram {
    Python(Arc<ScriptNodes>),
    External(ExternalProgram),
    /// Given code that doesn't load.
    Invalid(Box<Diagnostic>),
}

/// The programs that the processes of one task can run.
#[derive(Clone)]
pub struct TaskPrograms {
    /// This is `None` for a fault schedule without given code, and if all nodes run a module.
    submission: Option<SubmittedProgram>,
    /// This is `None` unless the learner lets nodes run the reference solution.
    solution: Option<Arc<ScriptNodes>>,
    node_programs: NodePrograms,
    /// The task's files from `tracks/lib`, as (name, source).
    library: Arc<[(String, String)]>,
    /// Library programs are parsed on first use and cached here by name.
    library_programs: BTreeMap<String, Arc<LibraryNodes>>,
    /// Most replays have no use for invariants, so they are off by default.
    pub checks_invariants: bool,
    /// The invariants of the library are parsed on first use, and all clones share them.
    library_invariants: Arc<Mutex<BTreeMap<String, Invariants>>>,
    /// The module of each node that a clone has created, by name.
    created: Arc<Mutex<BTreeMap<String, Option<String>>>>,
}

impl TaskPrograms {
    /// Creates a provider that runs the submission on every node that has no other program.
    pub fn new(submission: Option<SubmittedProgram>, solution: Option<ScriptNodes>, spec: &TaskSpec) -> Self {
        Self {
            submission,
            solution: solution.map(Arc::new),
            node_programs: spec.node_programs.clone(),
            library: spec.library.clone().into(),
            library_programs: BTreeMap::new(),
            checks_invariants: false,
            library_invariants: Arc::default(),
            created: Arc::default(),
        }
    }

    /// Returns the name of each node so far, and its module unless it runs the submission.
    pub fn node_modules(&self) -> Vec<(String, Option<String>)> {
        self.created.lock().expect("nothing panics with the lock").clone().into_iter().collect()
    }

    /// Returns whether neither the solution nor a module takes the place of the submission.
    pub fn are_all_own(&self) -> bool {
        self.node_programs == NodePrograms::Learner
    }

    /// Creates a node that runs `lib/<file>.py`.
    fn library_node(&mut self, file: &str, rules: &NodeRules) -> Result<Box<dyn Process>, Diagnostic> {
        if let Some(nodes) = self.library_programs.get(file) {
            return nodes.node(rules);
        }
        let Some((_, text)) = self.library.iter().find(|(name, _)| name == file) else {
            return Err(scenario_error(format!("there is no program tracks/lib/{file}.py")));
        };
        let nodes = Arc::new(LibraryNodes::new(file, text)?);
        self.library_programs.insert(file.to_owned(), Arc::clone(&nodes));
        nodes.node(rules)
    }

    /// Returns the module that a node runs, if any. The scenario's choice overrides the learner's.
    fn module_for<'a>(&'a self, name: &str, program: Option<&'a str>) -> Option<&'a str> {
        program.or_else(|| self.node_programs.module_for(name))
    }
}

impl ProgramProvider for TaskPrograms {
    fn node(&mut self, name: &str, rules: &NodeRules, program: Option<&str>) -> ProvidedProgram {
        let module = self.module_for(name, program).map(str::to_owned);
        self.created.lock().expect("nothing panics with the lock").insert(name.to_owned(), module);
        let file = program.and_then(|program| program.strip_prefix("lib/")?.strip_suffix(".py"));
        if let Some(file) = file {
            return self.library_node(file, rules);
        }
        if let Some(program) = self.module_for(name, program) {
            return match &self.solution {
                Some(solution) if program == SOLUTION_FILE => Ok(Box::new(solution.node(rules)?)),
                _ => module_process("program", ModuleRole::Node, program, &[]),
            };
        }
        match &self.submission {
            Some(SubmittedProgram::Python(nodes)) => Ok(Box::new(nodes.node(rules)?)),
            Some(SubmittedProgram::External(create_node)) => Ok(create_node()),
            Some(SubmittedProgram::Invalid(error)) => Err(Diagnostic::clone(error)),
            None => rejection("learners submit a fault schedule in this task, so name a module for each node: `cluster(program=...)`".to_owned()),
        }
    }

    fn service(&mut self, name: &str, options: &[(String, Value)]) -> ProvidedProgram {
        module_process("service", ModuleRole::Service, name, options)
    }

    fn attach_invariants(&self, world: &mut World, path: &str, names: &[String]) -> Result<(), String> {
        let found = self.library.iter().find(|(name, _)| path == format!("lib/{name}.py"));
        let (_, text) = found.ok_or_else(|| format!("there is no file tracks/{path}"))?;
        if !self.checks_invariants {
            return Ok(());
        }
        let mut parsed = self.library_invariants.lock().expect("nothing panics with the lock");
        let invariants = parsed.entry(path.to_owned()).or_insert_with(|| Invariants::of_library(path, text));
        invariants.attach(world, names);
        Ok(())
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(self.clone()))
    }
}

fn module_process(
    role_name: &str,
    role: ModuleRole,
    name: &str,
    options: &[(String, Value)],
) -> ProvidedProgram {
    match module(role, name).map(|module| module.create_process(options)) {
        Some(Ok(process)) => Ok(process),
        Some(Err(message)) => rejection(message),
        None => {
            let available: Vec<&str> = modules(role).map(|module| module.name).collect();
            rejection(if available.len() <= LISTED_NAMES_MAX {
                format!("there is no {role_name} {name:?}. Available: {}", available.join(", "))
            } else {
                format!(
                    "there is no {role_name} {name:?}. Did you mean {:?}?",
                    spelling::nearest(name, available)
                )
            })
        }
    }
}

fn rejection(message: String) -> ProvidedProgram {
    Err(scenario_error(message))
}

pub fn scenario_error(message: String) -> Diagnostic {
    Diagnostic::new(Severity::Fatal, Origin::Scenario, message, None)
}
