//! Tests `netsplit init`. `tests/browser/site/program.test.mjs` gives its stubs to a type checker.

use crate::{UserFolder, checkout_file, echo_solution};

#[test]
fn a_task_is_written_solved_and_never_replaced() {
    let folder = UserFolder::empty("init");
    folder.expect("init echo", 0, "netsplit run 01-messages/echo");
    assert_eq!(folder.read("echo/program.py"), checkout_file("tracks/01-messages/echo/starter.py"));
    assert_eq!(
        folder.read("echo/given/greetings.py"),
        checkout_file("tracks/01-messages/echo/given/greetings.py")
    );
    assert!(folder.read("echo/lesson.md").contains("- `responds`: "));
    folder.expect("run echo", 1, "FAIL  responds");
    folder.write("echo/program.py", echo_solution());
    folder.expect("init echo", 2, "exists already");
    folder.expect("run echo", 0, "2 passed");
    UserFolder(folder.0.join("echo")).expect("run echo", 0, "2 passed");
}

#[test]
fn given_code_does_not_reveal_the_functions_of_the_task() {
    let folder = UserFolder::empty("init-given");
    folder.run("init 06-elections/request-vote here", 0);
    let given: String = folder
        .0
        .join("here/given")
        .read_dir()
        .unwrap()
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    let starter = folder.read("here/program.py");
    let functions: Vec<&str> = starter.lines().filter(|line| line.contains("def ")).collect();
    assert!(
        !functions.is_empty() && functions.iter().all(|function| !given.contains(function)),
        "{functions:?}"
    );
}
