//! Python can't import the table of error codes, so this compares each excerpt that it has with that table.
//! Lessons use its names too, so that a learner meets the same word in a lesson and in a verdict.

use std::collections::BTreeSet;
use trace::error_codes::meaning;

const EXCERPTS: [&str; 4] = [
    include_str!("../../teaching/publish/sim/client.py"),
    include_str!("../../tracks/lib/requests.py"),
    include_str!("../../tracks/08-store/lib/store_pictures.py"),
    include_str!("../../tracks/09-sharding/given/shard_map.py"),
];

#[test]
fn lessons_give_each_of_maelstroms_error_codes_the_name_of_the_table() {
    let course = netsplit::course::built_in_course().scan();
    let mut checked = BTreeSet::new();
    for task in netsplit::course::tasks(&course) {
        for mention in task.lesson.to_lowercase().replace('*', "").replace('\n', " ").split("error ").skip(1)
        {
            let Some((code, rest)) = mention.split_once(" (") else { continue };
            let Some(known) = code.parse().ok().filter(|code| (0..=30).contains(code)).and_then(meaning)
            else {
                continue;
            };
            checked.insert(code.to_owned());
            // Backticks hold the name that a real system has for the error.
            assert!(
                rest.starts_with(known.full) || rest.starts_with('`'),
                "{}: error {code} is {:?}",
                task.id,
                known.full
            );
        }
    }
    // No course can do without these, so the search has gone blind if it misses one.
    for code in ["11", "20", "22"] {
        assert!(checked.contains(code), "no lesson names error {code}, only {checked:?}");
    }
}

#[test]
fn python_gives_each_error_code_the_meaning_of_the_table() {
    for source in EXCERPTS {
        let dict = source.split_once("ERRORS = {").unwrap().1.split_once('}').unwrap().0;
        let entries = Vec::from_iter(dict.split(',').filter_map(|entry| entry.trim().split_once(": ")));
        assert!(entries.iter().any(|(code, _)| *code == "22"), "{dict}");
        for (code, text) in entries {
            let known = meaning(code.parse().unwrap()).unwrap();
            // An explanation can follow after a semicolon.
            let text = text.trim_matches('"').split(';').next().unwrap();
            assert!([known.full, known.short].contains(&text), "{code}: {text}");
        }
    }
}
