//! The text of a demo while it is edited, and the last version of it that could run.

use crate::hooks::{FetchState, Fetched, ProgramSlot, use_new_session};
use crate::pages::demo::loading;
use crate::pages::task_run::{RunSessions, run_failure, use_opened_runs, use_run_sessions};
use crate::session::{SessionOptions, StepPhase};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use trace::Value;
use tracks::demo::{Demo, DemoError, DemoKind, DemoText};
use yew::prelude::*;

/// The preview follows an edit after this pause.
const PAUSE_MS: u32 = 700;
/// A saved draft ends with this comment while the author is typing a new sentence. The rest of its line is a JSON string.
const SENTENCE_COMMENT: &str = "\n# The next sentence: ";

#[derive(Clone, PartialEq, Default)]
pub struct DemoDraft {
    pub parts: DemoText,
    pub file: AttrValue,
    /// The sentence that isn't a step yet. It is saved with the draft, but is no part of the file.
    pub sentence: String,
    pub error: Option<DemoError>,
    /// The file that was read last.
    applied: AttrValue,
    pub demo: Option<Rc<Demo>>,
    /// The preview opens at this step, or at its result.
    opens_at: (usize, bool),
}

#[derive(Clone)]
pub enum DraftEdit {
    Settings(String),
    Program(String),
    Sentence(String),
    /// Replaces the whole draft with another saved version.
    File(String),
    /// Reads the file, and opens the preview at the step with this index.
    Apply(usize),
    /// Like `Apply`, but opens at the result of that step.
    ApplyAtResult(usize),
}

impl DemoDraft {
    pub fn is_current(&self) -> bool {
        self.applied == self.file
    }

    /// Returns the text that [`DraftEdit::File`] turns into this draft again.
    pub fn saved_text(&self) -> AttrValue {
        if self.sentence.is_empty() {
            return self.file.clone();
        }
        format!("{}{SENTENCE_COMMENT}{}", self.file, Value::text(&self.sentence).to_json()).into()
    }

    pub fn edit(mut self, edit: DraftEdit) -> Self {
        let before = self.parts.clone();
        let shows_result = matches!(edit, DraftEdit::ApplyAtResult(_));
        match edit {
            DraftEdit::Settings(text) => self.parts.settings = text,
            DraftEdit::Program(text) => self.parts.program = text,
            DraftEdit::Sentence(text) => self.sentence = text,
            DraftEdit::File(text) => {
                let parted = text.rsplit_once(SENTENCE_COMMENT);
                let parted = parted.and_then(|(file, json)| Some((file, serde_json::from_str(json).ok()?)));
                let (file, sentence) = parted.unwrap_or((&text, String::new()));
                return Self { parts: DemoText::split(file), file: file.to_owned().into(), sentence, ..self };
            }
            DraftEdit::Apply(step) | DraftEdit::ApplyAtResult(step) => {
                self.applied = self.file.clone();
                match Demo::from_split_text(&self.file) {
                    Ok(demo) => {
                        (self.demo, self.error, self.opens_at) =
                            (Some(Rc::new(demo)), None, (step, shows_result))
                    }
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

/// The run beside the editors.
pub struct DraftPreview {
    pub sessions: Option<RunSessions>,
    /// Says why the run of a task isn't there yet, or can't start.
    pub notice: Html,
}

/// Opens the demo at a step, or at its result.
#[hook]
pub fn use_preview(demo: Option<Rc<Demo>>, step: usize, shows_result: bool) -> DraftPreview {
    let options = SessionOptions { step, shows_result, ..SessionOptions::default() };
    let of_cluster =
        use_new_session(demo.clone().filter(|demo| demo.card.kind == DemoKind::Cluster), options.clone());
    let address = demo.as_ref().and_then(|demo| demo.run().cloned());
    let Fetched { state: runs, retry } = use_opened_runs(address.clone(), demo.clone());
    let of_run = use_run_sessions(runs.ready(), demo, options);
    let notice = match runs {
        FetchState::Loading => loading(),
        FetchState::Failed(_) | FetchState::NotFound if address.is_some() => run_failure(&runs, &retry),
        _ => Html::default(),
    };
    DraftPreview { sessions: of_cluster.map(|first| RunSessions { first, beside: None }).or(of_run), notice }
}

pub struct PreviewedDraft {
    pub draft: UseReducerHandle<DemoDraft>,
    pub preview: DraftPreview,
}

/// The preview stays at the step that the author is working on.
#[hook]
pub fn use_demo_draft(slot: &ProgramSlot) -> PreviewedDraft {
    let draft =
        use_reducer(|| DemoDraft::default().edit(DraftEdit::File(slot.text())).edit(DraftEdit::Apply(0)));
    let preview = use_preview(draft.demo.clone(), draft.opens_at.0, draft.opens_at.1);
    let current = draft.clone();
    let shown = preview.sessions.as_ref().map(|sessions| Rc::clone(&sessions.first));
    use_effect_with((draft.file.clone(), draft.is_current()), move |(_, is_current)| {
        let apply = move || {
            let running =
                shown.filter(|session| session.state().is_settled() && session.state().run.end.is_none());
            let card = running.map(|session| session.state().step_card());
            let (step, shows_result) = card
                .map_or(current.opens_at, |card| (card.index, matches!(card.phase, StepPhase::Reached(_))));
            current.dispatch(if shows_result {
                DraftEdit::ApplyAtResult(step)
            } else {
                DraftEdit::Apply(step)
            });
        };
        let timer = (!is_current).then(|| Timeout::new(PAUSE_MS, apply));
        move || drop(timer)
    });
    PreviewedDraft { draft, preview }
}
