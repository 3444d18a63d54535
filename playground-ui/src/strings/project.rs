//! The texts of projects: their list, their stages, their files and their figures.

use trace::pluralize;

pub const TITLE: &str = "Projects";
pub const LEAD: &str = "Build a whole system from an empty file, stage by stage. You get the clients' messages and \
    the faults, and the design is yours.";
pub const NONE: &str = "This copy of Netsplit contains no projects.";
pub const OF_TRACK: &str = "Then build a whole system yourself";
pub const PROJECT: &str = "Project";
pub const BUILDS_ON: &str = "Prepare with:";

pub const STAGES: &str = "Stages";
pub const NEXT_STAGE: &str = "Next stage";
pub const ALL_STAGES: &str = "For all stages";
pub const INTRO: &str = "Press Run to test your program. The scenarios of this stage run with three seeds, and \
    those of earlier stages with one. These checks must pass:";
pub const SOLVED: &str = "All stages passed.";
pub const BREAK: &str = "Break it by hand";
pub const BREAK_TITLE: &str = "Open your program as a live cluster, which you can crash, split and share";
pub const SOLUTION: &str = "Our solution";
pub const SOLUTION_READ: &str = "Read our solution";
pub const SOLUTION_NOTE: &str = "This is one of many right designs. It passes all stages.";

pub fn stage(number: usize, title: &str) -> String {
    format!("Stage {number}: {title}")
}

pub fn stage_passed(number: usize) -> String {
    format!("Stage {number} passed")
}

pub fn progress(passed: usize, total: usize) -> String {
    if passed == 0 { pluralize(total, "stage") } else { format!("{passed} of {total} stages passed") }
}

pub fn scenarios(passed: usize, total: usize, has_run: bool) -> String {
    if has_run { format!("{passed} of {total} passed") } else { pluralize(total, "scenario") }
}

pub fn duration(minutes: u16) -> String {
    if minutes < 90 { format!("{minutes} min") } else { format!("about {} hours", (minutes + 30) / 60) }
}

pub fn whole_duration(minutes: u16) -> String {
    format!("{} for all stages", duration(minutes))
}

pub fn hints_intro(hints: usize) -> String {
    format!("This stage has {}. They lead to the tasks that teach what you need.", pluralize(hints, "hint"))
}

pub mod empty {
    pub const TITLE: &str = "Your program starts here";
    pub const TEXT: &str = "Take the first lines from the lesson, or type your own. Then press Run.";
    pub const PYTHON: &str = "Start in Python";

    pub fn base(project: &str) -> String {
        format!("Or start from a copy of the project “{project}”:")
    }

    pub const OWN: &str = "Copy my program";
    pub const REFERENCE: &str = "Copy our solution";
}

pub mod starts {
    pub const TITLE: &str = "Start in Go or Rust";
    pub const CONTENT: &str = "Each start is a small node that responds to `echo`. You build it on your own computer, \
        and drop the `.wasm` file on this page. Then press Run.";

    pub fn download(language: &str) -> String {
        format!("Download the start in {language}")
    }

    pub fn build(main: &str, module: &str) -> String {
        format!("Add your handlers to `{main}`, and build `{module}` in the unpacked folder:")
    }

    pub fn saved(name: &str) -> String {
        format!("Saved {name}.zip.")
    }
}

pub mod files {
    pub const MAIN: &str = "main.py";
    pub const ADD: &str = "Add a file";
    pub const NAME: &str = "File name";
    pub const EXAMPLE: &str = "log.py";
    pub const NOTE: &str = "A file runs only if your program imports it, as in `import log` for `log.py`. Only `invariants.py` needs no import.";
    pub const CREATE: &str = "Add";
    pub const RENAME: &str = "Rename";
    pub const DELETE: &str = "Delete the file";
    pub const INVALID: &str = "Use letters, digits and _ in the name, and start with a letter, as in log.py.";
    pub const TAKEN: &str = "Your program already has a file with this name. Choose another name.";
    pub const RESERVED: &str = "Netsplit uses this name itself. Choose another name.";
    pub const HAS_ERRORS: &str = "has errors";

    pub fn base(project: &str) -> String {
        format!("Or add all files of the project “{project}”. Your main.py stays as it is.")
    }

    pub fn change(file: &str) -> String {
        format!("Rename or delete {file}")
    }

    pub fn label(file: &str) -> String {
        format!("{file}, in Python. Press Escape and then Tab to leave the editor.")
    }
}

pub mod figures {
    pub const FIGURE: &str = "Figure";
    pub const OWN: &str = "This run";
    pub const BEST: &str = "Your best";
    pub const REFERENCE: &str = "Ours";
    pub const PENDING: &str = "…";
    pub const MISSING: &str = "–";
    pub const FAILED: &str = "Couldn't run our solution. Press Run to try again.";

    pub fn caption(seed: u64) -> String {
        format!("Your system and our solution, with seed\u{a0}{seed}")
    }
}

pub mod session {
    pub const SUMMARY: &str =
        "Every node runs your program. Send requests, crash nodes and split the network.";
    pub const SHARED_SUMMARY: &str = "Every node runs the program from this link. Send requests, crash nodes and \
        split the network.";
    pub const NO_PROGRAM: &str = "This browser has no program for this project yet.";
    pub const OPEN: &str = "Open the project";
    pub const BACK: &str = "Back to the project";
    pub const CRASH: &str = "Crash a node";
    pub const CRASH_LEADER: &str = "Crash the leader";
    pub const PAUSE: &str = "Pause a node";
    pub const SPLIT: &str = "Split the network";
    pub const REPAIR: &str = "Repair everything";

    pub fn send(kind: &str) -> String {
        format!("Send {kind}")
    }
}

pub mod folder {
    pub const BUTTON: &str = "Save as a folder";
    pub const TITLE: &str = "Run your system on your computer";
    pub const CONTENT: &str = "The folder runs your program as real processes, with real files. It needs only Python 3.11 or later. \
        Its README shows how to start the cluster, send requests and kill a node.";
    pub const EMPTY: &str = "Your program is still empty, so its nodes will refuse every request.";
    pub const SAVE: &str = "Save as zip";

    pub fn rename(path: &str) -> String {
        format!(
            "Rename `{path}` first. Python has a module of that name, and can fail to start in a folder with such a file."
        )
    }

    pub fn saved(name: &str) -> String {
        format!("Saved `{name}.zip`. Unpack it, and run `python3 -m sim cluster` in its folder.")
    }

    pub fn failed(reason: &str) -> String {
        format!("The folder couldn't be saved ({reason}). If that names one of your files, rename the file.")
    }
}
