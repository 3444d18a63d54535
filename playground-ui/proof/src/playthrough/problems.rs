//! Puts into words what has gone wrong in a playthrough.

use super::Playthrough;
use trace::{Diagnostic, Severity};
use tracks::demo::{DemoButton, DemoCaption, FilledText};
use worker_api::live::{LiveAction, PlacedAction};

impl Playthrough {
    pub(super) fn report_errors(&mut self) {
        let demo = &self.demo;
        // A task's starter and its mistakes may raise errors, and its solution is verified with the task.
        let is_own = |diagnostic: &&Diagnostic| diagnostic.severity != Severity::Note && demo.run().is_none();
        let errors = self.run.diagnostics.iter().filter(is_own).map(|error| match error.line() {
            Some(line) => format!("{}: {}", demo.line_name(line + demo.starter_offset), error.message),
            None => error.message.clone(),
        });
        self.problems.extend(errors.chain(self.run.end.clone()));
        let impossible = self.run.skipped().map(|PlacedAction { place, action }| match action {
            LiveAction::Drop(message) | LiveAction::Delay { message, .. } => {
                let [from, to] = [message.from, message.to].map(|end| self.run.trace.process_name(end));
                format!("the action at {} is impossible, because its message from {from} to {to} isn't on its way", place.at)
            }
            other => format!("{other:?} is impossible"),
        });
        self.problems.extend(impossible);
    }

    /// Fills in a text, and reports its placeholders that name nothing.
    pub(super) fn checked_text(&mut self, template: &str) -> String {
        let FilledText { text, unfilled } = self.guide.filled(&self.run, self.place, template);
        self.report_unfilled(template, &unfilled);
        text
    }

    /// The step must have just reached its goal.
    pub(super) fn check_result(&mut self, index: usize) {
        let filled = self.guide.filled_result(&self.run, index, self.place).expect("the step has started");
        let template = self.demo.all_steps().nth(index).expect("the step has started").result.clone();
        self.report_unfilled(&template, &filled.unfilled);
    }

    fn report_unfilled(&mut self, template: &str, paths: &[String]) {
        self.problems.extend(paths.iter().map(|path| {
            format!(
                "a placeholder names nothing: {{{path}}} in \"{template}\". To show it as text, write \\{{{path}}}, \
                 or \\\\{{{path}}} between double quotes"
            )
        }));
    }

    pub(super) fn report_unused(&mut self) {
        if !self.is_original {
            return;
        }
        for DemoCaption { title, .. } in &self.unseen_captions {
            self.problems.push(format!("the caption {title:?} never appears with all placeholders filled"));
        }
        for DemoButton { label, .. } in &self.unusable_buttons {
            self.problems.push(format!("the button {label:?} is never enabled"));
        }
    }
}
