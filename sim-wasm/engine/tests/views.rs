//! Tests that views are recorded at every change, without affecting the run.

use engine::{
    Context, CurrentViews, Director, DirectorInput, Effect, Engine, Input, Limits, Process, Random, World,
};
use std::sync::Arc;
use trace::{Digest, Payload, ProcessId, ProcessKind, Time, Value};

/// Its view is half its message count, so only every second message changes it.
#[derive(Clone, Default)]
struct PairCounter(i64);

impl Process for PairCounter {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Start if context.me == ProcessId(0) => {
                let payload = Arc::new(Payload::Body(Value::Null));
                context
                    .effects
                    .extend((0..5).map(|_| Effect::Send { to: ProcessId(1), payload: Arc::clone(&payload) }));
            }
            Input::Message(_) => self.0 += 1,
            _ => {}
        }
    }

    fn on_crash(&mut self) {
        self.0 = 0;
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn view(&mut self, _: &mut Context<'_>) -> Option<Value> {
        Some(Value::Int(self.0 / 2))
    }
}

/// Runs two nodes. The second crashes at 10 ms and restarts at 20 ms.
struct ViewDirector {
    watched: Option<Vec<ProcessId>>,
}

impl Director for ViewDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => {
                for name in ["n1", "n2"] {
                    world.join(name, ProcessKind::Node, Some(Box::new(PairCounter::default())));
                }
                if let Some(watched) = &self.watched {
                    world.record_views(watched, &[]);
                }
                [10, 20, 30].into_iter().for_each(|ms| world.schedule_wakeup(Time::from_ms(ms), ms));
            }
            DirectorInput::Time { token: 10 } => world.kill(ProcessId(1)),
            DirectorInput::Time { token: 20 } => world.restart(ProcessId(1)),
            DirectorInput::Time { .. } => return false,
            _ => {}
        }
        true
    }
}

fn run(watched: Option<Vec<ProcessId>>) -> (Vec<String>, Digest) {
    let world = World::new(Box::new(Random { seed: 1 }), Limits::default());
    let mut engine = Engine::new(world, ViewDirector { watched });
    engine.run();
    let mut current = CurrentViews::default();
    let lines = engine.world.views().map(|snapshot| {
        current.apply(snapshot);
        let view = current.get(snapshot.process).map_or("dead".to_owned(), Value::to_json);
        format!("{} {}", snapshot.process.0, view)
    });
    (lines.collect(), Digest::of(&engine.world.into_record().trace))
}

#[test]
fn each_view_change_and_crash_is_recorded_once() {
    let lines = run(Some(Vec::new())).0;
    assert_eq!(lines, ["0 0", "1 0", "1 1", "1 2", "1 dead", "1 0"]);
}

#[test]
fn only_watched_processes_are_recorded() {
    assert_eq!(run(Some(vec![ProcessId(0)])).0, ["0 0"]);
    assert!(run(None).0.is_empty());
}

#[test]
fn recording_views_does_not_change_the_trace() {
    assert_eq!(run(Some(Vec::new())).1, run(None).1);
}
