//! Tests that the course's own programs depend on no difference from CPython. This also shows that the notes are rare.

use crate::COURSE;
use python::NodeProgram;

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn no_program_of_the_course_gets_a_note_on_a_difference() {
    let mut notes = Vec::new();
    let mut program_count = 0;
    for task in COURSE.tracks.iter().flat_map(|track| &track.tasks) {
        let spec = task.spec();
        // A fault schedule isn't a node's program.
        if spec.submission == worker_api::Submission::FaultSchedule {
            continue;
        }
        for source in [&task.starter, &task.solution] {
            let program = NodeProgram::new(&spec.given, &[], source).expect(&task.id);
            program_count += 1;
            notes.extend(
                program
                    .code()
                    .differences()
                    .map(|note| format!("{}: {} {:?}", task.id, note.message, note.frames)),
            );
        }
    }
    assert!(program_count > 700 && notes.is_empty(), "{}", notes.join("\n"));
}
