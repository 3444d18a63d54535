//! The texts of the exercise "Is this history linearizable?".

use worker_api::{RegisterAccess, TimedAccess};

pub const TITLE: &str = "Is this history linearizable?";
pub const LEAD: &str =
    "Place the moment at which each operation took effect, or say that no placement can work.";
pub const INSTRUCTION: &str = "The value starts at 0. Each bar lasts from a request to its response. Drag the points until every read returns the latest write.";
pub const HISTORIES: &str = "Histories";
pub const VALUE: &str = "value";
pub const TIME: &str = "time →";
pub const CHECK: &str = "Check my points";
pub const IMPOSSIBLE: &str = "No placement can work";
pub const NEXT: &str = "Next history";
pub const SOLVED: &str = "solved";
pub const CHECKING: &str = "Checking…";
pub const FAILED: &str = "Couldn't load the checker. Check your connection and try again.";
pub const RIGHT_POINTS: &str = "Right. Your points show that this history is linearizable.";
pub const RIGHT_IMPOSSIBLE: &str = "Right. This history is not linearizable.";
pub const WRONG_IMPOSSIBLE: &str = "The checker has found a placement that works. Keep looking.";

pub fn operation(call: &TimedAccess) -> String {
    match call.access {
        RegisterAccess::Read(value) => format!("read → {value}"),
        RegisterAccess::Write(value) if call.end.is_none() => format!("write {value} (no response)"),
        RegisterAccess::Write(value) => format!("write {value}"),
        RegisterAccess::Swap(from, to) => format!("CAS {from} to {to} → ok"),
    }
}

pub fn point(call: &TimedAccess) -> String {
    format!("c{}: {}", call.client, operation(call))
}

pub fn wrong_point(call: &TimedAccess, value: u8) -> String {
    format!(
        "At the point of “{}”, the value is {value}. Move a point, or say that no placement can work.",
        point(call)
    )
}
