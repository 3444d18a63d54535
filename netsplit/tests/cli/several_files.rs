//! `netsplit run` with a program of several files.

use crate::{UserFolder, checkout_file, echo_solution};

#[test]
fn imports_are_followed_into_files_and_packages() {
    let folder = UserFolder::empty("imports");
    folder.write("app/main.py", "\u{FEFF}from parts import handlers");
    folder.write("app/parts/__init__.py", "");
    folder.write("app/parts/handlers.py", "\u{FEFF}# file: other.py\r\nfrom .echo import *");
    let echo = format!("import json\nfrom sim import emit, node\n{}", echo_solution());
    folder.write("app/parts/echo.py", echo.replace('\n', "\r\n"));
    folder.write("app/unused.py", b"\xff not Python");
    folder.expect("run echo app/main.py", 0, "2 passed");
    folder.expect("run echo app", 0, "2 passed");
    folder.expect("run echo app/parts", 2, "has no program.py or main.py");
    folder.write("app/parts/echo.py", b"x = '\xe9'");
    folder.expect("run echo app", 2, "echo.py: line 1 uses another encoding");
}

#[test]
fn errors_name_the_file_and_its_own_line() {
    let folder = UserFolder::empty("imported-errors");
    folder.write("main.py", "import ring, clock\nring.owner(1)\n");
    folder.write("clock.py", "'''A clock.'''\n");
    folder.write("ring.py", "\ndef owner(key):\n    return {}[key]\n");
    let text = folder.run("run echo main.py", 1);
    assert!(
        text.contains("main.py:2: ring.owner(1)") && text.contains("ring.py:3 in owner: return"),
        "{text}"
    );
    let error = &folder.json("run echo main.py --json", 1)["runs"][0]["errors"][0];
    assert_eq!((error["file"].as_str(), error["line"].as_u64()), (Some("ring.py"), Some(3)));
    folder.write("ring.py", "\ndef owner():\n    pass\n");
    folder.expect("run echo main.py", 1, "the `def` in line 2 of ring.py");
    folder.write("ring.py", "from __future__ import annotations\nif True:\n    from math import nothing\n");
    folder.expect("run echo main.py", 1, "ring.py:3: from math import nothing");
    folder.write("ring.py", "x = 1\ny = '''never closed\n");
    folder.expect("run echo main.py", 1, "ring.py:2: y = '''never closed");
}

#[test]
fn a_main_file_with_the_name_of_a_standard_module_can_import_that_module() {
    let folder = UserFolder::empty("own-name");
    folder.write("uuid.py", format!("import uuid\nuuid.uuid4()\n{}", echo_solution()));
    folder.expect("run echo uuid.py", 0, "2 passed");
}

#[test]
fn a_story_shows_the_lines_of_an_imported_file() {
    let folder = UserFolder::empty("imported-story");
    let starter = checkout_file("tracks/06-elections/persistent-vote/starter.py");
    folder.write(
        "main.py",
        format!("from notes import noted\n{starter}\nasync def save_vote():\n    noted()\n"),
    );
    folder.write("notes.py", "def noted():\n    return 1\n");
    folder.expect("run persistent-vote main.py --story", 1, "notes.py:\n                 1 | def noted():\n");
}

#[test]
fn watch_runs_again_when_an_imported_file_appears_or_changes() {
    let folder = UserFolder::empty("watch-imports");
    folder.write("main.py", format!("import limits\n{}", echo_solution()));
    let (mut child, mut next_output) = folder.watch("run echo");
    let mut outputs = Vec::new();
    for text in ["1 / 0\n", "size = 1\n", ""] {
        outputs.push(next_output());
        folder.write("limits.py~", text);
        std::fs::rename(folder.0.join("limits.py~"), folder.0.join("limits.py")).unwrap();
    }
    child.kill().unwrap();
    child.wait().unwrap();
    for (output, part) in outputs.iter().zip(["No module named 'limits'", "limits.py:1: 1 / 0", "2 passed"]) {
        assert!(output.contains(part), "{output}");
    }
}

#[test]
fn a_program_imports_from_the_folders_above_it_within_its_project() {
    let folder = UserFolder::empty("parent-imports");
    folder.write("project/.git/HEAD", "");
    folder.write("project/json.py", "raise ValueError('hides a standard module')");
    folder.write("project/shared/util.py", "def fail():\n    return 1 / 0\n");
    folder.write("outside.py", "");
    let run = |start: &str, code, part| {
        folder.write("project/labs/one/main.py", format!("import json\n{start}\n{}", echo_solution()));
        folder.expect("run echo project/labs/one", code, part);
    };
    run("from shared.util import fail", 0, "0 failed");
    run("from shared.util import fail\nfail()", 1, "../../shared/util.py:2");
    run("import outside", 1, "ModuleNotFoundError");
}
