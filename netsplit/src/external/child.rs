//! A child process whose streams never block its parent, and which can't outlive it.

use std::io::{self, Read, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use tempfile::TempDir;

const CHUNK_BYTES: usize = 32 * 1024;
/// A child that is this far ahead of its reader waits, as it does on any full pipe.
const CHUNKS_MAX: usize = 64;

pub const START_ADVICE: &str =
    "Check that it was built for this computer, or that its first line names an installed interpreter.";

#[derive(Debug, Clone)]
pub struct ChildCommand {
    program: PathBuf,
    arguments: Vec<String>,
    /// The package `sim` keeps the nodes' files in here. Other programs choose their own place.
    scratch: Option<Arc<TempDir>>,
}

impl ChildCommand {
    /// `lead` is what the user types before the name of the program.
    pub fn find(program: &Path, arguments: &[String], lead: &str) -> Result<Self, String> {
        let name = program.display();
        let problem = if program.is_dir() {
            "this is a folder. Name the program in it"
        } else {
            "there is no such file"
        };
        let found = locate(program).ok_or_else(|| format!("{name}: {problem}."))?;
        if lacks_permission(&found) {
            let interpreter =
                if program.extension().is_some_and(|end| end == "py") { "python3" } else { "INTERPRETER" };
            return Err(format!(
                "{name} isn't executable. Run `chmod +x` on it, or name its interpreter: {lead} {interpreter} -- {name}"
            ));
        }
        if let Some(problem) = script_problem(&found).filter(|_| cfg!(unix)) {
            return Err(format!("{name} can't be started, because {problem}."));
        }
        Ok(Self { program: found, arguments: arguments.to_vec(), scratch: None })
    }

    /// Fails with the program's own message unless it can print its help. Its nodes would otherwise look like a wrong program.
    pub(super) fn expect_help(self) -> Result<Self, String> {
        let name = self.program.display();
        let output = Command::new(&self.program).args(&self.arguments).arg("--help").output();
        let output = output.map_err(|error| format!("{name} can't be started: {error}."))?;
        if !output.status.success() {
            return Err(format!("{name} failed: {}", String::from_utf8_lossy(&output.stderr).trim()));
        }
        Ok(self)
    }

    pub(super) fn with_disks_in(self, scratch: TempDir) -> Self {
        Self { scratch: Some(Arc::new(scratch)), ..self }
    }

    pub(super) const fn has_disks(&self) -> bool {
        self.scratch.is_some()
    }

    /// Returns a folder of this name for a node's files. Only `sim` has one.
    pub(super) fn disk_folder(&self, name: &str) -> Option<PathBuf> {
        Some(self.scratch.as_ref()?.path().join(name))
    }

    /// Returns the command that keeps its files in this folder.
    pub(super) fn on_disk(&self, folder: &Path) -> Self {
        let mut command = self.clone();
        command.arguments.push(format!("--data={}", folder.display()));
        command
    }
}

#[cfg(unix)]
fn lacks_permission(path: &Path) -> bool {
    path.metadata().is_ok_and(|file| std::os::unix::fs::MetadataExt::mode(&file) & 0o111 == 0)
}

#[cfg(not(unix))]
fn lacks_permission(_path: &Path) -> bool {
    false
}

/// The system blames the script itself if its interpreter is missing. A file that can't be read may still be run.
fn script_problem(path: &Path) -> Option<String> {
    let start = super::module::read_start(path, 256).ok()?;
    let start = String::from_utf8_lossy(&start);
    let line = start.strip_prefix("#!")?.split('\n').next()?;
    if line.ends_with('\r') {
        return Some("it has the line ends of Windows. Save it with LF line ends".to_owned());
    }
    let interpreter = match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["/usr/bin/env", name] if !name.starts_with('-') => name,
        [name, ..] => name,
        [] => return None,
    };
    locate(Path::new(interpreter))
        .is_none()
        .then(|| format!("its first line names {interpreter}, which isn't installed"))
}

/// Looks for a file of that name first, and then in the folders of `PATH`.
fn locate(program: &Path) -> Option<PathBuf> {
    let folders = std::env::var_os("PATH").filter(|_| program.components().count() == 1).unwrap_or_default();
    let mut installed = program.as_os_str().to_owned();
    installed.push(std::env::consts::EXE_SUFFIX);
    let in_folders = std::env::split_paths(&folders).map(|folder| folder.join(&installed));
    [Path::new(".").join(program)].into_iter().chain(in_folders).find(|path| path.is_file())
}

pub enum ChildOutput {
    Stdout(Vec<u8>),
    Stderr(Vec<u8>),
    /// Stdout has ended.
    Closed,
}

pub struct ChildProcess {
    child: Child,
    pub group: ProcessGroup,
    pub input: SyncSender<Vec<u8>>,
    pub output: Receiver<ChildOutput>,
}

impl ChildProcess {
    /// Another thread calls `on_output` whenever `output` has something new.
    pub fn spawn(command: &ChildCommand, on_output: impl Fn() + Clone + Send + 'static) -> io::Result<Self> {
        let mut starter = Command::new(&command.program);
        starter.args(&command.arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let group = ProcessGroup::for_command(&mut starter)?;
        let mut child = starter.spawn()?;
        let stdin = child.stdin.take();
        let stdout = child.stdout.take();
        let stderr = child.stderr.take();
        let (Some(mut stdin), Some(stdout), Some(stderr)) = (stdin, stdout, stderr) else {
            unreachable!("all three streams are piped");
        };
        let (input, pending) = sync_channel::<Vec<u8>>(CHUNKS_MAX);
        let (sender, output) = sync_channel(CHUNKS_MAX);
        let process = Self { child, group, input, output };
        let send = move |output| sender.send(output).map(|()| on_output()).is_ok();
        let send_log = send.clone();
        let thread = std::thread::Builder::new;
        thread().spawn(move || pending.iter().try_for_each(|bytes| stdin.write_all(&bytes)))?;
        thread().spawn(move || copy(stderr, |bytes| send_log(ChildOutput::Stderr(bytes))))?;
        thread().spawn(move || {
            copy(stdout, |bytes| send(ChildOutput::Stdout(bytes)));
            send(ChildOutput::Closed)
        })?;
        Ok(process)
    }

    /// Returns `None` while it runs.
    pub fn exit_status(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok().flatten()
    }
}

impl Drop for ChildProcess {
    fn drop(&mut self) {
        // Both calls fail only if the child is gone already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn copy(mut stream: impl Read, send: impl Fn(Vec<u8>) -> bool) {
    let mut buffer = vec![0; CHUNK_BYTES];
    while let Ok(length @ 1..) = stream.read(&mut buffer)
        && send(buffer[..length].to_vec())
    {}
}

/// A child and all processes that it starts. The group's leader is a shell that kills it when its stdin ends. That also happens
/// if Netsplit itself is killed.
pub struct ProcessGroup {
    #[cfg(unix)]
    leader: Child,
}

#[cfg(unix)]
impl ProcessGroup {
    fn for_command(command: &mut Command) -> io::Result<Self> {
        use std::os::unix::process::CommandExt as _;
        let mut shell = Command::new("/bin/sh");
        // The system sends a paused group SIGHUP when its parent dies.
        shell.args(["-c", "trap '' HUP; read line; kill -s KILL 0"]).process_group(0);
        let leader = shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
        command.process_group(leader.id().cast_signed());
        Ok(Self { leader })
    }

    pub fn set_paused(&self, is_paused: bool) {
        self.signal(if is_paused { rustix::process::Signal::STOP } else { rustix::process::Signal::CONT });
    }

    /// The leader is never reaped before the end, so its ID can't name another group.
    fn signal(&self, signal: rustix::process::Signal) {
        let _ = rustix::process::kill_process_group(rustix::process::Pid::from_child(&self.leader), signal);
    }
}

#[cfg(unix)]
impl Drop for ProcessGroup {
    fn drop(&mut self) {
        self.signal(rustix::process::Signal::KILL);
        let _ = self.leader.wait();
    }
}

/// On Windows, only the child itself is ended, and a pause only holds back its messages.
#[cfg(not(unix))]
impl ProcessGroup {
    fn for_command(_: &mut Command) -> io::Result<Self> {
        Ok(Self {})
    }

    pub fn set_paused(&self, _: bool) {}
}
