//! A parsed program and its task's parsed scenarios, from which any number of runs can start.

use super::parsing::NotedProgram;
use crate::hunt::SolutionOracle;
use crate::programs::external::find_program;
use crate::programs::parsing::{parse_program, parse_scenarios};
use crate::programs::provider::{SubmittedProgram, TaskPrograms};
use engine::{Chooser, Engine, Limits, World};
use python::{
    Invariants, NodeProgram, PythonScript, ScenarioDeclaration, Scenarios, ScriptDirector, ScriptNodes,
};
use std::sync::{Arc, OnceLock};
use trace::{BrokenInvariant, Diagnostic};
use worker_api::failure::{TaskProgram, Variation};
use worker_api::{GivenFile, NodePrograms, SOLUTION_FILE, Submission, TaskKind, TaskSpec};

/// Maelstrom has no limits, so its programs send whole logs and sets. These runs needn't fit into a browser's tab.
pub const MAELSTROM_RETAINED_BYTES_MAX: usize = 1024 * 1024 * 1024;
const MAELSTROM_MESSAGE_BYTES_MAX: usize = 2 * 1024 * 1024;
/// The tutorial's broadcast among 25 nodes that are all neighbours has more than a million messages.
const MAELSTROM_EVENTS_MAX: u64 = 4_000_000;

pub struct PreparedTask {
    scenarios: Scenarios,
    pub programs: TaskPrograms,
    /// Every run reports these notes on the program.
    notes: Vec<Diagnostic>,
    /// The learner's own invariants.
    invariants: Option<Invariants>,
    /// The program of a project has a design of its own, so it shares no message or variable with the reference.
    pub is_project: bool,
    pub is_maelstrom: bool,
    spec: TaskSpec,
    /// Only a hunt needs the solution, so it is parsed on first use.
    solution: OnceLock<Result<TaskPrograms, Diagnostic>>,
}

impl PreparedTask {
    pub fn new(spec: &TaskSpec, program: &str) -> Result<Self, Vec<Diagnostic>> {
        Self::with_edit(spec, program, |_| {})
    }

    /// `edit` may change the learner's parsed program, if any node runs it.
    pub fn with_edit(
        spec: &TaskSpec,
        program: &str,
        edit: impl FnOnce(&mut NodeProgram),
    ) -> Result<Self, Vec<Diagnostic>> {
        let single_error = |error| vec![error];
        let scenarios = parse_scenarios(spec).map_err(single_error)?;
        let mut notes = Vec::new();
        let (scenarios, nodes) = match spec.submission {
            // No node runs the learner's program, so its errors don't matter.
            Submission::Node if matches!(spec.node_programs, NodePrograms::Module(_)) => (scenarios, None),
            Submission::Node if let Some(external) = find_program(program).map_err(single_error)? => {
                (scenarios, Some(SubmittedProgram::External(external)))
            }
            Submission::Node => {
                let NotedProgram { mut program, notes: program_notes } =
                    parse_program(spec, program).map_err(single_error)?;
                notes = program_notes;
                edit(&mut program);
                (scenarios, Some(SubmittedProgram::Python(Arc::new(ScriptNodes::new(program)))))
            }
            Submission::FaultSchedule => (
                scenarios.with_fault_schedule(PythonScript::fault_schedule(program).map_err(single_error)?),
                given_nodes(spec, edit),
            ),
        };
        let solution = spec.node_programs.uses_solution().then(|| solution_nodes(spec));
        let programs = TaskPrograms::new(nodes, solution.transpose().map_err(single_error)?, spec);
        Ok(Self {
            scenarios,
            programs,
            notes,
            invariants: None,
            is_project: spec.kind != TaskKind::Lesson,
            is_maelstrom: spec.kind == TaskKind::Maelstrom,
            spec: spec.clone(),
            solution: OnceLock::new(),
        })
    }

    pub fn of(program: &TaskProgram) -> Result<Self, Vec<Diagnostic>> {
        Self::new(&program.spec, &program.source)
    }

    /// Makes the runs of this program check its invariants, and those of the scenario. They speak of the program's
    /// variables, so they stay off if any node runs something else.
    pub fn with_invariants(mut self, program: &str) -> Self {
        if !self.spec.skips_invariants && self.spec.node_programs == NodePrograms::Learner {
            self.programs.checks_invariants = true;
            self.invariants = Invariants::of_program(program);
        }
        self
    }

    /// Prepares the runs that repeat the failure of a check, which may be an invariant.
    pub fn for_check(program: &TaskProgram, check: &str) -> Result<Self, Vec<Diagnostic>> {
        Ok(Self::of(program)?.checking(check, &program.source))
    }

    /// Like [`Self::for_check`], for a task that was prepared with an edit.
    pub fn checking(self, check: &str, program: &str) -> Self {
        if BrokenInvariant::is_check_name(check) { self.with_invariants(program) } else { self }
    }

    pub fn declarations(&self) -> Result<Vec<ScenarioDeclaration>, Vec<Diagnostic>> {
        self.scenarios.declarations().map_err(|error| vec![error])
    }

    /// For a run with varied requests, the solution runs first, with the same random choices.
    pub fn engine(
        &self,
        scenario: &str,
        chooser: Box<dyn Chooser>,
        limits: Limits,
    ) -> Engine<ScriptDirector> {
        let variation = Variation::parse(scenario).map(|varied| varied.variation);
        let rules = self.spec.variation.as_ref();
        let (Some(Variation::Requests), Some(rules)) = (variation, rules) else {
            return self.engine_with(&self.programs, scenario, chooser, limits);
        };
        let solution =
            self.solution().map(|programs| self.engine_with(programs, scenario, chooser.fork(), limits));
        let oracle = solution.map(|engine| SolutionOracle::record(engine, rules));
        let mut engine = self.engine_with(&self.programs, scenario, chooser, limits);
        match oracle {
            Ok(oracle) => engine.director.set_oracle(Arc::new(oracle)),
            Err(error) => engine.world.diagnose(error),
        }
        engine
    }

    pub fn solution(&self) -> Result<&TaskPrograms, Diagnostic> {
        let parse = || {
            let spec = TaskSpec {
                node_programs: NodePrograms::Module(SOLUTION_FILE.to_owned()),
                ..self.spec.clone()
            };
            let mut programs = TaskPrograms::new(None, Some(solution_nodes(&spec)?), &spec);
            // The given code may break an invariant of the scenario, which the solution then shows.
            programs.checks_invariants = self.programs.checks_invariants;
            Ok(programs)
        };
        self.solution.get_or_init(parse).as_ref().map_err(Clone::clone)
    }

    pub fn engine_with(
        &self,
        programs: &TaskPrograms,
        scenario: &str,
        chooser: Box<dyn Chooser>,
        mut limits: Limits,
    ) -> Engine<ScriptDirector> {
        if self.is_maelstrom {
            limits.follows_maelstrom = true;
            if limits.events_max == Limits::default().events_max {
                limits.events_max = MAELSTROM_EVENTS_MAX;
            }
            limits.retained_bytes_max = MAELSTROM_RETAINED_BYTES_MAX;
            limits.message_bytes_max = MAELSTROM_MESSAGE_BYTES_MAX;
            limits.message_values_max = MAELSTROM_MESSAGE_BYTES_MAX / "0,".len();
        }
        let mut world = World::new(chooser, limits);
        self.notes.iter().for_each(|note| world.diagnose(note.clone()));
        let director = ScriptDirector::new(self.scenarios.clone(), scenario, Box::new(programs.clone()));
        if let Some(invariants) = self.invariants.as_ref().filter(|_| programs.are_all_own()) {
            invariants.attach(&mut world, &[]);
        }
        Engine::new(world, if self.is_project { director.with_retries_as_one_part() } else { director })
    }
}

fn given_files(spec: &TaskSpec) -> Vec<GivenFile> {
    spec.given.iter().filter(|file| file.name != SOLUTION_FILE).cloned().collect()
}

/// Under a fault schedule, the nodes can run the given code. It needn't be a program, so its error counts only if a
/// node runs it.
fn given_nodes(spec: &TaskSpec, edit: impl FnOnce(&mut NodeProgram)) -> Option<SubmittedProgram> {
    let files = given_files(spec);
    if files.is_empty() {
        return None;
    }
    Some(match NodeProgram::new(&files, &[], "") {
        Ok(mut program) => {
            edit(&mut program);
            SubmittedProgram::Python(Arc::new(ScriptNodes::new(program)))
        }
        Err(error) => SubmittedProgram::Invalid(Box::new(error)),
    })
}

/// The solution loads as given code, so that none of its lines counts as one of the learner's. It replaces the single
/// functions that the learner has taken from it.
fn solution_nodes(spec: &TaskSpec) -> Result<ScriptNodes, Diagnostic> {
    let mut files = given_files(spec);
    let text = python::without_invariants(&spec.solution);
    files.push(GivenFile { name: SOLUTION_FILE.to_owned(), text });
    Ok(ScriptNodes::new(NodeProgram::new(&files, &[], "")?))
}
