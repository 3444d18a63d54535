//! The texts about backups and about other versions of a program.

pub fn download_failed(name: &str, reason: &str) -> String {
    format!("This browser couldn't save {name} ({reason}). Try again.")
}

pub mod backup {
    pub const TITLE: &str = "Save or load your work";
    pub const WHY: &str = "Your programs and progress are stored only in this browser, which can delete them. \
        A private window forgets them when you close it, and Safari after seven days without a visit.";
    pub const HOW: &str = "Save all your work to a file to keep it safe or to continue on another computer. \
        Loading a file never removes the work that is already here.";
    pub const SAVE: &str = "Save to a file";
    pub const LOAD: &str = "Load from a file";
    pub const FAILED: &str = "Couldn't load this file. Your work is unchanged.";
    pub const UNREADABLE: &str =
        "The browser couldn't read the file. Check that it still exists, and try again.";
    pub const WRONG_FORMAT: &str = "Netsplit didn't save this file. Look for a name like netsplit-2026-03-14.json. \
        To use a Python file, paste its text into the editor.";
    pub const NEWER_VERSION: &str = "A newer version of Netsplit saved this file. Reload the page and try again, \
        or load the file on the site where you saved it.";
    pub const CONFLICTS: &str = "These tasks now have more than one version of your program. Open a task to choose \
        between the versions.";
    pub const NOT_STORED: &str = "This browser couldn't store everything. Keep the file, and save your work to \
        a new file before you close the page.";

    pub fn damaged(line: usize) -> String {
        format!("The file is damaged or incomplete at line {line}. Try another copy of it.")
    }

    pub fn loaded(tasks: usize) -> String {
        match tasks {
            0 => "This browser already has everything that is in the file.".to_owned(),
            1 => "Loaded your work on 1 task.".to_owned(),
            _ => format!("Loaded your work on {tasks} tasks."),
        }
    }
}

pub mod versions {
    pub const TITLE: &str = "Other versions of your program";
    pub const INTRO: &str = "If you use a version from this list, the program in your editor takes its place here. \
        Deleting a version can't be undone.";
    pub const SHOW: &str = "Show";
    pub const USE: &str = "Use this version";
    pub const COPY: &str = "Copy this version";
    pub const DELETE: &str = "Delete";

    pub fn notice(count: usize) -> String {
        match count {
            1 => "Another tab or a file had a different version. Both are kept.".to_owned(),
            _ => format!("Other tabs or files had {count} different versions. All are kept."),
        }
    }
}
