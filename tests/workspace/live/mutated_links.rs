//! Opens links with random changes. A change to the text must never give another session. A change to the content,
//! with a valid checksum, is simulated and drawn as the page would, and must never cause a panic.

use crate::live::viewer::TestViewer;
use digests::random_sessions::RandomSession;
use links::SessionLink;
use picture::{ArenaSize, ClusterIndex, RunCursor, Sentence, draw_scene};
use rand::{Rng, SeedableRng, seq::SliceRandom};
use rand_xoshiro::Xoshiro256PlusPlus;
use serde_json::Value;
use std::path::Path;
use std::rc::Rc;
use testing::cases;
use tracks::demo::{Demo, Guide};
use worker_api::live::Place;

const CASES: usize = 10_000;
const NUMBERS: [u64; 10] = [0, 1, 2, 3, 7, 50, 255, 65_535, u32::MAX as u64, u64::MAX];
const TEXTS: [&str; 8] =
    ["", "n1", "raft", "{}", "[[", "{leader}", "é<b>\0", r#"{"type": "write", "key": null}"#];
/// Only the start of each session is simulated, to keep the test quick.
const WATCHED_MS: u64 = 80;

/// Pairs each demo with a link to its first step, and with links to random sessions.
fn originals() -> Vec<(Rc<Demo>, SessionLink)> {
    let demos = tracks::scan_demos(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks")).demos;
    let mut links = Vec::new();
    for (seed, demo) in (0..).zip(demos.into_iter().filter(|demo| demo.card.has_code()).map(Rc::new)) {
        let mut viewer = TestViewer::new(demo.cluster().unwrap().clone());
        let start = viewer.watch(0);
        Guide::new(Rc::clone(&demo)).start_step(&mut viewer.run, start).unwrap();
        viewer.watch(WATCHED_MS);
        for run in [viewer.run, RandomSession::play(seed, false).run] {
            links.push((
                Rc::clone(&demo),
                SessionLink::new(&run, Place::after(&run.trace, run.known_until())),
            ));
        }
    }
    links
}

#[test]
fn a_changed_text_never_gives_another_session() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    let encoded: Vec<_> =
        originals().into_iter().map(|(_, link)| (link.clone().encode().unwrap().text, link)).collect();
    for (text, original) in encoded.iter().cycle().take(cases(CASES)) {
        let mut bytes = text.clone().into_bytes();
        for _ in 0..rng.gen_range(1..4) {
            let start = rng.gen_range(0..bytes.len());
            let end = bytes.len().min(start + rng.gen_range(0..3));
            bytes.splice(start..end, (0..rng.gen_range(1..3)).map(|_| rng.gen_range(b'-'..=b'z')));
        }
        let text = String::from_utf8(bytes).unwrap();
        assert!(SessionLink::decode(&text).ok().is_none_or(|link| link == *original), "{text}");
    }
}

fn mutate(value: &mut Value, rng: &mut impl Rng) {
    match value {
        Value::Object(fields) => {
            let index = rng.gen_range(0..fields.len());
            mutate(fields.values_mut().nth(index).unwrap(), rng);
        }
        Value::Array(items) if !items.is_empty() => {
            match (rng.gen_range(0..items.len()), rng.gen_range(0..6)) {
                (index, 0) => _ = items.remove(index),
                (index, 1) => items.insert(index, items[index].clone()),
                (index, _) => mutate(&mut items[index], rng),
            }
        }
        Value::Number(_) => *value = (*NUMBERS.choose(rng).unwrap()).into(),
        Value::Bool(flag) => *flag = !*flag,
        _ => *value = (*TEXTS.choose(rng).unwrap()).into(),
    }
}

fn mutated(original: &SessionLink, rng: &mut impl Rng) -> SessionLink {
    loop {
        let mut value = serde_json::to_value(original).unwrap();
        let part = if rng.gen_ratio(1, 20) { "position" } else { "record" };
        mutate(&mut value[part], rng);
        if let Some(link) = serde_json::from_value(value).ok().filter(|link| link != original) {
            return link;
        }
    }
}

/// Returns whether the session has started.
fn open(demo: &Rc<Demo>, link: SessionLink) -> bool {
    let mut viewer = TestViewer::open(link.record);
    let mut guide = Guide::new(Rc::clone(demo));
    let place = viewer.watch(WATCHED_MS).min(link.position);
    let run = &viewer.run;
    let mut index = ClusterIndex::default();
    _ = run.digest(place);
    demo.buttons.iter().for_each(|button| _ = guide.is_enabled(run, place, button));
    (0..run.record().steps.len().min(demo.steps.len())).for_each(|step| _ = guide.outcome(run, step));
    index.extend(&run.trace, usize::MAX);
    run.views.iter().for_each(|view| index.add_view(view.clone()));
    let cursor = RunCursor::after(&run.trace, place.event_count(&run.trace));
    _ = draw_scene(
        &run.trace,
        &index,
        cursor,
        &Sentence::default(),
        ArenaSize::from_pixels(700.0, 300.0),
        None,
    );
    !run.trace.events.is_empty()
}

#[test]
fn a_changed_session_is_rejected_or_plays_without_a_panic() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut started = 0;
    for (demo, original) in originals().iter().cycle().take(cases(CASES)) {
        let text = mutated(original, &mut rng).encode().unwrap().text;
        started += usize::from(SessionLink::decode(&text).is_ok_and(|link| open(demo, link)));
    }
    assert!((cases(CASES) / 2..cases(CASES) * 19 / 20).contains(&started), "{started} sessions started");
}
