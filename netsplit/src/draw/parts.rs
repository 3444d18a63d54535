//! Draws the traps of a guided task: where each one pauses for its question, and what the run then shows.

use super::NamedDrawing;
use crate::drawn_run::{draw_program, failure, judge_program};
use judge::PictureOptions;
use picture::{DrawingOptions, draw_picture};
use trace::EventId;
use tracks::{LessonPart, Task};

/// With `has_frames`, every change after a pause is drawn, and not only the failure.
pub(super) fn draw(task: &Task, has_frames: bool) -> Result<Vec<NamedDrawing>, String> {
    let lesson = task.guided_lesson().ok_or("its lesson has no parts")?;
    let parts = (1..).zip(&lesson.parts).map(|(number, part)| draw_trap(task, part, number, has_frames));
    Ok(parts.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect())
}

fn draw_trap(
    task: &Task,
    part: &LessonPart,
    number: usize,
    has_frames: bool,
) -> Result<Vec<NamedDrawing>, String> {
    let Some(trap) = &part.trap else { return Ok(Vec::new()) };
    let program =
        task.trap_program(part).ok_or_else(|| format!("the trap of part {number} is not in mistakes/"))?;
    let report = judge_program(&program, &trap.scenario, trap.seed)?;
    let pause = trap.pause_event(&report);
    let end = trap.answer_event(&report);
    let message = failure(&report).map_or("No check fails.", |failure| failure.message);
    let spec = task.picture_spec(None);
    let options = PictureOptions { spec: spec.as_ref(), exact: &[pause, end], ..PictureOptions::default() };
    let run = draw_program(&program, &report, options, None)?;
    let draw = |event: EventId, name: &str, text: &str| {
        let heading = format!(
            "{}, part {number}, {} in {}, at {}: {text}",
            task.id,
            trap.program,
            trap.scenario,
            run.time_of(event)
        );
        let drawing = draw_picture(&run.data_after(event), &DrawingOptions::default());
        NamedDrawing { name: format!("{}-part-{number}-{name}", task.card.slug), heading, drawing }
    };
    let question = part.question.as_ref().map_or("The run pauses.", |question| &question.text);
    let mut drawings = vec![draw(pause, "pause", question)];
    let between = run.changes.iter().filter(|event| has_frames && pause < **event && **event < end);
    drawings.extend(between.map(|event| draw(*event, "frame", "")));
    drawings.push(draw(end, "failure", message));
    Ok(drawings)
}
