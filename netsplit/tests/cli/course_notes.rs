//! Tests that the course's own programs depend on no difference from CPython. This also shows that the notes are rare.

use python::NodeProgram;
use std::path::Path;

#[test]
fn no_program_of_the_course_gets_a_note_on_a_difference() {
    let course = tracks::scan_course(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../tracks"));
    let mut notes = Vec::new();
    let mut program_count = 0;
    for task in course.tracks.iter().flat_map(|track| &track.tasks) {
        let given = task.spec().given;

        for source in [&task.starter, &task.solution] {
            // A fault schedule doesn't load as a node's program.
            let Ok(program) = NodeProgram::new(&given, &[], source) else { continue };
            program_count += 1;
            notes.extend(
                program.differences().map(|note| format!("{}: {} {:?}", task.id, note.message, note.frames)),
            );
        }
    }
    assert!(program_count > 0 && notes.is_empty(), "{}", notes.join("\n"));
}
