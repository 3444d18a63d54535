//! Tests that a failed check names its key, its value and its responses as data.

use crate::failures::program;
use trace::{EventId, EventKind, Value};
use worker_api::failure::RunPlan;

const FORGETFUL: &str = r#"
from sim import node, reply
RESPONSES = {"write": {}, "broadcast": {}, "read": {"value": None, "messages": []}, "generate": {"id": 7}, "send": {"offset": 0}, "txn": {}}
for kind in RESPONSES:
    node.on(kind)(lambda msg: reply(msg, {"type": msg["body"]["type"] + "_ok", "txn": msg["body"].get("txn"), **RESPONSES[msg["body"]["type"]]}))
"#;

const WRITE_AND_READ: &str = "dict(type='write', key='k', value=7), dict(type='read', key='k')";

/// Each row has two requests, a check, and its key. The second response breaks the first one's promise about 7.
const CHECKS: [(&str, &str, Option<&str>); 6] = [
    (WRITE_AND_READ, "check('safe', False, 'No.', ops, promise=ops[0], value=7, key='k')", Some("k")),
    (WRITE_AND_READ, "check.lin_kv('safe')", Some("k")),
    ("dict(type='broadcast', message=7), dict(type='read')", "check.broadcast('safe')", None),
    ("dict(type='generate'), dict(type='generate')", "check.unique_ids('safe')", None),
    (
        "dict(type='send', key='k', msg=7), dict(type='send', key='k', msg=8)",
        "check.kafka('safe')",
        Some("k"),
    ),
    (
        "dict(type='txn', txn=[['append', 'k', 7]]), dict(type='txn', txn=[['r', 'k', None]])",
        "check.txn_list_append('safe')",
        Some("k"),
    ),
];

#[test]
fn a_check_names_the_broken_promise_and_the_response_that_shows_it() {
    for (requests, check, key) in CHECKS {
        let scenarios = format!(
            "from sim import check, client, cluster, scenario, sleep
@scenario('Two requests', checks=['safe'])
async def two():
    cluster(nodes=1)
    ops = []
    for body in [{requests}]:
        ops.append(await client().call('n1', body))
        await sleep(10)
    {check}"
        );
        let report = judge::run_plan(&program(&scenarios, FORGETFUL), &RunPlan::whole("two", 1)).unwrap();
        let trace::Outcome::Fail { subject, .. } = &report.checks[0].outcome else {
            panic!("{check}: {:?} {:?}", report.checks, report.diagnostics)
        };
        let events = (0..).map(EventId).zip(&report.trace.events);
        let returns = events.filter(|(_, event)| matches!(event.kind, EventKind::Return { .. }));
        let returns: Vec<_> = returns.map(|(id, _)| Some(id)).collect();
        assert_eq!(returns, [subject.promise, subject.symptom], "{check}");
        assert_eq!(subject.value, Some(Value::Int(7)), "{check}");
        assert_eq!(subject.key, key.map(Value::text), "{check}");
    }
}
