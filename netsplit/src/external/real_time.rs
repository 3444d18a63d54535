//! Runs child processes as the nodes of a scenario. The simulation follows the real clock, and a child's output wakes its node.

use super::child::{ChildCommand, ChildOutput, ChildProcess, START_ADVICE};
use super::gaps::{MissedParts, RealTimeGap};
use crate::judging::guarded;
use crate::stopwatch::Stopwatch;
use engine::{Context, CrashPolicy, Effect, INIT_TIME_MAX, Input, Process, ProcessState, World};
use python::ScenarioCall;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, TrySendError, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use trace::{Diagnostic, ProcessId, RunVerdict, ScenarioReport, Time};
use wasi::{SILENCE_TOKEN, StdioProtocol};
use worker_api::failure::TaskProgram;
use worker_api::{TaskKind, TaskSpec};

const TICK: Duration = Duration::from_millis(1);
/// If the simulation itself was held up for longer, that time doesn't count against the nodes.
const STEP_MAX: Duration = Duration::from_millis(20);
/// A child that has closed stdout gets this long to finish its log and to exit.
const EXIT_TIME_MAX: Duration = Duration::from_millis(500);
/// Starting the nodes and checking the run may take this long, besides the run itself.
const DELAY_SECONDS_MAX: u64 = 15;
const CHUNKS_PER_TURN_MAX: usize = 64;
const EFFECTS_PER_TURN_MAX: usize = 1_000;
const WAKE_TOKEN: u64 = 0;

/// The nodes of a run share this state.
struct ChildCluster {
    command: ChildCommand,
    /// This tells the run's disks from those of other runs.
    name: String,
    /// Gets the nodes that have new output.
    has_output: Sender<ProcessId>,
    children: Mutex<BTreeMap<ProcessId, RunningChild>>,
    /// A restart takes no time in a scenario, but CPython needs a tenth of a second or more. So the next process of each
    /// node already waits for its `init`. The number counts how often the node's disk had been erased by then.
    spares: Mutex<BTreeMap<ProcessId, (ChildProcess, u32)>>,
    restart_gaps: Mutex<BTreeSet<RealTimeGap>>,
}

struct RunningChild {
    process: ChildProcess,
    stdio: StdioProtocol,
    is_paused: bool,
}

impl ChildCluster {
    fn children(&self) -> MutexGuard<'_, BTreeMap<ProcessId, RunningChild>> {
        self.children.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn disk_folder(&self, node: ProcessId) -> Option<PathBuf> {
        self.command.disk_folder(&format!("{}-{}", self.name, node.0))
    }

    /// Notes if a node restarts with files that its crash should have changed. `kill -9` leaves them as they are.
    fn note_restart(&self, context: &Context<'_>) {
        let gap = match self.disk_folder(context.me) {
            None if context.disk.erasures() > 0 => RealTimeGap::ErasedDisk,
            _ if context.disk.disk().rules().crash == CrashPolicy::Kept => return,
            Some(folder) if !may_hold_files(&folder.join(context.directory.name(context.me))) => return,
            _ => RealTimeGap::UnsyncedWrites,
        };
        self.restart_gaps.lock().unwrap_or_else(PoisonError::into_inner).insert(gap);
    }

    fn next_process(&self, node: ProcessId, erasures: u32) -> std::io::Result<ChildProcess> {
        let has_output = self.has_output.clone();
        let on_output = move || _ = has_output.send(node);
        // Any other program gets no spare, because it may open its files or ports before `init`.
        let Some(disk) = self.disk_folder(node) else {
            return ChildProcess::spawn(&self.command, on_output);
        };
        let command = self.command.on_disk(&disk);
        let spawn = || ChildProcess::spawn(&command, on_output.clone());
        let mut spares = self.spares.lock().unwrap_or_else(PoisonError::into_inner);
        let Some((process, earlier_erasures)) = spares.insert(node, (spawn()?, erasures)) else {
            return spawn();
        };
        if erasures > earlier_erasures && disk.exists() {
            std::fs::remove_dir_all(disk)?;
        }
        Ok(process)
    }

    fn follow_pauses(&self, world: &World) {
        for (node, child) in self.children().iter_mut() {
            let is_paused = world.state(*node) == Some(ProcessState::Paused);
            if std::mem::replace(&mut child.is_paused, is_paused) != is_paused {
                child.process.group.set_paused(is_paused);
            }
        }
    }
}

/// The package keeps a node's files in a folder with the node's name. Only its own files begin with a dot.
fn may_hold_files(folder: &Path) -> bool {
    let is_package_file = |entry: std::fs::DirEntry| entry.file_name().as_encoded_bytes().starts_with(b".");
    match folder.read_dir() {
        Ok(mut entries) => !entries.all(|entry| entry.is_ok_and(is_package_file)),
        Err(error) => error.kind() != std::io::ErrorKind::NotFound,
    }
}

/// All children have ended when this returns.
pub fn run_children(
    command: &ChildCommand,
    spec: &TaskSpec,
    scenario: &str,
    seed: u64,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    guarded(|| {
        let (has_output, with_output) = channel();
        let cluster = Arc::new(ChildCluster {
            command: command.clone(),
            name: format!("{scenario}-{seed}"),
            has_output,
            children: Mutex::default(),
            spares: Mutex::default(),
            restart_gaps: Mutex::default(),
        });
        let program = TaskProgram { spec: spec.clone(), source: register(&cluster).text() };
        let stopwatch = Stopwatch::start();
        let mut passed = 0;
        let judge::PacedRun { mut report, calls } = judge::run_paced(&program, scenario, seed, |world| {
            cluster.follow_pauses(world);
            let nodes: BTreeSet<ProcessId> =
                with_output.recv_timeout(TICK).into_iter().chain(with_output.try_iter()).collect();
            nodes.into_iter().for_each(|node| world.wake(node, WAKE_TOKEN));
            let now = stopwatch.elapsed().as_micros();
            world.now() + Time((now - std::mem::replace(&mut passed, now)).min(STEP_MAX.as_micros()) as u64)
        })?;
        let mut at_restarts = cluster.restart_gaps.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let reuses_name =
            |call: &ScenarioCall| call.function == "fault.replace" && call.arguments.get("as_").is_none();
        if !command.has_disks() && calls.iter().any(reuses_name) {
            at_restarts.insert(RealTimeGap::ErasedDisk);
        }
        // With `--nemesis kill`, the user asks for `kill -9`, and the test has no rule about disks.
        if spec.kind == TaskKind::Maelstrom {
            at_restarts.remove(&RealTimeGap::UnsyncedWrites);
        }
        MissedParts { calls: &calls, at_restarts }.settle(&mut report);
        let real = stopwatch.elapsed().as_secs();
        let simulated = report.statistics.duration.as_ms() / 1_000;
        if report.verdict() == RunVerdict::Failed && real > 2 * simulated + DELAY_SECONDS_MAX {
            crate::terminal::note(&format!(
                "note: {simulated} s of {scenario} took {real} s, so this computer couldn't keep up. The failure may \
                 come from that: try fewer nodes or a lower rate."
            ));
        }
        Ok(report)
    })
}

/// The judge's list of programs outlives the run, so it must not keep the spare processes and their files.
fn register(cluster: &Arc<ChildCluster>) -> worker_api::ExternalFile {
    let cluster = Arc::downgrade(cluster);
    let create_node = move || {
        let cluster = cluster.upgrade().expect("only the cluster's own run creates nodes");
        Box::new(ChildNode { cluster, me: None }) as Box<dyn Process>
    };
    let file = worker_api::ExternalFile::new("children", &[], &[]);
    judge::register_program(&file, Ok(Arc::new(create_node)));
    file
}

struct ChildNode {
    cluster: Arc<ChildCluster>,
    me: Option<ProcessId>,
}

impl ChildNode {
    fn start(&mut self, context: &mut Context<'_>) {
        let me = context.me;
        let mut stdio = StdioProtocol::new(context);
        self.me = Some(me);
        let process = match self.cluster.next_process(me, context.disk.erasures()) {
            Ok(process) => process,
            Err(error) => {
                return stdio.abort(format!("the program can't be started: {error}"), START_ADVICE, context);
            }
        };
        let mut child = RunningChild { process, stdio, is_paused: false };
        if context.incarnation == 1 {
            child.wait_for_init(context);
        } else {
            self.cluster.note_restart(context);
        }
        if !child.stdio.is_initialised() {
            context.effects.push(Effect::SetTimer { token: SILENCE_TOKEN, after: INIT_TIME_MAX });
        }
        self.cluster.children().insert(me, child);
    }
}

impl Process for ChildNode {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        if matches!(input, Input::Start) {
            self.start(context);
        }
        let mut children = self.cluster.children();
        let Some(child) = children.get_mut(&context.me) else { return };
        match input {
            Input::Message(delivery) => child.stdio.deliver(delivery, context),
            Input::Timer { token: SILENCE_TOKEN } => child.stdio.report_silence(context),
            _ => {}
        }
        // Output during a delivery may be older than the message, so it would get the wrong cause.
        let has_more = !matches!(input, Input::Message(_)) && child.read(context);
        child.stdio.time_unfinished_line(context);
        if child.write() || has_more {
            context.effects.push(Effect::SetTimer { token: WAKE_TOKEN, after: Time::from_ms(1) });
        }
    }

    fn on_crash(&mut self) {
        self.me.and_then(|me| self.cluster.children().remove(&me));
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        None
    }

    fn reads_text(&self) -> bool {
        true
    }
}

impl Drop for ChildNode {
    fn drop(&mut self) {
        self.on_crash();
    }
}

impl RunningChild {
    /// As in Maelstrom, the test begins when all nodes are ready. Simulated time is paused until then, or until this node
    /// sends a message, whose response it may need.
    fn wait_for_init(&mut self, context: &mut Context<'_>) {
        self.write();
        let stopwatch = Stopwatch::start();
        let is_send = |effect: &Effect| matches!(effect, Effect::Send { .. });
        while !self.stdio.is_initialised() && !self.stdio.has_failed() && !context.effects.iter().any(is_send)
        {
            let left = Duration::from_micros(INIT_TIME_MAX.0).checked_sub(stopwatch.elapsed());
            match left.and_then(|left| self.process.output.recv_timeout(left).ok()) {
                Some(ChildOutput::Closed) => return self.finish(context),
                Some(output) => self.accept(output, context),
                None => self.stdio.report_silence(context),
            }
        }
    }

    /// Returns whether some input must wait.
    fn write(&mut self) -> bool {
        if !self.stdio.stdin.is_empty()
            && let Err(TrySendError::Full(bytes)) =
                self.process.input.try_send(std::mem::take(&mut self.stdio.stdin).into())
        {
            self.stdio.stdin = bytes.into();
        }
        !self.stdio.stdin.is_empty()
    }

    /// Returns whether more output may wait.
    fn read(&mut self, context: &mut Context<'_>) -> bool {
        for _ in 0..CHUNKS_PER_TURN_MAX {
            if context.effects.len() > EFFECTS_PER_TURN_MAX {
                break;
            }
            let Ok(output) = self.process.output.try_recv() else { return false };
            self.accept(output, context);
        }
        true
    }

    fn accept(&mut self, output: ChildOutput, context: &mut Context<'_>) {
        match output {
            ChildOutput::Stdout(bytes) => self.stdio.write_stdout(&bytes, context),
            ChildOutput::Stderr(bytes) => self.stdio.write_stderr(&bytes, context),
            ChildOutput::Closed => self.finish(context),
        }
    }

    fn finish(&mut self, context: &mut Context<'_>) {
        let stopwatch = Stopwatch::start();
        while stopwatch.elapsed() < EXIT_TIME_MAX {
            match self.process.output.recv_timeout(TICK) {
                Ok(output) => self.accept(output, context),
                Err(std::sync::mpsc::RecvTimeoutError::Disconnected)
                    if self.process.exit_status().is_some() =>
                {
                    break;
                }
                Err(_) => std::thread::sleep(TICK),
            }
        }
        let what = match self.process.exit_status().map(|status| status.code().ok_or(status)) {
            Some(Ok(code)) => format!("exited with code {code}"),
            Some(Err(status)) => format!("was ended ({status})"),
            None => "closed stdout".to_owned(),
        };
        self.stdio.crash(&what, context);
    }
}
