//! Starts other programs, and knows the folders that they share.

use std::ffi::OsStr;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, io};

pub type DevResult<T = ()> = Result<T, DevError>;

#[derive(Debug)]
pub struct DevError {
    /// This is `None` if the cause has been printed already.
    pub message: Option<String>,
    pub code: u8,
}

impl DevError {
    pub const REPORTED: Self = Self { message: None, code: 1 };
}

impl<T: Display> From<T> for DevError {
    fn from(message: T) -> Self {
        Self { message: Some(message.to_string()), code: 1 }
    }
}

pub fn info(text: &str) {
    eprintln!("==> {text}");
}

/// Returns an environment variable. An empty one counts as not set.
pub fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}

pub fn absolute(path: impl AsRef<Path>) -> PathBuf {
    std::path::absolute(path).expect("the checkout is the current folder")
}

/// All build output goes here, so each checkout has its own.
pub fn target_folder() -> PathBuf {
    absolute(variable("CARGO_TARGET_DIR").as_deref().unwrap_or("target"))
}

/// All checkouts share this folder. It holds the installed tools and the proofs of `verify`.
pub fn cache_folder() -> PathBuf {
    let in_home = || env::home_dir().unwrap_or_else(target_folder).join(".cache/netsplit");
    variable("NETSPLIT_CACHE").map_or_else(in_home, absolute)
}

pub fn tools_folder() -> PathBuf {
    cache_folder().join("tools")
}

/// Creates a folder, and deletes what it held before.
pub fn empty_folder(folder: PathBuf) -> io::Result<PathBuf> {
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir_all(&folder)?;
    Ok(folder)
}

fn search_path() -> Vec<PathBuf> {
    let inherited = env::var_os("PATH").unwrap_or_default();
    [tools_folder().join("bin")].into_iter().chain(env::split_paths(&inherited)).collect()
}

pub fn find_program(name: impl AsRef<Path>) -> Option<PathBuf> {
    search_path().into_iter().map(|folder| folder.join(&name)).find(|path| path.is_file())
}

/// Prepares a program, which also finds the installed tools.
pub fn executable(path: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(path);
    command
        .env("PATH", env::join_paths(search_path()).expect("the cache's path has no separator of the PATH"));
    command.env("CARGO_TARGET_DIR", target_folder());
    // These flags would replace those of .cargo/config.toml, and the page would not build.
    command.env_remove("RUSTFLAGS");
    // Huge pages make Rust's compiler faster. Its allocator warns about this option on other systems.
    if cfg!(target_os = "linux") && variable("MALLOC_CONF").is_none() {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    // By convention, any value but the empty one turns colours off. Trunk refuses all but `true` and `false`.
    match variable("NO_COLOR") {
        Some(_) => command.env("NO_COLOR", "true"),
        None => command.env_remove("NO_COLOR"),
    };
    command
}

/// Prepares a program and its first arguments, which are separated by spaces.
pub fn command(line: &str) -> Command {
    let mut words = line.split(' ');
    let mut command = executable(words.next().unwrap_or(line));
    command.args(words);
    command
}

pub trait RunCommand {
    /// Fails with the program's exit code.
    fn run(&mut self) -> DevResult;

    /// Returns the output without its last line break.
    fn read(&mut self) -> DevResult<String>;

    /// Works like `read` for a program that may be missing, and hides its errors.
    fn probe(&mut self) -> Option<String>;

    /// Replaces this process where the system can, so that signals reach the program.
    fn hand_over(&mut self) -> DevResult;
}

fn start_error(command: &Command, error: &io::Error) -> DevError {
    format!("{} can't be run: {error}", command.get_program().display()).into()
}

impl RunCommand for Command {
    fn run(&mut self) -> DevResult {
        let status = self.status().map_err(|error| start_error(self, &error))?;
        match status.code().map(u8::try_from) {
            Some(Ok(0)) => Ok(()),
            Some(Ok(code)) => Err(DevError { message: None, code }),
            _ => Err(format!("{} ended with {status}", self.get_program().display()).into()),
        }
    }

    fn read(&mut self) -> DevResult<String> {
        let output = self.stdin(Stdio::null()).output().map_err(|error| start_error(self, &error))?;
        if !output.status.success() {
            let cause = String::from_utf8_lossy(&output.stderr);
            return Err(format!("{} failed: {}", self.get_program().display(), cause.trim()).into());
        }
        let text = String::from_utf8(output.stdout)?;
        Ok(text.trim_end_matches(['\r', '\n']).to_owned())
    }

    fn probe(&mut self) -> Option<String> {
        self.read().ok()
    }

    #[cfg(unix)]
    fn hand_over(&mut self) -> DevResult {
        let error = std::os::unix::process::CommandExt::exec(self);
        Err(start_error(self, &error))
    }

    #[cfg(not(unix))]
    fn hand_over(&mut self) -> DevResult {
        self.run()
    }
}
