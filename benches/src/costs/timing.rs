//! Times the same run in any build of Netsplit: the CPU time of its program, or the time in one worker of its site.

use crate::programs::{capture_stdout, temporary_folder};
use netsplit::course::CourseOption;
use netsplit::files;
use std::path::{Path, PathBuf};
use std::process::Command;
use tempfile::TempDir;
use worker_api::{FIRST_SEED, Request, SEEDS_PER_RUN};

/// The fastest round counts.
const ROUNDS: usize = 3;
const TASK: &str = "01-bench/costs";
const SCENARIOS: &str = include_str!("../../python/costs.py");
const TIMED_COMMAND: &str = r#"TIMEFORMAT='[%U, %S]'; exec 3>&2; { time "$@" >&3 2>&3; } 2>&1"#;

const TASK_FILES: [(&str, &str); 6] = [
    ("../track.toml", "title = 'Bench'\nblurb = 'Bench'\ncategory = 'foundations'\ntasks = ['costs']"),
    (
        "task.toml",
        "title = 'Costs'\nlevel = 1\nminutes = 1\nconcepts = []\nhints = []\n[checks]\necho = 'Echoes.'",
    ),
    ("lesson.md", "Costs"),
    ("starter.py", "pass"),
    ("solution.py", "pass"),
    ("mistakes/.keep", ""),
];

pub enum Build {
    Program(PathBuf),
    Site(PathBuf),
}

pub struct BenchedRun {
    /// Holds the request for a worker, and any course of its own.
    folder: TempDir,
    arguments: Vec<String>,
}

impl BenchedRun {
    pub fn of_raft_store(program: &Path) -> Result<Self, String> {
        // An earlier release can't load today's scenarios, so both builds get its course.
        let course = std::env::var_os("BASELINE_COURSE").unwrap_or_else(|| "tracks".into());
        Self::new(temporary_folder()?, course.into(), "projects/raft-store", program, None)
    }

    pub fn of_scenario(program: &Path, scenario: &str, count: u32) -> Result<Self, String> {
        let folder = temporary_folder()?;
        let root = folder.path().join("tracks");
        files::write(&root.join(TASK).join("scenarios.py"), format!("{SCENARIOS}COUNT = {count}\n"))?;
        TASK_FILES.iter().try_for_each(|(name, text)| files::write(&root.join(TASK).join(name), text))?;
        Self::new(folder, root, TASK, program, Some(scenario))
    }

    fn new(
        folder: TempDir,
        root: PathBuf,
        task: &str,
        program: &Path,
        scenario: Option<&str>,
    ) -> Result<Self, String> {
        let mut arguments =
            vec![task.to_owned(), program.display().to_string(), format!("--root={}", root.display())];
        if let Some(scenario) = scenario {
            arguments.extend([format!("--scenario={scenario}"), format!("--seed={FIRST_SEED}")]);
        }
        let request = Request::Judge {
            spec: CourseOption { root: Some(root) }.find_task(task)?.spec(),
            program: files::read(program)?,
            scenarios: scenario.into_iter().map(str::to_owned).collect(),
            seed: FIRST_SEED,
            seeds: if scenario.is_some() { 1 } else { SEEDS_PER_RUN },
        };
        let run = Self { folder, arguments };
        files::write(
            &run.request_file(),
            postcard::to_allocvec(&request).map_err(|error| error.to_string())?,
        )?;
        Ok(run)
    }

    fn request_file(&self) -> PathBuf {
        self.folder.path().join("request.postcard")
    }

    fn cpu_seconds(&self, netsplit: &Path) -> Result<f64, String> {
        let mut command = Command::new("bash");
        command
            .env("LC_ALL", "C")
            .args(["-c", TIMED_COMMAND, "bash"])
            .arg(netsplit)
            .arg("run")
            .args(&self.arguments);
        Ok(printed_times(&mut command)?.iter().sum())
    }
}

impl Build {
    /// Returns the seconds of each run. A run that doesn't pass is an error.
    pub fn fastest(&self, runs: &[BenchedRun]) -> Result<Vec<f64>, String> {
        let rounds = runs.iter().cycle().take(ROUNDS * runs.len());
        let seconds: Vec<f64> = match self {
            Self::Program(netsplit) => {
                rounds.map(|run| run.cpu_seconds(netsplit)).collect::<Result<_, _>>()?
            }
            Self::Site(site) => {
                let requests = rounds.map(BenchedRun::request_file);
                printed_times(
                    Command::new("node").arg("benches/browser/requests.mjs").arg(site).args(requests),
                )?
            }
        };
        let fastest =
            |index: usize| seconds.chunks(runs.len()).map(|round| round[index]).fold(f64::MAX, f64::min);
        Ok((0..runs.len()).map(fastest).collect())
    }
}

fn printed_times(command: &mut Command) -> Result<Vec<f64>, String> {
    let text = capture_stdout(command)?;
    serde_json::from_str(&text).map_err(|error| format!("the times can't be read: {error}: {text}"))
}
