//! Verifies demos: the steps must reach their goals with the module, with the Python starter, and with both in
//! one cluster.

use super::VerifyOptions;
use super::cache::{CachedProof, ProofCache};
use super::looks::{self, FieldWarning};
use super::pictures::is_stored_as;
use super::results::CourseReport;
use crate::judging::with_progress;
use crate::live_run::find_task;
use crate::playthrough::{at_once, play_sides, runs_of, simulator};
use crate::text_warnings;
use proof::{ChallengeProof, DemoPlays, LabelledPlay};
use serde::Serialize;
use std::path::Path;
use std::rc::Rc;
use trace::Value;
use tracks::demo::{DEMOS_FOLDER, Demo};
use tracks::{AuthorError, CourseSource, DemoScan};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct DemoReport {
    /// The demo's ID, `demos/<slug>`.
    pub id: String,
    pub problems: Vec<String>,
    /// The texts and views of each step. It is empty unless the author asked for this one demo.
    pub transcript: String,
    /// The course's report lists these among its own.
    #[serde(skip)]
    pub warnings: Vec<AuthorError>,
}

/// This holds the findings from all runs of one demo.
#[derive(Default)]
pub(super) struct DemoFindings {
    pub problems: Vec<String>,
    pub transcript: String,
    /// A demo with problems has none, because its runs may be incomplete.
    pub warnings: Vec<FieldWarning>,
}

impl DemoFindings {
    fn failed(problem: String) -> Self {
        Self { problems: vec![problem], ..Self::default() }
    }
}

/// Returns whether the filter is `demos` or `demos/<slug>`.
#[must_use]
pub fn selects_only_demos(options: &VerifyOptions) -> bool {
    options.filter.as_ref().is_some_and(|filter| filter.split('/').next() == Some(DEMOS_FOLDER))
}

/// Plays the selected demos, and the first shard takes all. The report has only demos. Fails if the filter names a demo
/// that doesn't exist.
pub(super) fn verify(
    source: &CourseSource,
    options: &VerifyOptions,
    cache: Option<&ProofCache>,
) -> Result<CourseReport, String> {
    if options.solutions && options.filter.is_none() {
        return Ok(CourseReport::default());
    }
    let filter = options.filter.as_deref().unwrap_or(DEMOS_FOLDER);
    let is_selected = |id: &str| filter == id || (filter == DEMOS_FOLDER && options.shard.index == 1);
    let DemoScan { demos, errors } = scan(source, filter);
    let mut reports = Vec::new();
    for error in errors {
        let slug = Path::new(&error.path).file_stem().unwrap_or_default();
        let id = format!("{DEMOS_FOLDER}/{}", slug.display());
        if is_selected(&id) {
            reports.push(DemoReport { id, problems: vec![error.to_string()], ..DemoReport::default() });
        }
    }
    // A demo has one seed. Other seeds only show its author how much the steps depend on luck.
    let seeds = options.seeds.filter(|_| selects_only_demos(options)).unwrap_or(1);
    let selected = Vec::from_iter(demos.iter().filter(|demo| is_selected(&id_of(demo))));
    if reports.is_empty() && selected.is_empty() && selects_only_demos(options) && filter != DEMOS_FOLDER {
        let ids = Vec::from_iter(demos.iter().map(id_of));
        let question =
            crate::course::did_you_mean(filter, ids.iter().map(String::as_str)).unwrap_or_default();
        return Err(format!("There is no demo called {filter:?}. {question}").trim_end().to_owned());
    }
    let mut proved_before = 0;
    let verify_one = |demo: &&Demo| match filter {
        DEMOS_FOLDER => report_unless_proved(source, demo, seeds, cache),
        _ => report(source, demo, seeds).map(Some),
    };
    for result in with_progress("demos", &selected, verify_one) {
        match result? {
            Some(report) => reports.push(report),
            None => proved_before += 1,
        }
    }
    Ok(CourseReport { demos: reports, proved_before, ..CourseReport::default() })
}

fn id_of(demo: &Demo) -> String {
    format!("{DEMOS_FOLDER}/{}", demo.card.slug)
}

fn report(source: &CourseSource, demo: &Demo, seeds: u32) -> Result<DemoReport, String> {
    let DemoFindings { problems, transcript, warnings } = play(source, &Rc::new(demo.clone()), seeds);
    let warnings = looks::in_course(source, &demo.path(), warnings)?;
    Ok(DemoReport { id: id_of(demo), problems, transcript, warnings })
}

/// The report has no transcript. A demo with a warning is played every time, so that the warning stays.
fn report_unless_proved(
    source: &CourseSource,
    demo: &Demo,
    seeds: u32,
    cache: Option<&ProofCache>,
) -> Result<Option<DemoReport>, String> {
    let proof = cache.map(|cache| {
        cache.of_demo(demo, demo.run().map(|address| find_task(source, address)).as_ref(), seeds)
    });
    if proof.as_ref().is_some_and(CachedProof::exists) {
        return Ok(None);
    }
    let report = DemoReport { transcript: String::new(), ..report(source, demo, seeds)? };
    if let Some(proof) = proof.filter(|_| report.problems.is_empty() && report.warnings.is_empty()) {
        proof.add()?;
    }
    Ok(Some(report))
}

fn scan(source: &CourseSource, filter: &str) -> DemoScan {
    if filter.starts_with(DEMOS_FOLDER) { source.scan_demos() } else { DemoScan::default() }
}

/// Plays a demo that stands alone.
pub fn verify_file(path: &str, seeds: u32) -> CourseReport {
    let mut report = CourseReport::default();
    let DemoFindings { problems, transcript, .. } = match crate::course::read_demo_file(Path::new(path)) {
        Ok(crate::course::LoneDemo { demo, text }) => {
            report.warnings = text_warnings::of_demo_file(Path::new(path), &text);
            let findings = play(&crate::course::built_in_course(), &Rc::new(demo), seeds);
            report.warnings.extend(looks::in_file(path, &text, findings.warnings.clone()));
            findings
        }
        Err(problem) => DemoFindings::failed(problem),
    };
    report.demos.push(DemoReport { id: path.to_owned(), problems, transcript, warnings: Vec::new() });
    report
}

fn thumbnail(demo: &Demo, pictures: &[Option<Value>]) -> Option<Value> {
    pictures.get(demo.thumbnail_step? - 1)?.clone()
}

/// Stores the thumbnails of the selected demos beside their TOML files.
pub fn write_thumbnails(root: &Path, source: &CourseSource, options: &VerifyOptions) -> Result<(), String> {
    let filter = options.filter.as_deref().unwrap_or(DEMOS_FOLDER);
    for demo in scan(source, filter).demos {
        let slug = &demo.card.slug;
        let folder = root.join(DEMOS_FOLDER).join(&demo.card.topic);
        if (filter == DEMOS_FOLDER || filter == format!("{DEMOS_FOLDER}/{slug}"))
            && demo.thumbnail_step.is_some()
            && let Ok(sides) = play_sides(source, &Rc::new(demo.clone()), false)
            && let Some(data) = thumbnail(&demo, &sides[0].played.pictures)
        {
            crate::files::write(&folder.join(format!("{slug}.json")), data.to_json() + "\n")?;
        }
    }
    Ok(())
}

/// A demo with a thumbnail shows its idea in a picture, so the starter must draw one too.
fn picture_problem(demo: &Demo, is_original: bool, pictures: &[Option<Value>]) -> Option<&'static str> {
    let stored = demo.card.thumbnail.as_ref().unwrap_or(&Value::Null);
    match demo.thumbnail_step.map(|_| thumbnail(demo, pictures))? {
        None => Some("there is no picture after the step of the thumbnail"),
        Some(data) if is_original && !is_stored_as(&data, stored) => {
            Some("the thumbnail is out of date. Run `verify` with `--bless`")
        }
        Some(_) => None,
    }
}

fn play(source: &CourseSource, demo: &Rc<Demo>, seeds: u32) -> DemoFindings {
    if demo.card.is_puzzle() {
        return super::puzzles::prove(demo).unwrap_or_else(DemoFindings::failed);
    }
    if let Some(challenge) = demo.challenge() {
        let proof = at_once(ChallengeProof::play(&simulator(), &challenge));
        return DemoFindings {
            problems: proof.problems(),
            transcript: proof.transcript(),
            warnings: Vec::new(),
        };
    }
    let mut plays = match runs_of(source, demo) {
        Ok(runs) => at_once(DemoPlays::play(&simulator(), demo, &runs, seeds)),
        Err(problem) => return DemoFindings::failed(problem),
    };
    // The second side of a pair has no thumbnail.
    let drawing_count = if demo.run().is_some() { 1 } else { usize::MAX };
    for LabelledPlay { played, .. } in plays.of_steps.iter_mut().take(drawing_count) {
        let problem = picture_problem(demo, played.is_original, &played.pictures);
        played.problems.extend(problem.map(str::to_owned));
    }
    let problems = plays.problems();
    let transcripts = plays
        .all()
        .map(|LabelledPlay { label, played }| format!("With {label}:\n{}\n\n", played.lines.join("\n")));
    let transcript = String::from_iter(transcripts);
    let played = Vec::from_iter(plays.of_steps.into_iter().chain(plays.others));
    let warnings = if problems.is_empty() { looks::demos::warnings(demo, &played) } else { Vec::new() };
    DemoFindings { problems, transcript, warnings }
}
