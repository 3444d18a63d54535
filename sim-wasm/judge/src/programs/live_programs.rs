//! Lets live sessions run Python: a learner's program, and the scenario of a task.

use crate::planned_run::chooser;
use crate::programs::external::find_program;
use crate::programs::prepared::PreparedTask;
use crate::replay::pictures::PictureOptions;
use crate::replay::views::RunReader;
use engine::{Director, DirectorInput, Engine, Limits, Process, World};
use live::{LiveScenario, LiveSimulator, LoadedScenario};
use python::{Invariants, NodeProgram, NodeRules, ScriptDirector, ScriptNodes};
use trace::{Diagnostic, ProcessId};
use worker_api::live::{EVENTS_MAX, ScenarioStart};

/// A session can outlast its scenario, so it is drawn no more often than a judged run of this length.
const DRAWN_EVENTS_MIN: u64 = 4_000;

/// Returns a simulator that runs both modules and Python.
#[must_use]
pub fn live_simulator() -> LiveSimulator {
    LiveSimulator::with_loader(|source, count| load_nodes(source, count, |_| {}))
        .with_invariants(attach_invariants)
        .with_scenarios(|scenario| load_scenario(scenario, |_| {}))
}

fn attach_invariants(source: &str, world: &mut World) {
    if let Some(invariants) = Invariants::of_program(source) {
        invariants.attach(world, &[]);
    }
}

/// `edit` may change the parsed program.
pub fn load_nodes(
    source: &str,
    count: usize,
    edit: impl FnOnce(&mut NodeProgram),
) -> Result<Vec<Box<dyn Process>>, Diagnostic> {
    if let Some(create_node) = find_program(source)? {
        return Ok((0..count).map(|_| create_node()).collect());
    }
    let mut program = NodeProgram::single(source)?;
    program.has_default_view = true;
    edit(&mut program);
    let nodes = ScriptNodes::new(program);
    (0..count).map(|_| Ok(Box::new(nodes.node(&NodeRules::default())?) as Box<dyn Process>)).collect()
}

pub fn load_scenario(
    scenario: &ScenarioStart,
    edit: impl FnOnce(&mut NodeProgram),
) -> Result<LoadedScenario, Vec<Diagnostic>> {
    let program = &scenario.program;
    let task =
        PreparedTask::with_edit(&program.spec, &program.source, edit)?.with_invariants(&program.source);
    let limits = Limits { events_max: scenario.events + EVENTS_MAX, ..Limits::default() };
    let Engine { mut world, director, .. } =
        task.engine(&scenario.name, chooser(scenario.seed, &scenario.parts), limits);
    let options = PictureOptions { spec: scenario.picture.as_ref(), ..PictureOptions::default() };
    let reader = RunReader::new(&task, program, scenario.events.max(DRAWN_EVENTS_MIN), options, &mut world);
    Ok(LoadedScenario {
        world,
        director: Box::new(SharedDirector(director.for_live_session())),
        reader: Box::new(reader),
    })
}

struct SharedDirector(ScriptDirector);

impl LiveScenario for SharedDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) {
        if !self.0.has_failed() {
            self.0.handle(input, world);
        }
    }

    fn stop_judging(&mut self) {
        self.0.stop_judging();
    }

    fn has_ended(&self) -> bool {
        self.0.has_ended()
    }

    fn plays(&self, process: ProcessId, world: &World) -> bool {
        self.0.plays(process, world)
    }

    fn take_msg_id(&mut self, client: ProcessId) -> Option<i64> {
        self.0.take_msg_id(client)
    }
}
