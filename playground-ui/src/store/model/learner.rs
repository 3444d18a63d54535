//! A learner who works at random in one tab of the model, and what the page has promised them.

use super::browser::ModelTab;
use crate::store::{
    Backup, Draft, DraftVersions, HuntRecord, LessonPlace, OpenProgram, PartAnswer, PassedProgram, Passes,
    TaskProgress, entries, save_waiting,
};
use std::collections::BTreeSet;

pub const TASK: &str = "01-messages/echo";
pub const STARTER: &str = "starter;";

/// Work that the page has reported as saved.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConfirmedWork {
    /// An editor's text, which an edit may replace.
    Text(String),
    /// A text that was put aside, which must stay as it is.
    Version(String),
    Answer(usize),
    /// The tick of this stage.
    Tick(String),
    Pass,
    Find(u64),
}

/// The learner's actions that allow a text to go. They count from their start.
#[derive(Default)]
pub struct GivenUpTexts {
    /// Each edited text, and what it became.
    pub edited: Vec<(String, String)>,
    /// The versions that the learner has taken back into an editor.
    pub used: BTreeSet<String>,
    pub deleted: BTreeSet<String>,
}

pub struct ModelLearner<'a> {
    tab: &'a ModelTab,
    program: OpenProgram,
    place: LessonPlace,
    /// The number of actions so far, which makes each new text and answer unique.
    actions: usize,
    unconfirmed: Vec<ConfirmedWork>,
    pub saved: Vec<ConfirmedWork>,
    pub given_up: GivenUpTexts,
}

fn open_program() -> OpenProgram {
    OpenProgram::new(TASK, STARTER, &Draft::load(TASK).map_or_else(|| STARTER.to_owned(), |draft| draft.text))
}

impl<'a> ModelLearner<'a> {
    pub fn new(tab: &'a ModelTab) -> Self {
        Self {
            tab,
            program: open_program(),
            place: LessonPlace::load(TASK),
            actions: 0,
            unconfirmed: Vec::new(),
            saved: Vec::new(),
            given_up: GivenUpTexts::default(),
        }
    }

    /// Does what a page does when another tab has written, or when it gets the focus.
    pub fn look(&mut self) {
        save_waiting();
        self.program.save_if_missing();
        DraftVersions::load(TASK);
        TaskProgress::load(TASK);
        Passes::load(TASK);
    }

    pub fn act(&mut self) {
        self.actions += 1;
        let unique = self.tab.index * 100 + self.actions;
        let text = format!("text {unique};");
        // All tabs begin with a Run, so that their ticks collide often.
        match if self.actions == 1 { 9 } else { self.tab.choose(12) } {
            0..=2 => self.type_text(&text),
            3 => self.replace(STARTER),
            4 => self.replace(&text),
            5 => self.use_version(),
            6 => self.delete_version(),
            7 => self.load_backup(text),
            8 => self.answer(unique),
            9 => self.run(unique as u64),
            10 => self.program = open_program(),
            _ => self.look(),
        }
        if !self.tab.is_closed() && entries::unsaved_tasks(|_| true).is_empty() {
            self.saved.append(&mut self.unconfirmed);
        }
    }

    fn type_text(&mut self, text: &str) {
        self.given_up.edited.push((self.program.text().to_owned(), text.to_owned()));
        self.program.change(text, false);
        self.unconfirmed.push(ConfirmedWork::Text(text.to_owned()));
    }

    fn replace(&mut self, text: &str) {
        let before = self.program.text().to_owned();
        if before != text {
            self.program.change(text, true);
            self.unconfirmed.extend([ConfirmedWork::Version(before), ConfirmedWork::Text(text.to_owned())]);
        }
    }

    fn other_version(&self) -> Option<String> {
        let mut others = DraftVersions::load(TASK).others;
        others.retain(|text| text != self.program.text());
        (!others.is_empty()).then(|| others.swap_remove(self.tab.choose(others.len())))
    }

    fn use_version(&mut self) {
        if let Some(text) = self.other_version() {
            self.given_up.used.insert(text.clone());
            self.replace(&text);
        }
    }

    fn delete_version(&mut self) {
        if let Some(text) = self.other_version() {
            DraftVersions::delete(TASK, &text);
            self.given_up.deleted.insert(text);
        }
    }

    fn load_backup(&mut self, text: String) {
        let tasks = serde_json::json!({ TASK: { "program": { "current": text } } });
        let file = serde_json::json!({ "format": "netsplit-backup", "version": 1, "tasks": tasks });
        Backup::parse(&file.to_string()).unwrap().import();
        self.unconfirmed.push(ConfirmedWork::Text(text));
    }

    fn answer(&mut self, part: usize) {
        let before = self.place.clone();
        self.place.answers.insert(part, PartAnswer::Chosen(1));
        self.place.save(TASK, &before);
        self.unconfirmed.push(ConfirmedWork::Answer(part));
    }

    fn run(&mut self, seed: u64) {
        let stage = tracks::stage_id(TASK, self.actions);
        if self.tab.choose(2) == 0 {
            return TaskProgress::default().with_run(0).save(&stage);
        }
        TaskProgress::default().with_run(3).save(&stage);
        let program = self.program.text().to_owned();
        Passes::record(TASK, PassedProgram { program, passed: 1, ..PassedProgram::default() });
        HuntRecord::load(TASK).with_find(("hunt".to_owned(), seed)).save(TASK);
        self.unconfirmed.extend([ConfirmedWork::Tick(stage), ConfirmedWork::Pass, ConfirmedWork::Find(seed)]);
    }
}
