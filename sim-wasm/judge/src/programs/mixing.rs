//! Finds out whether "on every second node" has a meaning in a task. Scenarios create their nodes while they run, so
//! this plays the beginning of each one, with a module that costs almost nothing in the learner's place.

use crate::programs::provider::TaskPrograms;
use engine::{Engine, Limits, Random, World};
use python::{NodeRules, ProgramProvider, ProvidedProgram, Scenarios, ScriptDirector};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use trace::{Diagnostic, Value};
use worker_api::{FIRST_SEED, NodePrograms, TaskSpec};

const STAND_IN: &str = "echo";
/// A scenario is taken to have all its nodes after this many events.
const EVENTS_MAX: u64 = 300;

/// Returns whether [`NodePrograms::Mixed`] would put both programs into the cluster of some scenario.
///
/// # Errors
/// Fails like [`crate::programs::list`].
pub fn can_mix(spec: &TaskSpec) -> Result<bool, Vec<Diagnostic>> {
    let scenarios = Scenarios::parse(&spec.scenarios, &spec.library).map_err(|error| vec![error])?;
    let declarations = scenarios.declarations().map_err(|error| vec![error])?;
    let has_both_halves = |scenario: &str| {
        let census = NodeCensus { programs: TaskPrograms::new(None, None, spec), halves: Arc::default() };
        let limits = Limits { events_max: EVENTS_MAX, ..Limits::default() };
        let director = ScriptDirector::new(scenarios.clone(), scenario, Box::new(census.clone()));
        Engine::new(World::new(Box::new(Random { seed: FIRST_SEED }), limits), director).run();
        census.halves.iter().all(|has_node| has_node.load(Ordering::Relaxed))
    };
    Ok(declarations.iter().any(|declaration| {
        declaration.kind == python::ScenarioKind::Run && has_both_halves(&declaration.name)
    }))
}

#[derive(Clone)]
struct NodeCensus {
    programs: TaskPrograms,
    /// Whether some node would keep the learner's program, and whether some node would get the other one.
    halves: Arc<[AtomicBool; 2]>,
}

impl ProgramProvider for NodeCensus {
    fn node(&mut self, name: &str, rules: &NodeRules, program: Option<&str>) -> ProvidedProgram {
        if program.is_none() {
            let is_swapped = NodePrograms::Mixed(String::new()).module_for(name).is_some();
            self.halves[usize::from(is_swapped)].store(true, Ordering::Relaxed);
        }
        self.programs.node(name, rules, program.or(Some(STAND_IN)))
    }

    fn service(&mut self, name: &str, options: &[(String, Value)]) -> ProvidedProgram {
        self.programs.service(name, options)
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(self.clone()))
    }
}
