//! Decides whether a failure in a changed scenario is the program's fault. Without one of its faults or requests, a
//! scenario may expect something that no program can do. Then the reference solution fails too.

use crate::planned_run::SeededRun;
use crate::prepared::PreparedTask;
use engine::{Limits, PartChooser};
use trace::{Outcome, PartSelection, Statistics, Time};

/// A seeded run that any program can make.
#[derive(Debug, Clone)]
pub struct Trial {
    pub scenario: String,
    pub seed: u64,
    pub parts: PartSelection,
    pub limits: Limits,
}

impl Trial {
    pub fn start(&self, task: &PreparedTask) -> SeededRun {
        let chooser = Box::new(PartChooser::new(self.seed, &self.parts));
        SeededRun::new(task, &self.scenario, self.seed, chooser, self.limits)
    }

    pub fn run_while(&self, task: &PreparedTask, continues: impl Fn(&SeededRun) -> bool) -> SeededRun {
        let mut run = self.start(task);
        while run.step() && continues(&run) {}
        run
    }
}

/// Returns limits that end a run long after a known one would have ended. A scenario may wait for ever for a part that
/// is left out.
pub fn limits_beyond(known: &Statistics) -> Limits {
    let default = Limits::default();
    Limits {
        events_max: (3 * known.events + 5_000).min(default.events_max),
        time_max: (Time(3 * known.duration.0) + Time::from_ms(20_000)).min(default.time_max),
        ..default
    }
}

/// Returns whether the reference passes a check at least as far as the program, which has failed it.
pub fn is_confirmed(check: &str, own: &SeededRun, reference: &SeededRun) -> bool {
    let (needed, director) = (own.engine.director.evaluations(check), &reference.engine.director);
    match director.outcomes().get(check) {
        Some(Outcome::Pass) => director.evaluations(check) >= needed || director.is_done(),
        Some(Outcome::Fail { .. }) => director.evaluations(check) > needed,
        Some(Outcome::Unknown { .. }) | None => false,
    }
}

/// Returns the failed checks with their messages. `activity` fails whenever something is left out, so it doesn't count.
pub fn failures(run: &SeededRun) -> impl Iterator<Item = (&str, &str)> {
    let checks = run.engine.director.outcomes().keys().filter(|check| *check != crate::ACTIVITY);
    checks.filter_map(|check| Some((check.as_str(), run.failure(check)?)))
}
