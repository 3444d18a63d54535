//! Checks a lecture against the site of a single file, as the page will. A mistake must not wait until somebody opens it in class.

use super::SiteFiles;
use crate::{files, live_run, text_warnings};
use std::path::Path;
use std::rc::Rc;
use tracks::demo::{DemoError, DemoText};
use tracks::lecture::{CourseLecture, FoundItems, LECTURES_NAME, Lecture, LectureItem, public_text};
use tracks::{Course, INDEX_NAME, Task, parameter};

const IN_ADDRESS: &str = "The lecture in this address";

/// Returns the parameter that holds the lecture of this file.
pub fn parameter_of_file(path: &Path, site: &SiteFiles) -> Result<String, String> {
    let bytes = std::fs::read(path).map_err(|error| files::read_error(path, &error))?;
    Ok(format!("slides={}", checked_link(&path.display().to_string(), &bytes, site)?))
}

/// Returns the parameters of a lecture's address. A link of an earlier release loses its comments.
pub fn checked_query(query: &str, site: &SiteFiles) -> Result<String, String> {
    if let Some(list) = parameter(query, "items") {
        let lecture = Lecture::from_list(list).map_err(|error| format!("{IN_ADDRESS}: {error}"))?;
        check(IN_ADDRESS, &lecture, site)?;
    } else if let Some(slug) = parameter(query, "name") {
        let lectures: Vec<CourseLecture> = site.pack(LECTURES_NAME)?;
        let lecture = lectures.iter().find(|lecture| lecture.slug == slug);
        let lecture = lecture.ok_or_else(|| format!("The site has no lecture called {slug}."))?;
        // The check of its course has printed its warnings.
        checked(&format!("The lecture {slug}"), &lecture.text, site)?;
    } else if let Some(link) = parameter(query, "slides") {
        let bytes = links::decode_bytes(link).map_err(|error| error.to_string())?;
        return Ok(query.replace(link, &checked_link(IN_ADDRESS, &bytes, site)?));
    }
    Ok(query.to_owned())
}

/// Prints the lecture's warnings, and returns its encoded text.
fn checked_link(name: &str, bytes: &[u8], site: &SiteFiles) -> Result<String, String> {
    let text = DemoText::decode(bytes).map_err(|error| format!("{name}: {error}"))?;
    text_warnings::note(&tracks::lecture_warnings(name, &checked(name, &text, site)?));
    Ok(links::encode_bytes(public_text(&text).as_bytes()))
}

fn checked(name: &str, text: &str, site: &SiteFiles) -> Result<Lecture, String> {
    let course: Course = site.pack(INDEX_NAME)?;
    let lecture = Lecture::from_file(text, &|slug| course.has_demo(slug));
    let lecture = lecture.map_err(|error| format!("{name}: {error}"))?;
    check(name, &lecture, site)?;
    Ok(lecture)
}

fn check(name: &str, lecture: &Lecture, site: &SiteFiles) -> Result<(), String> {
    let found = find_items(lecture, site)?;
    let named = |error: DemoError| format!("{name}: {error}");
    lecture.check(&found).map_err(named)?;
    // The page learns of a wrong scenario only when it loads the run.
    let check_scenario = |item: &LectureItem| {
        let LectureItem::Run(address) = item else { return Ok(()) };
        let task = &found.tasks[&address.task];
        let is_of_run = address.scenario.as_ref().is_some_and(|name| !task.is_part_scenario(name));
        if is_of_run { address.check(task, live_run::run_names) } else { Ok(()) }
    };
    lecture.check_each(check_scenario).map_err(named)
}

fn find_items(lecture: &Lecture, site: &SiteFiles) -> Result<FoundItems, String> {
    let course: Course = site.pack(INDEX_NAME)?;
    let mut found = FoundItems::default();
    for item in lecture.items() {
        match item {
            _ if found.has(item) => {}
            LectureItem::Demo { slug, .. } if course.has_demo(slug) || slug == tracks::demo::HOME_DEMO => {
                found.demos.insert(slug.clone(), Rc::new(site.demo(slug)?));
            }
            LectureItem::Demo { .. } => {}
            LectureItem::Run(address) => {
                let task = find_task(&address.task, &course, site)?;
                found.tasks.extend(task.map(|task| (address.task.clone(), Rc::new(task))));
            }
        }
    }
    Ok(found)
}

fn find_task(id: &str, course: &Course, site: &SiteFiles) -> Result<Option<Task>, String> {
    let known = course.task_ids();
    let id = tracks::renumbered(id, &known).unwrap_or(id);
    let (track, _) = id.split_once('/').expect("the ID of a task names its track");
    Ok(site.track(track)?.into_iter().flat_map(|track| track.tasks).find(|task| task.id == id))
}
