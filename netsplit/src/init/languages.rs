//! The starts of a project in other languages than Python. Each speaks the protocol, and responds to `echo`.

use std::path::Path;
use tracks::Task;

macro_rules! start_files {
    ($language:literal: $($name:literal),+) => {
        &[$(($name, include_str!(concat!("../../starts/", $language, "/", $name)))),+]
    };
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum StartLanguage {
    Python,
    Go,
    Rust,
    C,
    Javascript,
}

pub struct LanguageStart {
    /// The learner edits the first one.
    pub files: &'static [(&'static str, &'static str)],
    build: &'static [&'static str],
    /// The built module. Without one, the program runs in real time.
    module: Option<&'static str>,
}

impl StartLanguage {
    pub const fn start(self) -> Option<LanguageStart> {
        Some(match self {
            Self::Python => return None,
            Self::Go => LanguageStart {
                files: start_files!("go": "main.go", "node.go", "go.mod"),
                build: &["GOOS=wasip1 GOARCH=wasm go build -o node.wasm"],
                module: Some("node.wasm"),
            },
            Self::Rust => LanguageStart {
                files: start_files!("rust": "src/main.rs", "src/node.rs", "Cargo.toml"),
                build: &["rustup target add wasm32-wasip1", "cargo build --release --target wasm32-wasip1"],
                module: Some("target/wasm32-wasip1/release/node.wasm"),
            },
            Self::C => LanguageStart {
                files: start_files!("c": "main.c", "node.h"),
                build: &["clang --target=wasm32-wasi -O2 main.c -o node.wasm"],
                module: Some("node.wasm"),
            },
            Self::Javascript => LanguageStart {
                files: start_files!("javascript": "main.mjs", "node.mjs"),
                build: &[],
                module: None,
            },
        })
    }
}

impl LanguageStart {
    pub fn usage(&self, task: &Task) -> String {
        format!(
            "Edit `{}`, and run this in its folder. Then go on to the later stages.\n\n{}",
            self.files[0].0,
            self.commands(&task.id)
        )
    }

    pub fn next_steps(&self, task: &Task, folder: &Path) -> String {
        let (title, main, folder) = (&task.card.title, self.files[0].0, folder.display());
        format!(
            "Wrote the project \"{title}\" to {folder}. In that folder, read lesson.md, and edit {main}. Then run it:\n\n{}",
            self.commands(&task.id)
        )
    }

    /// Returns the commands that build the program and run a project's first stage, each indented.
    fn commands(&self, project: &str) -> String {
        let program = self.module.unwrap_or("node");
        let arguments = if self.module.is_some() { "" } else { " --real-time -- main.mjs" };
        let run = format!("netsplit run {project} {program} --stage 1{arguments}");
        let lines = [self.build, &[run.as_str()]].concat();
        format!("    {}", lines.join("\n    "))
    }
}
