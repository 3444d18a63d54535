//! `netsplit grade`: runs the programs of a class again, and writes the table of results.

pub mod child;
mod uploads;

use crate::course::CourseOption;
use crate::verify::Shard;
use crate::{files, judging, report, table, terminal};
use grading::{Gradebook, GradedTask, SEEDS_MAX};
use links::Assignment;
use protocol::{FIRST_SEED, SEEDS_PER_RUN};
use std::path::{Path, PathBuf};
use std::time::Duration;
use uploads::read_uploads;

pub const EXAMPLES: &str = "\
Examples:
  netsplit grade submissions.zip --assignment link.txt --csv grades.csv
  netsplit grade hand-ins --task echo --task projects/broadcast:2 --seed 4711
  netsplit grade submission --task echo --gradescope results.json

The exit code is 1 unless every hand-in passes every task.";

#[derive(Debug, clap::Args)]
pub struct GradeOptions {
    /// Hand-ins, backups, Python files, and zip files or folders that hold them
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
    /// Grade one part of n, for several machines
    #[arg(long, value_name = "i/n", value_parser = Shard::parse, default_value = "1/1")]
    shard: Shard,
    #[command(flatten)]
    course: CourseOption,
}

pub fn command(options: &GradeOptions) -> Result<bool, String> {
    let outputs = || options.csv.iter().chain(&options.gradescope);
    // A forgotten name in `--csv *.json` would otherwise overwrite the first hand-in.
    if let Some(path) = outputs().find(|path| is_hand_in(path)) {
        return Err(format!(
            "{} looks like a hand-in, so it wasn't overwritten. Name another file.",
            path.display()
        ));
    }
    let mut book = Gradebook::new(find_tasks(options)?, &read_uploads(&options.files)?);
    if book.rows.is_empty() && options.gradescope.is_none() {
        return Err("There are no hand-ins in these files.".to_owned());
    }
    let rows = book.rows.into_iter().enumerate().filter(|(position, _)| options.shard.contains(*position));
    book.rows = rows.map(|(_, row)| row).collect();
    grade_all(&mut book, options)?;
    options.csv.iter().try_for_each(|path| terminal::write_or_print(path, &book.to_csv()))?;
    options.gradescope.iter().try_for_each(|path| terminal::write_or_print(path, &book.to_gradescope()))?;
    if outputs().all(|path| path != terminal::STDOUT) {
        terminal::print(&summary(&book));
    }
    Ok(book.rows.iter().all(|row| row.passed() == book.tasks.len()))
}

fn is_hand_in(path: &Path) -> bool {
    let is_saved_work =
        || files::read(path).is_ok_and(|text| text.contains(&format!("\"{}\"", grading::BACKUP_FORMAT)));
    path.is_file() && (path.extension().is_some_and(|end| end == "py" || end == "zip") || is_saved_work())
}

fn find_tasks(options: &GradeOptions) -> Result<Vec<GradedTask>, String> {
    let names = match &options.assignment {
        Some(text) => {
            let link = if text.contains('#') { text.clone() } else { files::read(Path::new(text))? };
            Assignment::decode(&link).map_err(|error| format!("--assignment: {error}"))?.tasks
        }
        None => options.task.clone(),
    };
    let find = |name: &String| {
        let short =
            name.rsplit_once(':').and_then(|(project, stage)| Some((project, Some(stage.parse().ok()?))));
        let (name, stage) = short.unwrap_or_else(|| tracks::split_stage(name));
        GradedTask::new(&options.course.find_task(name)?, stage)
    };
    names.iter().map(find).collect()
}

fn grade_all(book: &mut Gradebook, options: &GradeOptions) -> Result<(), String> {
    let load = |graded: &GradedTask| {
        let broken = |errors: Vec<_>| {
            format!(
                "The scenarios of {} can't be loaded:\n{}",
                graded.id,
                report::format_diagnostics(&errors)
            )
        };
        judging::list(&graded.task.spec()).map_err(broken)
    };
    let scenarios: Vec<_> = judging::in_parallel(&book.tasks, load).into_iter().collect::<Result<_, _>>()?;
    let cells = book.waiting();
    let grades = judging::with_progress("programs", &cells, |&(row, column)| {
        let job = child::ProgramJob {
            spec: book.tasks[column].task.spec(),
            scenarios: scenarios[column].iter().map(|scenario| scenario.name.clone()).collect(),
            program: book.program((row, column)).to_owned(),
            seed: options.seed,
            seeds: options.seeds,
        };
        job.grade(Duration::from_secs(options.timeout.into()))
    });
    for ((row, column), grade) in cells.into_iter().zip(grades) {
        book.rows[row].grades[column] =
            grade.map_err(|error| format!("A process for grading can't be started: {error}"))?;
    }
    Ok(())
}

fn summary(book: &Gradebook) -> String {
    let mut rows =
        vec![["student".to_owned()].into_iter().chain(book.tasks.iter().map(GradedTask::label)).collect()];
    let mut notes = String::new();
    for row in &book.rows {
        let (student, grades) =
            (&row.hand_in.student, row.grades.iter().map(|grade| grade.word().to_owned()));
        rows.push([student.clone()].into_iter().chain(grades).collect());
        notes.extend(row.hand_in.notes.iter().map(|note| format!("note: {student}: {note}\n")));
    }
    let total = book.rows.len();
    for failure in book.common_failures() {
        let (task, check) = (failure.task.label(), failure.check);
        notes += &format!(
            "{} of {total} fail the check {check} of {task}: {}\n",
            failure.count, failure.description
        );
    }
    let passed = book.rows.iter().filter(|row| row.passed() == book.tasks.len()).count();
    format!("{}\n{notes}{passed} of {total} hand-ins passed every task.", table::table(&rows))
}
