//! `netsplit grade`: runs the programs of a class again, and writes the table of results.

pub mod child;
mod import;
mod outputs;
mod uploads;

use crate::course::CourseOption;
use crate::hunt::HuntOptions;
use crate::shard::Shard;
use crate::{files, judging, report, table, terminal};
use grading::{GradeCell, Gradebook, GradedTask, Roster, SEEDS_MAX, Upload};
use import::ImportOptions;
use links::Assignment;
use outputs::GradeOutput;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use tracks::StageAddress;
use uploads::list_upload;
use worker_api::{FIRST_SEED, SEEDS_PER_RUN};

pub const EXAMPLES: &str = "\
Examples:
  netsplit grade submissions.zip --assignment link.txt --csv grades.csv
  netsplit grade hand-ins --task echo --task projects/broadcast:2 --seed 4711
  netsplit grade submissions.zip --task echo --roster export.csv --roster-csv import.csv --column Echo
  netsplit grade submission --task echo --gradescope results.json

The exit code is 1 unless every hand-in passes every task.";

#[derive(Debug, clap::Args)]
pub struct GradeOptions {
    /// Hand-ins, backups, Python files, and archives or folders that hold them
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The link of the assignment, or a file that holds the link
    #[arg(long, value_name = "LINK", required_unless_present = "task", conflicts_with = "task")]
    assignment: Option<String>,
    /// A task to grade, or PROJECT:N for a stage; can be repeated
    #[arg(long, value_delimiter = ',')]
    task: Vec<String>,
    /// The first seed
    #[arg(long, value_name = "N", default_value_t = FIRST_SEED)]
    seed: u64,
    /// The number of seeds per scenario
    #[arg(long, value_name = "N", default_value_t = SEEDS_PER_RUN, value_parser = clap::value_parser!(u32).range(1..=SEEDS_MAX.into()))]
    seeds: u32,
    /// Stop a program if one run takes longer than this
    #[arg(long, value_name = "SECONDS", default_value_t = 60, value_parser = clap::value_parser!(u32).range(1..))]
    timeout: u32,
    /// Write the table as CSV; - prints it
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Write Gradescope's results.json; all files then count as one student's
    #[arg(long, value_name = "FILE", conflicts_with = "shard")]
    gradescope: Option<PathBuf>,
    #[command(flatten)]
    import: ImportOptions,
    /// Grade one part of n, for several machines
    #[arg(long, value_name = "i/n", value_parser = Shard::parse, default_value = "1/1")]
    shard: Shard,
    #[command(flatten)]
    course: CourseOption,
    #[command(flatten)]
    hunting: HuntOptions,
}

pub fn command(options: &GradeOptions) -> Result<bool, String> {
    let assignment = read_assignment(options)?;
    let roster = options.import.read_roster()?;
    let import = options.import.plan(roster.as_ref(), &assignment)?;
    let for_platform =
        |book: &Gradebook| import.as_ref().expect("--roster-csv requires --roster").to_csv(book);
    let outputs = [
        options.csv.as_deref().map(|path| GradeOutput { path, format: &Gradebook::to_csv }),
        options.gradescope.as_deref().map(|path| GradeOutput { path, format: &Gradebook::to_gradescope }),
        options.import.roster_csv.as_deref().map(|path| GradeOutput { path, format: &for_platform }),
    ];
    let outputs: Vec<_> = outputs.into_iter().flatten().collect();
    outputs.iter().try_for_each(GradeOutput::refuse_hand_in)?;
    let inputs = [options.import.roster.as_deref(), options.assignment.as_deref().map(Path::new)];
    outputs::refuse_shared_files(inputs.into_iter().flatten(), &outputs)?;
    let book = grade_class(options, &assignment, roster.as_ref(), &outputs)?;
    let has_free_stdout = outputs.iter().all(|output| output.path != terminal::STDOUT);
    if has_free_stdout {
        terminal::print(&summary(&book, import.is_some()));
    }
    if let Some(import) = &import {
        let print = if has_free_stdout { terminal::print } else { terminal::note };
        print(&import.report(&book));
    }
    Ok(book.rows.iter().all(|row| row.passed() == book.tasks.len()))
}

fn grade_class(
    options: &GradeOptions,
    assignment: &Assignment,
    roster: Option<&Roster>,
    outputs: &[GradeOutput<'_>],
) -> Result<Gradebook, String> {
    let course = options.course.task_ids()?;
    let names = present_names(assignment, &course);
    let tasks: Vec<_> = names.iter().map(|name| find_task(name, options)).collect::<Result<_, _>>()?;
    let scenarios: Vec<_> =
        judging::in_parallel(&tasks, scenario_names).into_iter().collect::<Result<_, _>>()?;
    let upload = Upload { is_one_student: options.gradescope.is_some(), ..list_upload(&options.files)? };
    let mut book = Gradebook::new(tasks, &course, &upload, roster)?;
    if book.rows.is_empty() && options.gradescope.is_none() {
        return Err("There are no hand-ins in these files.".to_owned());
    }
    let rows = book.rows.into_iter().enumerate().filter(|(position, _)| options.shard.contains(*position));
    book.rows = rows.map(|(_, row)| row).collect();
    let mut hunting = options.hunting.clone();
    hunting.hunt |= assignment.demands_hunt;
    grade_all(&mut book, &scenarios, &hunting, options, outputs)?;
    outputs.iter().try_for_each(|output| output.finish(&book))?;
    Ok(book)
}

fn read_assignment(options: &GradeOptions) -> Result<Assignment, String> {
    let Some(text) = &options.assignment else {
        return Ok(Assignment { tasks: options.task.clone(), ..Assignment::default() });
    };
    let link = if text.contains('#') { text.clone() } else { files::read(Path::new(text))? };
    Assignment::decode(&link).map_err(|error| format!("--assignment: {error}"))
}

/// Returns the assignment's tasks, and tells the teacher about those whose track was renumbered.
fn present_names(assignment: &Assignment, course: &[String]) -> Vec<String> {
    let names = tracks::follow_renumbering(&assignment.tasks, course);
    for (old, new) in assignment.tasks.iter().zip(&names).filter(|(old, new)| old != new) {
        terminal::note(&format!("note: The course has no {old}, so {new} is graded in its place."));
    }
    names
}

fn find_task(name: &str, options: &GradeOptions) -> Result<GradedTask, String> {
    let short = name
        .rsplit_once(':')
        .and_then(|(task, stage)| Some(StageAddress { task, stage: Some(stage.parse().ok()?) }));
    let StageAddress { task, stage } = short.unwrap_or_else(|| tracks::split_stage(name));
    GradedTask::new(&options.course.find_task(task)?, stage)
}

fn scenario_names(graded: &GradedTask) -> Result<Vec<String>, String> {
    let scenarios = judging::list(&graded.task.spec()).map_err(|errors| {
        format!("The scenarios of {} can't be loaded:\n{}", graded.id, report::format_diagnostics(&errors))
    })?;
    Ok(scenarios.into_iter().map(|scenario| scenario.name).collect())
}

fn grade_all(
    book: &mut Gradebook,
    scenarios: &[Vec<String>],
    hunting: &HuntOptions,
    options: &GradeOptions,
    outputs: &[GradeOutput<'_>],
) -> Result<(), String> {
    let write = |book: &Gradebook| outputs.iter().try_for_each(|output| output.update(book));
    write(book)?;
    let cells = book.waiting();
    let book = Mutex::new(book);
    let lock = || book.lock().unwrap_or_else(PoisonError::into_inner);
    let results = judging::with_progress("programs", &cells, |&cell| {
        let GradeCell { row, column } = cell;
        let spec = lock().tasks[column].task.spec_for_grading();
        let hunt = hunting.plan(options.seed, None, lock().tasks[column].task.project.is_some());
        let program = lock().program(cell).to_owned();
        let scenarios = scenarios[column].clone();
        let job =
            child::ProgramJob { spec, scenarios, program, hunt, seed: options.seed, seeds: options.seeds };
        let child::GradedProgram { grade, hunted } =
            job.grade(Duration::from_secs(options.timeout.into()))
                .map_err(|error| format!("A process for grading can't be started: {error}"))?;
        let mut book = lock();
        book.rows[row].grades[column] = grade;
        hunted.iter().for_each(|hunted| book.note_hunt(cell, hunted));
        write(&book)
    });
    results.into_iter().collect()
}

/// An import has its own report, which names the students who are left out.
fn summary(book: &Gradebook, has_import: bool) -> String {
    let labels = book.tasks.iter().map(GradedTask::label);
    let mut rows = vec![["student".to_owned()].into_iter().chain(labels).collect()];
    let mut notes = String::new();
    for row in &book.rows {
        let student = row.hand_in.label();
        let grades = row.grades.iter().map(|grade| grade.word().to_owned());
        rows.push([student.clone()].into_iter().chain(grades).collect());
        let own_notes = if has_import { row.own_notes() } else { book.notes(row) };
        notes.extend(own_notes.iter().map(|note| format!("{}: {student}: {note}\n", terminal::NOTE)));
    }
    let total = book.rows.len();
    for failure in book.common_failures() {
        let task = failure.task.label();
        let check = failure.check;
        notes += &format!(
            "{} of {total} fail the check {check} of {task}: {}\n",
            failure.count, failure.description
        );
    }
    let passed = book.rows.iter().filter(|row| row.passed() == book.tasks.len()).count();
    let files =
        [String::new()].into_iter().chain(book.rows.iter().map(|row| row.hand_in.file_lines().join(". ")));
    let with_files = |(line, files)| format!("{line}  {files}").trim_end().to_owned() + "\n";
    let table: String = table::table(&rows).lines().zip(files).map(with_files).collect();
    format!("{table}\n{notes}{passed} of {total} hand-ins passed every task.")
}
