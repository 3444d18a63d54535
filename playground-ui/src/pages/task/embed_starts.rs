//! The places at which a task's embed can open: the task itself, and the live run of each of its programs.

use crate::address::{Address, Parameter, ParameterRole};
use crate::components::EmbedStart;
use crate::pages::task_run::label;
use crate::store::assignment;
use crate::strings::embed as texts;
use tracks::{ProgramName, Task};

/// `settings` has the stage and the seed of the page, each as `&name=value`.
pub fn embed_starts(task: &Task, settings: &Address) -> Vec<EmbedStart> {
    let mut starts = vec![EmbedStart { label: texts::AT_TASK.to_owned(), address: settings.clone() }];
    for name in task.program_names() {
        let is_mistake = matches!(name, ProgramName::Mistake(_));
        if (is_mistake || name == ProgramName::Solution) && !assignment::offers_solution(&task.id) {
            continue;
        }
        // A mistake might not fail in another stage or with another seed.
        let run = Address::parse(&task.id).with(Parameter::Program, &name.to_string());
        starts.push(EmbedStart {
            label: texts::live_run(&label(&name)),
            address: if is_mistake { run } else { run.with_all(settings, &[ParameterRole::Content]) },
        });
    }
    starts
}
