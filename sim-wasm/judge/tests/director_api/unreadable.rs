//! Tests that a scenario which can't read a response names that response.

use super::support::spec;
use crate::common::format_diagnostics;
use trace::{Origin, Severity};

/// Returns the program's errors if the node answers `read` with these fields, and the scenario runs this line.
fn errors(fields: &str, line: &str) -> Vec<String> {
    let program = format!(
        "from sim import node, reply\n@node.on('write')\ndef write(msg):\n    reply(msg, {{'type': 'write_ok', 'size': 1}})\n\
         @node.on('read')\ndef read(msg):\n    reply(msg, {{'type': 'read_ok', {fields}}})\n"
    );
    let body = format!(
        "cluster(nodes=1)\nuser = client()\nawait user.call('n1', dict(type='write'))\nawait sleep(7)\n\
         read = await user.call('n1', {{\"type\": \"read\"}})\n\
         {line}\nworks(True, '')"
    );
    let spec = spec(&body);
    let report = judge::run(&spec, &program, "play", 1).unwrap();
    let last = report.diagnostics.last().expect("the scenario raises");
    assert!(
        last.origin == Origin::Scenario && last.severity == Severity::Fatal,
        "{}",
        format_diagnostics(&report.diagnostics)
    );
    let own = report.diagnostics.iter().filter(|error| error.origin == Origin::Program);
    own.map(|error| {
        error.message.replace("the scenario stopped, probably because of n1's `read_ok` to c1 at 7 ms: ", "")
    })
    .collect()
}

#[test]
fn the_response_and_its_field_are_named() {
    for (fields, line, problem) in [
        ("'count': 2, 'values': 5", "17 in read.body['values']", "its field `values` is the number 5"),
        ("'count': '2'", "count = read.body.get('count')\ncount + 1", "its field `count` is the text \"2\""),
        ("'values': [1, None]", "sum(read.body['values'])", "its field `values` is the list [1, null]"),
        (
            "'keys': None",
            "field = lambda name: read.body[name]\nlist(field('keys'))",
            "its field `keys` is `None`",
        ),
        ("'pair': [1]", "first, second = read.body['pair']", "its field `pair` is the list [1]"),
        ("'value': 1", "read.body['values']", "it has no field `values`"),
    ] {
        assert_eq!(errors(fields, line), [problem]);
    }
}

#[test]
fn an_error_that_reads_no_such_field_is_not_blamed_on_the_program() {
    for line in ["len(5)", "read.body['count'] / 0", "int('a')", "{}[5]"] {
        assert_eq!(errors("'count': 2", line), [""; 0]);
    }
}
