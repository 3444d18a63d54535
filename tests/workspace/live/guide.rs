//! Tests selectors, actions, conditions and captions of demos on real runs.

use crate::live::demos::{SPREAD, step, with_course};
use crate::live::viewer::*;
use std::rc::Rc;
use trace::{EventId, EventKind, Value};
use tracks::demo::{Demo, Guide, StepOutcome};
use worker_api::live::{LiveAction, ViewTransition};

fn demo(body: &str) -> Rc<Demo> {
    let tracks::DemoScan { mut demos, errors } = with_course(body, STARTER, tracks::scan_demos);
    assert_eq!(errors, []);
    Rc::new(demos.remove(0))
}

fn start(body: &str) -> (TestViewer, Guide) {
    let mut viewer = TestViewer::new(gossip());
    let mut guide = Guide::new(demo(body));
    let place = viewer.watch(0);
    guide.start_step(&mut viewer.run, place).unwrap();
    (viewer, guide)
}

fn outcome(viewer: &mut TestViewer, guide: &mut Guide, index: usize) -> String {
    viewer.watch(6_000);
    match guide.outcome(&viewer.run, index) {
        StepOutcome::Reached { place, result } => format!("{}: {result}", place.at),
        StepOutcome::Missed { place } => format!("missed at {}", place.at),
        StepOutcome::Pending => "pending".to_owned(),
    }
}

#[test]
fn selectors_apply_their_filters_in_order() {
    let mut viewer =
        TestViewer::after([(0, LiveAction::Pause(N2)), (0, LiveAction::Crash(N3)), (0, spread(5))]);
    let place = viewer.watch(50);
    for (selector, expected) in [
        ("all", "n1, n2 and n3"),
        ("c1 n2", "n2 and c1"),
        ("not running, first 1", "n2"),
        ("not crashed, last 1", "n2"),
        ("paused", "n2"),
        ("rumor != 5", "n2"),
        ("not rumor = 5", "n2 and n3"),
        ("rumor < {n1.rumor}", "n2"),
        ("rumor != {n3.rumor}", "(unknown)"),
        ("highest rumor", "n1"),
        ("lowest fanout", "n1 and n2"),
        ("highlight = spreads the rumor, source = {c1}", "n1"),
    ] {
        let mut guide = Guide::new(demo(&format!("names = {{ it = '{selector}' }}\n{}", step("for_ms = 1"))));
        assert_eq!(guide.text(&viewer.run, place, "{it}"), expected, "{selector}");
    }
}

#[test]
fn a_step_ends_when_its_conditions_hold() {
    for (fields, expected) in [
        ("until = [{ nodes = 'rumor = 1' }]\nresult = '{elapsed}'", "10 ms: 10 ms"),
        ("until = [{ nodes = 'all', different = 'rumor' }]", "10 ms: R"),
        ("until = [{ nodes = 'all', same = 'rumor' }]\nfor_ms = 9", "9 ms: R"),
        ("until = [{ nodes = 'all', same = 'missing' }]", "missed at 5000 ms"),
        ("until = [{ nodes = 'rumor = 1', at_most = 1 }]\nfor_ms = 31\nwithin_ms = 99", "missed at 99 ms"),
        ("until = [{ nodes = 'n1, highlight = null' }]\nfor_ms = 50", "290 ms: R"),
        ("until = [{ responses = 'all', to = 'c1' }]\nresult = '{response.type}'", "20 ms: spread_ok"),
        ("until = [{ responses = 'all', from = 'n2' }]", "missed at 5000 ms"),
        ("until = [{ messages = 'type = gossip', from = 'not n1' }]", "40 ms: R"),
    ] {
        let (mut viewer, mut guide) = start(&step(&format!("do = [{SPREAD}]\n{fields}")));
        assert_eq!(guide.outcome(&viewer.run, 0), StepOutcome::Pending);
        assert_eq!(outcome(&mut viewer, &mut guide, 0), expected, "{fields}");
    }
}

/// Otherwise a step that arrives in many slices would take time in the square of its length.
#[test]
fn the_search_for_the_end_of_a_step_reads_each_event_once() {
    let body =
        step(&format!("do = [{SPREAD}]\nuntil = [{{ nodes = 'running', at_least = 3 }}]\nfor_ms = 5000"));
    let (mut viewer, mut guide) = start(&body);
    viewer.watch(100);
    assert_eq!(guide.outcome(&viewer.run, 0), StepOutcome::Pending);
    // Only a guide that reads this event again sees a crash.
    let mut altered = (*viewer.run.trace).clone();
    let early = altered.events.iter_mut().find(|event| event.at.as_ms() >= 10).unwrap();
    early.kind = EventKind::Kill { process: N2 };
    viewer.run.trace = altered.into();
    assert_eq!(outcome(&mut viewer, &mut guide, 0), "5000 ms: R");
    assert_eq!(outcome(&mut viewer, &mut Guide::new(demo(&body)), 0), "missed at 5000 ms");
}

#[test]
fn the_actions_of_a_step_reach_the_cluster() {
    for (actions, expected) in [
        ("{ drop = { messages = 'type = spread' } }", "100 ms: timeout"),
        ("{ delay = [{ messages = 'all', to = 'n1' }, 30] }", "50 ms: spread_ok"),
        ("{ pause = 'n1' }, { wait_ms = 40 }, { resume = 'all' }", "55 ms: spread_ok"),
        ("{ crash = 'n1' }, { wait_ms = 1 }, { restart = 'n1' }", "20 ms: spread_ok"),
        ("{ cut = ['c1', 'all'] }", "100 ms: timeout"),
        ("{ cut = ['c1', 'all'] }, { heal_link = ['n1', 'c1'] }", "20 ms: spread_ok"),
        ("{ cut = ['c1', 'all'] }, 'heal', { split = 'n1' }", "20 ms: spread_ok"),
        ("{ latency_ms = [2, 2] }, { clock_skew_ms = ['n2', -300] }", "12 ms: spread_ok"),
    ] {
        let second = step(&format!(
            "do = [{actions}]\nuntil = [{{ responses = 'all' }}]\nresult = '{{response.type}}'"
        ));
        let (mut viewer, mut guide) = start(&(step(&format!("do = [{SPREAD}]\nfor_ms = 5")) + &second));
        let place = viewer.watch(5);
        guide.start_step(&mut viewer.run, place).unwrap();
        assert_eq!(outcome(&mut viewer, &mut guide, 1), expected, "{actions}");
    }
}

#[test]
fn a_step_follows_the_viewers_actions_undo_and_links() {
    let goal = "until = [{ nodes = 'rumor > {old.rumor}' }]\nresult = '{old.rumor} to {n1.rumor}'";
    let body = step(&format!("remember = {{ old = 'n1' }}\ndo = [{SPREAD}]\n{goal}"));
    let (mut viewer, mut guide) = start(&body);
    assert_eq!(outcome(&mut viewer, &mut guide, 0), "10 ms: 0 to 1");
    viewer.act(5, LiveAction::Drop(FIRST_REQUEST));
    viewer.act(70, spread(9));
    assert_eq!(outcome(&mut viewer, &mut guide, 0), "80 ms: 0 to 9");
    let mut visitor = TestViewer::open(viewer.run.record().clone());
    assert_eq!(outcome(&mut visitor, &mut Guide::new(demo(&body)), 0), "80 ms: 0 to 9");
    viewer.run.undo();
    assert_eq!(outcome(&mut viewer, &mut guide, 0), "missed at 5000 ms");
    let place = viewer.run.record().steps[0].place;
    let edited = viewer.run.edit(place, |record| {
        record.actions.clear();
        record.steps.clear();
    });
    edited.unwrap();
    assert_eq!(outcome(&mut viewer, &mut guide, 0), "pending");
}

#[test]
fn the_actions_after_a_scene_wait_until_the_viewer_goes_on() {
    let body = step(&format!(
        "scene = [{{ crash = 'n3' }}, {{ wait_ms = 5 }}]\ndo = [{SPREAD}]\nuntil = [{{ nodes = 'rumor = 1' }}]"
    ));
    for (released_ms, expected) in [(2, "15 ms: R"), (5, "15 ms: R"), (70, "80 ms: R")] {
        let mut viewer = TestViewer::new(gossip());
        let mut guide = Guide::new(demo(&body));
        let place = viewer.watch(0);
        guide.set_scene(&mut viewer.run, place).unwrap();
        assert_eq!(outcome(&mut viewer, &mut guide, 0), "missed at 5000 ms");
        let scene = guide.scene(&viewer.run, 0).unwrap();
        let now = viewer.watch(released_ms);
        scene.release(&mut viewer.run, now).unwrap();
        assert_eq!(outcome(&mut viewer, &mut guide, 0), expected);
        assert_eq!(guide.scene(&viewer.run, 0).unwrap().held_actions, []);
        assert_eq!(viewer.run.record() == start(&body).0.run.record(), released_ms <= 5);
    }
}

#[test]
fn a_scene_lasts_until_its_conditions_hold() {
    let body = step(&format!("scene = [{SPREAD}]\nscene_until = [{{ nodes = 'rumor = 1' }}]\nfor_ms = 50"));
    let (mut viewer, mut guide) = start(&body);
    assert_eq!(guide.scene(&viewer.run, 0), None);
    viewer.watch(100);
    assert_eq!(guide.scene(&viewer.run, 0).unwrap().place.at.as_ms(), 10);
}

#[test]
fn a_caption_appears_when_a_view_begins_to_match_or_a_field_changes() {
    let captions = r#"captions = [
        { when = 'items = ["a", "b"], items.0 = a', title = '{node} has {items}.' },
        { when = 'items has b', changes = 'items.length', title = '{"size": {items.length}}' },
    ]
    "#;
    let demo = demo(&(captions.to_owned() + &step("for_ms = 1")));
    let trace = TestViewer::new(gossip()).run.trace;
    let title = |before: &str, after: &str| {
        let [before, after] =
            [before, after].map(|items| Value::from_json(&format!(r#"{{"items": {items}}}"#)).ok());
        demo.caption(&trace, &ViewTransition { event: EventId(0), process: N2, before, after })
            .map(|caption| caption.title)
    };
    assert_eq!(title("[]", r#"["a", "b"]"#).unwrap(), "n2 has a and b.");
    assert_eq!(title("[]", r#"["b"]"#).unwrap(), r#"{"size": 1}"#);
    assert_eq!(title(r#"["a", "b"]"#, r#"["a", "b"]"#), None);
    assert_eq!(title("[]", r#"["c"]"#), None);
}

#[test]
fn a_guide_can_jump_back_and_forth_in_a_long_run() {
    let mut viewer = TestViewer::new(gossip());
    let mut places = Vec::new();
    for rumor in 1..=150 {
        places.push(viewer.watch(rumor * 200));
        viewer.run.act(places[places.len() - 1], spread(rumor)).unwrap();
    }
    assert!(viewer.run.trace.events.len() > 9_000);
    let mut guide = Guide::new(demo(&step("for_ms = 1")));
    for index in [149, 148, 70, 3, 120, 121, 0] {
        assert_eq!(guide.text(&viewer.run, places[index], "{n1.rumor}"), index.to_string());
    }
    // The guide must forget the future that this action replaces.
    viewer.run.edit(places[100], |record| record.truncate(places[99])).unwrap();
    for rumor in 101..=150 {
        viewer.act(rumor * 200, spread(rumor + 1_000));
    }
    let end = viewer.watch(31_000);
    let mut fresh = Guide::new(demo(&step("for_ms = 1")));
    for place in places.into_iter().chain([end]) {
        let [cached, expected] =
            [&mut guide, &mut fresh].map(|guide| guide.text(&viewer.run, place, "{n1.rumor}"));
        assert_eq!(cached, expected);
    }
    assert_eq!(guide.text(&viewer.run, end, "{n1.rumor}"), "1150");
}
