//! Tests `new`, `verify` and `mutate` on an author's own course, outside the checkout.

use crate::UserFolder;
use tracks::{FileTree, PLACEHOLDER};

const SOLUTION: &str = "tracks/01-mine/double/solution.py";

pub fn with_finished_task(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    folder.expect("new 01-mine/double", 0, "netsplit verify 01-mine/double --bless");
    folder.expect("verify", 1, PLACEHOLDER);
    for path in FileTree::Folder(folder.0.clone()).paths() {
        folder.write(&path, folder.read(&path).replace(PLACEHOLDER, "Written"));
    }
    folder.expect("verify double --bless", 0, "2 passed, 0 failed");
    folder
}

#[test]
fn a_new_course_uses_the_built_in_library_and_keeps_the_built_in_tasks_in_reach() {
    let folder = with_finished_task("new");
    assert_eq!(folder.json("verify --json 01-mine/double", 0)["tasks"][0]["caught"], 4);
    assert_eq!(folder.json("mutate double --json", 0)[0]["survived"], 0);
    folder.expect("new 01-mine/double", 2, "exists already");
    folder.expect(&format!("run double {SOLUTION} --open"), 2, "only the built-in tasks");
    folder.expect("init echo", 0, "01-messages/echo");
}

#[test]
fn the_cache_skips_only_what_has_passed_unchanged() {
    let folder = with_finished_task("cache");
    let is_skipped = |options: &str, code| {
        folder.run(&format!("verify --cache proofs {options}"), code).contains("passed before: 1")
    };
    assert_eq!([is_skipped("", 0), is_skipped("", 0), is_skipped("--seeds 4", 0)], [false, true, false]);
    folder.write("tracks/01-mine/double/stray.txt", "text");
    assert!(!is_skipped("", 1));
    std::fs::remove_file(folder.0.join("tracks/01-mine/double/stray.txt")).unwrap();
    folder.write(SOLUTION, folder.read(SOLUTION).replace("2 *", "3 *"));
    assert_eq!([is_skipped("", 1), is_skipped("", 1)], [false, false]);
}
