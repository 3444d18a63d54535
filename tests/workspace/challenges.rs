//! Plays the challenges, compares their transcripts with `tests/data/golden/challenges/`, and checks each story against its trace.
//!
//! `BLESS=1 ./dev unit transcripts` regenerates the transcripts. Read the stories that have changed.

mod authors;
mod claims;
mod odd_days;
mod story_check;

use expect_test::expect_file;
use netsplit::playthrough::{at_once, responder, simulator};
use proof::{ChallengeProof, Simulator};
use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use story_check::story_flaws;
use tracks::challenge::{Challenge, DayRun, GoalMeasure, SlotSetting, StoryClaim};
use tracks::demo::Demo;
use worker_api::{FIRST_SEED, Response};

const MANUAL: &str = include_str!("../../docs/writing-challenges.md");

fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

fn read(text: &str) -> Challenge {
    Demo::from_text(text).unwrap().challenge().unwrap()
}

fn course_challenge(slug: &str) -> Challenge {
    read(&std::fs::read_to_string(in_repository(&format!("tracks/demos/challenges/{slug}.toml"))).unwrap())
}

fn run_of(challenge: &Challenge, setting: &SlotSetting, response: Response) -> DayRun {
    let Response::Report(report) = response else { panic!("the program didn't load") };
    DayRun::read(challenge, challenge.design(setting), *report).unwrap()
}

/// Plays each setting once, for both the transcript and the checks of its story.
fn play_and_check(challenge: &Challenge) -> String {
    let respond = responder();
    let settings = RefCell::new(challenge.proved_settings().into_iter());
    let checking: Simulator<'_> = Rc::new(move |request| {
        let response = respond(request);
        let setting = settings.borrow_mut().next().unwrap();
        let run = run_of(challenge, &setting, response.clone());
        assert_eq!(story_flaws(&run), [""; 0], "{}", challenge.link_text(&setting));
        Box::pin(std::future::ready(response))
    });
    let proof = at_once(ChallengeProof::play_seeds(&checking, challenge, 1));
    assert_eq!(proof.problems(), [""; 0]);
    proof.transcript()
}

macro_rules! transcripts {
    ($($(#[$attribute:meta])* $name:ident),*) => {
        mod transcripts {
            $(
                #[test]
                $(#[$attribute])*
                fn $name() {
                    super::check_transcript(&stringify!($name).replace('_', "-"));
                }
            )*
        }
    };
}

transcripts!(
    big_sale,
    pay_once,
    lights_out,
    ticket_rush,
    slow_server,
    #[ignore = "slow: ./dev test --all runs it"]
    storm,
    celebrity,
    last_seat,
    #[ignore = "slow: ./dev test --all runs it"]
    build_a_system
);

fn check_transcript(slug: &str) {
    let transcript = play_and_check(&course_challenge(slug));
    expect_file![in_repository(&format!("tests/data/golden/challenges/{slug}.txt"))].assert_eq(&transcript);
}

#[test]
fn each_challenge_has_a_transcript() {
    for file in std::fs::read_dir(in_repository("tracks/demos/challenges")).unwrap() {
        let name = PathBuf::from(file.unwrap().file_name()).with_extension("txt");
        assert!(in_repository("tests/data/golden/challenges").join(&name).exists(), "{}", name.display());
    }
}

/// Until the failover, an order is retried at the server that knows its key. The second charge comes from a later attempt.
#[test]
fn a_story_blames_the_attempt_that_was_charged() {
    let day = "load = [{ until = 1000, per_second = 20 }], patience_ms = 1000, orders_percent = 100, events = [{ at = 0, fault.cut = { from = 'b1', to = 'a1' } }]";
    let balancer =
        "modules = { retry = { attempts = 9 }, timeout = { ms = 50 }, failover = { silence_ms = 300 } }";
    let line = format!("{day}; {balancer}; count = 2, modules.local_keys = {{}}; modules.database = {{}}");
    let run = odd_days::play(&odd_days::challenge_of(&line)).unwrap();
    let story = run.story.unwrap();
    let receiver =
        story.path.iter().map(|[_, to]| *to).find(|to| run.trace.process_name(*to) == "b2").unwrap();
    let blame = [StoryClaim::Retries { to: receiver }, StoryClaim::KeyIsNew { receiver }];
    assert_eq!(story.steps[2].claims, blame);
}

#[test]
fn free_play_starts_with_a_system_that_works() {
    let challenge = course_challenge("build-a-system");
    let start = challenge.start_setting();
    let run = run_of(&challenge, &start, responder()(challenge.design(&start).request(FIRST_SEED)));
    assert!(run.requests.iter().all(|request| request.is_served && request.wrong.is_empty()));
}

fn example() -> &'static str {
    let (_, rest) = MANUAL.split_once("```toml\n").unwrap();
    rest.split_once("```").unwrap().0
}

fn changed_example(old: &str, new: &str) -> Challenge {
    assert!(example().contains(old), "{old}");
    read(&example().replace(old, new))
}

#[track_caller]
fn assert_unfair(challenge: &Challenge, seeds: u32, cause: &str) {
    let problems = at_once(ChallengeProof::play_seeds(&simulator(), challenge, seeds)).problems().join("\n");
    assert!(problems.contains(cause), "{problems}");
}

#[test]
fn the_example_of_the_manual_is_fair() {
    assert_eq!(at_once(ChallengeProof::play(&simulator(), &read(example()))).problems(), [""; 0]);
}

#[test]
fn an_unfair_game_is_refused_with_its_cause() {
    let assert_refused = |old, new, cause| assert_unfair(&changed_example(old, new), 1, cause);
    assert_refused("served = 95", "served = 1", "The start wins already.");
    assert_refused("solution = { servers = \"two\", ", "solution = { ", "`solution` doesn't win");
    assert_refused("cost = 3", "cost = 5", "`everything` wins");
    assert_refused("cost = 3", "cost = 5", "2 of 9 settings win, but at most 15% may.");
    assert_refused("cost = 3", "cost = 2", "None of the 9 settings wins.");
    assert_refused(", cache = \"expiring\"", "", "`tempting` must miss a goal that the start meets.");
    assert_refused("[\"stale\"]", "[]", "Add \"stale\" to `goals.never`.");
    assert_refused("{ ms = 30 }", "{ ms = 3000 }", "too slow to store the first prices");
}

#[test]
fn a_slot_that_changes_nothing_is_refused() {
    let mut challenge = read(example());
    let mut idle = challenge.slots[1].clone();
    idle.name = "idle".to_owned();
    idle.options = vec![idle.options[0].clone(); 2];
    challenge.start.insert(idle.name.clone(), idle.options[0].name.clone());
    challenge.slots.push(idle);
    assert_unfair(&challenge, 1, "The slot idle doesn't matter");
}

#[test]
fn a_limit_between_the_results_of_two_seeds_is_refused() {
    let mut challenge = changed_example("served = 95", "served = 1");
    let start = challenge.start_setting();
    let wait_ms = |seed| {
        let run = run_of(&challenge, &start, responder()(challenge.design(&start).request(seed)));
        run.value(GoalMeasure::Wait).unwrap().ceil() as u32
    };
    challenge.goals.p95_ms = (FIRST_SEED..).take(3).map(wait_ms).min();
    assert_unfair(&challenge, 3, "one seed wins and another loses");
}

#[test]
fn free_play_that_serves_nobody_is_refused() {
    let mut challenge = changed_example("{ ms = 25 }", "{ ms = 400 }");
    challenge.free_play = true;
    assert_unfair(&challenge, 1, "no request is served");
}
