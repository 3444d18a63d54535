//! Reference entries for clock and disk faults.

use crate::api::{ApiSection, function};

pub const CLOCKS: ApiSection = ApiSection {
    title: "Clocks",
    description: "`now()` and the timers of a process use its monotonic clock, which can run too fast or too slow. \
           `clock()` is its wall clock, which can also be wrong and jump.",
    entries: &[
        function(
            "clock.date",
            "(text)",
            "The date and time at which the run starts. Call it before any time has passed.",
            "clock.date(\"2026-03-01 12:00\")",
        ),
        function(
            "clock.skew",
            "(name, ms)",
            "The node's wall clock is wrong by this many ms from the start.",
            "clock.skew(\"n2\", -300)",
        ),
        function(
            "clock.drift",
            "(name, ppm)",
            "The node's clocks and timers run too fast or too slow, by this many parts per million. 0 ends \
             it.",
            "clock.drift(\"n2\", 200)",
        ),
        function(
            "clock.jump",
            "(name, ms)",
            "The node's wall clock jumps forward or back.",
            "clock.jump(\"n2\", -5000)",
        ),
        function(
            "clock.smear",
            "(name, ms, over)",
            "The node's wall clock moves by `ms`, evenly spread over `over` ms.",
            "clock.smear(\"n2\", 1000, over=86400000)",
        ),
        function(
            "clock.uncertainty",
            "(name, ms)",
            "The node learns that its wall clock is wrong by at most this many ms.",
            "clock.uncertainty(\"n2\", 7)",
        ),
        function("clock.true_time", "()", "The correct time, in ms since 1970.", "clock.true_time()"),
        function(
            "clock.read",
            "(name)",
            "What the node's wall clock shows, in ms since 1970.",
            "clock.read(\"n2\")",
        ),
    ],
};

pub const DISKS: ApiSection = ApiSection {
    title: "Disks",
    description: "",
    entries: &[
        function(
            "disks.rules",
            "(names=None, capacity=None, sector=None, page=None, read_ms=None, write_ms=None, sync_ms=None, \
             crash=None)",
            "Sets the properties of these disks, or of all: `capacity` in bytes; `sector`, the number of \
             bytes that a crash keeps or loses as a whole; `read_ms` and `write_ms`, the time for each \
             `page` of bytes; `sync_ms`, the time for a sync; and `crash`, what happens to changes without \
             a sync: `lost`, `kept` or `torn`. What you leave out stays as it is.",
            "disks.rules(sync_ms=5, crash=\"torn\")",
        ),
        function(
            "disks.full",
            "(name, yes=True)",
            "The disk has no more room. With `yes=False` it has room again.",
            "disks.full(\"n2\")",
        ),
        function(
            "disks.unreadable",
            "(name, file, yes=True)",
            "Reading the file fails. With `yes=False` it works again.",
            "disks.unreadable(\"n2\", \"wal\")",
        ),
        function(
            "disks.rot",
            "(name, file, at, bit=0)",
            "Flips one bit (0 to 7) of the byte at this position.",
            "disks.rot(\"n2\", \"wal\", 17)",
        ),
        function(
            "disks.fail_sync",
            "(name, file)",
            "The next sync of the file fails, and the changes that it should have saved are lost.",
            "disks.fail_sync(\"n2\", \"wal\")",
        ),
        function(
            "disks.misdirect",
            "(name, sectors)",
            "The next write goes to the wrong place, this many sectors further on, or back for a negative \
             number.",
            "disks.misdirect(\"n2\", 1)",
        ),
        function("disks.erase", "(name)", "Deletes all files.", "disks.erase(\"n2\")"),
        function(
            "disks.files",
            "(name)",
            "The files as the process sees them: `{file: text or bytes}`.",
            "disks.files(\"n2\")",
        ),
        function(
            "disks.durable",
            "(name)",
            "The files as they will certainly be after a crash: `{file: text or bytes}`.",
            "disks.durable(\"n2\")",
        ),
        function(
            "disks.counters",
            "(name, file=None)",
            "What has happened so far, for one file or all: `reads`, `writes`, `syncs`, `bytes_read` and \
             `bytes_written`.",
            "disks.counters(\"n2\", \"wal\")",
        ),
    ],
};
