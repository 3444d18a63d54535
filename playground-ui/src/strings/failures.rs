//! The texts of the tools that find and explain failures.

use worker_api::failure::{RunSize, ShrinkProgress};

/// Writes a number with commas between thousands, and its noun.
fn count(number: u64, noun: &str) -> String {
    let digits = trace::with_commas(number);
    format!("{digits} {noun}{}", if number == 1 { "" } else { "s" })
}

pub const STOP: &str = "Stop";
pub const EXPLAIN: &str = "Explain";
pub const EXPLAIN_TITLE: &str = "Find the shortest run that fails like this, and tell it step by step";
pub const DEBUG_STEP: &str = "Debug this step";
pub const PROBLEM: &str = "This couldn't be finished.";
pub const EDITED: &str = "You have changed the program since then.";

pub mod story {
    use super::{RunSize, ShrinkProgress, count};

    pub const TITLE: &str = "The story of the failure";
    pub const PASSING_TITLE: &str = "Your run";
    pub const SHRINKING: &str = "Looking for the shortest run that fails like this…";
    pub const USE_THIS: &str = "Use the shortest run so far";
    pub const EXPLAINING: &str = "Repeating the run…";
    pub const MINIMAL: &str = "Netsplit found no shorter one.";
    pub const NOT_MINIMAL: &str = "An even shorter run may exist.";
    pub const PASSES: &str =
        "This run doesn't fail with this program. The task may have changed since the link was made.";
    pub const NO_FAILURE: &str = "No check fails in this run. Press Play to watch it.";
    pub const STEPS: &str = "The steps that lead to the failure";
    pub const GUESS: &str = "The likely cause. This is a guess.";
    pub const FIRST_LINES: &str = "Read these lines first:";
    pub const SIZE: &str = "The size of this run";
    pub const LINK: &str = "Link to this run";
    pub const LINK_HAS_PROGRAM: &str =
        "The link contains the program. Opening it doesn't change anybody's own program.";
    pub const LINK_LACKS_PROGRAM: &str = "The program is too long for a link. The link runs the same faults with the program of the person who opens it.";
    pub const COPY_LINK: &str = "Copy the link";

    pub fn fails(check: &str) -> String {
        format!("`{check}` fails.")
    }

    fn size(size: RunSize) -> String {
        let parts = [
            (size.nodes, "node"),
            (size.requests, "request"),
            (size.faults, "fault"),
            (size.delays, "random delay"),
        ];
        let parts: Vec<_> = parts
            .into_iter()
            .filter(|(number, _)| *number > 0)
            .map(|(number, noun)| count(number as u64, noun))
            .collect();
        trace::join_with_and(&parts)
    }

    pub fn progress(runs: u32, now: RunSize) -> String {
        format!("After {}, the shortest one has {}.", count(runs.into(), "attempt"), size(now))
    }

    pub fn shrunk(progress: &ShrinkProgress) -> String {
        let ShrinkProgress { original_size: original, size: now, may_name_omitted_parts, .. } = *progress;
        if original == now {
            return format!("This run has {}.", size(now));
        }
        let caveat = if may_name_omitted_parts {
            " The check's message was written for the whole scenario."
        } else {
            ""
        };
        format!(
            "The failing run had {}. This is a shorter one with {}, so its numbers can differ.{caveat}",
            size(original),
            size(now)
        )
    }

    pub fn untold(steps: usize) -> String {
        count(steps as u64, "other step")
    }

    pub fn unlisted(steps: usize) -> String {
        format!("The list of events has the next {}.", count(steps as u64, "step"))
    }

    pub fn go_to_line(line: u32) -> String {
        format!("Go to line {line}")
    }
}

pub mod operations {
    use trace::Time;

    pub const CHART: &str = "The operations that show the failure";
    pub const UNIT: &str = "ms";

    pub fn caption(has_open: bool, omitted: usize) -> String {
        let open =
            if has_open { " A dashed request may take effect at any later time, or never." } else { "" };
        let omitted = match omitted {
            0 => String::new(),
            1 => " 1 more operation or fault isn't shown.".to_owned(),
            _ => format!(" {omitted} more operations or faults aren't shown."),
        };
        format!("Each bar runs from a request to its response. Time isn't to scale.{open}{omitted}")
    }

    pub fn bar(
        client: Option<&str>,
        node: Option<&str>,
        label: &str,
        from: Time,
        to: Option<Time>,
    ) -> String {
        let node = node.map(|node| format!(" to {node}")).unwrap_or_default();
        let to = to.map(|to| format!(" to {}", to.label())).unwrap_or_default();
        format!("{}{node}: {label}, from {}{to}", client.unwrap_or("Fault"), from.label())
    }
}

pub mod comparison {
    use super::count;

    pub const RUN: &str = "Run the same faults with the new code";
    pub const EDIT_FIRST: &str = "After you have edited your program, you can run the same faults again.";
    pub const STILL_FAILS: &str = "Still fails";
    pub const PASSES_NOW: &str = "This run passes";
    pub const FAILS_ELSEWHERE: &str = "Fails elsewhere";
    pub const RUN_ALL: &str =
        "The bug may still be there, because an edit can move the faults. Press Run to look for it again.";
    pub const SAME: &str = "Both runs have the same steps, so your edit changed nothing here.";
    pub const TABLE: &str = "Both runs side by side";
    pub const BEFORE: &str = "Before the edit";
    pub const AFTER: &str = "After the edit";
    pub const END: &str = "This table shows only the steps near the first difference.";
    pub const FIRST_DIFFERENCE: &str = "First difference";

    pub fn skipped(steps: usize) -> String {
        format!("{} that both runs share", count(steps as u64, "earlier step"))
    }
}

pub mod invariant {
    pub const ADD: &str = "Add an invariant";
    pub const OPEN: &str = "Open your invariants";
    pub const PURPOSE: &str =
        "An invariant is a rule about your variables. Every run then finds the first step that breaks it.";
    pub const BROKEN: &str = "You keep your pass, but an invariant broke.";
    pub const DESCRIPTION: &str =
        "Either the program or the invariant is wrong. This alone doesn't fail the scenario.";
    pub const VALUES: &str = "The nodes' values after this step";
    pub const GO_TO_STEP: &str = "Go to that step";

    pub fn held(names: &[&str]) -> String {
        format!("{} held in the runs below: {}", trace::pluralize(names.len(), "invariant"), names.join(", "))
    }
}

pub mod hunt {
    use super::count;

    pub const RUNNING: &str =
        "A hunt is now trying more runs, to find rare bugs. You don't have to wait for it.";
    pub const CHECKING: &str = "The hunt is checking whether the bug is gone. An edit can also just make it rarer, so this hunt takes longer.";
    pub const OLD_RUN_PASSES: &str = "The old run passes.";
    pub const PROGRESS: &str = "Progress of the hunt";
    pub const STOP: &str = "Stop the hunt";
    pub const RESUME: &str = "Continue the hunt";
    pub const STOPPED_AT_ONCE: &str = "The hunt stopped before its first run had ended.";
    pub const STOPPED: &str = "The hunt has stopped, and has found no failure so far.";
    pub const EDITED: &str =
        "Your change has stopped the hunt. It starts again after the next Run that passes.";
    pub const BROKEN: &str = "The hunt for rare failures couldn't be finished.";
    pub const NOTHING: &str = "The hunt found no failure.";
    pub const FAILS_AGAIN: &str = "A run from an earlier hunt still fails.";

    pub fn runs(runs: u64) -> String {
        count(runs, "run")
    }

    pub fn nothing_in(runs: u64) -> String {
        format!("The hunt found no failure in {}.", count(runs, "more run"))
    }

    pub fn found(runs: u64) -> String {
        format!("You keep your pass, but run {runs} of the hunt fails.")
    }

    pub mod background {
        pub const RUNNING: &str = "The hunt goes on";
        pub const SURVIVED: &str = "An earlier hunt found no failure";
        pub const FOUND: &str = "The hunt found a bug";
        pub const UNDECIDED: &str = "The hunt couldn't tell";
        /// Joins one of these to the title of a task.
        pub const IN: &str = " in ";
    }
}

pub mod search {
    use super::count;

    pub const PANE: &str = "Look for rare failures";
    pub const TITLE: &str = "All orders";
    pub const INTRO: &str =
        "A search tries every order of events in a small cluster. This is called model checking.";
    pub const START: &str = "Try all orders";
    pub const PLAY: &str = "Play the network";
    pub const REDUCE: &str =
        "Skip equivalent orders (sleep sets and symmetry). This is faster, and gives the same verdicts.";
    pub const STARTING: &str = "Starting the nodes…";
    pub const EXAMPLE: &str = "Show an example";

    pub fn meter(states: u64, is_complete: bool, is_running: bool) -> String {
        match (is_complete, is_running) {
            (true, _) => format!("Checked all {}.", count(states, "state")),
            (false, true) => format!("Checked {} so far…", count(states, "state")),
            (false, false) => format!("Checked {}, not all.", count(states, "state")),
        }
    }

    pub fn details(moves: u64, depth: u32, symmetric: &[String]) -> String {
        let symmetry = if symmetric.is_empty() {
            String::new()
        } else {
            format!(" These nodes are interchangeable: {}.", symmetric.join(", "))
        };
        format!(
            "The search tried {}, in runs of up to {}.{symmetry}",
            count(moves, "move"),
            count(depth.into(), "move")
        )
    }
}

pub mod play {
    use super::count;

    pub const INTRO: &str = "You are the network. Choose what happens next, and try to break the program.";
    pub const MOVES: &str = "Possible moves";
    pub const REQUEST: &str = "Send";
    pub const DELIVER: &str = "Deliver";
    pub const DROP: &str = "Drop";
    pub const DUPLICATE: &str = "Duplicate";
    pub const TIMER: &str = "Fire timer";
    pub const SYNC: &str = "Finish sync";
    pub const CRASH: &str = "Crash";
    pub const UNDO: &str = "Undo";
    pub const RESTART: &str = "Start again";
    pub const SUGGEST: &str = "Suggest a move";
    pub const SUGGESTING: &str = "Looking for a move that breaks it…";
    pub const IMPOSSIBLE: &str = "No order of moves breaks the program from here.";
    pub const NO_MOVES: &str = "Nothing more can happen, and the program has survived.";

    pub fn made(moves: usize) -> String {
        format!("{} so far", count(moves as u64, "move"))
    }

    pub fn broken(property: &str, moves: usize) -> String {
        format!("You broke `{property}` in {}.", count(moves as u64, "move"))
    }

    pub fn found(action: &str, subject: &str, property: &str, steps: usize) -> String {
        format!(
            "Choose {action} for `{subject}`. That can break `{property}` within {}.",
            count(steps as u64, "step")
        )
    }

    pub fn not_found(states: u64) -> String {
        format!("The search found no such move in {}, which are not all.", count(states, "state"))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn thousands_are_separated() {
        let texts = [1, 999, 16_668, 1_194_428].map(|number| super::count(number, "state"));
        assert_eq!(texts, ["1 state", "999 states", "16,668 states", "1,194,428 states"]);
    }
}
