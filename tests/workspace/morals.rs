//! Tries to refute the moral of each challenge, with designs and days that its menu doesn't offer.
//!
//! The transcripts show that the solution wins. These tests show that it wins for the reason that the player is told.

use netsplit::playthrough::responder;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::Path;
use trace::{EventKind, Payload, Value};
use tracks::challenge::{Challenge, DayEvent, DayFault, DayRun, Design, GoalMeasure, WrongAnswer};
use tracks::demo::Demo;
use worker_api::{FIRST_SEED, Response};

fn challenge_called(slug: &str) -> Challenge {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../tracks/demos/challenges/{slug}.toml"));
    Demo::from_text(&std::fs::read_to_string(path).unwrap()).unwrap().challenge().unwrap()
}

/// A design that a test can alter before it plays the day.
struct MoralTrial {
    challenge: Challenge,
    design: Design,
}

impl MoralTrial {
    fn of(slug: &str, link: &str) -> Self {
        let challenge = challenge_called(slug);
        let design = challenge.design(&challenge.linked_setting(link).unwrap());
        Self { challenge, design }
    }

    fn of_solution(slug: &str) -> Self {
        let challenge = challenge_called(slug);
        let design = challenge.design(&challenge.named_setting(&challenge.solution));
        Self { challenge, design }
    }

    /// Replaces all events of the day.
    fn with_only(mut self, fault: DayFault, ms: Range<u32>) -> Self {
        let event = self.design.day.events[0].clone();
        self.design.day.events =
            vec![DayEvent { at: ms.start, until: Some(ms.end), fault: Some(fault), ..event }];
        self
    }

    fn options(&mut self, tier: &str, module: &str) -> &mut BTreeMap<String, u32> {
        let tier = self.design.tiers.iter_mut().find(|found| found.name == tier).unwrap();
        tier.modules.entry(module.to_owned()).or_default()
    }

    fn with_module(mut self, tier: &str, module: &str) -> Self {
        self.options(tier, module);
        self
    }

    fn with_option(mut self, tier: &str, module: &str, option: &str, value: u32) -> Self {
        self.options(tier, module).insert(option.to_owned(), value);
        self
    }

    fn play(self) -> DayRun {
        let response = responder()(self.design.request(FIRST_SEED));
        let Response::Report(report) = response else { panic!("the program didn't load") };
        DayRun::read(&self.challenge, self.design, *report).unwrap()
    }
}

fn has(run: &DayRun, kind: WrongAnswer) -> bool {
    run.requests.iter().any(|request| request.wrong.contains(&kind))
}

fn missed(run: &DayRun) -> Vec<GoalMeasure> {
    run.missed_goals().map(|goal| goal.measure).collect()
}

/// Returns the percentage that was served, of the requests that were sent in this part of the day.
fn served_percent(run: &DayRun, ms: Range<u32>) -> usize {
    let times = Design::time_of(ms.start)..Design::time_of(ms.end);
    let sent = Vec::from_iter(run.requests.iter().filter(|request| times.contains(&request.sent)));
    100 * sent.iter().filter(|request| request.is_served).count() / sent.len()
}

/// Returns the processes of a tier to which each user's request was sent, once for each attempt.
fn attempts_at<'a>(run: &'a DayRun, tier: &str) -> BTreeMap<i64, Vec<&'a str>> {
    let mut attempts = BTreeMap::<_, Vec<_>>::new();
    for event in &run.trace.events {
        if let EventKind::Send { to, payload, .. } = &event.kind
            && let Payload::Body(body) = &**payload
            && let Some(Value::List(numbers)) = body.get("for")
            && run.trace.process_name(*to).starts_with(tier)
        {
            for number in numbers {
                attempts.entry(number.as_int().unwrap()).or_default().push(run.trace.process_name(*to));
            }
        }
    }
    attempts
}

#[test]
fn in_the_big_sale_a_short_lifetime_is_no_substitute_for_clearing() {
    let brief = MoralTrial::of("big-sale", "two.expiring.single");
    let brief = brief.with_option("cache", "expiring_cache", "ttl_ms", 100).play();
    assert_eq!(missed(&brief), [GoalMeasure::Wrong(WrongAnswer::Stale)]);
}

#[test]
fn in_pay_once_a_key_in_the_server_fails_even_if_every_retry_goes_there() {
    let play = |trial: MoralTrial| {
        let trial = trial.with_only(DayFault::Stall("database1".to_owned()), 1_000..1_400);
        trial.with_module("balancer", "first_only").play()
    };
    assert!(has(&play(MoralTrial::of("pay-once", "backoff.250.server")), WrongAnswer::Twice));
    assert!(!has(&play(MoralTrial::of_solution("pay-once")), WrongAnswer::Twice));
}

#[test]
fn in_lights_out_the_winner_can_spare_any_machine_and_a_pair_cannot() {
    let without = |trial: MoralTrial, name: &str| {
        trial.with_only(DayFault::Crash(name.to_owned()), 1_000..4_000).play()
    };
    for name in ["database1", "database2", "database3"] {
        assert_eq!(missed(&without(MoralTrial::of_solution("lights-out"), name)), [], "{name}");
    }
    let pair = without(MoralTrial::of("lights-out", "automatic.sync.town"), "database2");
    assert_eq!(served_percent(&pair, 1_000..3_000), 0);
}

#[test]
fn in_the_ticket_rush_the_winner_keeps_each_order_through_a_long_outage() {
    let outage =
        |trial: MoralTrial| trial.with_only(DayFault::Crash("database1".to_owned()), 700..4_000).play();
    assert_eq!(missed(&outage(MoralTrial::of_solution("ticket-rush"))), []);
    let giving_up = MoralTrial::of("ticket-rush", "disk.skip.two.database");
    let giving_up =
        giving_up.with_option("queue", "timeout", "ms", 300).with_option("queue", "retry", "attempts", 4);
    assert!(has(&outage(giving_up), WrongAnswer::Lost));
}

#[test]
fn in_the_slow_server_hedging_needs_the_routing_and_must_spare_the_orders() {
    let play =
        |link| MoralTrial::of("slow-server", link).with_option("balancer", "hedge", "after_ms", 100).play();
    assert_eq!(missed(&play("soon.reads.fewest.four")), []);
    assert_eq!(missed(&play("soon.reads.turns.four")), [GoalMeasure::Served]);
    assert_eq!(missed(&play("soon.all.fewest.four")), [GoalMeasure::Wrong(WrongAnswer::Twice)]);
}

#[test]
fn a_hedge_goes_to_another_server_with_every_router_that_has_a_choice() {
    let with_replicas =
        MoralTrial::of("slow-server", "soon.reads.turns.four").with_module("balancer", "read_replicas");
    let offered = ["soon.reads.turns.four", "soon.reads.pings.four", "at-once.reads.fewest.four"];
    for trial in offered.map(|link| MoralTrial::of("slow-server", link)).into_iter().chain([with_replicas]) {
        let run = trial.play();
        let hedged =
            Vec::from_iter(attempts_at(&run, "server").into_values().filter(|servers| servers.len() > 1));
        assert!(!hedged.is_empty());
        assert_eq!(hedged.iter().find(|servers| servers[0] == servers[1]), None);
    }
}

#[test]
fn in_the_storm_only_retries_without_a_budget_keep_the_system_down() {
    let at_the_end = |link| {
        let run = MoralTrial::of("storm", link).play();
        let end = run.design.day.length_ms();
        served_percent(&run, end - 300..end)
    };
    assert_eq!(at_the_end("100.none.endless.normal"), 100);
    assert_eq!(at_the_end("100.at-once.endless.normal"), 0);
    assert_eq!(at_the_end("100.at-once.fresh.big"), 0);
    assert_eq!(at_the_end("100.backoff.fresh.normal"), 0);
    assert_eq!(at_the_end("100.budget.fresh.normal"), 100);
}

#[test]
fn in_the_storm_health_checks_are_no_substitute_for_retries() {
    let pinging = MoralTrial::of("storm", "100.none.fresh.normal");
    let pinging = pinging.with_option("balancer", "health_checks", "silence_ms", 400).play();
    assert_eq!(missed(&pinging), [GoalMeasure::Served]);
}

#[test]
fn in_the_celebrity_no_batch_is_quick_enough_for_a_key_on_one_shard() {
    for ms in [60, 90, 120, 150] {
        let trial = MoralTrial::of("celebrity", "short.post.eight").with_option("server", "batch", "ms", ms);
        assert!(missed(&trial.play()).contains(&GoalMeasure::Wait), "{ms} ms");
    }
}

#[test]
fn in_the_last_seat_no_speed_of_copying_replaces_the_divided_stock() {
    let fastest = MoralTrial::of("last-seat", "nearest.fast.ask");
    assert!(has(&fastest.with_option("database", "async_copy", "every_ms", 5).play(), WrongAnswer::Resold));
    let divided = MoralTrial::of_solution("last-seat").with_only(DayFault::Partition, 0..4_000).play();
    assert!(!has(&divided, WrongAnswer::Resold));
    // Rome has 60 seats, and sells 21 per second.
    assert_eq!(served_percent(&divided, 0..2_500), 100);
}

#[test]
fn in_free_play_a_queue_resends_an_order_that_the_balancer_must_not_hedge() {
    let link = "lights-out.turns.hedge-reads.two.database.none.resend.single";
    assert_eq!(missed(&MoralTrial::of("build-a-system", link).play()), []);
}

fn sharded(day: &str) -> MoralTrial {
    MoralTrial::of("build-a-system", &format!("{day}.turns.none.four.none.none.none.shards"))
}

#[test]
fn in_free_play_a_dead_shard_fails_its_quarter_of_the_orders() {
    // Requests 41 to 76 are sent in this time, and the shards own their keys in turn.
    assert_eq!(served_percent(&sharded("lights-out").play(), 2_000..3_800), 75);
}

#[test]
fn in_free_play_orders_reach_every_shard_and_reads_the_one_that_fails() {
    let reached = |day| {
        let run = sharded(day).play();
        BTreeSet::from_iter(attempts_at(&run, "database").into_values().flatten().map(str::to_owned))
    };
    assert_eq!(reached("ticket-rush").len(), 4);
    assert!(reached("storm").contains("database1"));
}

/// The links name each option of 1.2 at least once. A win is stored under the slug in these links, so it stays too.
#[test]
fn the_links_of_1_2_open_the_same_choices() {
    for line in include_str!("../data/release_1_2/design-links.txt").lines() {
        let (address, choices) = line.split_once(' ').unwrap();
        let (slug, link) = address.strip_prefix("#/demo/").unwrap().split_once("?design=").unwrap();
        let challenge = challenge_called(slug);
        let setting = challenge.linked_setting(link).expect(address);
        let chosen = challenge.slots.iter().zip(challenge.chosen_options(&setting));
        let names = Vec::from_iter(chosen.map(|(slot, option)| format!("{}={}", slot.name, option.name)));
        assert_eq!(names.join(" "), choices);
    }
}
