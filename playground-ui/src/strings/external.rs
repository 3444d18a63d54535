//! The texts about programs in other languages than Python.

pub const CHOOSE: &str = "Use a .wasm file";
pub const CHOOSE_TITLE: &str =
    "Run a WASI module that you built from Go, Rust or C. You can also drop it on this page.";
pub const DROP: &str = "Drop a .wasm file to run it on the nodes";
pub const PRIVATE: &str = "The file stays in your browser.";
pub const ROLE: &str = "This WASI module runs in place of your Python program, which stays saved. \
    After a new build, drop the file here again.";
pub const REPLACE: &str = "Choose another file";
pub const REMOVE: &str = "Go back to Python";
pub const CANCEL: &str = "Cancel";
pub const NO_VARIABLES: &str =
    "The page can't read the variables of this program. The Output tab has its log.";
pub const ONE_FILE: &str = "Drop only one file: the .wasm file that your build wrote.";
pub const NOT_STORED: &str =
    "The module runs, but this browser doesn't keep it. Drop it again after a reload.";
pub const NO_RUNTIME: &str =
    "Couldn't load the runtime for .wasm files. Check your connection and try again.";

pub fn checking(name: &str) -> String {
    format!("Checking {name}…")
}

pub fn unreadable(name: &str) -> String {
    format!("Couldn't read {name}. If its build is still running, wait and try again.")
}

pub fn missing(name: &str) -> String {
    format!(
        "This browser doesn't have this build of {name}. Drop the file on this page. If you came from a link, then reload the page."
    )
}

pub fn checksum(digest: &str) -> String {
    format!("SHA-256: {digest:.8}…")
}

pub mod finished {
    pub const REAL_TIME: &str = "This program ran in real time, so the run can't be replayed or shortened. You see its recorded events.";
    pub const NONE: &str =
        "This page has no run to show. The command netsplit test --open writes a page that has one.";

    pub fn damaged(reason: &str) -> String {
        format!("Couldn't read the run in this page ({reason}). Run your command with --open again.")
    }

    pub fn title(program: &str) -> String {
        format!("A run of {program}")
    }

    pub fn repeat(seed: u64) -> String {
        format!("To repeat this run, add `--seed {seed}` to your command.")
    }
}
