//! The texts about syllabi, assignments and grading.

pub const WATCH: &str = "Watch:";

pub fn unknown(ids: &[String]) -> String {
    format!(
        "This site doesn't have {}. Open the assignment on the site where it was made, or ask its author for a new link.",
        ids.join(", ")
    )
}

pub mod teach {
    pub const TITLE: &str = "For teachers";
    pub const LEAD: &str = "Assign tasks with a link, and grade the whole class in this page. Nobody needs an account, and no program \
        leaves a computer until its student hands it in.";
    pub const LECTURES: &str = "Lectures";
    pub const LECTURES_LEAD: &str = "Give a whole lecture from one link, with nothing but a clicker.";
    pub const OPEN_LECTURES: &str = "Take a ready one, or open your own file";
    pub const SYLLABI: &str = "Syllabi";
    pub const EXTERNAL: &str = "If you follow another course";
    pub const EXTERNAL_LEAD: &str = "Find a demo to watch, a live run to break in class, and tasks for each lecture. The authors of these courses \
        haven't reviewed this selection.";
    pub const PARTLY_COVERED: &str = "Covered in part.";
    pub const NOT_COVERED: &str = "Not covered.";
    pub const BREAK: &str = "Break:";
    pub const BUILD: &str = "Build:";
    pub const READ: &str = "Read:";
    pub const ASSIGN: &str = "Assign";
    /// Each card has a heading, a text, and the address and the label of its button.
    pub const CARDS: [[&str; 4]; 3] = [
        [
            "1. Assign",
            "Choose tasks and stages of projects, or take a week from a syllabus below.",
            "#/assign",
            "Make an assignment",
        ],
        [
            "2. Collect",
            "Each student saves one file with their name, and uploads it where you like.",
            "#/manual/teaching",
            "Read the guide",
        ],
        [
            "3. Grade",
            "Drop the files on the page. Every program runs again, on seeds that you choose.",
            "#/grade",
            "Grade hand-ins",
        ],
    ];
}

pub mod picker {
    pub const LIST: &str = "Track or project";
    pub const SEARCH: &str = "Or search all";
    pub const NO_MATCH: &str = "No title has these words.";
    pub const CHOSEN: &str = "Your choice";
    pub const NONE_CHOSEN: &str = "Tick tasks in the order in which students should solve them.";

    pub fn project(title: &str) -> String {
        format!("Project: {title}")
    }

    pub fn demo(title: &str) -> String {
        format!("Demo: {title}")
    }

    pub fn remove(title: &str) -> String {
        format!("Remove {title}")
    }
}

pub mod assign {
    pub const TITLE: &str = "Make an assignment";
    pub const LEAD: &str =
        "An assignment is a link. Students see its tasks and their progress, and hand in one file.";
    pub const NAME: &str = "Title";
    pub const NOTE: &str = "Note for your students";
    pub const HINTS: &str = "Offer hints";
    pub const SOLUTIONS: &str = "Offer solutions";
    pub const NO_SECRET: &str = "This only hides the buttons. A static page can't keep a solution secret: a student who leaves the \
        assignment or opens a private window can read it.";
    pub const LINK: &str = "The link for your students";
    pub const KEEP: &str = "Keep this link, because it is the only copy. Each change makes a new link.";
}

pub mod assignment {
    pub const TITLE: &str = "Assignment";
    pub const YOURS: &str = "Your assignment";
    pub const LEAD: &str = "This assignment is from the person who sent you the link, and not from Netsplit.";
    pub const PROGRESS: &str = "Your progress";
    pub const HUNT: &str = "Your programs must also survive the hunt for rare failures. If a hunt starts after your Run, let it \
        finish. This list then shows a shield.";
    pub const HAND_IN: &str = "Hand in your work";
    pub const HOW: &str = "Save one file with your name and your current programs, and give it to your teacher. Your teacher runs \
        the programs again, perhaps on other seeds.";
    pub const PASSED: &str = "This program has passed.";
    pub const SURVIVED: &str = "This program has passed, and survived the hunt.";
    pub const NOT_SURVIVED: &str =
        "This program must still survive the hunt. Run it with seed 1, and let the hunt finish.";
    pub const OPEN_BUG: &str = "This program has passed, but the task has an open bug.";
    pub const CHANGED: &str =
        "Your program has changed since it passed. Run it again, or use the one that passed.";
    pub const UNKNOWN: &str = "You passed this task earlier, but it isn't known whether with this version. Run it again to be sure.";
    pub const TASK_CHANGED: &str = "The task has changed since this program passed. Run it again.";
    pub const OTHER_RELEASE: &str =
        "Your pass is from another version of Netsplit, whose checks can differ. Run this program again.";
    pub const OTHER_OPTIONS: &str = "Grading uses other options than your Run did. Run this program with seed 1, and without your solutions of earlier tasks.";
    pub const OUTDATED: &str = "Reload the page to see whether your pass still holds.";
    pub const FAILED: &str = "This program has failed a Run.";
    pub const NOT_PASSED: &str = "This program hasn't passed.";
    pub const NO_PROGRAM: &str = "You have no program yet.";
    pub const USE_PASSED: &str = "Use the program that passed";
    pub const USE_SURVIVED: &str = "Use the program that survived";
    pub const CHOOSE: &str = "Choose a version";
    pub const NAME: &str = "Your name";
    pub const SAVE: &str = "Save the hand-in";
    pub const NO_MODULE: &str =
        "The file holds only Python. Ask your teacher how to hand in your .wasm file.";
    pub const NO_HINTS: &str = "Your assignment offers no hints for this task.";
    pub const LEAVE: &str = "Leave this assignment";
    pub const FOR_TEACHERS: &str = "For teachers:";
    pub const EDIT: &str = "Edit a copy";

    pub const fn help(offers_hints: bool, offers_solutions: bool) -> &'static str {
        match (offers_hints, offers_solutions) {
            (true, true) => "These tasks offer hints and solutions.",
            (true, false) => "These tasks offer hints, but no solutions.",
            (false, true) => "These tasks offer solutions, but no hints.",
            (false, false) => "These tasks offer no hints and no solutions.",
        }
    }

    pub fn versions(count: usize) -> String {
        format!(
            "This browser has {count} versions. If you loaded a file or share this computer, check that you hand in the right one."
        )
    }

    pub fn saved(file: &str, programs: usize, tasks: usize) -> String {
        let tasks = trace::pluralize(tasks, "task");
        format!(
            "Saved {file}, with programs for {programs} of {tasks}. Nothing was sent: upload or mail the file yourself."
        )
    }
}

pub mod grade {
    use trace::pluralize;

    pub const TITLE: &str = "Grade hand-ins";
    pub const LEAD: &str = "Every program runs again in this tab, whatever its file claims. Nothing is uploaded or stored, and your \
        own work stays untouched.";
    pub const SEED: &str = "First seed";
    pub const SEEDS: &str = "Seeds per scenario";
    pub const HUNT: &str =
        "Programs must survive the hunt (grading takes about 10 s per task, and a minute per project)";
    pub const SEED_ADVICE: &str =
        "Students practise on seeds 1 to 3. Other seeds catch programs that pass by luck.";
    pub const DROP: &str = "Drop hand-ins, .py files, or the zip file from your learning platform. To import the grades into \
        Canvas or Moodle, also drop its export of the class.";
    pub const CHOOSE: &str = "Choose files";
    pub const CLEAR: &str = "Remove all files";
    pub const NO_TASKS: &str = "These files name no task. Choose the tasks to grade, in the list above.";
    pub const UNREADABLE: &str = "the browser can't read this; if it is a folder, drop it as a zip file";
    pub const PROGRESS: &str = "Programs that have run";
    pub const SAVE: &str = "Save as CSV";
    pub const TABLE: &str = "Grades";
    pub const STUDENT: &str = "Student";
    pub const PASSED: &str = "Passed";
    pub const COMMON: &str = "The checks that most students fail";
    pub const OPEN: &str = "Open this run";
    pub const TOO_LONG: &str =
        "This program is too long to open in another tab. Use netsplit run with this scenario and seed.";
    pub const TIMED_OUT: &str = "One run of the program took more than a minute.";
    pub const OUT_OF_MEMORY: &str = "The program used too much memory.";
    pub const TOO_DEEP: &str = "Calls or values in the program are nested too deeply.";

    pub fn tasks(title: &str, number: usize) -> String {
        format!("{}: {}", if title.is_empty() { "To grade" } else { title }, pluralize(number, "task"))
    }

    pub fn out_of_range(label: &str, range: &std::ops::RangeInclusive<i64>) -> String {
        format!(
            "{label} must be a whole number from {} to {}. Change it to see the grades.",
            range.start(),
            range.end()
        )
    }

    pub fn too_large(megabytes_max: u32) -> String {
        format!("the page takes {megabytes_max} MB in all; grade larger files with netsplit grade")
    }

    pub fn status(rows: usize, is_done: bool) -> String {
        let hand_ins = pluralize(rows, "hand-in");
        if is_done { format!("Graded {hand_ins}") } else { format!("Grading {hand_ins}…") }
    }

    pub fn share(part: usize, whole: usize) -> String {
        format!("{part} of {whole}")
    }

    pub fn origin(files: &[String]) -> String {
        format!("The student's program, from {}:", files.join(", "))
    }
}

pub mod import {
    pub const CHOOSE: &str = "Choose a column";

    pub fn title(platform: &str) -> String {
        format!("Import into {platform}")
    }

    pub fn column(file: &str) -> String {
        format!("Column of {file}")
    }

    pub fn new_column(title: &str) -> String {
        format!("New column: {title}")
    }

    pub fn save(platform: &str) -> String {
        format!("Save for {platform}")
    }

    pub fn left_out(names: &[String]) -> String {
        format!("Left out: {}. The table says why, and what to do.", names.join("; "))
    }
}
