//! Makes the files that the page fetches: one pack per track, a few for the demos, an index of each kind, the search index,
//! the glossary, the roads, the syllabi and the lectures.
//!
//! Errors in the course don't stop packing, so an author can preview incomplete work.
//!
//! The home page loads only `course.pack`, with one title per task. A track's pack arrives with its first page, and the search
//! index when the learner types. The manual is one more pack, made of the files that `docs/README.md` links to.

use crate::demo::{DEMO_INDEX_NAME, Demo, DemoPack, demo_pack_name};
use crate::glossary::{GLOSSARY_NAME, TERMS_NAME};
use crate::lecture::LECTURES_NAME;
use crate::road::{ROADS_NAME, collect_roads};
use crate::search::{SEARCH_INDEX_NAME, SearchIndex};
use crate::syllabus::SYLLABI_NAME;
use crate::{
    Course, CourseScan, CourseSource, FIRST_TASK_NAME, INDEX_NAME, MistakePrograms, Track, TrackPack, encode,
    has_mistakes_pack, mistakes_pack_name, pack_name,
};
use std::collections::BTreeMap;
use std::path::Path;

/// Everything of a course that its site shows.
#[derive(Debug, Clone, Default)]
pub struct CourseContent {
    /// Its errors include those of the demos.
    pub scan: CourseScan,
    pub demos: Vec<Demo>,
}

impl CourseContent {
    #[must_use]
    pub fn read(source: &CourseSource) -> Self {
        let mut scan = source.scan();
        let crate::DemoScan { demos, errors } = source.scan_demos();
        scan.errors.extend(errors);
        Self { scan, demos }
    }

    /// Adds an author's course, and marks its tasks and demos. They replace those of the same name.
    #[must_use]
    pub fn with(mut self, Self { mut scan, demos }: Self) -> Self {
        for mut demo in demos {
            demo.card.is_third_party = true;
            replace_or_add(&mut self.demos, demo, |demo| &demo.card.slug);
        }
        for mut track in scan.tracks {
            let known = self.scan.tracks.iter().find(|known| known.card.slug == track.card.slug);
            let known_tasks = known.map(|known| known.tasks.clone()).unwrap_or_default();
            let own_tasks = std::mem::replace(&mut track.tasks, known_tasks);
            for mut task in own_tasks {
                task.card.is_third_party = true;
                replace_or_add(&mut track.tasks, task, |task| &task.id);
            }
            track.card.tasks = track.tasks.iter().map(|task| task.card.clone()).collect();
            replace_or_add(&mut self.scan.tracks, track, |track| &track.card.slug);
        }
        // The search counts on cases and projects being last.
        self.scan
            .tracks
            .sort_by_key(|track| (!crate::is_lesson_track(&track.card.slug), track.card.slug.clone()));
        scan.syllabi.extend(self.scan.syllabi);
        scan.glossary.terms.extend(self.scan.glossary.terms);
        for path in std::mem::replace(&mut scan.paths, self.scan.paths) {
            replace_or_add(&mut scan.paths, path, |path| &path.slug);
        }
        for lecture in std::mem::replace(&mut scan.lectures, self.scan.lectures) {
            replace_or_add(&mut scan.lectures, lecture, |lecture| &lecture.slug);
        }
        Self { scan: CourseScan { tracks: self.scan.tracks, ..scan }, demos: self.demos }
    }

    /// Returns the file name and the content of each pack.
    #[must_use]
    pub fn into_packs(self) -> Vec<(String, Vec<u8>)> {
        let Self { mut scan, mut demos } = self;
        scan.tracks.iter_mut().for_each(Track::note_versions);
        let list = encode(&demos.iter().map(|demo| &demo.card).collect::<Vec<_>>());
        let roads = encode(&collect_roads(&scan, &demos));
        demos.iter_mut().for_each(|demo| demo.card.thumbnail = None);
        let search = encode(&SearchIndex::new(&scan, &demos));
        let course = Course {
            tracks: scan.tracks.iter().map(|track| track.card.clone()).collect(),
            paths: scan.paths,
            demos: demos.iter().map(|demo| demo.card.clone()).collect(),
        };
        let first_task = course.first_task();
        let mut packs = vec![
            (INDEX_NAME.to_owned(), encode(&course)),
            (SEARCH_INDEX_NAME.to_owned(), search),
            (ROADS_NAME.to_owned(), roads),
            (SYLLABI_NAME.to_owned(), encode(&scan.syllabi)),
            (LECTURES_NAME.to_owned(), encode(&scan.lectures)),
            (GLOSSARY_NAME.to_owned(), encode(&scan.glossary)),
            (TERMS_NAME.to_owned(), encode(&scan.glossary.without_texts())),
            (DEMO_INDEX_NAME.to_owned(), list),
        ];
        for mut track in scan.tracks {
            let is_in_track = |demo: &&Demo| {
                demo.cluster().is_some()
                    && !demo.card.is_puzzle()
                    && track.tasks.iter().any(|task| demo.task.as_ref() == Some(&task.id))
            };
            track.demos = demos.iter().filter(is_in_track).map(|demo| demo.card.slug.clone()).collect();
            if has_mistakes_pack(&track.card.slug) {
                let mistakes = take_test_programs(&mut track);
                packs.push((mistakes_pack_name(&track.card.slug), encode(&mistakes)));
            }
            if let Some(task) = track.tasks.iter().find(|task| Some(&task.id) == first_task.as_ref()) {
                let alone = Track { tasks: vec![task.clone()], ..track.clone() };
                packs.push((FIRST_TASK_NAME.to_owned(), encode(&TrackPack::new(alone))));
            }
            packs.push((pack_name(&track.card.slug), encode(&TrackPack::new(track))));
        }
        packs.extend(demo_packs(demos).into_iter().map(|(name, pack)| (name, encode(&pack))));
        packs
    }
}

fn demo_packs(demos: Vec<Demo>) -> BTreeMap<String, DemoPack> {
    let mut packs = BTreeMap::<_, DemoPack>::new();
    for demo in demos {
        packs.entry(demo_pack_name(&demo.card.slug)).or_default().push(demo);
    }
    packs
}

fn replace_or_add<T>(list: &mut Vec<T>, item: T, key: fn(&T) -> &String) {
    match list.iter_mut().find(|known| key(known) == key(&item)) {
        Some(known) => *known = item,
        None => list.push(item),
    }
}

/// Packs the course, and returns a report with its errors and the total size. Fails if there is no course or
/// a pack can't be written.
pub fn write_packs(root: &Path, output_folder: &Path) -> Result<String, String> {
    if !root.is_dir() {
        return Err(format!("{}: there is no such folder", root.display()));
    }
    let content = CourseContent::read(&CourseSource::folder(root));
    let mut report: Vec<String> = content.scan.errors.iter().map(ToString::to_string).collect();
    let tracks = content.scan.tracks.len();
    let demos = content.demos.len();
    let bytes: usize = content
        .into_packs()
        .iter()
        .map(|(name, pack)| write(output_folder, name, pack))
        .sum::<Result<_, _>>()?;
    report.push(format!("packed {tracks} tracks and {demos} demos, {bytes} bytes"));
    Ok(report.join("\n"))
}

/// A project's page needs neither the programs of its mistakes nor a second solution.
fn take_test_programs(track: &mut Track) -> MistakePrograms {
    let mut taken = Vec::new();
    for task in &mut track.tasks {
        let programs = task.mistakes.iter_mut().map(|mistake| std::mem::take(&mut mistake.program));
        taken.push((task.card.slug.clone(), programs.collect()));
        task.project.iter_mut().for_each(|project| project.second_solution.clear());
    }
    taken
}

fn write(output_folder: &Path, name: &str, bytes: &[u8]) -> Result<usize, String> {
    let path = output_folder.join(name);
    let result = std::fs::create_dir_all(output_folder).and_then(|()| std::fs::write(&path, bytes));
    result.map_err(|error| format!("{}: cannot be written: {error}", path.display()))?;
    Ok(bytes.len())
}
