//! `netsplit grade`: runs the programs of a class again, and writes the table of results.

use crate::course::CourseOption;
use crate::verify::Shard;
use crate::{files, judging, report, table, terminal};
use grading::{Grade, GradeFailure, Gradebook, GradedTask, SEEDS_MAX, Upload};
use links::Assignment;
use protocol::{FIRST_SEED, SEEDS_PER_RUN, ScenarioInfo, TaskSpec};
use std::path::{Path, PathBuf};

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

fn read_uploads(paths: &[PathBuf]) -> Result<Vec<Upload>, String> {
    paths
        .iter()
        .try_for_each(|path| path.metadata().map(drop).map_err(|error| files::read_error(path, &error)))?;
    let (folders, loose): (Vec<_>, Vec<_>) = paths.iter().partition(|path| path.is_dir());
    let mut uploads = Upload::of_files(loose.into_iter().map(|path| (with_slashes(path), read_file(path))));
    for folder in folders {
        let mut upload = Upload::named(&folder.file_name().unwrap_or_default().to_string_lossy());
        add_folder(&mut upload, folder);
        uploads.push(upload);
    }
    Ok(uploads)
}

/// A symbolic link in a student's repository could lead to another student's work, so none is followed.
fn add_folder(upload: &mut Upload, folder: &Path) {
    let entries = match folder.read_dir() {
        Ok(entries) => {
            entries.flatten().filter(|entry| !Upload::ignores(&entry.file_name().to_string_lossy()))
        }
        Err(error) => {
            return upload.add(&with_slashes(folder), Err(format!("this folder can't be read ({error})")));
        }
    };
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        if path.is_symlink() {
            upload.add(&with_slashes(&path), Err("this is a symbolic link, which isn't followed".to_owned()));
        } else if path.is_dir() {
            add_folder(upload, &path);
        } else {
            upload.add(&with_slashes(&path), read_file(&path));
        }
    }
}

fn with_slashes(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    let metadata =
        path.metadata().ok().filter(std::fs::Metadata::is_file).ok_or("this is no ordinary file")?;
    Upload::check_size(&path.to_string_lossy(), metadata.len())?;
    std::fs::read(path).map_err(|error| format!("this file can't be read ({error})"))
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
        grade(&book.tasks[column].task.spec(), &scenarios[column], book.program((row, column)), options)
    });
    cells.into_iter().zip(grades).for_each(|((row, column), grade)| book.rows[row].grades[column] = grade);
    Ok(())
}

/// Keeps the order of the page's worker: all scenarios on the first seed, and then each one on the others.
fn grade(spec: &TaskSpec, scenarios: &[ScenarioInfo], program: &str, options: &GradeOptions) -> Grade {
    let names = || scenarios.iter().map(|scenario| &scenario.name);
    let repeated = names().filter(|name| !spec.single_seed.contains(name));
    let later = repeated.flat_map(|name| (1..options.seeds).map(move |offset| (name, offset)));
    let mut failures: Vec<GradeFailure> = Vec::new();
    for (name, offset) in names().map(|name| (name, 0)).chain(later) {
        let settles = |failure: &GradeFailure| {
            failure.is_final || failure.run.as_ref().is_some_and(|run| run.0 == *name)
        };
        if !failures.iter().any(settles) {
            failures.extend(
                match judging::run(spec, program, name, options.seed.wrapping_add(offset.into())) {
                    Ok(report) => GradeFailure::of_report(&report),
                    Err(diagnostics) => Some(GradeFailure::of_load(&diagnostics)),
                },
            );
        }
    }
    Grade::Judged(failures)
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
