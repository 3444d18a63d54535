//! Tests where the language meets the simulation: `sim` functions in callbacks, clocks, several files, and the
//! lines of errors.

use crate::common::handler::{SCENARIO, assert_passes, error_and_line, program, run};
use crate::common::{assert_clean, format_diagnostics, spec};
use worker_api::{GivenFile, TaskSpec};

const EMPTY_CLASS: &str = "class Empty:\n    def __len__(self):\n        return 0\n";

fn assert_task_passes(spec: &TaskSpec, program: &str) {
    assert_clean(&judge::run(spec, program, "go", 1).expect("the program loads"));
}

#[test]
fn callbacks_of_builtins_can_call_sim_functions() {
    let body = r#"
import heapq
names = ["a", "b", "c"]
assert sorted(names, key=lambda name: crypto.sha256(name)) == ["c", "b", "a"]
assert (min(names, key=crypto.sha256), max("a", "b", key=crypto.sha256)) == ("c", "a")
assert heapq.nsmallest(1, names, key=crypto.sha256) == ["c"]
assert list(map(pack, [1, 2], [1, 2])) == [b"\x01", b"\x00\x02"]
assert list(filter(lambda name: crypto.equal(name, "b"), names)) == ["b"]
assert next(name for name in names if crypto.hex(name) == "62") == "b"
assert len(sorted(names, key=hash)) == 3
names.sort(key=crypto.sha256)
assert names == ["c", "b", "a"]
"#;
    assert_passes("", body);
}

#[test]
fn special_methods_and_lazy_iterators_can_call_sim_functions() {
    let top_level = r"
class Hashed:
    def __setitem__(self, key, value):
        self.key = crypto.hex(key)
    def __getitem__(self, key):
        return crypto.hex(key)
    def __contains__(self, key):
        return crypto.hex(key) == self.key
    def __eq__(self, other):
        return crypto.equal(self.key, other.key)
";
    let body = r#"
a, b = Hashed(), Hashed()
a["a"] = 1
b["a"] = 2
assert a["b"] == "62" and "a" in a and a == b
codes = (crypto.hex(name) for name in "ab")
assert next(codes) == "61" and any(map(crypto.hex, "a"))
"#;
    assert_passes(top_level, body);
}

#[test]
fn rewritten_expressions_can_await() {
    let top_level =
        "asked = []\nasync def ask(value):\n    await sleep(1)\n    asked.append(value)\n    return value\n";
    let body = r"
assert any([await ask(x) for x in [1, 2]]) and asked == [1, 2]
assert any(1 / x for x in await ask([1, 0]))
items = [1, 2, 3]
del (await ask(items))[await ask(1):]
assert (await ask({0})).union(await ask(items), [5]) == {0, 1, 5}
assert (await ask(Empty()) or await ask(7)) == 7
";
    assert_passes(&format!("{EMPTY_CLASS}{top_level}"), body);
}

/// CPython rejects this, but programs of earlier releases rely on it.
#[test]
fn a_generator_that_awaits_still_runs_for_every_item() {
    let top_level = "asked = []\nasync def ask(value):\n    asked.append(value)\n    return value\n";
    let report =
        run(&program(top_level, "assert any(await ask(x) for x in [1, 2]) and asked == [1, 2]"), "go");
    assert!(report.passed(), "{}", format_diagnostics(&report.diagnostics));
}

#[test]
fn the_monotonic_clock_ignores_a_jump_of_the_wall_clock() {
    let scenarios = r#"
import time
from sim import activity, client, clock, cluster, now, scenario, sleep, start

@scenario("The clock jumps back while a handler waits")
async def go():
    cluster(nodes=1)
    call = start(client().call("n1", {"type": "go"}, timeout=5000))
    await sleep(500)
    clock.jump("n1", -60000)
    activity((await call).ok and abs(time.monotonic() * 1000 - now()) < 1)
"#;
    let body = r"
import asyncio, time
wall, monotonic = time.time(), time.monotonic()
await asyncio.sleep(2)
assert (round(time.time() - wall), round(time.monotonic() - monotonic)) == (-58, 2)
assert abs(time.perf_counter() * 1000 - now()) < 1 and abs(time.monotonic_ns() / 1e6 - now()) < 1
";
    assert_task_passes(&spec(scenarios), &program("", body));
}

#[test]
fn log_shows_an_exception_as_print_does() {
    let digest = |function| {
        assert_passes("", &format!("{function}(ValueError('no'), KeyError('k'), [ValueError('no')])")).digest
    };
    assert_eq!(digest("log"), digest("print"));
}

#[test]
fn scenarios_pack_numbers_as_nodes_do() {
    let assertions = r#"
assert pack(258, 3) == b"\x00\x01\x02" and unpack(pack(2**64 - 1, 8)) == 2**64 - 1
for call in [lambda: pack(256, 1), lambda: pack(-1, 1), lambda: pack(1, 9), lambda: unpack(b"")]:
    try:
        assert call() is None
    except ValueError:
        pass
"#;
    let scenarios = format!("from sim import pack, unpack{assertions}{SCENARIO}");
    assert_task_passes(&spec(&scenarios), &program("", assertions));
}

#[test]
fn definitions_in_one_file_apply_to_the_others() {
    let text = "def given(value):\n    return not value, any(x for x in [1, 2])\n".to_owned();
    let spec = TaskSpec {
        given: vec![GivenFile { name: "given.py".into(), text }],
        library: vec![("empty".into(), EMPTY_CLASS.into())],
        ..spec(&format!("from lib.empty import Empty\nassert not Empty(){SCENARIO}"))
    };
    let top_level = format!("{EMPTY_CLASS}any = list");
    assert_task_passes(&spec, &program(&top_level, "assert given(Empty()) == (True, [1, 2])"));
}

#[test]
fn errors_point_at_the_learners_line() {
    let top_level = "import heapq, \\\n  enum\nclass Role(enum.Enum):\n    LEADER = 1\n";
    for (line, message) in [
        ("del {}['x']", "KeyError"),
        ("heapq.heappop([])", "IndexError"),
        ("heapq.heappush([(1, {})], (1, {1: 2}))", "TypeError: '<' not supported"),
        ("Role(2)", "ValueError: 2 is not a valid Role"),
        ("msg.index", "AttributeError: 'dict' object has no attribute 'index'"),
        ("next(x for x in [])", "StopIteration"),
    ] {
        let error = error_and_line(&program(top_level, line), "go");
        assert!(error.0.starts_with(message) && error.1 == line, "{error:?}");
    }
}

#[test]
fn the_differences_in_the_manual_still_hold() {
    let body = r#"
assert list({3, 1, 2}) == [3, 1, 2] and repr({1: 0, 1.0: 0}) == '{1.0: 0}'
"#;
    let report = run(&program("", body), "go");
    let has_only_notes =
        !report.diagnostics.is_empty() && crate::common::first_error(&report.diagnostics).is_none();
    assert!(report.passed() && has_only_notes, "{}", format_diagnostics(&report.diagnostics));
}
