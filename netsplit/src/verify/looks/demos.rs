//! Warns about the rules and the marks of a demo that never apply.

use super::{FieldWarning, LooksUse};
use proof::{LabelledPlay, MarkFate};
use tracks::demo::{Demo, DemoStep};

/// `played` are the runs of the demo's steps, buttons and slider.
#[must_use]
pub fn warnings(demo: &Demo, played: &[LabelledPlay]) -> Vec<FieldWarning> {
    let mut looks = LooksUse::new(&demo.cast.looks);
    for LabelledPlay { played: playthrough, .. } in played {
        looks.note_messages(&playthrough.run().trace.events);
        looks.note_views(&playthrough.run().views);
    }
    let mut warnings = looks.warnings("the runs of the steps and the buttons");
    for (index, step) in demo.steps.iter().enumerate() {
        warnings.extend(unused_marks(step, &format!("steps.{index}"), played, |other| other == index));
    }
    if let Some(position) = demo.slider.first() {
        warnings
            .extend(unused_marks(&position.step, "slider.step", played, |index| index >= demo.steps.len()));
    }
    warnings
}

fn unused_marks(
    step: &DemoStep,
    table: &str,
    played: &[LabelledPlay],
    is_step: impl Fn(usize) -> bool,
) -> Vec<FieldWarning> {
    let warning = |(index, mark): (usize, &String)| {
        let all = played.iter().flat_map(|play| &play.played.marks);
        let own = all.filter(|played| is_step(played.step_index) && played.mark_index == index);
        let cause = match own.map(|played| played.fate).max()? {
            MarkFate::Unfilled => "its placeholder named nothing",
            MarkFate::NotInSentence => "the step's sentences didn't have it",
            MarkFate::NotDrawn => "no process, colour or label had that name at the step's start or end",
            MarkFate::Shown => return None,
        };
        Some(FieldWarning {
            field: format!("{table}.marks.{index}"),
            message: format!("the mark {mark:?} marked nothing, because {cause}"),
            fix: "name something that is both drawn and in the sentence".to_owned(),
        })
    };
    step.marks.iter().flatten().enumerate().filter_map(warning).collect()
}
