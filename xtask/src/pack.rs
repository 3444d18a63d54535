//! Writes what the page fetches: a pack for the course and one for each track.
//!
//! What can be read is packed even when other files are not as they should be, so that an author sees
//! a half-written course on the page; `verify` is who refuses.

use crate::files;
use std::path::Path;
use tracks::{Course, INDEX_NAME, Track, encode, pack_name};

/// Packs the course, tells what was left out and how large the packs are.
///
/// # Errors
/// When there is no course, or the folder cannot be written.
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

/// A track without what the page has no use for: of wrong programs it shows the sentence, and never the program.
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
