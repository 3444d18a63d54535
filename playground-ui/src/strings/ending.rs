//! The texts of the page at the end of a path.

use trace::{Time, describe_error_code};

pub const NO_PROGRAM: &str =
    "This page runs your program from the last task of the path, and this browser has none yet.";
pub const OPEN: &str = "Open that task";
pub const SHARED: &str =
    "Somebody has built this system in Netsplit's course. Every node runs their program.";
pub const SHARE: &str = "Share it";
pub const SHARE_NOTE: &str = "This link has your program in it, and opens this page for anybody.";
pub const COPY: &str = "Copy the link to your system";
pub const TOO_LONG: &str = "Your program is too long for a link.";
pub const KEEP: &str = "Keep it";
pub const ONWARD: &str = "If you want more";
pub const START: &str = "Build your own";
pub const START_NOTE: &str = "The course leads there step by step. You need only basic Python.";
pub const OPEN_COURSE: &str = "See the course";

pub const TRIAL: &str = "Try your system";
pub const TAKE_ALONG: &str = "Share it, or keep it";
pub const WAIT: &str = "Waiting for the cluster…";
pub const PLAY: &str = "Let the cluster run";
pub const REQUEST: &str = "request";
pub const SURVIVED: &str = "That is the value that you wrote before the crash.";

pub fn steps_done(done: usize, total: usize) -> String {
    if done == total { format!("All {total} steps done") } else { format!("{done} of {total} steps done") }
}

pub fn waiting(node: &str, kind: &str) -> String {
    format!("{node} hasn't responded to your {kind} request yet.")
}

pub fn written(node: &str, assignment: &str) -> String {
    format!("{node} confirmed your write of {assignment}.")
}

pub fn read(node: &str, assignment: &str) -> String {
    format!("Your read at {node} returned {assignment}.")
}

pub fn responded(node: &str, kind: &str, results: &str) -> String {
    if results.is_empty() {
        format!("{node} confirmed your {kind} request.")
    } else {
        format!("{node} responded to your {kind} request with {results}.")
    }
}

pub fn refused(node: &str, kind: &str, code: i64) -> String {
    format!("{node} refused your {kind} request with error {}.", describe_error_code(code))
}

pub fn unknown(node: &str, kind: &str, code: i64) -> String {
    format!(
        "Your {kind} request to {node} ended with error {}, so its outcome is unknown.",
        describe_error_code(code)
    )
}

pub fn took(time: Time) -> String {
    format!("The request took {}.", whole_ms(time))
}

pub fn crashed(node: &str) -> String {
    format!("{node} crashed.")
}

pub fn leaderless(leader: &str) -> String {
    format!("The leader {leader} crashed. No node has been elected since.")
}

pub fn replaced(leader: &str, successor: &str, gap: Time) -> String {
    format!("The leader {leader} crashed, and {successor} was elected {} later.", whole_ms(gap))
}

fn whole_ms(time: Time) -> String {
    Time::from_ms(time.as_ms()).label()
}
