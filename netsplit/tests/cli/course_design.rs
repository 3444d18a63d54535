//! Tests what the course promises about its paths, its rounds of "Find the bug", and its lessons.

use crate::COURSE;
use tracks::{BUG_ROUNDS, LearningPath, PROJECTS, Task, is_lesson_track, split_stage};

fn tasks() -> impl Iterator<Item = &'static Task> {
    netsplit::course::tasks(&COURSE)
}

fn minutes(ids: &[String]) -> usize {
    let of_task = |id: &String| {
        if id.starts_with("demo/") {
            return usize::from(tracks::DEMO_MINUTES);
        }
        let tracks::StageAddress { task: id, stage } = split_stage(id);
        let task = tasks().find(|task| task.id == id).unwrap();
        assert!(!task.card.is_elective, "{id}");
        usize::from(task.card.minutes) / stage.map_or(1, |_| task.stages().len())
    };
    ids.iter().map(of_task).sum()
}

#[test]
fn each_chapter_of_the_short_path_takes_about_an_hour_and_names_its_result() {
    let path = &COURSE.paths[0];
    for chapter in path.chapters() {
        assert!((45..=80).contains(&minutes(chapter)), "{chapter:?} takes {} minutes", minutes(chapter));
        let is_last = chapter.last() == path.tasks.last();
        let key = if is_last { tracks::PATH_END } else { path.chapter_at(&chapter[0]).unwrap() };
        assert!(!path.notes[key].after.is_empty(), "{chapter:?}");
    }
}

#[test]
fn each_step_of_a_path_has_a_label_that_fits_its_road() {
    for path in &COURSE.paths {
        for id in &path.tasks {
            let label = path.road.labels.get(id).unwrap_or_else(|| panic!("{id} has no label"));
            assert!(label.len() <= 22, "{label} needs more than two lines");
        }
    }
}

#[test]
fn the_starters_of_lessons_fit_the_editor_of_a_laptop() {
    for task in tasks() {
        let columns = match (COURSE.paths[0].tasks.contains(&task.id), &task.case) {
            (true, _) => 72,
            (false, None) => 76,
            (false, Some(_)) => continue,
        };
        assert_eq!(task.starter.lines().find(|line| line.chars().count() > columns), None, "{}", task.id);
    }
}

/// The path on consistency follows one question, and builds no whole system.
fn paths_to_a_system() -> Vec<&'static LearningPath> {
    let paths = Vec::from_iter(COURSE.paths.iter().filter(|path| path.slug != "consistent"));
    assert_eq!(paths.len(), 5);
    assert_eq!(COURSE.paths.len(), 6);
    paths
}

#[test]
fn each_path_to_a_system_has_a_demo_an_incident_and_a_project() {
    for path in paths_to_a_system() {
        for kind in ["demo", tracks::INCIDENTS, PROJECTS] {
            assert!(path.tasks.iter().any(|id| id.starts_with(kind)), "{} lacks {kind}", path.title);
        }
    }
}

#[test]
fn each_further_path_to_a_system_takes_6_hours_or_more_and_ends_in_a_project() {
    for path in &paths_to_a_system()[1..] {
        let total = minutes(&path.tasks);
        assert!(total >= 6 * 60, "{} takes {total} minutes", path.slug);
        assert!(path.tasks.last().unwrap().starts_with(PROJECTS), "{}", path.slug);
    }
}

#[test]
fn no_further_path_takes_more_than_12_hours() {
    for path in &COURSE.paths[1..] {
        let total = minutes(&path.tasks);
        assert!(total <= 12 * 60, "{} takes {total} minutes", path.slug);
    }
}

#[test]
fn the_short_path_offers_the_tasks_that_put_raft_together_but_counts_none_of_them() {
    let path = &COURSE.paths[0];
    for id in ["06-elections/whole-election", "07-consensus/whole-log", "08-store/whole-store"] {
        let link = format!("](#/{id})");
        assert!(tasks().any(|task| task.id == id), "{id}");
        assert!(path.notes.values().any(|notes| notes.after.contains(&link)), "{id}");
        assert!(!path.tasks.iter().any(|step| step == id), "{id}");
    }
}

#[test]
fn each_track_has_a_round_whose_program_has_no_label() {
    let rounds: Vec<_> = tasks().filter(|task| task.id.starts_with(BUG_ROUNDS)).collect();
    let covered: Vec<_> = rounds.iter().map(|round| &round.card.case.as_ref().unwrap().tracks[0]).collect();
    let slugs = COURSE.tracks.iter().map(|track| &track.card.slug);
    assert_eq!(covered, slugs.filter(|slug| is_lesson_track(slug)).collect::<Vec<_>>());
    for round in rounds {
        assert!(!round.starter.contains("# ") && round.mistakes.is_empty(), "{}", round.id);
        assert!(!round.hints.concat().contains("``"), "the last hint of {} names no function", round.id);
    }
}

#[test]
fn the_pass_of_a_round_shows_a_scenario_that_its_bug_has_broken() {
    let scenario = |id: &str| tasks().find(|task| task.id == id).unwrap().pass.scenario.as_deref();
    assert_eq!(scenario("bugs/bug-in-call"), Some("restart"));
    assert_ne!(scenario("01-messages/call"), Some("restart"));
}

#[test]
fn the_links_of_lessons_lead_to_tasks_and_tracks() {
    let links = tasks()
        .flat_map(|task| task.lesson.split("](#/").skip(1))
        .filter_map(|rest| rest.split([')', '?']).next());
    let exists = |id: &&str| tasks().any(|task| task.id == *id || task.id.split('/').next() == Some(id));
    let (found, missing): (Vec<_>, Vec<_>) =
        links.filter(|id| id.starts_with(char::is_numeric)).partition(exists);
    assert!(!found.is_empty() && missing.is_empty(), "{missing:?}");
}
