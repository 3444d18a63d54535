//! The texts of the cluster view.

use picture::DowntimeReason;
use trace::{join_with_and, pluralize};

pub const ARENA: &str = "The cluster at one moment. Space plays and pauses, the arrow keys step through the events, and \
    Page Up and Page Down jump to key moments. \"As text\" shows the same in words.";
/// A screen reader says this in place of the time.
pub const PLAYING: &str = "playing";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause";
pub const REPLAY: &str = "Play again";
pub const STEP_BACK: &str = "Previous event";
pub const STEP_FORWARD: &str = "Next event";
pub const TIME: &str = "Simulated time";
pub const SPEED: &str = "Speed";
pub const STOP_AT_MOMENTS: &str = "Stop at key moments";
pub const LEGEND: &str = "Legend";
pub const AS_TEXT: &str = "As text";
pub const CLUSTER_ONLY: &str = "Cluster only";
pub const DATA_ONLY: &str = "Data only";
pub const SHOW_BOTH: &str = "Show both";
pub const NEXT_PICTURE: &str = "Next picture";
pub const MORE_VIEWS: &str = "Legend and text";
pub const AT_START: &str = "Press Play to watch the run, or step through it one event at a time.";
pub const WHILE_PLAYING: &str =
    "Each moving shape is a message: filled for a request, hollow for a response.";
pub const AT_FAILURE: &str = "This is the moment of the failure.";
pub const BEFORE_FAILURE: &str = "Go back to see what led to it.";
pub const AT_QUESTION: &str = "The run waits here for your answer.";
pub const AT_PASS: &str = "Now try to break it: select a node or a message.";
pub const AT_END: &str = "The run is over.";
pub const DRAWING: &str = "Drawing the picture…";
pub const NO_DATA: &str = "The data appears here as the run plays.";
pub const PROCESS: &str = "Process";
pub const STATE: &str = "State";
pub const RUNNING: &str = "running";
pub const PARTITION: &str = "partition";
pub const MESSAGE: &str = "message";
pub const RESPONSE: &str = "response";
pub const LOST: &str = "lost";
pub const PAST: &str = "arrived earlier";
pub const CONNECT: &str = "connect";
pub const CLOSE: &str = "close";
pub const WAITING: &str = "waiting…";
pub const NODE: &str = "node";
pub const CLIENT_OR_SERVICE: &str = "client or service";
pub const FAILED: &str = "crashed, or got an error";
pub const COLOR: &str = "equal colours and shapes mean equal values, such as a term";
pub const PALE: &str = "follows, or isn't certain yet";
pub const AHEAD: &str = "has the highest number";
pub const TIMER: &str = "time until its timeout";
pub const QUEUE: &str = "queue of requests";
pub const OVERLOADED: &str = "overloaded";
pub const USELESS: &str = "of no use, such as a response that comes too late";
pub const TOO_LATE: &str = "too late";
pub const OPEN_REQUEST: &str = "waits for a response";
pub const LINK: &str = "link";
pub const CUT: &str = "cut link";
pub const CONNECTION: &str = "open connection";

pub fn slowdown(factor: u32) -> String {
    if factor == 1 { "real time".to_owned() } else { format!("{factor}× slower") }
}

pub fn in_tier(title: &str) -> String {
    format!("in the tier {title}")
}

pub fn bytes(count: usize) -> String {
    pluralize(count, "byte")
}

pub fn items(count: usize) -> String {
    pluralize(count, "item")
}

pub fn votes(count: usize) -> String {
    pluralize(count, "vote")
}

pub fn under_way(count: usize) -> String {
    format!("{} under way", pluralize(count, MESSAGE))
}

pub fn queued(count: usize) -> String {
    format!("{} in the queue", pluralize(count, "request"))
}

pub fn log_entry(index: usize, term: Option<i64>, is_committed: bool) -> String {
    let term = term.map(|term| format!(" of term {term}")).unwrap_or_default();
    format!("entry {index}{term}{}", if is_committed { "" } else { " (not yet committed)" })
}

pub const fn highlight(reason: &str) -> &str {
    if reason.is_empty() { "highlighted" } else { reason }
}

pub fn runs(program: &str) -> String {
    format!("runs {program}")
}

/// Names the nodes that run a program. Without names, all nodes run it.
pub fn program_on(program: &str, names: &[&str]) -> String {
    match names {
        [] => format!("all nodes: {program}"),
        [first, second, _, _, ..] => format!("{first}, {second}, …: {program}"),
        _ => format!("{}: {program}", names.join(", ")),
    }
}

pub fn calls(node: &str) -> String {
    format!("sent to {node}")
}

pub fn timeout_at(ms: u64) -> String {
    format!("timeout at {} ms", trace::with_commas(ms))
}

pub fn linked_to(names: &[&str]) -> String {
    format!("linked to {}", join_with_and(names))
}

pub fn cannot_reach(names: &[&str]) -> String {
    format!("can't reach {}", join_with_and(names))
}

pub fn at_time(ms: u64) -> String {
    format!("At {} ms: ", trace::with_commas(ms))
}

pub fn absent(field: &str) -> String {
    format!("no {field}")
}

/// A response may well be wrong, so it has no check mark.
pub fn response(values: &str) -> String {
    format!("got {}", if values.is_empty() { "ok" } else { values })
}

pub fn error(code: i64) -> String {
    trace::error_codes::meaning(code)
        .map_or_else(|| format!("error {code}"), |meaning| format!("error {code} ({})", meaning.short))
}

pub fn network_shape(links: &str) -> String {
    format!("the network has only these links: {links}")
}

// ---- key moments: what happened, and what it means ----

pub struct MomentSentences {
    /// Says what happened.
    pub title: String,
    /// Says what it means.
    pub text: String,
}

pub fn went_down(name: &str, reason: DowntimeReason) -> MomentSentences {
    let (verb, meaning) = match reason {
        DowntimeReason::Killed | DowntimeReason::Exited => {
            (reason.word(), "Its memory is gone, and messages to it are lost.")
        }
        DowntimeReason::Left => ("left the cluster", "It won't return."),
        DowntimeReason::Paused => ("is paused", "It keeps its memory, and messages to it wait."),
    };
    MomentSentences { title: format!("{name} {verb}."), text: meaning.to_owned() }
}

pub fn restarted(name: &str) -> MomentSentences {
    MomentSentences {
        title: format!("{name} restarted."),
        text: "It remembers only what it saved to its disk.".to_owned(),
    }
}

pub fn resumed(name: &str) -> MomentSentences {
    MomentSentences {
        title: format!("{name} runs again."),
        text: format!("{name} now handles the messages and timers that waited."),
    }
}

pub fn elected(name: &str) -> MomentSentences {
    MomentSentences {
        title: format!("{name} became the leader."),
        text: "The other nodes find out when its messages arrive.".to_owned(),
    }
}

pub fn healed() -> MomentSentences {
    MomentSentences {
        title: "A cut in the network healed.".to_owned(),
        text: "It no longer stops messages, but lost ones stay lost.".to_owned(),
    }
}

pub fn cut_one_way(from: &str, to: &str) -> MomentSentences {
    MomentSentences {
        title: format!("The link from {from} to {to} is cut."),
        text: "Messages in this direction are lost.".to_owned(),
    }
}

pub fn cut_link(one: &str, other: &str) -> MomentSentences {
    MomentSentences {
        title: format!("The link between {one} and {other} is cut."),
        text: "Messages in both directions are lost.".to_owned(),
    }
}

pub fn cut_links() -> MomentSentences {
    MomentSentences {
        title: "Several links are cut.".to_owned(),
        text: "Messages on these links are lost.".to_owned(),
    }
}

pub fn partitioned(smallest_side: &[&str], sides: usize) -> MomentSentences {
    let meaning = match sides {
        2 if smallest_side.len() <= 5 => {
            format!("{} can't reach the other side.", join_with_and(smallest_side))
        }
        _ => format!("No message passes between its {sides} sides."),
    };
    MomentSentences { title: "The network is partitioned.".to_owned(), text: meaning }
}

pub fn fault_began(name: &str) -> MomentSentences {
    MomentSentences { title: "A fault began:".to_owned(), text: format!("{name}.") }
}

pub fn handler_failed(name: &str) -> String {
    format!("A handler on {name} failed.")
}

pub fn check_failed(check: &str) -> String {
    format!("Check \"{check}\" failed.")
}
