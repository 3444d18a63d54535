//! Names the programs of a run for its reader. The reader of an embed or of a demo doesn't know the course.
//! So "starter" means nothing to them, and the name of a mistake would give the end away.

use super::label;
use super::opening::OpenedRuns;
use crate::hooks::HEADING_ID;
use crate::host::PageHost;
use crate::strings::live_run as texts;
use trace::capitalize;
use tracks::demo::Demo;
use tracks::{ProgramName, RunAddress, Task};
use yew::prelude::*;

/// The title of a task promises what its solution does, so any other program is named first.
pub fn heading(task: &Task, address: &RunAddress) -> Html {
    let title = match &address.programs[..] {
        [name @ (ProgramName::Starter | ProgramName::Mistake(_))] => {
            let plain = plain_name(name).filter(|_| PageHost::current().is_embed());
            format!("{}: {}", plain.map_or_else(|| capitalize(&label(name)), str::to_owned), task.card.title)
        }
        _ => task.card.title.clone(),
    };
    html! { <h1 id={HEADING_ID} tabindex="-1"><span>{ title }</span></h1> }
}

/// Returns one heading for each run. `file` is the demo that directs them.
pub fn headings(opened: &OpenedRuns, file: Option<&Demo>) -> Vec<String> {
    if let Some(file) = file.filter(|file| !file.cast.sides.is_empty()) {
        return file.cast.sides.clone();
    }
    let of_course = Vec::from_iter(opened.runs.iter().map(|run| capitalize(&run.source.program_name)));
    if file.is_none() && !PageHost::current().is_embed() {
        return of_course;
    }
    plain_headings(&opened.address.programs, of_course)
}

fn plain_headings(programs: &[ProgramName], of_course: Vec<String>) -> Vec<String> {
    if let [ProgramName::Mistake(one), ProgramName::Mistake(other)] = programs
        && one != other
    {
        return texts::TWO_BUGS.map(str::to_owned).into();
    }
    let heading = |(program, own)| plain_name(program).map_or(own, str::to_owned);
    programs.iter().zip(of_course).map(heading).collect()
}

/// Returns `None` if the course's own name is plain enough.
const fn plain_name(program: &ProgramName) -> Option<&'static str> {
    match program {
        ProgramName::Solution => Some(texts::CORRECT),
        ProgramName::Starter => Some(texts::UNFINISHED),
        ProgramName::Mistake(_) => Some(texts::BUGGY),
        ProgramName::Module(_) | ProgramName::Own | ProgramName::Unknown(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{ProgramName, plain_headings};

    #[test]
    fn two_sides_never_have_the_name_of_a_mistake_or_one_heading_for_two_bugs() {
        let headings = |names: [&str; 2]| {
            plain_headings(&names.map(ProgramName::parse), names.map(str::to_owned).into())
        };
        assert_eq!(
            headings(["solution", "mistake-waits-forever"]),
            ["Correct program", "Program with a bug"]
        );
        assert_eq!(headings(["own", "starter"]), ["own", "Unfinished program"]);
        assert_eq!(headings(["mistake-a", "mistake-b"]), ["Program with a bug", "Program with another bug"]);
    }
}
