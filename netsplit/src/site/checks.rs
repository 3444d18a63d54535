//! Checks an author's files before they are published. A whole course would take minutes to prove, so that is left to `verify`.

use super::SiteOption;
use crate::playthrough::{at_once, runs_of, simulator};
use crate::{course, judging, load_errors, terminal, text_warnings};
use std::path::Path;
use std::rc::Rc;
use tracks::CourseContent;
use tracks::demo::Demo;

impl SiteOption {
    /// Prints the warnings about the texts of the author's course.
    pub(super) fn warn_of_texts(&self) -> Result<(), String> {
        text_warnings::note(&text_warnings::of_course(&self.course.open()?, self.alone, |_| true));
        Ok(())
    }

    /// Fails if the author's course has errors in its files, or Python that doesn't load.
    pub(super) fn check_course(&self) -> Result<(), String> {
        let source = self.course.open()?;
        let content = CourseContent::read(&source);
        self.warn_of_texts()?;
        let mut errors: Vec<String> = content.scan.errors.iter().map(ToString::to_string).collect();
        // A missing file would also make its program fail.
        if errors.is_empty() {
            errors = load_errors::of_course(&source, &content)?;
        }
        if !errors.is_empty() {
            return Err(format!("Your course has errors, so nothing was written:\n{}", errors.join("\n")));
        }
        let root = self.course.root.as_ref().map(|root| format!(" --root {}", root.display()));
        terminal::note(&format!(
            "Your Python loads. Run `netsplit verify{}` to test that your tasks and demos also work.",
            root.unwrap_or_default()
        ));
        Ok(())
    }
}

/// Fails if the demo's program doesn't load.
pub fn read_demo_file(path: &Path) -> Result<course::LoneDemo, String> {
    let lone = course::read_demo_file(path)?;
    text_warnings::note(&text_warnings::of_demo_file(path, &lone.text));
    load_errors::check_demo(&path.display().to_string(), &lone.demo)?;
    Ok(lone)
}

impl SiteOption {
    /// Prints the problems that `verify` finds. They stop nothing, because earlier releases have published such files.
    pub(super) fn warn_of_problems(&self, path: &Path, demo: &Demo) -> Result<(), String> {
        let source = self.course.open()?;
        let problems = judging::on_judge_thread(|| -> Result<_, String> {
            let runs = runs_of(&source, demo)?;
            Ok(at_once(proof::problems(&simulator(), &Rc::new(demo.clone()), &runs)))
        });
        for problem in problems.unwrap_or_else(|problem| vec![problem]) {
            terminal::note(&format!(
                "{} has a problem that its readers may meet. {}",
                path.display(),
                trace::capitalize(&problem)
            ));
        }
        Ok(())
    }
}
