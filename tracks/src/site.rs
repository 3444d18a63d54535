//! Writes the files that the page fetches: one pack per track and per demo, an index of each kind, and the
//! search index.
//!
//! Errors in the course don't stop packing, so an author can preview incomplete work. Only `verify` rejects
//! it.

use crate::demo::{DEMO_INDEX_NAME, Demo, demo_pack_name};
use crate::search::{SEARCH_INDEX_NAME, SearchIndex};
use crate::{Course, INDEX_NAME, Track, TrackPack, encode, pack_name, scan_course, scan_demos};
use std::path::Path;

/// Packs the course, and returns a report with its errors and the total size. Fails if there is no course or
/// a pack can't be written.
pub fn write_packs(root: &Path, output_folder: &Path) -> Result<String, String> {
    if !root.is_dir() {
        return Err(format!("{}: there is no such folder", root.display()));
    }
    let scan = scan_course(root);
    let (mut demos, demo_errors) = scan_demos(root);
    let list = encode(&demos.iter().map(|demo| &demo.card).collect::<Vec<_>>());
    demos.iter_mut().for_each(|demo| demo.card.thumbnail = None);
    let course = Course {
        tracks: scan.tracks.iter().map(|track| track.card.clone()).collect(),
        path: scan.path,
        demos: demos.iter().map(|demo| demo.card.clone()).collect(),
    };
    let mut bytes = write(output_folder, INDEX_NAME, &encode(&course))?;
    bytes += write(output_folder, SEARCH_INDEX_NAME, &encode(&SearchIndex::new(&scan.tracks)))?;
    for mut track in scan.tracks {
        let is_in_track = |demo: &&Demo| track.tasks.iter().any(|task| demo.task.as_ref() == Some(&task.id));
        track.demos = demos.iter().filter(is_in_track).map(|demo| demo.card.slug.clone()).collect();
        let name = pack_name(&track.card.slug);
        bytes += write(output_folder, &name, &encode(&TrackPack::new(without_test_programs(track))))?;
    }
    bytes += write(output_folder, DEMO_INDEX_NAME, &list)?;
    for demo in &demos {
        bytes += write(output_folder, &demo_pack_name(&demo.card.slug), &encode(demo))?;
    }
    let mut report: Vec<String> = scan.errors.iter().chain(&demo_errors).map(ToString::to_string).collect();
    report.push(format!("packed {} tracks and {} demos, {bytes} bytes", course.tracks.len(), demos.len()));
    Ok(report.join("\n"))
}

/// The page shows a mistake's explanation but never its program, and never a second solution.
fn without_test_programs(mut track: Track) -> Track {
    for task in &mut track.tasks {
        task.mistakes.iter_mut().for_each(|mistake| mistake.program.clear());
        task.project.iter_mut().for_each(|project| project.second_solution.clear());
    }
    track
}

fn write(output_folder: &Path, name: &str, bytes: &[u8]) -> Result<usize, String> {
    let path = output_folder.join(name);
    let result = std::fs::create_dir_all(output_folder).and_then(|()| std::fs::write(&path, bytes));
    result.map_err(|error| format!("{}: cannot be written: {error}", path.display()))?;
    Ok(bytes.len())
}
