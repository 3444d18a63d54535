//! Tests the pictures that modules add to their views.

use crate::live::viewer::*;
use trace::{CurrentViews, ProcessId, Value};
use worker_api::live::{LiveAction, LiveSetup};

fn picture_of(viewer: &TestViewer, node: ProcessId) -> Value {
    let mut views = CurrentViews::default();
    viewer.run.views.iter().for_each(|change| views.apply(change));
    views.get(node).unwrap().get("picture").unwrap().clone()
}

#[test]
fn a_module_that_reports_only_changes_keeps_its_picture_up_to_date() {
    let mut viewer = TestViewer::new(LiveSetup::new("raft", 1));
    let body = r#"{"type": "write", "key": "x", "value": 7}"#.to_owned();
    viewer.act(400, LiveAction::Request { client: ProcessId(1), node: N1, body });
    viewer.watch(500);
    let picture = picture_of(&viewer, N1);
    assert_eq!(
        picture.get("rows").unwrap().to_json(),
        r#"{"n1": [{"label": "x=7", "note": "term 1", "color": 1}]}"#
    );
    assert_eq!(picture.get("commit").unwrap().to_json(), r#"{"n1": 1}"#);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_sentence_replaces_a_picture_that_has_changed_too_often_and_the_run_goes_on() {
    // The picture counts the copies of a rumor, so each one changes it.
    // Every node hears 12 rounds from 49 peers, and only n1 gets further copies from the client.
    let mut setup = LiveSetup { latency_ms: (10, 10), ..LiveSetup::new("push-gossip", 50) };
    setup.nodes.iter_mut().for_each(|node| node.options = r#"{"fanout": 49}"#.to_owned());
    let mut viewer = TestViewer::new(setup);
    for copy in 1..=990 {
        let body = r#"{"type": "spread", "rumor": 1}"#.to_owned();
        let action = LiveAction::Request { client: ProcessId(50), node: N1, body };
        viewer.act(copy / 100, action);
    }
    viewer.watch(300);
    assert!(picture_of(&viewer, N1).as_text().unwrap().contains("too long to draw"));
    assert_eq!(picture_of(&viewer, N2).get("kind"), Some(&Value::text("chart")));
    assert_eq!(viewer.run.end, None);
}
