//! Gives a run without a file its steps and its poster, from what its task already has.

use super::headings::headings;
use super::opening::{OpenedRun, OpenedRuns};
use crate::session::{RunOffer, RunPreview};
use crate::strings::live_run as texts;
use picture::{DrawingOptions, PictureHistory, RunCursor, draw_picture};
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::Value;
use tracks::demo::{CaptionedMoment, Demo, DemoCard, DemoStart, ProgramRun, StepMoment, derive_steps};
use tracks::{Poster, ProgramName};
use worker_api::failure::RunPlan;

/// Comparing two pictures means drawing both, so a pair that stays equal is given up after this many changes.
const COMPARISONS_MAX: usize = 400;

pub struct RunScript {
    pub demo: Demo,
    /// One for each side of the run.
    pub offers: Vec<RunOffer>,
}

pub fn derive(opened: &OpenedRuns) -> RunScript {
    let OpenedRuns { task, address, runs, .. } = opened;
    let headings = headings(opened, None);
    let sides: Vec<_> = (0..runs.len())
        .map(|side| ProgramRun { label: &headings[side], ..program_run(opened, side) })
        .collect();
    let pictures: Vec<_> = runs.iter().filter_map(DrawnSide::of).collect();
    let mut demo = without_steps(opened);
    let failure = sides.iter().find(|side| side.has_failed());
    let extra = match &pictures[..] {
        [one, other] => first_difference(one, other),
        [only] if failure.is_none() => {
            only.most_telling().map(|moment| CaptionedMoment { moment, sentence: sides[0].situation() })
        }
        _ => None,
    };
    let labelled = |side: &ProgramRun<'_>| {
        let CaptionedMoment { moment, sentence } = side.ending(task);
        let sentence = if sides.len() > 1 { format!("**{}:** {sentence}", side.label) } else { sentence };
        CaptionedMoment { moment, sentence }
    };
    // The first step already tells the situation of a single run.
    let uncaptioned =
        |stop| if sides.len() > 1 { stop } else { CaptionedMoment { sentence: String::new(), ..stop } };
    let key_moment = failure.map(labelled).or_else(|| extra.clone().map(uncaptioned));
    demo.steps = derive_steps(task, &sides, extra);
    let drawn_poster = |side: usize| {
        let CaptionedMoment { moment, sentence: caption } =
            key_moment.clone().filter(|_| pictures.len() == sides.len())?;
        Some(preview(&sides[side], moment, Poster { data: pictures[side].data_at(moment)?, caption }))
    };
    let offer = |side: usize| RunOffer {
        heading: headings[side].clone(),
        preview: if needs_pictures(opened) {
            drawn_poster(side)
        } else {
            stored_poster(opened, &sides[side])
        }
        .map(Rc::new),
        problem: task.problem_address().filter(|_| address.programs == [ProgramName::Solution]),
    };
    RunScript { demo, offers: (0..sides.len()).map(offer).collect() }
}

fn without_steps(OpenedRuns { task, address, .. }: &OpenedRuns) -> Demo {
    let title = task.card.title.clone();
    let is_third_party = task.card.is_third_party;
    let card = DemoCard { title, is_third_party, ..DemoCard::default() };
    let mut demo = Demo::new(card, DemoStart::Run(address.clone()));
    demo.task = Some(task.id.clone());
    demo.cast.roles.clone_from(&task.roles);
    demo
}

/// Returns whether the steps and the poster depend on the run's pictures, because the lesson has no figure of it.
pub fn needs_pictures(opened: &OpenedRuns) -> bool {
    let has_picture = opened.runs[0].source.picture.is_some();
    opened.runs.len() > 1 || (has_picture && !program_run(opened, 0).has_figures)
}

fn program_run(opened: &OpenedRuns, side: usize) -> ProgramRun<'_> {
    let OpenedRun { report, source, .. } = &opened.runs[side];
    let program = &opened.address.programs[side];
    let RunPlan::Seeded { parts, .. } = &source.plan else { unreachable!("the page opens no list of moves") };
    let picture = source.picture.as_ref().map(|spec| spec.name.as_str());
    ProgramRun::new(&opened.task, program, &source.program_name, report, parts, picture)
}

/// Only a figure of this very run may stand for it.
fn stored_poster(OpenedRuns { task, .. }: &OpenedRuns, run: &ProgramRun<'_>) -> Option<RunPreview> {
    let figures = task.figures_of(run.program, &run.report.scenario, run.report.seed);
    let figure = figures.first().filter(|figure| run.has_figures && figure.data != Value::Null)?;
    let poster = Poster { data: figure.data.clone(), caption: task.caption_of(figure)?.to_owned() };
    Some(preview(run, run.moment_of(figure), poster))
}

fn preview(run: &ProgramRun<'_>, moment: StepMoment, poster: Poster) -> RunPreview {
    RunPreview {
        cursor: RunCursor { at: moment.0.at, events: moment.0.event_count(&run.report.trace) },
        poster,
    }
}

struct DrawnSide<'a> {
    run: &'a OpenedRun,
    history: PictureHistory,
    /// The moments at which the picture changes.
    changes: Vec<StepMoment>,
}

impl<'a> DrawnSide<'a> {
    fn of(run: &'a OpenedRun) -> Option<Self> {
        let mut history = PictureHistory::default();
        let mut changes = Vec::new();
        for frame in &run.badges.as_ref()?.pictures {
            history.add(frame.event, frame.at, frame.source, frame.part.clone());
            changes.push(StepMoment::after(frame.at));
        }
        (!changes.is_empty()).then_some(Self { run, history, changes })
    }

    fn data_at(&self, moment: StepMoment) -> Option<Value> {
        let trace = &self.run.report.trace;
        self.history.data(trace, moment.0.event_count(trace))
    }

    fn most_telling(&self) -> Option<StepMoment> {
        let trace = &self.run.report.trace;
        Some(StepMoment::of_events(trace, self.history.most_telling(trace)?.index() + 1))
    }
}

/// Returns the first moment at which the pictures of a pair differ visibly, and still do at the next change.
fn first_difference(one: &DrawnSide<'_>, other: &DrawnSide<'_>) -> Option<CaptionedMoment> {
    let moments = BTreeSet::from_iter(one.changes.iter().chain(&other.changes).copied());
    let mut found = None;
    for moment in moments.into_iter().take(COMPARISONS_MAX) {
        let differs = differ_visibly(one.data_at(moment), other.data_at(moment));
        if differs && found.is_some() {
            break;
        }
        found = differs.then_some(moment);
    }
    Some(CaptionedMoment { moment: found?, sentence: texts::PICTURES_DIFFER.to_owned() })
}

/// Draws both pictures as the page does, with the same axes and colours.
fn differ_visibly(one: Option<Value>, other: Option<Value>) -> bool {
    match (one.map(without_marks), other.map(without_marks)) {
        (Some(one), Some(other)) if one != other => {
            let first =
                draw_picture(&one, &DrawingOptions { beside: Some(&other), ..DrawingOptions::default() });
            let options = DrawingOptions {
                beside: Some(&one),
                palette: Some(&first.palette),
                ..DrawingOptions::default()
            };
            first.differs_visibly(&draw_picture(&other, &options))
        }
        (one, other) => one != other,
    }
}

/// The marks of changes differ if one side is a little earlier.
fn without_marks(mut data: Value) -> Value {
    remove_marks(&mut data);
    data
}

fn remove_marks(data: &mut Value) {
    match data {
        Value::List(items) => items.iter_mut().for_each(remove_marks),
        Value::Map(fields) => {
            fields.retain(|(name, _)| name != "changed");
            fields.iter_mut().for_each(|(_, value)| remove_marks(value));
        }
        _ => {}
    }
}
