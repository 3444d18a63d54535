//! The texts of a task's page.

pub const LOADING: &str = "Loading…";
pub const FAILED: &str = "Couldn't load this task. Check your connection and try again.";
pub const PREVIOUS: &str = "Previous";
pub const NEXT: &str = "Next";
pub const UP_NEXT: &str = "Next task";
pub const NEXT_SHORT: &str = "Next";

/// The tab labels on a narrow screen, in the order of `Panel::ALL`.
pub const TABS: [&str; 3] = ["Lesson", "Code", "Results"];
pub const TABS_LABEL: &str = "Parts of the task";

pub mod lesson {
    pub const HIDE: &str = "Hide the lesson";
    pub const SHOW: &str = "Show the lesson";
    pub const RESIZE: &str = "Width of the lesson";
    pub const CONCEPTS: &str = "Concepts in this task";
    pub const HINTS: &str = "Hints";
    pub const HINT_FIRST: &str = "Show a hint";
    pub const HINT_NEXT: &str = "Show the next hint";
    pub const SOURCES: &str = "Sources";
    pub const SOLUTION: &str = "Solution";
    pub const SOLUTION_SHOW: &str = "Show the solution";
    pub const SOLUTION_HIDE: &str = "Hide the solution";
    pub const SOLUTION_CONFIRM_TITLE: &str = "Show the solution?";
    pub const SOLUTION_WARNING: &str = "You learn more if you solve the task yourself. Try the hints first: \
        each one tells you a little more.";
    pub const SOLUTION_CONFIRM: &str = "Show the solution";
    pub const SOLUTION_APPLY: &str = "Replace my code with this solution";
    pub const COPIED: &str = "Copied";
    pub const COPY_BY_HAND: &str = "Press Ctrl+C";
    pub const COPY: &str = "Copy";

    pub fn hint(number: usize, total: usize) -> String {
        format!("Hint {number} of {total}")
    }
}

pub mod editor {
    pub const TITLE: &str = "Your program";
    pub const LABEL: &str = "Your program, in Python. Press Escape and then Tab to leave the editor.";
    pub const LOADING: &str = "Loading the editor…";
    pub const PLAIN: &str = "Couldn't load the code editor, so this is a plain text field. You can write and run your \
        program in it.";
    pub const FILES: &str = "Files of the program";
    pub const GIVEN_TITLE: &str = "This file is given code. Your program can use everything in it.";
    pub const EDIT_FUNCTION: &str = "Edit this function";
    pub const YOU_WRITE: &str = "You write";
    pub const GO_TO_FUNCTION: &str = "Go to this function";
    pub const YOURS: &str = "yours";
    pub const REFERENCE: &str = "reference";
    pub const REFERENCE_TITLE: &str = "Choose whose version of this function runs: yours, or the one from the reference \
        solution. The task is solved when all functions are yours.";
    pub const RESET: &str = "Reset code";
    pub const RESET_TITLE: &str = "Replace your code with the starter code. You can undo this.";
    pub const RESET_DONE: &str =
        "Your code was replaced with the starter code. Press Ctrl+Z in the editor to get it back.";
    pub const SAVED_IN_TAB: &str = "Edits stay in this tab, and don't change your file";
    pub const NOT_SAVED: &str = "Couldn't save your code, because this browser's storage is full or blocked. \
        Copy your code before you close the page.";

    /// WebKit keeps the storage of a frame on another site only until the browser quits.
    pub const fn saved(is_embed: bool) -> &'static str {
        if is_embed {
            "Saved, but some browsers delete it when they quit"
        } else {
            "Saved in this browser only"
        }
    }

    pub fn given_label(file: &str) -> String {
        format!("{file}, given code. Press Escape and then Tab to leave the editor.")
    }

    pub fn use_reference(function: &str) -> String {
        format!("Run the reference solution's {function}()")
    }
}

pub mod run {
    pub const RUN: &str = "Run";
    pub const STOP: &str = "Stop";
    pub const RUN_TITLE: &str = "Run your program in all scenarios (Ctrl+Enter)";
    pub const STOP_TITLE: &str = "Stop the run (Esc)";
    pub const SEED: &str = "Seed";
    pub const SEED_TITLE: &str =
        "The seed decides everything that is random in a run. The same seed always gives the same run.";
    pub const NEW_SEED: &str = "Choose a random seed";
    pub const LAST_SEED: &str = "Use the seed of the last run again";
    pub const SEED_INVALID: &str = "The seed must be a whole number from 0 to 18446744073709551615.";
    pub const IDLE: &str = "Not run yet";
    pub const LOADING: &str = "Loading the simulator…";
    pub const CHANGED: &str = "Press Run to test your changes";
    pub const PASSED: &str = "All checks passed";
    pub const SLOW: &str = "This run is taking a long time. You can keep waiting, or stop it and look for an \
        endless loop in your program.";
    pub const WAIT: &str = "Keep waiting";

    pub fn progress(done: u32, total: u32) -> String {
        format!("Run {} of {total}", (done + 1).min(total))
    }

    pub fn failed(scenarios: usize) -> String {
        match scenarios {
            1 => "1 scenario did not pass".to_owned(),
            _ => format!("{scenarios} scenarios did not pass"),
        }
    }
}

/// Runs that ended early: (what happened, what to do).
pub mod outcomes {
    pub const STOPPED: (&str, &str) =
        ("You stopped the run.", "Scenarios that had already finished keep their results.");
    pub const TIMED_OUT: (&str, &str) = (
        "The run was stopped because your program kept the simulator busy for a minute.",
        "Look for a loop that never ends, change it, and press Run again. Your code is still here.",
    );
    pub const OUT_OF_MEMORY: (&str, &str) = (
        "The run was stopped because your program ran out of memory.",
        "Look for a list, a string or a dict that keeps growing, change it, and press Run again. Your code is still here.",
    );
    pub const STACK_OVERFLOW: (&str, &str) = (
        "The run was stopped because calls or values in your program were nested too deeply.",
        "Look for a function that calls itself without end, change it, and press Run again. Your code is still here.",
    );
    pub const OUTDATED: (&str, &str) = (
        "Netsplit was updated while this page was open.",
        "Reload the page to use the new version. Your code is saved.",
    );

    pub fn load_failed(reason: &str) -> (String, String) {
        (
            "Couldn't load the simulator.".to_owned(),
            format!("Check your connection and press Run again. Your code is still here. ({reason})"),
        )
    }

    pub fn bug(message: &str, seed: u64) -> (String, String) {
        (
            "The run failed because of a bug in Netsplit, not because of your program.".to_owned(),
            format!(
                "Your code is still here. Please report the bug with the seed {seed} and this text: {message}"
            ),
        )
    }
}

pub mod results {
    pub const TITLE: &str = "Results";
    pub const LIST: &str = "Scenarios and checks";
    pub const REQUIREMENTS: &str = "What your program must do";
    pub const PROGRAM_INTRO: &str = "Press Run to test your program. Each scenario below then runs three times \
        with different seeds, and every node runs your program. These checks must pass:";
    pub const FAULT_SCHEDULE_INTRO: &str = "Press Run to test your fault schedule. Each scenario below then \
        runs three times with different seeds, and your schedule decides which faults happen. These checks \
        must pass:";
    pub const SCENARIOS: &str = "Scenarios";
    pub const SCENARIOS_LOADING: &str = "Loading the scenarios…";
    pub const SHOW: &str = "Show this moment";
    pub const WAITING: &str = "waiting";
    pub const RUNNING: &str = "running";
    pub const PASS: &str = "Passed";
    pub const FAIL: &str = "Failed";
    pub const UNKNOWN: &str = "Unknown";
    pub const NOT_RUN: &str = "Not run";
    pub const ACTIVITY: &str = "Enough happened in this run to test your program.";
    pub const PROGRAM_ERROR: &str = "Your program has an error, so it can't run yet";
    pub const SCENARIO_ERROR: &str =
        "This task can't run because of an error in its scenarios. Your program is not the cause";
    pub const INTERNAL_ERROR: &str =
        "This task can't run because of a bug in Netsplit. Your program is not the cause";
    pub const SHOW_RUN: &str = "Watch this run";
    pub const SOLVED: &str = "Task solved.";
    pub const SOLVED_DETAIL: &str = "All checks passed in all scenarios.";

    pub fn checks_of(scenario: &str) -> String {
        format!("Checks in the scenario: {scenario}")
    }

    pub fn seeds_passed(count: u32) -> String {
        match count {
            1 => "passed with 1 seed".to_owned(),
            _ => format!("passed with {count} seeds"),
        }
    }

    pub fn failed_with_seed(seed: u64) -> String {
        format!("run with seed {seed}")
    }

    pub fn times(count: u32) -> String {
        format!("{count} times")
    }

    pub fn line(number: u32) -> String {
        format!("line {number}")
    }

    pub fn in_function(name: &str) -> String {
        format!("in {name}()")
    }

    pub fn announcement(passed: usize, failed: usize, unknown: usize) -> String {
        format!("Run finished. Scenarios: {passed} passed, {failed} failed, {unknown} unknown.")
    }
}

/// The offer to explain a common mistake, after a run that failed in the same way.
pub mod similar_mistakes {
    pub fn offer(count: usize) -> &'static str {
        match count {
            1 => "This looks like a common mistake. Show the explanation",
            _ => "This looks like one of these common mistakes. Show the explanations",
        }
    }
}

/// The choice of the program that the nodes run.
pub mod node_programs {
    pub const LABEL: &str = "Nodes run";
    pub const TITLE: &str = "This task has a prebuilt program that uses the same messages. You can run it on \
        all nodes or on every second node, to compare it with yours. To solve the task, run your own program \
        on all nodes.";
    pub const LEARNER_ONLY: &str = "your program";
    pub const PASSED_WITH_REFERENCE: &str = "All checks passed, but some functions came from the reference \
        solution. To solve the task, switch them to yours and run again.";
    pub const PASSED_WITH_MODULES: &str =
        "All checks passed, but not every node ran your program. Run it on all nodes to solve the task.";

    pub fn half(module: &str) -> String {
        format!("your program, and {module} on n2, n4, …")
    }

    pub fn all(module: &str) -> String {
        format!("{module} on all nodes")
    }
}

/// The timeline and the events of a run.
pub mod view {
    pub const TITLE: &str = "The run";
    /// The labels are in the order of `RunViewTab::ALL`.
    pub const TABS: [&str; 5] = ["Cluster", "Timeline", "Events", "Details", "Disk"];
    pub const TABS_LABEL: &str = "How to show the run";
    pub const WITNESS_REPLAY: &str = "Replay";
    pub const WITNESS_REPLAY_TITLE: &str = "Play the moments before this event";
    pub const EMPTY: &str = "Press Run to watch your cluster";
    pub const EMPTY_HINT: &str = "You will see each message travel, and the moment at which a check fails.";
    pub const DIAGRAM: &str = "Space-time diagram with one line per process. Time goes to the right, and \
        each arrow is a message. Use the arrow keys to select events, plus and minus to zoom, comma and full \
        stop to move. The event table lists the same events in words.";
    pub const OVERVIEW: &str = "Overview of the whole run. Click a place to show it in the diagram.";
    pub const ZOOM_IN: &str = "Zoom in";
    pub const ZOOM_OUT: &str = "Zoom out";
    pub const EARLIER: &str = "Show earlier events";
    pub const LATER: &str = "Show later events";
    pub const FIT_ALL: &str = "Show the whole run";
    pub const BY_TIME: &str = "Time";
    pub const BY_ORDER: &str = "Order";
    pub const AXIS: &str = "Horizontal axis";
    pub const TABLE: &str = "Events";
    pub const COLUMN_TIME: &str = "ms";
    pub const COLUMN_PROCESS: &str = "Process";
    pub const COLUMN_EVENT: &str = "Event";
    pub const ALL_PROCESSES: &str = "All processes";
    pub const ALL_EVENTS: &str = "All events";
    pub const FILTER_PROCESS: &str = "Show events of this process";
    pub const FILTER_KIND: &str = "Show events of this kind";
    pub const FILTER_TEXT: &str = "Search";
    pub const NO_MATCH: &str = "No events match this filter.";
    pub const CLEAR: &str = "Clear the filter";
    pub const WITNESS_NEXT: &str = "Next";
    pub const WITNESS_PREVIOUS: &str = "Previous";
    pub const WITNESS_CLOSE: &str = "Close";
    pub const DETAILS: &str = "Selected event";
    pub const DETAILS_EMPTY: &str = "Select an event to see its content and the variables of the node.";
    pub const CAUSED_BY: &str = "Caused by";
    pub const LEADS_TO: &str = "Led to";
    pub const COUNTERPART: &str = "See also";
    pub const VARIABLES: &str = "Variables";
    pub const VARIABLES_SHOW: &str = "Show the variables after this event";
    pub const VARIABLES_LOADING: &str = "Replaying the run up to this event…";
    pub const VARIABLES_NONE: &str =
        "This node was not running at this time, or its program has no variables.";
    pub const VARIABLES_FAILED: &str = "Couldn't read the variables. Press Run and try again.";
    pub const DIGEST: &str = "Digest";
    pub const DIGEST_TITLE: &str = "Identifies this run. Two runs with the same digest are identical.";
    pub const COPY: &str = "Copy the digest";
    pub const SEED: &str = "seed";

    pub const LEGEND: &str = "What the symbols mean";
    pub const LEGEND_MESSAGE: &str = "message";
    pub const LEGEND_REQUEST: &str = "client request or response";
    pub const LEGEND_LOST: &str = "lost message";
    pub const LEGEND_DUPLICATE: &str = "duplicate";
    pub const LEGEND_OPERATION: &str = "answered request";
    pub const LEGEND_UNANSWERED: &str = "unanswered request";
    pub const LEGEND_DOWN: &str = "crashed";
    pub const LEGEND_LEFT: &str = "left the cluster";
    pub const LEGEND_SEGMENT: &str = "data on a connection";
    pub const LEGEND_CONNECTED: &str = "open connection";
    pub const LEGEND_REFUSED: &str = "refused or lost connection";
    pub const LEGEND_DISK: &str = "disk operation";
    pub const LEGEND_SYNCED: &str = "disk sync";
    pub const LEGEND_FAULT: &str = "fault";
    pub const LEGEND_INSTANT_FAULT: &str = "one-time fault";
    pub const LEGEND_ERROR: &str = "error";
    pub const LEGEND_WITNESS: &str = "shows why a check failed";

    pub fn event_count(count: usize, total: usize) -> String {
        if count == total { format!("{total} events") } else { format!("{count} of {total} events") }
    }

    pub fn hidden(count: usize) -> String {
        format!("{count} messages are not drawn. Zoom in to see them")
    }

    pub fn witness(position: usize, total: usize) -> String {
        format!("event {position} of {total}")
    }

    pub fn event_number(number: u32) -> String {
        format!("event {number}")
    }
}

pub mod statistics {
    pub const DURATION: &str = "Simulated time";
    pub const MESSAGES: &str = "Messages";
    pub const LOST: &str = "Messages not delivered";
    pub const OPERATIONS: &str = "Client requests";
    pub const SUCCEEDED: &str = "Successful requests";
    pub const EVENTS: &str = "Events";
}
