//! Tests how actors respond to requests.

use crate::director_api::support::{assert_passes, fatal_error_and_line};

#[test]
fn replying_as_a_node_needs_the_way_back() {
    let body = r#"
cluster(nodes=2)
def respond(msg):
    actor_reply(msg, {"type": "echo_ok", "echo": 7, "in_reply_to": -1})
actor("proxy", respond)
net.through("n1", "n2", "proxy", one_way=False)
works((await client().rpc("n1", {"type": "relay", "to": "n2"}))["echo"] == 7, "the actor responds")
"#;
    assert_passes(body);
    let (error, line) = fatal_error_and_line(&body.replace("False", "True"));
    assert!(error.message.contains("actor_reply: to reply as n2"), "{error:?}");
    assert!(error.message.contains("`one_way=True` leaves the way back out"), "{error:?}");
    assert!(line.starts_with("actor_reply("), "{line}");
}

#[test]
fn a_wrong_argument_of_actor_reply_is_reported_under_its_name() {
    for arguments in ["5, {}", "{'src': 'n1', 'dest': 'n9'}, {}", "{'src': 'n1', 'dest': 'n1'}, {'a': {1}}"] {
        let (error, _) = fatal_error_and_line(&format!("cluster(nodes=1)\nactor_reply({arguments})"));
        assert!(error.message.contains("actor_reply: "), "{error:?}");
    }
}

#[test]
fn hundreds_of_handlers_of_an_actor_can_wait() {
    assert_passes(
        r#"
async def respond(msg):
    await sleep(100)
    actor_reply(msg, {"type": "ok"})
actor("slow", respond)
c = client()
ops = await gather(*[c.call("slow", {"type": "go"}) for _ in range(300)])
works(all([op.ok for op in ops]) and now() == 100, now())
"#,
    );
}

#[test]
fn the_code_of_a_call_tells_success_error_and_timeout_apart() {
    assert_passes(
        r#"
actor("mirror", lambda msg: actor_reply(msg, msg["body"]))
actor("silent", lambda msg: None)
c = client()
ops = await gather(c.call("mirror", {}), c.call("mirror", {"type": "error", "code": 11}), c.call("silent", {}))
works([op.code for op in ops] == [None, 11, 0], [op.code for op in ops])
"#,
    );
}
