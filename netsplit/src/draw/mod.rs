//! `netsplit draw`: prints the pictures of tasks and demos as text, and writes them as SVG.

mod address;
mod evidence;
mod parts;

use crate::course::{self, CourseOption};
use crate::drawn_run::{self, JudgedRun, event_at, failure, find_figure};
use crate::passed_run::{PassedRun, passed_run};
use crate::{files, judging, local_program, report, terminal};
use judge::PictureOptions;
use picture::{Drawing, DrawingOptions, Emphasis, Sentence, draw_picture};
use std::path::PathBuf;
use trace::{EventId, Time};
use tracks::demo::DEMOS_FOLDER;
use tracks::{DemoScan, LessonFigure, Task};

pub const EXAMPLES: &str = "\
Examples:
  netsplit draw lru-cache                     the picture of the solution's run, as text
  netsplit draw lru-cache my.py --at 300      your program, at 300 ms
  netsplit draw 10-caches --out pictures      a track's pictures and figures, as SVG
  netsplit draw demos/b-tree --out pictures   the picture and the cluster after each step of a demo
  netsplit draw 'pbft?program=solution'       the same for any address, or for a demo's file";

#[derive(Debug, Clone, clap::Args)]
pub struct DrawOptions {
    /// The track, task or demo, its whole address, or the file of your own demo
    #[arg(value_name = "TRACK[/TASK]")]
    pub target: String,
    /// The program [default: the solution]
    pub file: Option<PathBuf>,
    /// Run the starter
    #[arg(long, conflicts_with = "file")]
    pub starter: bool,
    /// The scenario [default: the first]
    #[arg(long, value_name = "NAME")]
    pub scenario: Option<String>,
    #[arg(long, value_name = "N", default_value_t = worker_api::FIRST_SEED)]
    pub seed: u64,
    /// The time in ms [default: the moment of the failure, or two thirds into the run]
    #[arg(long, value_name = "MS")]
    pub at: Option<u32>,
    /// Print every change of the picture from --at on
    #[arg(long, conflicts_with = "out")]
    pub frames: bool,
    /// Show the moment and the sentence of the pass, as the page does. A project has one for each stage
    #[arg(long, conflicts_with_all = ["starter", "scenario", "at", "frames", "picture"])]
    pub pass: bool,
    /// Show where the trap of each part pauses, and how it fails
    #[arg(long, conflicts_with_all = ["file", "starter", "scenario", "seed", "at", "pass", "picture"])]
    pub parts: bool,
    /// Draw with this function instead of the task's
    #[arg(long, value_name = "MODULE.FUNCTION")]
    pub picture: Option<String>,
    /// Also write each picture to DIR as SVG, with the figures of the lesson
    #[arg(long, value_name = "DIR")]
    pub out: Option<PathBuf>,
    #[command(flatten)]
    pub course: CourseOption,
}

struct NamedDrawing {
    /// The name of the picture's file.
    name: String,
    heading: String,
    drawing: Drawing,
}

/// Returns whether everything could be drawn.
pub fn command(options: &DrawOptions) -> Result<bool, String> {
    let target = course::normalize(&options.target);
    let is_demo = target.split('/').next() == Some(DEMOS_FOLDER);
    let results = match address::draw(options)? {
        Some(drawings) => drawings.into_iter().map(Ok).collect(),
        None if is_demo => draw_demos(&target, options)?,
        None => draw_tasks(&target, options)?,
    };
    if results.is_empty() {
        return Err(format!("{target} has no picture."));
    }
    for result in &results {
        match result {
            Ok(NamedDrawing { name, heading, drawing }) => {
                terminal::print_plain(&format!("{heading}\n{}\n\n", drawing.to_text()));
                if let Some(folder) = &options.out {
                    files::write(&folder.join(format!("{name}.svg")), drawing.to_svg())?;
                }
            }
            Err(message) => terminal::print_error(message),
        }
    }
    Ok(results.iter().all(Result::is_ok))
}

fn note_task_options(options: &DrawOptions) {
    let of_tasks = [
        ("a program", options.file.is_some()),
        ("--scenario", options.scenario.is_some()),
        ("--seed", options.seed != worker_api::FIRST_SEED),
        ("--at", options.at.is_some()),
        ("--frames", options.frames),
        ("--pass", options.pass),
        ("--parts", options.parts),
        ("--picture", options.picture.is_some()),
    ];
    terminal::note_unused("for a demo or an address", &of_tasks);
}

fn draw_demos(target: &str, options: &DrawOptions) -> Result<Vec<Result<NamedDrawing, String>>, String> {
    note_task_options(options);
    let source = options.course.open()?;
    let DemoScan { demos, errors } = source.scan_demos();
    let mut results: Vec<_> = errors.iter().map(|error| Err(error.to_string())).collect();
    for demo in demos {
        let id = format!("{DEMOS_FOLDER}/{}", demo.card.slug);
        if target == DEMOS_FOLDER || target == id {
            let drawings =
                judging::on_judge_thread(|| address::draw_steps(&source, demo.clone(), &id, "", options));
            match drawings {
                Ok(drawings) => results.extend(drawings.into_iter().map(Ok)),
                Err(message) => results.push(Err(message)),
            }
        }
    }
    Ok(results)
}

fn draw_tasks(target: &str, options: &DrawOptions) -> Result<Vec<Result<NamedDrawing, String>>, String> {
    let source = options.course.open()?;
    let id = course::find_track_or_task(&source, target)?;
    let scan = source.scan_track(id.split('/').next().unwrap_or_default());
    let tasks: Vec<&Task> = course::tasks(&scan).filter(|task| !id.contains('/') || task.id == id).collect();
    let drawn = judging::in_parallel(&tasks, |task| {
        let mut results = match draw_run(task, options) {
            Ok(drawings) => drawings.into_iter().map(Ok).collect(),
            Err(message) => vec![Err(format!("{}: {message}", task.id))],
        };
        let has_figures = options.out.is_some() && options.file.is_none() && !options.starter;
        if has_figures {
            results.extend(task.figures.iter().map(|figure| draw_figure(task, figure)));
        }
        results
    });
    Ok(scan.errors.iter().map(|error| Err(error.to_string())).chain(drawn.into_iter().flatten()).collect())
}

fn draw_figure(task: &Task, figure: &LessonFigure) -> Result<NamedDrawing, String> {
    let name = format!("{}-figure-{}", task.card.slug, figure.name);
    let heading = format!("{}, figure {}:", task.id, figure.name);
    let data = find_figure(task, figure, None).map_err(|message| format!("{heading} {message}"))?.data;
    Ok(NamedDrawing { name, heading, drawing: draw_picture(&data, &DrawingOptions::default()) })
}

fn draw_pass(task: &Task, stage: usize, source: &str, seed: u64) -> Result<NamedDrawing, String> {
    let PassedRun { drawn, moment } = passed_run(&task.at_stage(stage), source, seed)?;
    if let Some(error) = &drawn.error {
        terminal::note(&format!("{}: a function of the pass fails {error}", task.id));
    }
    let scenario = &drawn.report.scenario;
    let at = drawn.time_of(moment.event);
    let heading = format!("{}, scenario {scenario}, at {at}: {}", task.id, moment.sentence);
    let drawing = draw_picture(&drawn.data_after(moment.event), &DrawingOptions::default());
    Ok(NamedDrawing { name: format!("{}-pass-{stage}", task.card.slug), heading, drawing })
}

fn source_of(task: &Task, options: &DrawOptions) -> Result<String, String> {
    Ok(match &options.file {
        Some(path) => local_program::read(task, &local_program::find_main(task, Some(path))?)?.text,
        None if options.starter => task.starter.clone(),
        None => task.solution.clone(),
    })
}

fn draw_run(task: &Task, options: &DrawOptions) -> Result<Vec<NamedDrawing>, String> {
    if options.parts {
        return parts::draw(task, options.frames);
    }
    let source = source_of(task, options)?;
    if options.pass {
        // A project's program may have passed only the first stages.
        let mut stages =
            (1..=task.card.last_stage()).map(|stage| draw_pass(task, stage, &source, options.seed));
        let first = stages.next().expect("every task has a stage")?;
        return Ok([first].into_iter().chain(stages.map_while(Result::ok)).collect());
    }
    let report = drawn_run::judge(task, &source, &scenario_name(task, options)?, options.seed)?;
    let failure = failure(&report);
    let at = options.at.map(|ms| event_at(&report, Time::from_ms(ms.into())));
    let two_thirds = EventId((report.statistics.events * 2 / 3) as u32);
    let moment = at.or(failure.map(|failure| failure.event)).unwrap_or(two_thirds);
    let mut task = task.clone();
    if let Some(name) = &options.picture {
        task.picture_library = options.course.open()?.picture_library(name)?;
    }
    let spec = task.picture_spec(options.picture.as_deref().or(task.stage_picture(&report.scenario)));
    let pictures = PictureOptions { spec: spec.as_ref(), exact: &[moment], ..PictureOptions::default() };
    let judged = JudgedRun { task: &task, source: &source, report: &report };
    let run = judged.draw(pictures, (!options.frames).then_some(moment))?;
    let evidence = if at.is_none() && !options.frames { evidence::lines(&judged)? } else { String::new() };
    if let Some(error) = &run.error {
        terminal::note(&format!("{}: the picture's function fails {error}", task.id));
    }
    let later = run.changes.iter().copied().filter(|event| Some(*event) >= at);
    let is_blank = run.changes.is_empty() && evidence.is_empty();
    let events = if options.frames || is_blank { later.collect() } else { vec![moment] };
    let draw = |event| {
        let named = failure.filter(|failure| event >= failure.event).map(|failure| failure.message);
        let drawing =
            draw_picture(&run.data_after(event), &DrawingOptions { named, ..DrawingOptions::default() });
        let emphasis = Emphasis::new(&Sentence::new(named.unwrap_or_default()), Some(&drawing), Vec::new());
        let drawing = drawing.emphasized(&emphasis);
        let heading =
            format!("{}, scenario {}, at {}:{evidence}", task.id, report.scenario, run.time_of(event));
        let name = task.card.slug.clone() + if options.starter { "-starter" } else { "" };
        NamedDrawing { name, heading, drawing }
    };
    Ok(events.into_iter().map(draw).collect())
}

fn scenario_name(task: &Task, options: &DrawOptions) -> Result<String, String> {
    let scenarios = judging::list(&task.spec()).map_err(|errors| report::format_diagnostics(&errors))?;
    let names: Vec<String> = scenarios.into_iter().map(|scenario| scenario.name).collect();
    let found = names.iter().find(|name| options.scenario.as_ref().is_none_or(|wanted| wanted == *name));
    found.cloned().ok_or_else(|| format!("There is no such scenario. The task has: {}.", names.join(", ")))
}
