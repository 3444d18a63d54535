//! The text of a demo while it is edited, and the last version of it that could run.

use crate::hooks::{ProgramSlot, use_new_session};
use crate::session::{LiveSession, SessionOptions};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use tracks::demo::{Demo, DemoError, DemoText};
use yew::prelude::*;

/// The preview follows an edit after this pause.
const PAUSE_MS: u32 = 700;

#[derive(Clone, PartialEq, Default)]
pub struct DemoDraft {
    pub parts: DemoText,
    pub file: AttrValue,
    pub error: Option<DemoError>,
    /// The file that was read last.
    applied: AttrValue,
    demo: Option<Rc<Demo>>,
    step: usize,
}

pub enum DraftEdit {
    Settings(String),
    Program(String),
    /// Replaces the whole file with another saved version.
    File(String),
    /// Reads the file, and opens the preview at the step with this index.
    Apply(usize),
}

impl DemoDraft {
    pub fn is_current(&self) -> bool {
        self.applied == self.file
    }

    fn edit(mut self, edit: DraftEdit) -> Self {
        let before = self.parts.clone();
        match edit {
            DraftEdit::Settings(text) => self.parts.settings = text,
            DraftEdit::Program(text) => self.parts.program = text,
            DraftEdit::File(text) => {
                return Self { parts: DemoText::split(&text), file: text.into(), ..self };
            }
            DraftEdit::Apply(step) => {
                self.applied = self.file.clone();
                match Demo::from_text(&self.file) {
                    Ok(demo) => (self.demo, self.error, self.step) = (Some(Rc::new(demo)), None, step),
                    Err(error) => self.error = Some(error),
                }
            }
        }
        if self.parts != before {
            self.file = self.parts.join().into();
        }
        self
    }
}

impl Reducible for DemoDraft {
    type Action = DraftEdit;

    fn reduce(self: Rc<Self>, edit: DraftEdit) -> Rc<Self> {
        Rc::new(Rc::unwrap_or_clone(self).edit(edit))
    }
}

/// The preview stays at the step that the author is working on.
#[hook]
pub fn use_demo_draft(slot: &ProgramSlot) -> (UseReducerHandle<DemoDraft>, Option<Rc<LiveSession>>) {
    let draft =
        use_reducer(|| DemoDraft::default().edit(DraftEdit::File(slot.text())).edit(DraftEdit::Apply(0)));
    let session =
        use_new_session(draft.demo.clone(), SessionOptions { step: draft.step, ..SessionOptions::default() });
    let (current, shown) = (draft.clone(), session.clone());
    use_effect_with((draft.file.clone(), draft.is_current()), move |(_, is_current)| {
        let apply = move || {
            let running =
                shown.filter(|session| session.state().is_settled() && session.state().run.end.is_none());
            let step = running.map_or(current.step, |session| session.state().step_card().index);
            current.dispatch(DraftEdit::Apply(step));
        };
        let timer = (!is_current).then(|| Timeout::new(PAUSE_MS, apply));
        move || drop(timer)
    });
    (draft, session)
}
