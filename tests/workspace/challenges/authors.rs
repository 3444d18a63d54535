//! Designs that only authors build: many far replicas, databases that take turns, and days that are too much work.

use super::odd_days::{challenge_of, play, report_of};
use tracks::challenge::{DAY_EVENTS_MAX, DayRun, GoalMeasure, WrongAnswer};

const ORDERS: &str = "load = [{ until = 1000, per_second = 20 }], patience_ms = 1000, orders_percent = 100";
const LONG_DAY: &str = "load = [{ until = 10000, per_second = 20 }], patience_ms = 3000, orders_percent = 50";

fn run(line: &str) -> DayRun {
    play(&challenge_of(line)).unwrap_or_else(|reason| panic!("{line}: {reason}"))
}

#[test]
fn each_far_replica_costs_its_round_trip() {
    for replicas in [1, 2, 4] {
        let count = replicas + 1;
        let stores =
            format!("count = {count}, distance_ms = 100, modules = {{ sync_copy = {{}}, database = {{}} }}");
        let wait_ms =
            run(&format!("{ORDERS}; modules.first_only = {{}}; {stores}")).value(GoalMeasure::Wait).unwrap();
        // The first database copies to one replica after another. The near links and the disks need less than 50 ms.
        let far_ms = f64::from(replicas * 200);
        assert!((far_ms..far_ms + 50.0).contains(&wait_ms), "{replicas} replicas need {wait_ms} ms");
    }
}

#[test]
fn a_partition_keeps_a_database_from_asking_any_far_one() {
    let day = format!("{ORDERS}, events = [{{ at = 0, fault = 'partition' }}]");
    let stores = "count = 3, distance_ms = 10, modules = { own_seats = { count = 3 }, ask_others = {}, database = {} }";
    let run = run(&format!("{day}; modules.first_only = {{}}; {stores}"));
    let is_cut = |kind: &trace::EventKind| {
        let trace::EventKind::FaultStart { kind: trace::FaultKind::Cut { links }, .. } = kind else {
            return 0;
        };
        links
            .iter()
            .filter(|(from, to)| [from, to].iter().all(|end| run.trace.process_name(**end).starts_with('b')))
            .count()
    };
    // Three databases have three pairs, each with two directions.
    assert_eq!(run.trace.events.iter().map(|event| is_cut(&event.kind)).sum::<usize>(), 6);
    assert_eq!(run.requests.iter().filter(|request| request.is_served).count(), 1);
}

#[test]
fn an_order_counts_in_whichever_database_took_it() {
    let copying = "modules = { async_copy = { every_ms = 50 }, database = {} }";
    for tiers in [
        format!("modules.round_robin = {{}}; count = 2, {copying}"),
        format!("modules.health_checks = {{ silence_ms = 900 }}; count = 3, {copying}"),
        "modules.fewest_waiting = {}; count = 2, modules.database = {}".to_owned(),
        "modules.round_robin = {}; count = 3, modules.database = {}".to_owned(),
        "count = 1; count = 2, modules.nearest = {}; count = 2, modules.database = {}".to_owned(),
    ] {
        for keys in ["", ", hot_percent = 50"] {
            let run = run(&format!("{ORDERS}{keys}; {tiers}"));
            assert!(
                run.requests.iter().all(|request| request.is_served && request.wrong.is_empty()),
                "{tiers}"
            );
        }
    }
}

#[test]
fn databases_that_take_turns_still_show_a_lost_order() {
    let day = format!("{ORDERS}, events = [{{ at = 500, until = 700, fault.crash = 'b2' }}]");
    let run = run(&format!("{day}; modules.confirm_first = {{}}; count = 2, modules.database = {{}}"));
    // Four orders come while it is down, and two of them are its turn.
    assert_eq!(run.value(GoalMeasure::Wrong(WrongAnswer::Lost)), Some(2.0));
}

#[test]
fn a_process_whose_reads_always_time_out_hides_no_order() {
    let servers =
        "count = 2, distance_ms = 50, modules = { timeout = { ms = 40 }, first_only = {}, stored_keys = {} }";
    let run = run(&format!(
        "{ORDERS}; modules.retry = {{ attempts = 9 }}; {servers}; count = 2, modules.database = {{}}"
    ));
    assert!(run.requests.iter().all(|request| request.wrong.is_empty()));
}

#[test]
fn timers_that_would_fill_a_run_are_refused_before_it_begins() {
    assert_eq!(DAY_EVENTS_MAX, engine::Limits::default().events_max);
    for (module, option) in [
        ("health_checks = { silence_ms = 1 }", "`health_checks` runs too often with `silence_ms = 1`"),
        ("health_checks = { silence_ms = 40 }", "`health_checks` runs too often with `silence_ms = 40`"),
        ("failover = { silence_ms = 2 }", "`failover` runs too often with `silence_ms = 2`"),
        (
            "async_copy = { every_ms = 1 }, failover = { silence_ms = 9 }",
            "`async_copy` runs too often with `every_ms = 1`",
        ),
    ] {
        let tiers = format!("count = 8, modules = {{ {module} }};").repeat(4);
        let challenge = challenge_of(&format!("{LONG_DAY}; {tiers} count = 2, modules.database = {{}}"));
        assert_eq!(report_of(&challenge).statistics.sent, 0);
        let reason = play(&challenge).err().unwrap();
        assert!(reason.contains(option), "{reason}");
    }
}

#[test]
fn small_timers_and_many_attempts_play_if_the_day_is_light() {
    let day = "load = [{ until = 100, per_second = 200 }], patience_ms = 50";
    let modules = "health_checks = { silence_ms = 1 }, retry = { attempts = 5000 }";
    let run = run(&format!("{day}; modules = {{ {modules} }}; modules.database = {{}}"));
    assert!(run.requests.iter().all(|request| request.is_served));
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_run_that_reaches_a_limit_names_the_options_that_have_filled_it() {
    let crash = "patience_ms = 3000, events = [{ at = 0, fault.crash = 'b1' }]";
    for (per_second, modules, cause) in [
        (600, "retry = { attempts = 5000 }, timeout = { ms = 8 }", "`retry = { attempts = 5000 }`"),
        (20, "health_checks = { silence_ms = 1 }", "`health_checks` runs too often with `silence_ms = 1`"),
    ] {
        let day = format!("load = [{{ until = 1000, per_second = {per_second} }}], {crash}");
        let challenge = challenge_of(&format!("{day}; modules = {{ {modules} }}; modules.database = {{}}"));
        let reason = play(&challenge).err().unwrap();
        assert!(reason.contains("tier a") && reason.contains(cause), "{reason}");
    }
}
