//! Tests of the files of challenges that need no simulator. The broken files are changed copies of the manual's example.

use super::catalog::MODULES;
use super::{Challenge, DayEvent, DayFault};
use crate::demo::{Demo, DemoText};
use std::path::Path;

const MANUAL: &str = include_str!("../../../docs/writing-challenges.md");

fn example() -> &'static str {
    let (_, rest) = MANUAL.split_once("```toml\n").unwrap();
    rest.split_once("```").unwrap().0
}

fn read(text: &str) -> Challenge {
    Demo::from_text(text).unwrap().challenge().unwrap()
}

struct CourseChallenge {
    slug: String,
    challenge: Challenge,
}

fn course_challenges() -> Vec<CourseChallenge> {
    let files = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("demos/challenges")).unwrap();
    let paths = files.map(|file| file.unwrap().path());
    let read_file = |path: &Path| CourseChallenge {
        slug: path.file_stem().unwrap().to_str().unwrap().to_owned(),
        challenge: read(&std::fs::read_to_string(path).unwrap()),
    };
    paths.map(|path| read_file(&path)).collect()
}

/// The error must have the text `cause`, and point at a line with the text `line`.
#[track_caller]
fn assert_text_refused(text: &str, cause: &str, line: &str) {
    let error = Demo::from_text(text).unwrap_err();
    assert!(error.message.contains(cause), "{}", error.message);
    let named = text.lines().nth(error.line.unwrap() as usize - 1).unwrap();
    assert!(named.contains(line), "`{}` points at `{named}`", error.message);
}

#[track_caller]
fn assert_refused(old: &str, new: &str, cause: &str, line: &str) {
    assert!(example().contains(old), "{old}");
    assert_text_refused(&example().replacen(old, new, 1), cause, line);
}

fn with_slots(tiers: &[&str], options: usize) -> String {
    let mut text = example().to_owned();
    let options = (0..options).map(|number| format!("{{ name = 'o{number}', label = '', text = '' }}"));
    let options = Vec::from_iter(options).join(", ");
    for (number, tier) in tiers.iter().enumerate() {
        let slot = format!("name = 's{number}'\ntitle = \"Extra\"\ntier = '{tier}'\noptions = [{options}]");
        text = text.replace("start = { ", &format!("start = {{ s{number} = 'o0', "));
        text = format!("{text}\n[[challenge.slots]]\n{slot}\n");
    }
    text
}

#[test]
fn a_broken_game_is_refused() {
    assert_refused("summary", "nodes = 3\nsummary", "remove `nodes`", "nodes = 3");
    assert_refused("Lunch time", " ", "needs a `title`", "title");
    assert_refused("hints", "tips", "tips", "tips");
    assert_refused("[\"stale\"]", "[\"late\"]", "late", "goals");
    assert_refused("served = 95, ", "", "`goals` needs `served`", "goals");
    assert_refused("served = 95", "served = 101", "from 1 to 100", "goals");
    assert_refused("hints", "free_play = true\nhints", "free play has no limits", "goals");
    assert_refused("solution =", "# ", "needs a `solution`", "[challenge]");
    assert_refused("tempting =", "# ", "needs `tempting` and `everything`", "[challenge]");
    assert_refused("result =", "# ", "needs `result` and `price`", "[challenge]");
    assert_refused(", cache = \"none\"", "", "no option for the slot cache", "start");
    assert_refused("cache = \"expiring\"", "cash = \"expiring\"", "the slot cash", "tempting");
    assert_refused("servers = \"four\"", "servers = \"five\"", "are one, two, four", "everything");
}

#[test]
fn broken_tiers_are_refused() {
    let extra = "\n[[challenge.tiers]]\nname = 'a'\ntitle = ''\nshape = 'server'\n".repeat(2);
    assert_text_refused(&[example(), &extra].concat(), "from 3 to 6 tiers", "challenge.tiers");
    assert_refused("name = \"balancer\"", "name = \"lb1\"", "lower-case letters", "lb1");
    assert_refused("name = \"balancer\"", "name = \"server\"", "two tiers are called server", "name");
    assert_refused("sketch = { server", "sketch = { web", "there is no tier web", "sketch");
    assert_refused("\"people\"", "\"people\"\ncount = 3", "1 or 2 groups of users", "\"users\"");
    assert_refused("count = 4", "count = 9", "four.none, the tier server has more than 8", "\"server\"");
    assert_refused("count = 0", "count = 0\ndistance_ms = 101", "more than 100", "name = \"cache\"");
    assert_refused(", database = {}", "", "must have the module database or raft", "\"database\"");
    assert_refused("database = {}", "raft = {}", "raft must be the only one", "\"database\"");
    assert_refused("database = {} }", "database = {} }\ncount = 0", "has no process", "\"database\"");
    let emptied = example().replace("shape = \"server\"", "shape = \"server\"\ncount = 0");
    let emptied = emptied.replace("shape = \"balancer\"", "shape = \"balancer\"\ncount = 0");
    assert_text_refused(&emptied, "no process stands between", "challenge.tiers");
}

#[test]
fn broken_modules_are_refused() {
    assert_refused("cleared_cache", "cache", "there is no module cache", "set.cache");
    assert_refused("ttl_ms", "ms", "has the options ttl_ms", "expiring_cache");
    assert_refused("cleared_cache = {}", "cleared_cache = { ms = 1 }", "has no options", "cleared_cache");
    assert_refused("ttl_ms = 1000", "ttl_ms = 0", "from 1 to 5000", "expiring_cache");
    assert_refused("database = {}", "database = {}, nearest = {}", "both nearest and database", "nearest");
}

#[test]
fn broken_slots_are_refused() {
    assert_refused("tier = \"cache\"", "tier = \"proxy\"", "there is no tier proxy", "proxy");
    assert_refused("set.server.count = 2", "set.web.count = 2", "there is no tier web", "set.web");
    assert_refused("name = \"two\"", "name = \"t.wo\"", "digits or hyphens", "t.wo");
    assert_refused("name = \"two\"", "name = \"four\"", "two options are called four", "name = \"four\"");
    let day = "cost = 2, day = { load = [], patience_ms = 1 }";
    assert_refused("cost = 2", day, "only in free play", "challenge.slots");
    assert_text_refused(&with_slots(&["users"; 7], 2), "from 2 to 8 slots", "challenge.slots");
    assert_text_refused(&with_slots(&["users"; 3], 2), "room for 2 slots, but users has 3", "Extra");
    assert_text_refused(&with_slots(&["users"], 1), "from 2 to 8 options", "Extra");
}

#[test]
fn too_many_settings_are_refused() {
    assert_eq!(read(&with_slots(&["users"], 7)).proved_settings().len(), 63);
    let cause = "72 settings, but `verify` plays at most 64";
    assert_text_refused(&with_slots(&["users"], 8), cause, "challenge.slots");
}

#[test]
fn a_broken_day_is_refused() {
    assert_refused("until = 1500", "until = 10001", "at most 10000", "per_second");
    assert_refused("60 }", "60 }, { until = 900, per_second = 1 }", "later than", "per_second");
    assert_refused("per_second = 60", "per_second = 0", "from 1 to 1000", "per_second");
    assert_refused("per_second = 60", "per_second = 500", "this one has 750", "per_second");
    assert_refused("patience_ms = 300", "patience_ms = 10", "from 50 to 3000", "patience_ms");
    assert_refused("events", "far_percent = 101\nevents", "at most 100 percent", "far_percent");
    assert_refused("events", "orders_percent = 100\nevents", "nobody reads this price", "events");
    let later = "{ at = 600, text = '', short = '' }, ";
    assert_refused("events = [", &format!("events = [{later}"), "in the order", "events");
    assert_refused("events = [", &format!("events = [{}", later.repeat(5)), "at most 5 events", "events");
    assert_refused("at = 500", "at = 1500", "within the day's 1500 ms", "events");
    assert_refused("at = 500", "at = 500, until = 400", "begins before it ends", "events");
    assert_refused("price = 40", "fault.crash = \"server5\"", "no fault can hit server5", "events");
    let slow = "fault.slow = { process = \"server1\", percent = 100 }";
    assert_refused("price = 40", slow, "from 1 to 99", "events");
}

#[test]
fn line_ends_and_a_byte_order_mark_change_nothing() {
    let windows = example().replace('\n', "\r\n");
    for text in [format!("\u{feff}{}", example()), format!("\u{feff}{windows}"), windows] {
        assert_eq!(read(&DemoText::decode(text.as_bytes()).unwrap()), read(example()));
    }
}

#[test]
fn free_play_has_the_days_of_the_challenges() {
    let all = course_challenges();
    let free = &all.iter().find(|file| file.challenge.free_play).unwrap().challenge;
    let has_tier = |process: &&String| free.tiers.iter().any(|tier| process.starts_with(&tier.name));
    let fits =
        |event: &DayEvent| event.fault.iter().flat_map(DayFault::processes).all(|name| has_tier(&name));
    // Free play has only one city.
    for file in all.iter().filter(|file| !file.challenge.free_play && file.challenge.day.far_percent == 0) {
        let mut day = file.challenge.day.clone();
        day.events.retain(fits);
        // Free play offers shards, so its orders need several keys.
        day.hot_percent = day.hot_percent.or((day.orders_percent > 0).then_some(0));
        let option = free.slots[0].options.iter().find(|option| option.name == file.slug);
        assert_eq!(option.and_then(|option| option.day.as_ref()), Some(&day), "{}", file.slug);
    }
}

#[test]
fn some_challenge_uses_each_module() {
    let mut used = Vec::new();
    for CourseChallenge { challenge, .. } in course_challenges() {
        for setting in challenge.proved_settings() {
            let tiers = challenge.design(&setting).tiers;
            used.extend(
                tiers.iter().skip(1).filter(|tier| tier.count > 0).flat_map(super::ChallengeTier::stack),
            );
        }
    }
    assert_eq!(MODULES.iter().find(|module| !used.contains(module)).map(|module| module.name), None);
}

#[test]
fn the_manual_lists_the_modules_in_their_order_with_their_options() {
    let mut rest = MANUAL;
    for module in MODULES {
        let options = Vec::from_iter(module.options.iter().map(|option| format!(" `{option}`")));
        let row = format!("| `{}` |{} |", module.name, options.join(","));
        rest = rest.split_once(&row).unwrap_or_else(|| panic!("{row}")).1;
    }
}

#[test]
fn the_code_of_each_module_fits_80_columns() {
    let mut lines = MODULES.iter().flat_map(|module| module.source.lines());
    assert_eq!(lines.find(|line| line.len() >= 80), None);
}

#[test]
fn the_texts_of_the_challenges_fit_a_phone() {
    for CourseChallenge { slug, challenge } in course_challenges() {
        let assert_fits = |text: &str, room: usize| assert!(text.chars().count() <= room, "{slug}: {text}");
        for slot in &challenge.slots {
            assert_fits(&slot.title, 16);
            for option in &slot.options {
                assert_fits(&option.label, if challenge.free_play { 14 } else { 17 });
                assert_fits(&option.text, 50);
            }
        }
        for event in &challenge.day.events {
            assert_fits(&event.text, 24);
            assert_fits(&event.short, 8);
        }
    }
}
