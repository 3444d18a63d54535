//! The modules that leave to chance whom they tell: how many hear it, how soon, and what is repaired.

mod support;

use std::collections::BTreeSet;
use support::cluster::{Act, Played, Sent, broadcast, play, reads, request, request_all};
use trace::Value;

// ---- random friends ------------------------------------------------------------------------------

#[test]
fn kermarrec_2003_with_ln_100_n_friends_99_of_100_broadcasts_reach_everybody() {
    let mut reached = 0;
    for seed in 0..50 {
        let mut acts = request_all(50, r#"{"type": "expect", "loss": 0.25}"#);
        acts.extend([(0, Act::Lose(1, 4)), (1_000, broadcast(seed as usize, 7))]);
        acts.extend(reads(50, 2_000));
        let played = play(&["random-cast"; 50], seed, 10, &acts, 100);
        // 12 friends: ln 5000 / 0.75 is 11.4.
        let have = played.listed(50).iter().filter(|listed| !listed.is_empty()).count();
        assert_eq!(played.sent.len(), 12 * have, "seed {seed}");
        reached += usize::from(have == 50);
    }
    // Of 50 broadcasts half a one misses somebody. Five or more do once in 5,000 such tests, and the seeds are fixed.
    assert!(reached > 45, "{reached} of 50 broadcasts reached everybody");
}

#[test]
fn friends_are_drawn_anew_for_each_value() {
    let acts: Vec<_> = (0..20).map(|value| (1_000, broadcast(0, value))).collect();
    let played = play(&["random-cast"; 40], 1, 10, &acts, 100);
    let friends = |value: i64| {
        let is_it = |sent: &&Sent| sent.from == 0 && sent.body.get("message") == Some(&Value::Int(value));
        let mut to: Vec<usize> = played.sent.iter().filter(is_it).map(|sent| sent.to).collect();
        to.sort_unstable();
        to
    };
    // ln 4000 is 8.3: nine friends of 39.
    assert!((0..20).all(|value| friends(value).len() == 9));
    assert!((1..20).all(|value| friends(value) != friends(0)));
}

#[test]
fn a_node_tells_how_many_friends_another_cluster_takes() {
    let plan =
        |n: u32, loss: &str| (0, request(0, &format!(r#"{{"type": "plan", "n": {n}, "loss": {loss}}}"#)));
    let acts = [plan(100, "0"), plan(100, "0.5"), plan(5, "0.9"), plan(100, "2"), plan(0, "0")];
    let played = play(&["random-cast"], 1, 10, &acts, 10);
    let fanout = |(_, response): &(usize, Value)| response.get("friends").and_then(Value::as_int);
    assert_eq!(
        played.responses.iter().map(fanout).collect::<Vec<_>>(),
        [Some(10), Some(19), Some(4), None, None]
    );
}

// ---- rounds --------------------------------------------------------------------------------------

#[test]
fn karp_2000_push_and_pull_reach_64_nodes_in_log3_n_rounds_and_some() {
    for seed in 0..10 {
        let mut acts = vec![(1_000, broadcast(5, 7))];
        // log3 64 is 3.8, and as many rounds as that again are for ln ln 64 and bad luck.
        acts.extend(reads(64, 1_000 + 8 * 200));
        let played = play(&["push-pull"; 64], seed, 10, &acts, 100);
        assert!(played.all_have(64, &[7]), "seed {seed}");
        // Every node has begun 14 rounds by 2,700 ms, each of an offer and its answer.
        assert!(played.sent.len() <= 2 * 64 * 14, "seed {seed}: {}", played.sent.len());
    }
}

#[test]
fn demers_1987_1_3_rounds_repair_what_was_lost_cut_off_or_forgotten() {
    for seed in 0..10 {
        let mut acts = vec![(0, Act::Lose(1, 4))];
        acts.extend((0..8).map(|value| (500, broadcast(value as usize, value))));
        acts.extend([(3_000, Act::Kill(0)), (3_500, broadcast(1, 8)), (4_000, Act::Restart(0))]);
        acts.extend(reads(8, 8_000));
        let played = play(&["push-pull"; 8], seed, 10, &acts, 100);
        assert!(played.all_have(8, &(0..9).collect::<Vec<_>>()), "seed {seed}: {:?}", played.listed(8));
    }
}

#[test]
fn an_answer_to_an_offer_names_what_it_did_not() {
    let acts = [(0, broadcast(0, 3)), (0, broadcast(0, 5)), (0, broadcast(1, 5)), (0, broadcast(1, 8))];
    let played = play(&["push-pull"; 2], 1, 10, &acts, 1_000);
    let rests = played.of_type("rest");
    assert_eq!(rests[0].size("messages"), 1, "{:?}", rests[0]);
    assert!(rests[2..].iter().all(|rest| rest.size("messages") == 0), "{rests:?}");
}

#[test]
fn rounds_of_nodes_that_start_together_do_not_keep_step() {
    let played = play(&["push-pull"; 64], 1, 10, &[], 2_000);
    let firsts = played.sent.iter().filter(|sent| sent.kind() == "offer" && sent.at_ms < 200);
    let times: BTreeSet<u64> = firsts.map(|sent| sent.at_ms).collect();
    // 64 draws of 200 moments: 55 different ones on average, give or take 3.
    assert!(times.len() > 40, "{times:?}");
}

// ---- digests -------------------------------------------------------------------------------------

/// So many texts of a kind.
fn texts(what: &str, count: usize) -> Vec<Value> {
    (0..count).map(|number| Value::text(format!("{what} {number}"))).collect()
}

fn load(node: usize, texts: Vec<Value>) -> (u64, Act) {
    let body = Value::map([("type", Value::text("load")), ("messages", Value::List(texts))]);
    (0, Act::Request(node, body))
}

/// How many texts travelled.
fn travelled(played: &Played) -> usize {
    played.sent.iter().map(|sent| sent.size("values")).sum()
}

#[test]
fn demers_1987_1_3_who_has_the_same_compares_digests_and_nothing_else() {
    let mut backwards = texts("old", 300);
    backwards.reverse();
    let acts = [load(0, texts("old", 300)), load(1, backwards), load(1, texts("old", 20))];
    let played = play(&["digest-sync"; 2], 1, 10, &acts, 5_000);
    assert_eq!(played.sent.len(), played.of_type("digest").len());
    // Ten exchanges of each node, of which the first or the last may be out of sight.
    assert!((18..=20).contains(&played.sent.len()), "{}", played.sent.len());
}

#[test]
fn only_what_differs_travels_and_it_does_so_both_ways() {
    let mut acts = vec![load(0, texts("left", 7)), load(1, texts("right", 150))];
    acts.extend((0..2).map(|node| load(node, texts("old", 500))));
    acts.extend(reads(2, 3_000));
    let played = play(&["digest-sync"; 2], 1, 10, &acts, 100);
    assert!(played.listed(2).iter().all(|listed| listed.len() == 657));
    assert_eq!(travelled(&played), 157);
    let most = played.sent.iter().map(|sent| sent.size("values")).max();
    assert_eq!(most, Some(100));
}

#[test]
fn what_is_on_its_way_is_asked_of_nobody_else() {
    for seed in 0..10 {
        let mut acts: Vec<_> = (0..9).map(|node| load(node, texts("old", 100))).collect();
        acts.extend((0..9).map(|node| load(node, texts(&format!("of {node}"), 2))));
        acts.extend(reads(9, 4_000));
        let played = play(&["digest-sync"; 9], seed, 50, &acts, 100);
        assert!(played.listed(9).iter().all(|listed| listed.len() == 118), "seed {seed}");
        // Each of 18 texts comes to 8 nodes that lack it.
        assert_eq!(travelled(&played), 18 * 8, "seed {seed}");
    }
}

#[test]
fn an_emptied_node_gets_everything_and_takes_nothing_away() {
    let mut acts: Vec<_> = (0..4).map(|node| load(node, texts("old", 400))).collect();
    acts.extend([(0, Act::Lose(1, 10)), (1_000, Act::Kill(0)), (1_500, Act::Restart(0))]);
    acts.extend(reads(4, 9_000));
    let played = play(&["digest-sync"; 4], 1, 10, &acts, 100);
    assert!(played.listed(4).iter().all(|listed| listed.len() == 400));
}

#[test]
fn an_id_is_the_beginning_of_the_hash_as_the_task_reckons_it() {
    // SHA-256 of "abc" begins with ba7816bf8f01 (FIPS 180-4, its first example). The lower six bits of 0xba78 are 0x38.
    let played = play(&["digest-sync"; 2], 1, 10, &[load(0, vec![Value::text("abc")])], 1_000);
    let ids: Vec<&Value> = played.sent.iter().filter_map(|sent| sent.body.get("want")).collect();
    assert_eq!(ids.len(), 1, "{:?}", played.sent);
    assert_eq!(*ids[0], Value::List(vec![Value::Int(0xba78_16bf_8f01)]));
    let buckets = played.sent.iter().find_map(|sent| sent.body.get("buckets"));
    assert_eq!(buckets, Some(&Value::List(vec![Value::Int(0x38)])));
}
