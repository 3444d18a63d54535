//! Saves the program of an open task, without overwriting what other tabs have saved.

use super::use_storage_revision;
use crate::store::DraftVersions;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

struct Autosave {
    /// The editor's text at the last save.
    text: AttrValue,
    /// Whether the text was the current version at the last save.
    is_current: bool,
}

impl Autosave {
    fn reconcile(&mut self, program: &AttrValue, starter: &str, versions: &mut DraftVersions) {
        if *program != self.text {
            versions.edit(&self.text, program);
            *self = Self { text: program.clone(), is_current: true };
        } else if *program != starter {
            let was_cleared = versions.current.is_none();
            if was_cleared || self.is_current {
                versions.keep(program);
            }
            // A replaced text is kept only once, so that the learner can delete it in the other tab.
            self.is_current = versions.current.as_deref() == Some(program);
        }
    }
}

/// Saves `program` whenever it or the storage changes, and tells `on_saved` whether that succeeded. Returns
/// the other versions, and a callback that deletes one of them.
#[hook]
pub fn use_autosave(
    task: &Rc<Task>,
    program: &AttrValue,
    on_saved: Callback<bool>,
) -> (Vec<String>, Callback<String>) {
    let autosave = use_mut_ref(|| Autosave { text: program.clone(), is_current: true });
    let others = use_state_eq(Vec::new);
    let revision = use_storage_revision();
    let publish = {
        let (task, program, others) = (Rc::clone(task), program.clone(), others.setter());
        move || {
            let versions = DraftVersions::load(&task.id);
            others.set(versions.iter().filter(|text| program != **text).cloned().collect());
            on_saved.emit(DraftVersions::is_saved(&task.id));
        }
    };
    let delete = {
        let (task, program, publish) = (Rc::clone(task), program.clone(), publish.clone());
        Callback::from(move |text: String| {
            DraftVersions::update(&task.id, |versions| {
                versions.select(&program);
                versions.delete(&text);
            });
            publish();
        })
    };
    let task = Rc::clone(task);
    use_effect_with((program.clone(), revision), move |(program, _)| {
        DraftVersions::update(&task.id, |versions| {
            autosave.borrow_mut().reconcile(program, &task.starter, versions)
        });
        publish();
    });
    ((*others).clone(), delete)
}
