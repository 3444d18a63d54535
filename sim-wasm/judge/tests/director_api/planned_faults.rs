//! Tests crashes and pauses that are planned for an operation in the middle of a handler.

use crate::director_api::support::assert_passes;

/// `steps` makes n1 perform sends and disk operations in one handler.
const SETUP: &str = r#"
disks.rules(crash="kept")
cluster(nodes=2, latency=constant(1))
c = client()
def steps(*operations: list) -> None:
    c.send("n1", {"type": "steps", "steps": list(operations)})
def notes() -> list:
    return [number for _, number in view("n2")["notes"]]
"#;

fn assert_passes_in_cluster(body: &str) {
    assert_passes(&format!("{SETUP}{body}"));
}

#[test]
fn a_scenario_waits_for_a_planned_crash() {
    for filter in ["crashed='n1'", "died='n1'", "crashed=True"] {
        assert_passes_in_cluster(&format!(
            r#"
fault.crash("n1", after="disk.append")
works(await wait_for({filter}, timeout=2000) is False, "no crash yet")
steps(["append", "a", "x"])
works(await wait_for({filter}, timeout=2000) and now() == 2000, "the crash")
works(await wait_for(crashed="n1", timeout=10) and now() == 2000, "already down")
works(await wait_for(crashed="n2", timeout=10) is False, "another node")
"#
        ));
    }
}

#[test]
fn cancelling_removes_only_the_planned_faults_of_one_process() {
    assert_passes_in_cluster(
        r#"
fault.crash("n1", after="disk")
fault.crash("n1", before="send")
fault.pause("n1", before="send")
fault.crash("n2", after="receive")
fault.slow("n1", 50)
fault.cancel("n1")
steps(["append", "a", "x"], ["send", 1])
await sleep(10)
active = [(f["kind"], f["nodes"]) for f in trace.faults() if f["ended_at"] is None]
works(active == [("slow", ["n1"]), ("down", ["n2"])], active)
"#,
    );
}

#[test]
fn a_pause_holds_back_the_rest_of_a_handler_and_later_inputs() {
    for (point, sent, written) in [
        ("before='receive'", 0, 0),
        ("before='send'", 0, 0),
        ("after='send'", 1, 0),
        ("before='disk.append'", 1, 0),
        ("after='disk', file='a'", 1, 1),
        ("before='send', type='note', to='n2', nth=2", 1, 1),
        ("after='receive'", 2, 1),
    ] {
        assert_passes_in_cluster(&format!(
            r#"
fault.pause("n1", {point})
steps(["send", 1], ["append", "a", "x"], ["send", 2])
steps(["send", 3])
works(await wait_for(paused="n1", timeout=10), "the pause")
await sleep(100)
works((len(notes()), len(trace.disk_ops())) == ({sent}, {written}), notes())
fault.resume("n1")
await sleep(10)
works(notes() == [1, 2, 3] and disks.files("n1")["a"] == "x", notes())
"#
        ));
    }
}

#[test]
fn a_second_pause_comes_before_the_next_operation() {
    for point in ["send", "receive"] {
        assert_passes_in_cluster(&format!(
            r#"
fault.pause("n1", before="{point}")
steps(["send", 1])
steps(["send", 2])
await sleep(10)
fault.pause("n1", before="{point}")
fault.resume("n1")
await sleep(10)
works(notes() == [1], notes())
await heal(10)
fault.pause("n1", before="{point}")
steps(["send", 3])
await sleep(10)
works(notes() == [1, 2], notes())
"#
        ));
    }
}

#[test]
fn a_crash_in_a_handler_undoes_every_kind_of_later_disk_operation() {
    for fault in ["crash", "pause"] {
        assert_passes_in_cluster(&format!(
            r#"
steps(*[["write", name, name * 3] for name in "abcdef"])
await sleep(1)
before = disks.files("n1"), disks.counters("n1")
fault.{fault}("n1", before="send")
steps(
    ["send", 1], ["append", "a", "x"], ["write", "b", "xyz", 2], ["write", "c", "x"], ["truncate", "d", 1],
    ["rename", "a", "e"], ["rename", "e", "e"], ["delete", "f"], ["write", "a", "new"], ["read", "b"],
)
await sleep(1)
fault.kill("n1")
works((disks.files("n1"), disks.counters("n1")) == before, disks.files("n1"))
"#
        ));
    }
}

#[test]
fn a_planned_crash_that_never_comes_does_not_change_a_kill() {
    for plan in ["", "fault.crash('n1', before='send')"] {
        assert_passes_in_cluster(&format!(
            r#"
disks.rules(write_ms=10)
{plan}
steps(["append", "a", "x"])
await sleep(5)
fault.kill("n1")
works(trace.disk_ops() == [] and disks.files("n1") == dict(a="x"), disks.files("n1"))
"#
        ));
    }
}

#[test]
fn a_planned_crash_keeps_a_sync_that_finished_while_the_disk_was_busy() {
    assert_passes_in_cluster(
        r#"
disks.rules(crash="lost", write_ms=10, sync_ms=5)
fault.crash("n1", before="send")
c.send("n1", {"type": "put", "file": "a", "text": "synced"})
steps(["send", 1], ["append", "a", "x"])
await wait_for(crashed="n1")
works(disks.files("n1") == {"a": "synced"}, disks.files("n1"))
"#,
    );
}

#[test]
fn a_crash_that_is_planned_while_the_disk_is_busy_undoes_later_operations() {
    assert_passes_in_cluster(
        r#"
disks.rules(write_ms=10)
steps(["append", "a", "x"], ["send", 1], ["append", "a", "y"])
await sleep(5)
fault.crash("n1", before="send")
await wait_for(crashed="n1")
works(disks.files("n1") == {"a": "x"}, disks.files("n1"))
"#,
    );
}
