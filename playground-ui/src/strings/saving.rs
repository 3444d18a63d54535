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
    pub const CONFLICTS: &str = "These tasks now have more than one version of your program:";
    pub const NOT_STORED: &str = "This browser couldn't store everything. Keep the file, and save your work to \
        a new file before you close the page.";

    pub const LOST: &str = "You have programs for tasks that this site doesn't have:";
    pub const USE_FILE: &str = "Use the file's programs";
    pub const USES_FILE: &str =
        "These tasks open with the file's programs. The other versions are kept under each editor.";
    pub const SHARED: &str =
        "On a shared computer, save your work to a file, and then remove it before you leave.";
    pub const REMOVE: &str = "Remove my work from this browser";
    pub const REMOVE_WARNING: &str = "This removes all programs, progress, demos and settings, and your name. \
        Only a saved file can bring your work back.";
    pub const REMOVE_NOW: &str = "Remove everything";
    pub const NOT_REMOVED: &str =
        "Couldn't remove everything. Clear this site's data in your browser's settings, and reload the page.";

    pub fn unused(tasks: usize) -> String {
        let tasks = trace::pluralize(tasks, "task");
        format!(
            "For {tasks}, the editor and a hand-in still use the program that was already in this browser."
        )
    }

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

pub mod unsaved {
    pub const TITLE: &str = "Couldn't save your progress";
    pub const ADVICE: &str = "This browser's storage is full or blocked. To keep what you have solved, save your work \
        to a file before you close the page.";
}

pub mod versions {
    pub const TITLE: &str = "Other versions of your program";
    pub const INTRO: &str = "Each version shows how it differs from your current program. If you use one, \
        your current program takes its place here. Deleting a version can't be undone.";
    pub const SHOW: &str = "Show";
    pub const USE: &str = "Use this version";
    pub const COPY: &str = "Copy this version";
    pub const DELETE: &str = "Delete";
    pub const DELETE_ALL: &str = "Delete all that have not passed";
    pub const DELETE_THEM: &str = "Delete them";
    pub const RESTORE: &str = "Restore it";
    pub const REPLACED: &str = "Your earlier code is kept.";
    pub const BEHIND: &str = "A different version is saved for this program. Both are kept.";
    pub const DROPPED: &str =
        "A different version is saved in place of this one. Edit this one to keep both.";
    pub const CHANGED: &str = "The version that passed is kept.";
    pub const NEEDS_RUN: &str = "Its earlier pass may no longer hold.";
    pub const CURRENT: &str = "Current version.";
    pub const OTHER: &str = "Kept version.";

    pub fn saved(time: &str) -> String {
        format!("Saved on {time}.")
    }

    pub fn notice(count: usize) -> String {
        match count {
            1 => "Another version is kept.".to_owned(),
            _ => format!("{count} other versions are kept."),
        }
    }

    pub fn result(stage: Option<usize>, has_survived: bool) -> String {
        let stage = stage.map_or_else(String::new, |number| format!(" stage {number}"));
        let hunt = if has_survived { ", and survived the hunt" } else { "" };
        format!("It has passed{stage}{hunt}.")
    }

    pub fn deletion_warning(count: usize) -> String {
        format!("This deletes {count} versions for which no pass is recorded. You can't undo that.")
    }
}
