//! The texts of a task's page.

pub mod parts;
pub mod verdict;
pub mod view;

pub const LOADING: &str = "Loading…";
pub const FAILED: &str = "Couldn't load this task. Check your connection and try again.";
pub const PREVIOUS: &str = "Previous";
pub const NEXT: &str = "Next";
pub const UP_NEXT: &str = "Next task";

pub fn position(list: &str, number: usize, count: usize) -> String {
    format!("{list}, {number} of {count}")
}

pub mod columns {
    /// The names are in the order of `Column::ALL`.
    pub const NAMES: [&str; 3] = ["Read", "Code", "Watch"];
    pub const LARGER: &str = "Larger";
    pub const SMALLER: &str = "Smaller";
    pub const SHOW_CODE: &str = "Show the code";
    pub const SHOW_RUN: &str = "Show the run";
    pub const TABS: &str = "Parts of the task";
    pub const SKIP: &str = "Skip to your program";
    pub const LESSON_WIDTH: &str = "Width of the lesson";
    pub const RUN_HEIGHT: &str = "Height of the run";
    pub const NARROWER: &str = "Narrower";
    pub const WIDER: &str = "Wider";
    pub const SHORTER: &str = "Shorter";
    pub const TALLER: &str = "Taller";
    pub const RESIZE_TITLE: &str = "Drag to resize. Double-click to reset.";

    pub fn pixels(size: f64) -> String {
        format!("{size} pixels")
    }
}

/// A figure in a lesson.
pub mod figure {
    pub const OPEN: &str = "Open this run";
    pub const OPENING: &str = "Opening…";
    pub const FAILED: &str = "Couldn't open the run. Try again.";
    pub const OF_SOLUTION: &str = "The solution's run";
    pub const OF_STARTER: &str = "The starter's run";
}

pub mod lesson {
    pub const PANE: &str = "Lesson, results and other texts";
    pub const TITLE: &str = "Lesson";
    pub const REFERENCE: &str = "Reference";
    /// The labels are in the order of `Reading::ALL`.
    pub const TABS: [&str; 7] = [TITLE, "Hints", REFERENCE, "Results", "Output", "Story", "Debugger"];
    pub const HINT_FIRST: &str = "Show a hint";
    pub const HINT_NEXT: &str = "Show the next hint";
    pub const SOURCES: &str = "Sources";
    pub const SOLUTION: &str = "Your program and our solution";
    pub const SOLUTION_SHOW: &str = "Show the solution";
    pub const SOLUTION_COMPARE: &str = "Compare with our solution";
    pub const SOLUTION_NOTE: &str =
        "A task has many correct solutions, so a difference is not always a mistake.";
    pub const SOLUTION_CONFIRM_TITLE: &str = "Show the solution?";
    pub const SOLUTION_WARNING: &str = "You learn more if you solve the task yourself. Try the hints first: \
        each one tells you a little more.";
    pub const SOLUTION_CONFIRM: &str = "Show the solution";
    pub const SOLUTION_APPLY: &str = "Replace my code with this solution";
    pub const COPIED: &str = "Copied";
    pub const COPY_BY_HAND: &str = "Press Ctrl+C";
    pub const COPY: &str = "Copy";

    pub fn hints_intro(count: usize) -> String {
        match count {
            0 => "This task has no hints.".to_owned(),
            1 => "This task has one hint.".to_owned(),
            _ => format!("This task has {count} hints. Each hint tells you a little more."),
        }
    }

    pub fn hint(number: usize, total: usize) -> String {
        format!("Hint {number} of {total}")
    }
}

pub mod editor {
    pub const TITLE: &str = "Your program";
    pub const LABEL: &str = "Your program, in Python. Press Escape and then Tab to leave the editor.";
    pub const LOADING: &str = "Loading the editor…";
    pub const PLAIN: &str = "Couldn't load the code editor, so this is a plain text field. You can write and run your \
        program in it, or reload the page.";
    pub const FILES: &str = "Files of the program";
    pub const GIVEN: &str = "Given code";
    pub const GIVEN_TITLE: &str = "This file is given code. Your program can use everything in it.";
    pub const EDIT_FUNCTION: &str = "Edit this function";
    pub const YOU_WRITE: &str = "You write";
    pub const GO_TO_FUNCTION: &str = "Go to this function";
    pub const YOURS: &str = "yours";
    pub const REFERENCE: &str = "ours";
    pub const REFERENCE_TITLE: &str = "Choose whose version of each function runs: yours or ours. \
        The task is solved when all functions are yours.";
    pub const RESET: &str = "Reset code";
    pub const RESET_TITLE: &str =
        "Replace your code with the starter code. Your code is kept as another version.";
    pub const RESET_DONE: &str = "The starter code is back. Ctrl+Z (Cmd+Z on a Mac) undoes this.";
    pub const SAVED_IN_TAB: &str = "Edits stay in this tab, and don't change the original";
    pub const NOT_SAVED: &str = "Couldn't save your code, because this browser's storage is full or blocked. \
        Copy your code before you close the page.";

    pub const SAVED: &str = "Saved in this browser only";
    pub const SAVED_IN_FRAME: &str = "Saved, but some browsers delete it when they quit";

    pub fn given_label(file: &str) -> String {
        format!("{file}, given code. Press Escape and then Tab to leave the editor.")
    }

    pub fn use_reference(function: &str) -> String {
        format!("Run our solution's {function}()")
    }
}

pub mod run {
    pub const RUN: &str = "Run";
    pub const STOP: &str = "Stop";
    pub const RUN_TITLE: &str = "Run your program in all scenarios (Ctrl+Enter)";
    pub const STOP_TITLE: &str = "Stop the run (Esc)";
    pub const OPTIONS: &str = "Options";
    pub const OPTIONS_TITLE: &str = "Choose the seed, and which code runs";
    pub const OPTIONS_CHANGED: &str = " changed";
    pub const SEED: &str = "Seed";
    pub const SEED_TITLE: &str =
        "The seed decides everything that is random in a run. The same seed always gives the same run.";
    pub const NEW_SEED: &str = "Choose a random seed";
    pub const LAST_SEED: &str = "Use the seed of the last run again";
    pub const SEED_INVALID: &str = "The seed must be a whole number from 0 to 18446744073709551615.";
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

    pub const LOAD_FAILED: &str = "Couldn't load the simulator.";

    pub fn load_advice(reason: &str) -> String {
        format!("Check your connection, and press Run to try again. Your code is still here. ({reason})")
    }

    pub const BUG: (&str, &str) = (
        "The run failed because of a bug in Netsplit, not because of your program.",
        "Your code is still here. Please report the bug with these details:",
    );

    pub fn bug_details(message: &str, seed: u64) -> String {
        format!("{message}\nseed {seed}")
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
    pub const SAME_AS_SOLUTION: &str =
        "Where the lesson fixes a result, yours is the same as that of our solution.";
    pub const FOLLOWS_LESSON: &str = "Your nodes keep the rules and the promises of the lesson.";
    pub const UNCAUGHT_ERROR: &str =
        "Your program raises no programming error, such as `KeyError` or `TypeError`.";
    pub const ACTIVITY: &str = "Enough happened in this run to test your program.";
    pub const PROGRAM_ERROR: &str = "Your program has an error, so it can't run yet";
    pub const SCENARIO_ERROR: &str =
        "This task can't run because of an error in its scenarios. Your program is not the cause";
    pub const INTERNAL_ERROR: &str =
        "This task can't run because of a bug in Netsplit. Your program is not the cause";
    pub const SHOW_RUN: &str = "Watch this run";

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

    pub fn raised(node: &str, at: trace::Time, scenario: &str) -> String {
        format!("On {node} at {}, in \"{scenario}\".", at.label())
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

pub mod output {
    pub const TITLE: &str = "Output";
    pub const NOT_RUN: &str = "There is no run yet.";
    pub const HOW: &str = "Call `print(...)` or `log(...)` in your program, and press Run. Each line then appears here, \
        with its node and its time.";
    pub const LINES: &str = "Lines of output. Select a line to show its moment in the run.";
    pub const NODE: &str = "Show the output of this node";
    pub const ALL_NODES: &str = "All nodes";
    pub const COLUMNS: &str = "One column per node";
    pub const SEARCH: &str = "Search the output";
    pub const NO_MATCH: &str = "No lines match this filter.";
    pub const EARLIER: &str = "Show earlier lines";
    pub const LATER: &str = "Show later lines";

    /// A run that the viewer has changed has no title.
    pub fn nothing(scenario: &str) -> String {
        if scenario.is_empty() {
            return "Nothing was printed in this run.".to_owned();
        }
        format!("Nothing was printed in \"{scenario}\".")
    }

    pub fn range(first: usize, last: usize, total: usize) -> String {
        format!("{first}–{last} of {total}")
    }
}

/// The offer to explain a common mistake, after a run that failed in the same way.
/// The choice of the program that the nodes run.
pub mod node_programs {
    pub const LABEL: &str = "Nodes run";
    pub const TITLE: &str = "Run a working program in place of yours, to compare the two. In a mix, both must use \
        the same messages. To solve the task, run your own program on all nodes.";
    pub const SOLUTION: &str = "our solution";
    pub const LEARNER_ONLY: &str = "your program";
    pub const PASSED_WITH_REFERENCE: &str = "All checks passed, but some functions came from the reference \
        solution. To solve the task, switch them to yours and run again.";
    pub const PASSED_WITH_MODULES: &str =
        "All checks passed, but not every node ran your program. Run it on all nodes to solve the task.";

    pub const RUN_OWN: &str = "Run your program on all nodes";

    pub fn prebuilt(module: &str) -> String {
        format!("the prebuilt {module}")
    }

    pub fn ran(programs: &str) -> String {
        format!("In this run: {programs}")
    }

    pub fn half(module: &str) -> String {
        format!("your program, and {module} on n2, n4, …")
    }

    pub fn all(module: &str) -> String {
        format!("{module} on all nodes")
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
