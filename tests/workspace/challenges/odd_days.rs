//! Authors can combine modules and faults that no challenge of the course does. Their stories must be true too.
//!
//! A design is one line: the fields of its day, and then those of each tier behind the users, with semicolons between them.
//! These tiers are called a, b, c and so on.

use super::story_check::story_flaws;
use super::{in_repository, read};
use netsplit::playthrough::responder;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use std::collections::BTreeSet;
use trace::ScenarioReport;
use tracks::challenge::{Challenge, DayRun, GoalTable, WrongAnswer};
use worker_api::{FIRST_SEED, Response};

pub fn challenge_of(line: &str) -> Challenge {
    let (day, tiers) = line.split_once(';').unwrap();
    let day = day.replace("{ at =", "{ text = '', short = '', at =");
    let tier = |(name, fields)| format!("{{ name = '{name}', title = '', shape = 'server', {fields} }}");
    let tiers = Vec::from_iter(('a'..).zip(tiers.split(';')).map(tier)).join(", ");
    let options = "options = [{ name = 'x', label = '', text = '' }, { name = 'y', label = '', text = '' }]";
    read(&format!(
        "title = 'Odd'\nsummary = 'Odd.'\n[challenge]\nfree_play = true\nstart = {{ one = 'x', two = 'x' }}
        goals.never = ['stale', 'twice', 'lost', 'resold']\nday = {{ {day} }}
        tiers = [{{ name = 'users', title = '', shape = 'people' }}, {tiers}]
        slots = [{{ name = 'one', title = '', tier = 'a', {options} }}, {{ name = 'two', title = '', tier = 'a', {options} }}]"
    ))
}

pub fn report_of(challenge: &Challenge) -> ScenarioReport {
    let request = challenge.design(&challenge.start_setting()).request(FIRST_SEED);
    let Response::Report(report) = responder()(request) else { panic!("the program didn't load") };
    *report
}

pub fn play(challenge: &Challenge) -> Result<DayRun, String> {
    DayRun::read(challenge, challenge.design(&challenge.start_setting()), report_of(challenge))
}

/// The false claims of some stories, and the kinds of all their claims.
#[derive(Default)]
struct StoryFindings {
    flaws: Vec<String>,
    /// The names of the kinds of claims.
    kinds: BTreeSet<String>,
}

impl StoryFindings {
    /// A day tells only of its first missed goal. So this reads its report once for each goal.
    fn add(&mut self, line: &str) {
        let mut challenge = challenge_of(line);
        let report = report_of(&challenge);
        let answers = WrongAnswer::ALL.map(|kind| GoalTable {
            never: vec![kind],
            served: Some(0),
            ..GoalTable::default()
        });
        let waits = GoalTable { served: Some(0), p95_ms: Some(10), ..GoalTable::default() };
        for goals in answers.into_iter().chain([waits, GoalTable::default()]) {
            challenge.goals = goals;
            let run = match DayRun::read(
                &challenge,
                challenge.design(&challenge.start_setting()),
                report.clone(),
            ) {
                Ok(run) => run,
                Err(reason) => return self.flaws.push(format!("{line}\n{reason}")),
            };
            self.flaws.extend(story_flaws(&run).iter().map(|flaw| format!("{line}\n{flaw}")));
            for step in run.story.iter().flat_map(|story| &story.steps) {
                let names = step.claims.iter().map(|claim| format!("{claim:?}"));
                self.kinds
                    .extend(names.map(|name| name.chars().take_while(char::is_ascii_alphabetic).collect()));
            }
        }
    }
}

fn kinds_of_claims() -> BTreeSet<String> {
    let source = syn::parse_file(include_str!("../../../tracks/src/challenge/story/claim.rs")).unwrap();
    let claims = source.items.iter().find_map(|item| match item {
        syn::Item::Enum(claims) if claims.ident == "StoryClaim" => Some(claims),
        _ => None,
    });
    claims.unwrap().variants.iter().map(|variant| variant.ident.to_string()).collect()
}

#[test]
fn each_kind_of_claim_is_made_and_true() {
    let text = std::fs::read_to_string(in_repository("tests/data/odd_days.txt")).unwrap();
    let mut findings = StoryFindings::default();
    text.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .for_each(|line| findings.add(line));
    assert!(findings.flaws.is_empty(), "{}", findings.flaws.join("\n\n"));
    assert_eq!(
        Vec::from_iter(kinds_of_claims().difference(&findings.kinds)),
        [""; 0],
        "no design shows these"
    );
}

const WRAPPERS: &[&str] = &[
    "compute = { ms = 45 }",
    "compute = { ms = 20 }, queue_limit = { length = 3 }",
    "local_keys = {}",
    "expiring_cache = { ttl_ms = 300 }",
    "cleared_cache = {}",
    "memory_queue = {}",
    "disk_queue = {}",
    "confirm_first = {}",
    "batch = { ms = 60 }",
    "stored_keys = {}",
    "retry = { attempts = 3 }, timeout = { ms = 140 }",
    "backoff = { attempts = 4, pause_ms = 40 }, timeout = { ms = 140 }",
    "hedge = { after_ms = 40 }",
    "timeout = { ms = 150 }",
    "own_seats = { count = 12 }",
];
const ROUTERS: &[&str] = &[
    "round_robin = {}",
    "health_checks = { silence_ms = 600 }",
    "fewest_waiting = {}",
    "first_only = {}",
    "failover = { silence_ms = 300 }",
    "read_replicas = {}",
    "shard_by_key = {}",
    "nearest = {}",
];
const STORES: &[&str] = &[
    "database = {}",
    "database = {}, compute = { ms = 50 }",
    "database = {}, compute = { ms = 50 }, drop_expired = { after_ms = 60 }",
    "database = {}, async_copy = { every_ms = 200 }",
    "database = {}, sync_copy = {}",
    "database = {}, all_seats = { count = 30 }, async_copy = { every_ms = 100 }",
    "database = {}, own_seats = { count = 12 }, ask_others = {}",
    "raft = {}",
];

fn random_line(rng: &mut Xoshiro256PlusPlus) -> String {
    let mut tiers = Vec::new();
    for _ in 0..2 {
        let chosen = [(); 2].map(|()| WRAPPERS.choose(rng).unwrap());
        let mut wrappers = Vec::from_iter(chosen.iter().flat_map(|text| text.split_inclusive("}, ")));
        wrappers.sort_unstable();
        wrappers.dedup_by_key(|module| module.split_once(' ').unwrap().0);
        let wrappers = Vec::from_iter(wrappers.iter().map(|module| module.trim_end_matches(", "))).join(", ");
        let router = ROUTERS.choose(rng).unwrap();
        tiers.push(format!("count = {}, modules = {{ {wrappers}, {router} }}", rng.gen_range(1..=2)));
    }
    let count = rng.gen_range(1..=3);
    let distance_ms = [0, 0, 15].choose(rng).unwrap();
    let store = STORES.choose(rng).unwrap();
    tiers.push(format!("count = {count}, distance_ms = {distance_ms}, modules = {{ {store} }}"));
    let process = ["a1", "b1", "c1"].choose(rng).unwrap();
    let faults = [
        format!("fault.crash = '{process}'"),
        format!("fault.stall = '{process}'"),
        format!("fault.slow = {{ process = '{process}', percent = 30 }}"),
        format!("fault.cut = {{ from = '{process}', to = 'b1' }}")
            .replace("'b1', to = 'b1'", "'b1', to = 'a1'"),
        "fault = 'partition'".to_owned(),
    ];
    let fault = faults.choose(rng).unwrap();
    let at = rng.gen_range(200..500);
    let until = at + rng.gen_range(50..500);
    let events = format!("[{{ at = 150, price = 40 }}, {{ at = {at}, until = {until}, {fault} }}]");
    let day = "load = [{ until = 1000, per_second = 30 }], patience_ms = 500, orders_percent = 60";
    format!("{day}, events = {events}; {}", tiers.join("; "))
}

#[test]
fn random_designs_play_and_get_true_stories() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut findings = StoryFindings::default();
    for _ in 0..testing::cases(200_u32) {
        findings.add(&random_line(&mut rng));
    }
    assert!(findings.flaws.is_empty(), "{}", findings.flaws.join("\n\n"));
    assert!(!findings.kinds.is_empty());
}
