//! Writes the files that the page fetches: one pack for the course index and one per track.
//!
//! Errors in the course don't stop packing, so an author can preview incomplete work. Only `verify` rejects
//! it.

use crate::files;
use std::path::Path;
use tracks::{Course, INDEX_NAME, Track, encode, pack_name};

/// Packs the course and prints its errors and the total size. Fails if there is no course or a pack can't be
/// written.
pub fn command(root: &Path, output_folder: &Path) -> Result<bool, String> {
    let scan = files::scan_course(root)?;
    for error in &scan.errors {
        eprintln!("{error}");
    }
    let course = Course { tracks: scan.tracks.iter().map(|track| track.card.clone()).collect() };
    let mut bytes = write(output_folder, INDEX_NAME, &encode(&course))?;
    for track in scan.tracks {
        let name = pack_name(&track.card.slug);
        bytes += write(output_folder, &name, &encode(&without_mistake_programs(track)))?;
    }
    println!("packed {} tracks, {bytes} bytes", course.tracks.len());
    Ok(true)
}

/// The page shows a mistake's explanation but never its program, so packs omit the program.
fn without_mistake_programs(mut track: Track) -> Track {
    for mistake in track.tasks.iter_mut().flat_map(|task| &mut task.mistakes) {
        mistake.program.clear();
    }
    track
}

fn write(output_folder: &Path, name: &str, bytes: &[u8]) -> Result<usize, String> {
    files::write(&output_folder.join(name), bytes)?;
    Ok(bytes.len())
}
