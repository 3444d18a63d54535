//! Verifies demos: the steps must reach their goals with the module, with the Python starter, and with both in
//! one cluster.

mod playthrough;

use super::VerifyOptions;
use playthrough::Playthrough;
use protocol::live::LiveSetup;
use serde::Serialize;
use std::rc::Rc;
use tracks::demo::{DEMOS_FOLDER, Demo};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct DemoReport {
    /// The demo's ID, `demos/<slug>`.
    pub id: String,
    pub problems: Vec<String>,
    /// The texts and views of each step. It is empty unless the author asked for this one demo.
    pub transcript: String,
}

/// Returns whether the filter is `demos` or `demos/<slug>`.
#[must_use]
pub fn selects_only_demos(options: &VerifyOptions) -> bool {
    options.filter.as_ref().is_some_and(|filter| filter.split('/').next() == Some(DEMOS_FOLDER))
}

/// Plays the selected demos. They are quick, so the first shard takes all. Fails if the filter names a demo
/// that doesn't exist.
pub fn verify(source: &tracks::CourseSource, options: &VerifyOptions) -> Result<Vec<DemoReport>, String> {
    let filter = options.filter.as_deref().unwrap_or(DEMOS_FOLDER);
    let is_selected = |id: &str| filter == id || (filter == DEMOS_FOLDER && options.shard.index == 1);
    let (demos, errors) = source.scan_demos();
    let mut reports = Vec::new();
    for error in errors {
        let slug = std::path::Path::new(&error.path).file_stem().unwrap_or_default();
        let id = format!("{DEMOS_FOLDER}/{}", slug.display());
        if is_selected(&id) {
            reports.push(DemoReport { id, problems: vec![error.to_string()], transcript: String::new() });
        }
    }
    // A demo has one seed. Other seeds only show its author how much the steps depend on luck.
    let seeds = options.seeds.filter(|_| selects_only_demos(options)).unwrap_or(1);
    let ids: Vec<String> = demos.iter().map(|demo| format!("{DEMOS_FOLDER}/{}", demo.card.slug)).collect();
    for (demo, id) in demos.into_iter().zip(ids.clone()) {
        if is_selected(&id) {
            let (problems, transcript) = play(&Rc::new(demo), seeds);
            reports.push(DemoReport {
                transcript: if filter == id { transcript } else { String::new() },
                id,
                problems,
            });
        }
    }
    if reports.is_empty() && selects_only_demos(options) && filter != DEMOS_FOLDER {
        let question =
            crate::course::did_you_mean(filter, ids.iter().map(String::as_str)).unwrap_or_default();
        return Err(format!("There is no demo called {filter:?}. {question}").trim_end().to_owned());
    }
    Ok(reports)
}

/// Returns the problems and the transcript.
fn play(demo: &Rc<Demo>, seeds: u32) -> (Vec<String>, String) {
    let with_starter = |count: usize| {
        demo.setup
            .with_program(&demo.starter, |name| demo.editable.iter().take(count).any(|node| node == name))
    };
    let mut variants = vec![
        ("the module".to_owned(), demo.setup.clone()),
        ("the starter on all nodes".to_owned(), with_starter(usize::MAX)),
        ("the starter on the first node".to_owned(), with_starter(1)),
    ];
    let other_seeds = (1..seeds).map(|offset| demo.setup.seed.wrapping_add(offset.into()));
    variants
        .extend(other_seeds.map(|seed| (format!("seed {seed}"), LiveSetup { seed, ..demo.setup.clone() })));
    let (mut problems, mut transcript) = (Vec::new(), String::new());
    let runs = variants.into_iter().map(|(label, setup)| (label, Playthrough::play(demo, setup)));
    let pictures = demo.pictures.iter().map(|picture| {
        let demo = Rc::new(demo.for_picture(picture));
        let played = Playthrough::play(&demo, demo.setup.clone());
        (format!("the picture {:?}", picture.title), played)
    });
    for (label, played) in runs.chain(pictures) {
        problems.extend(played.problems.iter().map(|problem| format!("With {label}: {problem}")));
        transcript += &format!("With {label}:\n{}\n\n", played.lines.join("\n"));
    }
    (problems, transcript)
}
