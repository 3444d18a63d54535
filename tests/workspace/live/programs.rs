//! Tests sessions with a learner's program.

use crate::live::viewer::*;
use engine::{Context, Effect, Input, Process};
use live::LiveSimulator;
use trace::{MessageId, MessageRef, Time};
use worker_api::live::{LiveAction, LiveSetup, LoadSetup, Place, ProcessSetup};

fn edit(viewer: &mut TestViewer, source: &str) {
    let setup = gossip().with_program(source, |name| name == "n1");
    viewer.run.edit(Place::default(), |record| record.start = setup.into()).unwrap();
    viewer.watch(500);
}

#[test]
fn another_program_skips_the_actions_that_find_nothing() {
    let drop_response = LiveAction::Drop(MessageRef { message: MessageId(1), from: N1, to: C1 });
    let mut viewer = TestViewer::after([(0, spread(1)), (15, drop_response.clone())]);
    edit(&mut viewer, STARTER);
    assert_eq!((viewer.run.skipped().count(), viewer.outcomes()), (0, vec![(100, Some(0))]));
    assert!(viewer.has_received(N2));
    edit(&mut viewer, "from sim import node\n@node.on('spread')\ndef ignore(msg: dict) -> None:\n    pass\n");
    assert_eq!(viewer.run.skipped().map(|placed| &placed.action).collect::<Vec<_>>(), [&drop_response]);
}

#[test]
fn errors_name_their_line_and_disappear_with_their_cause() {
    let mut viewer = TestViewer::after([(50, spread(1))]);
    edit(&mut viewer, "\ndef broken(:");
    assert_eq!((viewer.run.diagnostics[0].line(), viewer.run.end.is_some()), (Some(2), true));
    edit(&mut viewer, "from sim import node\n@node.on('spread')\ndef fail(msg: dict) -> None:\n    1 / 0\n");
    assert_eq!((viewer.run.diagnostics[0].line(), viewer.run.end.is_some()), (Some(4), false));
    viewer.act(10, LiveAction::Crash(N1));
    viewer.watch(500);
    assert_eq!(viewer.run.diagnostics, []);
}

#[test]
fn the_small_simulator_refuses_python() {
    let mut viewer = TestViewer { simulator: LiveSimulator::default(), ..TestViewer::new(gossip()) };
    edit(&mut viewer, STARTER);
    assert!(viewer.run.end.unwrap().contains("can't run Python"));
}

/// Logs a growing number every millisecond.
struct UncopyableTicker(u32);

impl Process for UncopyableTicker {
    fn handle(&mut self, _input: Input<'_>, context: &mut Context<'_>) {
        self.0 += 1;
        context.effects.extend([
            Effect::Log(self.0.to_string()),
            Effect::SetTimer { token: 0, after: Time::from_ms(1) },
        ]);
    }

    fn on_crash(&mut self) {}

    fn fork(&self) -> Option<Box<dyn Process>> {
        None
    }
}

#[test]
fn a_program_that_cannot_be_copied_goes_back_by_replaying() {
    let simulator = || LiveSimulator::with_loader(|_, _| Ok(vec![Box::new(UncopyableTicker(0))]));
    let mut viewer = TestViewer { simulator: simulator(), ..TestViewer::new(gossip()) };
    edit(&mut viewer, "");
    viewer.watch(900);
    viewer.act(700, spread(1));
    viewer.watch(900);
    let mut replayed = TestViewer { simulator: simulator(), ..TestViewer::open(viewer.run.record().clone()) };
    replayed.watch(900);
    assert_eq!((viewer.outcomes(), viewer.run.trace), (vec![(800, Some(0))], replayed.run.trace));
}

#[test]
fn a_program_for_maelstrom_serves_a_workload_with_a_service() {
    let source = include_str!("../../../sim-wasm/judge/tests/asyncio/programs/counter.py");
    let load = LoadSetup { workload: "g-counter".to_owned(), options: String::new(), clients: 2, rate: 20 };
    let services = vec![ProcessSetup::new("seq-kv", "seq-kv")];
    let setup = LiveSetup { load: Some(load), services, timeout_ms: 1_000, ..gossip() }
        .with_program(source, |_| true);
    let mut viewer = TestViewer::new(setup);
    viewer.watch(2_000);
    assert_eq!(viewer.run.diagnostics, []);
    assert!(!viewer.outcomes().is_empty() && viewer.outcomes().iter().all(|(_, code)| code.is_none()));
}
