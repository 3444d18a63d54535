//! Runs the executable as people do, each test in an empty folder of its own.

#![cfg(test)]

mod altered_replies;
mod authoring;
mod cases;
mod check;
mod course_design;
mod course_notes;
mod course_promises;
mod debugged_course;
mod earlier_code;
mod grade;
mod grade_import;
mod hunt;
mod init;
mod invariants;
mod lectures;
mod maelstrom;
mod modules;
mod parts;
mod pictures;
mod player;
mod projects;
mod protocol_rules;
mod publishing;
mod real_time;
mod release_0_1;
mod run;
mod several_files;
mod shell;
mod site;
mod whole_courses;

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;

static COURSE: LazyLock<tracks::CourseScan> =
    LazyLock::new(|| tracks::scan_course(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks")));

struct UserFolder(PathBuf);

impl UserFolder {
    fn empty(test: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("user folders").join(test);
        _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        netsplit::files::write(&self.0.join(name), content).unwrap();
    }

    fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.0.join(name)).unwrap()
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
        command.args(line.split_whitespace()).current_dir(&self.0).env_clear();
        command
    }

    /// Starts a command with `--watch`. The function waits for the output of its next run.
    fn watch(&self, line: &str) -> (Child, impl FnMut() -> String) {
        let (reader, writer) = std::io::pipe().unwrap();
        let mut command = self.command(&format!("{line} --watch"));
        let child =
            command.stdin(Stdio::null()).stdout(writer.try_clone().unwrap()).stderr(writer).spawn().unwrap();
        let mut lines = BufReader::new(reader).lines().map(Result::unwrap);
        (child, move || lines.by_ref().take_while(|line| !line.starts_with("Waiting")).collect())
    }

    /// Checks the exit code, and returns standard output followed by standard error.
    #[track_caller]
    fn run(&self, line: &str, code: i32) -> String {
        let output = self.command(line).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(code), "{line}:\n{text}");
        text
    }

    #[track_caller]
    fn expect(&self, line: &str, code: i32, part: &str) {
        let text = self.run(line, code);
        assert!(text.contains(part), "{line}: {part:?} is missing from:\n{text}");
    }

    #[track_caller]
    fn json(&self, line: &str, code: i32) -> serde_json::Value {
        let output = self.command(line).output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{line}: {output:?}");
        serde_json::from_slice(&output.stdout).unwrap()
    }
}

fn checkout_file(path: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).unwrap()
}

fn echo_solution() -> String {
    checkout_file("tracks/01-messages/echo/solution.py")
}

fn code_blocks(page: &str, language: &str) -> Vec<String> {
    let text = checkout_file(&format!("docs/{page}"));
    let fence = format!("```{language}\n");
    text.split(&fence).skip(1).map(|rest| rest.split("```").next().unwrap().to_owned()).collect()
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}
