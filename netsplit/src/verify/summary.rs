//! Formats the results of `verify` as text, Markdown or JSON.

use crate::stopwatch;
use crate::table::table;
use crate::terminal::format_totals;
use crate::text_warnings;
use crate::verify::demos::DemoReport;
use crate::verify::results::{CourseReport, TaskReport};
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;
use trace::pluralize;

/// Formats the report for a terminal. Scripts read the last line, `N passed, M failed`.
#[must_use]
pub fn text(report: &CourseReport) -> String {
    let mut out = String::new();
    let course = report.course_errors.iter().map(ToString::to_string).collect::<Vec<_>>();
    write_list(&mut out, "The course's own files have problems:", &course);
    for task in &report.tasks {
        write_list(&mut out, &format!("{} has problems:", task.id), &problems(task));
    }
    for task in &report.tasks {
        let heading = format!("{} could read more easily (this is advice, not a failure):", task.id);
        write_list(&mut out, &heading, &advice(task));
    }
    for demo in &report.demos {
        out += &demo.transcript;
        write_list(&mut out, &format!("{} has problems:", demo.id), &demo.problems);
    }
    write_list(&mut out, text_warnings::HEADING, &warnings(report));
    out + &results_table(report)
}

fn write_list(out: &mut String, heading: &str, items: &[String]) {
    if items.is_empty() {
        return;
    }
    let _ = writeln!(out, "{heading}");
    for item in items {
        let _ = writeln!(out, "  - {item}");
    }
    out.push('\n');
}

fn problems(task: &TaskReport) -> Vec<String> {
    task.problems.iter().map(|problem| problem.message(&task.id)).collect()
}

fn warnings(report: &CourseReport) -> Vec<String> {
    report.warnings.iter().map(ToString::to_string).collect()
}

fn advice(task: &TaskReport) -> Vec<String> {
    task.advice.iter().map(ToString::to_string).collect()
}

fn results_table(report: &CourseReport) -> String {
    let totals = format_totals(report.passed(), report.failed()) + "\n";
    let totals = match report.proved_before {
        0 => totals,
        count => format!("unchanged tasks and demos that passed before: {count}\n{totals}"),
    };
    let demos: Vec<&str> = report.demos.iter().map(|demo| demo.id.as_str()).collect();
    let totals = if demos.is_empty() { totals } else { format!("played {}\n{totals}", demos.join(", ")) };
    if report.tasks.is_empty() {
        return totals;
    }
    let heading = ["task", "scenarios", "seeds", "mistakes", "runs", "CPU time", "slowest run", "problems"];
    let mut rows = vec![heading.map(str::to_owned).to_vec()];
    rows.extend(report.tasks.iter().map(row));
    let cpu_time: Duration = report.tasks.iter().map(|task| task.cpu_time).sum();
    let runs: u32 = report.tasks.iter().map(|task| task.runs).sum();
    let per_task = cpu_time / u32::try_from(report.tasks.len()).unwrap_or(u32::MAX).max(1);
    format!(
        "{}{}\n{runs} runs took {} of CPU time, {} per task\n{totals}",
        table(&rows),
        size_line(&report.tasks),
        stopwatch::format_duration(cpu_time),
        stopwatch::format_duration(per_task),
    )
}

fn size_line(tasks: &[TaskReport]) -> String {
    let tracks: BTreeSet<_> = tasks.iter().map(|task| task.id.split('/').next()).collect();
    let sum = |number: fn(&TaskReport) -> usize| tasks.iter().map(number).sum::<usize>();
    format!(
        "{} in {}, with {}: {} of {} caught",
        pluralize(tasks.len(), "task"),
        pluralize(tracks.len(), "track"),
        pluralize(sum(|task| task.scenarios), "scenario"),
        sum(|task| task.caught),
        pluralize(sum(|task| task.mistakes), "mistake"),
    )
}

fn row(task: &TaskReport) -> Vec<String> {
    let slowest = task.slowest.as_ref();
    let slowest = slowest
        .map(|run| format!("{} {} seed {}", stopwatch::format_duration(run.cpu_time), run.label, run.seed));
    vec![
        task.id.clone(),
        task.scenarios.to_string(),
        task.seeds.to_string(),
        format!("{}/{}", task.caught, task.mistakes),
        task.runs.to_string(),
        stopwatch::format_duration(task.cpu_time),
        slowest.unwrap_or_default(),
        task.problems.len().to_string(),
    ]
}

#[derive(Serialize)]
struct JsonCourseReport {
    passed: usize,
    failed: usize,
    course: Vec<String>,
    warnings: Vec<String>,
    tasks: Vec<JsonTask>,
    demos: Vec<DemoReport>,
}

#[derive(Serialize)]
struct JsonTask {
    task: String,
    scenarios: usize,
    seeds: u64,
    mistakes: usize,
    caught: usize,
    runs: u32,
    seconds: f64,
    slowest: Option<JsonRun>,
    problems: Vec<String>,
    advice: Vec<String>,
}

#[derive(Serialize)]
struct JsonRun {
    run: String,
    seed: u64,
    seconds: f64,
}

/// Formats the report for `--table`.
#[must_use]
pub fn markdown(report: &CourseReport) -> String {
    let seeds: Vec<u64> = report.tasks.iter().map(|task| task.seeds).collect();
    let seeds = seeds.iter().min().copied().unwrap_or_default();
    format!(
        "# Verification results\n\nThis is what `netsplit verify --seeds {seeds}` printed when it last \
         ran. CPU time is the sum over all cores of that machine.\n\n```\n{}```\n",
        results_table(report)
    )
}

/// Formats the report for scripts. The `seconds` fields are CPU time.
#[must_use]
pub fn json(report: &CourseReport) -> String {
    let report = JsonCourseReport {
        passed: report.passed(),
        failed: report.failed(),
        course: report.course_errors.iter().map(ToString::to_string).collect(),
        warnings: warnings(report),
        tasks: report.tasks.iter().map(json_task).collect(),
        demos: report.demos.clone(),
    };
    serde_json::to_string_pretty(&report).expect("a report has only texts, numbers and lists") + "\n"
}

fn json_task(task: &TaskReport) -> JsonTask {
    let slowest = task.slowest.clone();
    JsonTask {
        task: task.id.clone(),
        scenarios: task.scenarios,
        seeds: task.seeds,
        mistakes: task.mistakes,
        caught: task.caught,
        runs: task.runs,
        seconds: task.cpu_time.as_secs_f64(),
        slowest: slowest.map(|run| JsonRun {
            run: run.label,
            seed: run.seed,
            seconds: run.cpu_time.as_secs_f64(),
        }),
        problems: problems(task),
        advice: advice(task),
    }
}
