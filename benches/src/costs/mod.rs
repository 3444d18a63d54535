//! Measures the way from a Python handler to the engine and back, natively and in Chromium.
//!
//! The floor is CPython. `BASELINE_PROGRAM` and `BASELINE_SITE` name the builds of an earlier release, to compare with.

mod timing;

use crate::programs::{capture_stdout, target_folder, temporary_folder};
use crate::rows::{Baseline, BenchRow};
use netsplit::files;
use std::env::var_os;
use std::path::Path;
use std::process::Command;
use timing::{BenchedRun, Build};

const RAFT: &[&str] = &["benches/python/raft/elections.py", "benches/python/raft/replication.py"];
const POLLING: &str = "benches/python/polling.py";
const PLAIN: &str = "benches/python/plain.py";

struct Cost {
    name: &'static str,
    /// The program is these files, joined.
    files: &'static [&'static str],
    /// A scenario of `costs.py` and its repetitions, or `None` for one Run of raft-store.
    repeated: Option<(&'static str, u32)>,
    /// Whether `cpython.py` can run it.
    has_floor: bool,
}

const COSTS: [Cost; 8] = [
    Cost { name: "one Run of raft-store", files: RAFT, repeated: None, has_floor: false },
    Cost { name: "start of a node", files: RAFT, repeated: Some(("starts", 300)), has_floor: true },
    Cost { name: "message of an idle Raft", files: RAFT, repeated: Some(("idle", 10_000)), has_floor: true },
    Cost { name: "plain code", files: &[PLAIN], repeated: Some(("requests", 300)), has_floor: true },
    Cost {
        name: "plain code beside classes",
        files: &[PLAIN, "benches/python/classes.py"],
        repeated: Some(("requests", 300)),
        has_floor: true,
    },
    Cost {
        name: "echo on sim",
        files: &["benches/python/echo.py"],
        repeated: Some(("requests", 15_000)),
        has_floor: true,
    },
    Cost {
        name: "echo on Maelstrom's library",
        files: &["benches/python/echo_maelstrom.py"],
        repeated: Some(("requests", 3_000)),
        has_floor: false,
    },
    Cost { name: "polling for 10 s", files: &[POLLING], repeated: Some(("silence", 1)), has_floor: false },
];

pub fn rows() -> Result<Vec<BenchRow>, String> {
    let program = Build::Program(target_folder().join("release/netsplit"));
    let platforms = [
        ("native", program, var_os("BASELINE_PROGRAM").map(|path| Build::Program(path.into()))),
        (
            "Chromium",
            Build::Site("dist".into()),
            var_os("BASELINE_SITE").map(|path| Build::Site(path.into())),
        ),
    ];
    let mut rows = Vec::new();
    for cost in &COSTS {
        let folder = temporary_folder()?;
        let program = folder.path().join("program.py");
        let texts = cost.files.iter().map(|file| files::read(Path::new(file)));
        files::write(&program, texts.collect::<Result<String, _>>()?)?;
        for (platform, build, baseline) in &platforms {
            let earlier = baseline.as_ref().map(|build| cost.seconds(build, &program)).transpose()?;
            rows.push(cost.row(platform, cost.seconds(build, &program)?, earlier));
        }
        if let Some((scenario, count)) = cost.repeated.filter(|_| cost.has_floor) {
            rows.push(cost.row("CPython", seconds_in_cpython(&program, scenario, count)?, None));
        }
    }
    Ok(rows)
}

impl Cost {
    /// A short run tells what loading costs, which doesn't count for a repetition.
    fn seconds(&self, build: &Build, program: &Path) -> Result<f64, String> {
        let Some((scenario, count)) = self.repeated else {
            return Ok(build.fastest(&[BenchedRun::of_raft_store(program)?])?[0]);
        };
        let few = count / 100;
        let run = |count| BenchedRun::of_scenario(program, scenario, count);
        let seconds = build.fastest(&[run(few + count)?, run(few)?])?;
        Ok((seconds[0] - seconds[1]) / f64::from(count))
    }

    fn row(&self, platform: &str, seconds: f64, earlier: Option<f64>) -> BenchRow {
        let (unit, factor) =
            if self.repeated.is_some_and(|(_, count)| count > 1) { ("µs", 1e6) } else { ("s", 1.0) };
        BenchRow {
            name: format!("{}, {platform}", self.name),
            value: seconds * factor,
            unit: unit.to_owned(),
            baseline: earlier
                .map(|seconds| Baseline { name: "earlier release".to_owned(), value: seconds * factor }),
            budget: None,
            within_budget: None,
        }
    }
}

fn seconds_in_cpython(program: &Path, scenario: &str, count: u32) -> Result<f64, String> {
    let mut python = Command::new(var_os("PYTHON").unwrap_or_else(|| "python3".into()));
    python.arg("benches/python/cpython.py").arg(program).args([scenario, &count.to_string()]);
    capture_stdout(&mut python)?
        .trim()
        .parse()
        .map_err(|error| format!("cpython.py printed no time: {error}"))
}
