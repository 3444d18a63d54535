//! Saves the changes of one open editor. This is the one place that decides whether a replaced text is kept.

use super::{Draft, DraftVersions};

pub struct OpenProgram {
    task: String,
    starter: String,
    /// The editor's text at the last save.
    text: String,
    /// The text was written in this editor, or came with the address. Otherwise the tab only looks, and never writes.
    is_own: bool,
    /// The text that the last change has put aside.
    replaced: Option<String>,
}

impl OpenProgram {
    pub fn new(task: &str, starter: &str, text: &str) -> Self {
        let is_own = text != starter && Draft::load(task).is_none();
        Self {
            task: task.to_owned(),
            starter: starter.to_owned(),
            text: text.to_owned(),
            is_own,
            replaced: None,
        }
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn replaced(&self) -> Option<&str> {
        self.replaced.as_deref()
    }

    /// Saves the editor's new text. A replacement is a change that isn't made by typing, such as a reset or a large paste.
    pub fn change(&mut self, text: &str, is_replacement: bool) {
        assert_ne!(text, self.text, "only a change is saved");
        let before = std::mem::replace(&mut self.text, text.to_owned());
        self.is_own = true;
        self.replaced = None;
        if !is_replacement {
            DraftVersions::edit(&self.task, &before, text);
        } else if before == self.starter || text.starts_with(before.trim_end()) {
            DraftVersions::switch(&self.task, text, Some(&before));
        } else {
            DraftVersions::switch(&self.task, text, None);
            DraftVersions::put_aside(&self.task, &before);
            self.replaced = Some(before);
        }
    }

    /// Stores this editor's own text if the task has none, for example after the browser's data was cleared.
    pub fn save_if_missing(&self) {
        if self.is_own && self.text != self.starter && Draft::load(&self.task).is_none() {
            DraftVersions::switch(&self.task, &self.text, None);
        }
    }
}
