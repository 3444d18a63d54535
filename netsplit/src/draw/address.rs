//! Draws what an address or a demo's file shows: the picture and the cluster at each step, or the picture at the moment of a link.

use super::{DrawOptions, NamedDrawing, note_task_options};
use crate::playthrough::{at_once, drawable_sides, play_sides, simulator};
use crate::{course, judging, live_run, terminal};
use links::SessionLink;
use picture::{ArenaSize, DrawingOptions, DrawnScene, DrawnSize, draw_picture};
use proof::{DrawableMoment, LabelledPlay, Playthrough};
use std::path::Path;
use std::rc::Rc;
use tracks::demo::{Demo, DemoCard, DemoStart, DemoText};
use tracks::{AddressParts, CourseSource, RunAddress, parameter, split_address};
use worker_api::live::{LiveSetup, RunStart};

const CLUSTER_SIZE: DrawnSize = DrawnSize::new(460.0, 340.0);

/// Returns `None` if the target is only the name of a track, a task or a demo.
pub fn draw(options: &DrawOptions) -> Result<Option<Vec<NamedDrawing>>, String> {
    let AddressParts { path, query } = split_address(&options.target);
    let is_demo_page = course::normalize(&path).starts_with("demo/");
    let has_content = ["program", "file", "session"].iter().any(|name| parameter(&query, name).is_some());
    if !has_content && !is_demo_page && !course::is_demo_file(&path) {
        return Ok(None);
    }
    note_task_options(options);
    let source = options.course.open()?;
    let drawn = judging::on_judge_thread(|| {
        let demo = find_demo(&source, &path, &query, options)?;
        match parameter(&query, "session") {
            Some(link) => draw_moment(&source, demo, link),
            None => draw_steps(&source, demo, &course::normalize(&path), &query, options),
        }
    });
    drawn.map(Some)
}

fn find_demo(source: &CourseSource, path: &str, query: &str, options: &DrawOptions) -> Result<Demo, String> {
    let name = course::normalize(path);
    let slug = Path::new(&name).file_prefix().unwrap_or_default().display().to_string();
    let card = DemoCard { slug, ..DemoCard::default() };
    if course::is_demo_file(path) {
        return Ok(Demo { card, ..course::read_demo_file(Path::new(path))?.demo });
    }
    if let Some(link) = parameter(query, "file") {
        let bytes = links::decode_bytes(link).map_err(|error| error.to_string())?;
        let demo = DemoText::decode(&bytes).and_then(|text| Demo::from_text(&text));
        return Ok(Demo { card, ..demo.map_err(|error| error.to_string())? });
    }
    if parameter(query, "program").is_some() {
        let address = RunAddress::of_task(&options.course.find_task(path)?.id, query)?;
        let task = live_run::find_task(source, &address)?;
        let runs = live_run::open(&task, &address)?;
        return Ok(live_run::derived_demo(&task, card, address, &runs));
    }
    let mut demos = source.scan_demos().demos.into_iter().chain(course::built_in_course().scan_demos().demos);
    match demos.find(|demo| demo.card.slug == card.slug) {
        Some(demo) => Ok(demo),
        // A link to the sandbox brings its own cluster.
        None if parameter(query, "session").is_some() => {
            Ok(Demo::new(card, DemoStart::Cluster(LiveSetup::default())))
        }
        None => Err(format!("There is no demo called {:?}.", card.slug)),
    }
}

/// The `query` can choose one step and another seed. Headings call the demo `name`.
pub fn draw_steps(
    source: &CourseSource,
    mut demo: Demo,
    name: &str,
    query: &str,
    options: &DrawOptions,
) -> Result<Vec<NamedDrawing>, String> {
    let number = |name| parameter(query, name).and_then(|text| text.parse::<u64>().ok());
    if let (false, Some(seed), DemoStart::Cluster(setup) | DemoStart::Puzzle(setup, _)) =
        (demo.has_fixed_moments(), number("seed"), &mut demo.start)
    {
        setup.seed = seed;
    }
    let demo = Rc::new(demo);
    let sides = play_sides(source, &demo, options.starter)?;
    let mut drawings = Vec::new();
    let drawable = drawable_sides(&sides);
    let is_chosen = |(index, _): &(usize, _)| number("step").is_none_or(|step| step == *index as u64 + 1);
    for (index, DrawableMoment { sentence, .. }) in drawable[0].moments.iter().enumerate().filter(is_chosen) {
        let step = index + 1;
        let size = ArenaSize::from_pixels(CLUSTER_SIZE.width, CLUSTER_SIZE.height);
        for (LabelledPlay { label: program, .. }, run) in
            sides.iter().zip(&drawable).filter(|(_, run)| index < run.moments.len())
        {
            let mut file = format!("{}-{step}", demo.card.slug);
            let mut heading = format!("{name}, after step {step}");
            if sides.len() > 1 {
                file = format!("{file}-{program}");
                heading = format!("{name} with {program}, after step {step}");
            }
            let beside = drawable.iter().find(|other| !std::ptr::eq(*other, run));
            let DrawnScene { picture, cluster, .. } = run.draw(index, sentence, size, beside);
            if let Some(picture) = picture {
                let heading = format!("{heading}: {}", sentence.text);
                drawings.push(NamedDrawing { name: file.clone(), heading, drawing: picture });
            }
            if options.out.is_some() {
                let heading = format!("{heading}, the cluster:");
                drawings.push(NamedDrawing { name: format!("{file}-cluster"), heading, drawing: cluster });
            }
        }
    }
    match early_stop(&demo, name, &sides[0].played) {
        Some(message) if drawings.is_empty() => return Err(message),
        Some(message) => terminal::note(&message),
        None => {}
    }
    Ok(drawings)
}

/// Says why the later steps have no pictures, if the demo hasn't reached its end.
fn early_stop(demo: &Demo, name: &str, played: &Playthrough) -> Option<String> {
    let step = played.results.len() + 1;
    (step <= demo.steps.len())
        .then(|| format!("{name} stops in step {step}:\n  {}", played.problems.join("\n  ")))
}

fn draw_moment(source: &CourseSource, demo: Demo, link: &str) -> Result<Vec<NamedDrawing>, String> {
    let starts: Vec<(String, RunStart)> = match &demo.start {
        DemoStart::Cluster(setup) | DemoStart::Puzzle(setup, _) => {
            vec![(demo.card.slug.clone(), setup.clone().into())]
        }
        DemoStart::Challenge(_) => {
            return Err("A challenge has no steps to draw. `netsplit verify` prints its days.".to_owned());
        }
        DemoStart::Run(address) => {
            let runs = live_run::open(&live_run::find_task(source, address)?, address)?;
            runs.into_iter()
                .map(|run| (format!("{}-{}", demo.card.slug, run.program), run.start.into()))
                .collect()
        }
    };
    let demo = Rc::new(demo);
    let mut drawings = Vec::new();
    for (name, start) in starts {
        let SessionLink { record, position, .. } =
            SessionLink::decode_for(&start, link).map_err(|error| error.to_string())?;
        let data = at_once(Playthrough::picture_at(&simulator(), &demo, record, position));
        let heading = format!("{name}, at {}:", position.at);
        let drawing = data.map(|data| draw_picture(&data, &DrawingOptions::default()));
        drawings.extend(drawing.map(|drawing| NamedDrawing { name, heading, drawing }));
    }
    Ok(drawings)
}
