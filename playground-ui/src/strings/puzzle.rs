//! The texts of puzzles.

use trace::pluralize;
use worker_api::live::{MoveKind, PUZZLE_DELAY_MS, PUZZLE_MOVES_MAX};

pub const TITLE: &str = "Puzzles";
pub const LEAD: &str =
    "Each puzzle shows a short run, and makes a promise. You win by breaking it, and you write no code.";
pub const INVITATION: &str = "Try a puzzle";
pub const SOLVED: &str = "Solved";
pub const BREAK: &str = "Break this promise:";
pub const BROKEN: &str = "Promise broken:";
pub const MENDED: &str = "After the mend:";
pub const DIAGRAM: &str = "The run, from top to bottom";
pub const KINDS: &str = "What a tap does";
pub const HOLDS: &str = "The promise holds.";
pub const STILL_HOLDS: &str = "The promise still holds.";
pub const UNCOUNTED: &str =
    "These moves came with a link or a presentation, so they don't count. Start again to try it yourself.";
pub const MEND_HOLDS: &str = "The mended program holds against these moves.";
pub const MEND_BROKEN: &str = "These moves break the mended program too.";
pub const LOADING: &str = "Loading the simulator…";
pub const FAILED: &str = "Couldn't play these moves.";
pub const BAD_LINK: &str = "The moves in this link are damaged, so the puzzle starts without them.";
pub const HINT: &str = "Hint";
pub const NEXT_HINT: &str = "Next hint";
pub const QUESTION: &str =
    "Which message does a node rely on? What will that node do if the message doesn't come in time?";
pub const AGAIN: &str = "Start again";
pub const MEND: &str = "Mend it";
pub const UNMEND: &str = "Back to the bug";
pub const CODE: &str = "The program";
pub const MENDED_CODE: &str = "The whole mended program";
pub const CHANGED_LINE: &str = "This line has changed.";
pub const BUILD: &str = "Build it yourself";
pub const ALL: &str = "All puzzles";
pub const ARRIVES: &str = "arrives late";
pub const CRASHES: &str = "crashes, restarts";
pub const TIMEOUT: &str = "timeout";
pub const NOTHING: &str = "none";
pub const EVIDENCE: &str = "This contradicts the promise.";

pub const fn kind(kind: MoveKind) -> &'static str {
    match kind {
        MoveKind::Lose => "Lose",
        MoveKind::Delay => "Delay",
        MoveKind::Crash => "Crash sender",
    }
}

pub const fn spoiled(kind: MoveKind) -> &'static str {
    match kind {
        MoveKind::Lose => "lost",
        MoveKind::Delay => "delayed",
        MoveKind::Crash => "then a crash",
    }
}

pub fn advice(kind: MoveKind) -> String {
    match kind {
        MoveKind::Lose => "Tap a message to lose it.".to_owned(),
        MoveKind::Delay => format!("Tap a message to delay it by {PUZZLE_DELAY_MS} ms."),
        MoveKind::Crash => {
            "Tap a message. Its sender then crashes, and restarts with an empty memory.".to_owned()
        }
    }
}

/// This leaves out the number of the reader's moves, because a wrong move brings the win no nearer.
pub fn shortest(least: usize) -> String {
    format!("The shortest solution has {}. A second tap takes a move back.", pluralize(least, "move"))
}

pub fn won(made: usize) -> String {
    format!("You broke it with {}.", pluralize(made, "move"))
}

pub fn broken(made: usize) -> String {
    format!("Broken with {}.", pluralize(made, "move"))
}

pub fn shorter(made: usize, least: usize) -> Option<String> {
    (made > least).then(|| format!("It can be done with {least}."))
}

pub fn hint(kind: Option<MoveKind>, number: usize) -> String {
    match kind {
        Some(MoveKind::Lose) => format!("Hint: lose message {number}."),
        Some(MoveKind::Delay) => format!("Hint: delay message {number}."),
        Some(MoveKind::Crash) => format!("Hint: crash the sender of message {number}."),
        None => format!("Hint: take back your move on message {number}."),
    }
}

pub fn too_many() -> String {
    format!("You can make at most {PUZZLE_MOVES_MAX} moves. Take one back first.")
}

pub fn message(number: usize, from: &str, to: &str, label: &str) -> String {
    format!("{number}. {from} to {to}: {label}")
}

pub fn next(title: &str) -> String {
    format!("Next puzzle: {title}")
}

/// The texts of the timeline on a projector, which has the diagram of a puzzle.
pub mod timeline {
    use picture::{DowntimeReason, MessageExchange, MomentKind};
    use trace::{Time, pluralize};

    pub const fn moment(kind: MomentKind) -> &'static str {
        match kind {
            MomentKind::Down(_, DowntimeReason::Killed) => "crashes",
            MomentKind::Down(_, DowntimeReason::Exited) => "exits",
            MomentKind::Down(_, DowntimeReason::Left) => "leaves",
            MomentKind::Down(_, DowntimeReason::Paused) => "pauses",
            MomentKind::Restarted(_) => "restarts",
            MomentKind::Resumed(_) => "resumes",
            MomentKind::Elected(_) => "leads",
            MomentKind::FirstError(_) => "error",
            MomentKind::Fault => "The network is cut.",
            MomentKind::Healed => "The network heals.",
        }
    }

    /// The traffic of a connection has no label of its own.
    pub fn label(own: &str, times: usize) -> String {
        let label = if own.is_empty() { "data" } else { own };
        if times > 1 { format!("{label} ×{times}") } else { label.to_owned() }
    }

    pub fn route(from: &str, to: &[&str]) -> String {
        format!("{from} to {}: ", to.join(", "))
    }

    pub fn note(start: Time, exchange: &MessageExchange) -> String {
        if exchange.lines.is_empty() {
            return format!("No messages since {}.", start.label());
        }
        let counted =
            |count: usize, noun: &str, rest: &str| (count > 0).then(|| pluralize(count, noun) + rest);
        let omitted = [
            counted(exchange.left_out.earlier, "earlier message", ""),
            counted(exchange.left_out.repeated, "repeated message", ""),
            counted(exchange.left_out.elsewhere, "message", " of other processes"),
        ];
        let omitted = Vec::from_iter(omitted.into_iter().flatten());
        let since = format!("Messages since {}.", start.label());
        if omitted.is_empty() { since } else { format!("{since} Left out: {}.", omitted.join(", ")) }
    }
}

pub const SHOW_MOVE: &str = "Show the next move";
pub const KEYS: [(&str, &str); 1] = [("A number, then Enter", "Tap that message")];
