//! The form that saves a hand-in. It says for each task whether the very program in the file has passed the task
//! as it is now.

use crate::components::form::{FormValues, labelled};
use crate::components::{Notice, NoticeLevel, VersionList, file_stem, save_bytes};
use crate::fetch::Freshness;
use crate::hooks::announce_choice;
use crate::state::{CourseProgress, CourseTask, ProgramVersions, Standing};
use crate::store::{self, Backup, Draft, DraftVersions, ProgramOutcome, Verdicts};
use crate::strings::classroom::assignment as texts;
use links::Assignment;
use std::rc::Rc;
use yew::prelude::*;

const NAME_KEY: &str = "student";

/// A sentence about the program in the file.
enum Remark {
    Plain(&'static str),
    /// The student may expect more of the program.
    Warning(&'static str),
}

#[derive(PartialEq)]
pub struct HandInTask {
    /// The task, with only those marks that the current program has earned in its present version.
    pub task: CourseTask,
    /// Their passes are limited in the same way.
    versions: Rc<ProgramVersions>,
    /// The reason why an earlier pass doesn't count.
    doubt: Option<&'static str>,
}

/// `versions` and `task` still have all their marks.
fn doubt(task: &CourseTask, versions: &ProgramVersions, verdicts: &Verdicts) -> Option<&'static str> {
    let stage = task.stages.len();
    let program = &versions.current;
    if verdicts.has(&task.card, stage, program, ProgramOutcome::Failed) {
        Some(texts::FAILED)
    } else if verdicts.has(&task.card, stage, program, ProgramOutcome::PassedWithOptions) {
        Some(texts::OTHER_OPTIONS)
    } else if !versions.has_passed(stage) {
        (task.progress.is_solved() && versions.other_that_passed(stage).is_none()).then_some(texts::UNKNOWN)
    } else if verdicts.has_outdated(&task.card, stage, program) {
        Some(texts::TASK_CHANGED)
    } else {
        Some(texts::OTHER_RELEASE)
    }
}

struct ProgramOffer {
    button_label: &'static str,
    program: String,
}

impl HandInTask {
    pub fn load_all(
        progress: &CourseProgress,
        assignment: &Assignment,
        freshness: Freshness,
    ) -> Rc<Vec<Self>> {
        let tasks = progress.find_all(&assignment.tasks);
        Rc::new(tasks.into_iter().map(|task| Self::load(task, freshness)).collect())
    }

    fn load(mut task: CourseTask, freshness: Freshness) -> Self {
        let id = tracks::split_stage(&task.id).task;
        let mut versions = ProgramVersions::load(id, &Draft::load(id).unwrap_or_default().text);
        let mut verdicts = Verdicts::load(id).of_this_simulator();
        let mut doubt = doubt(&task, &versions, &verdicts);
        // An outdated page doesn't know the present version of any task.
        if freshness == Freshness::Outdated {
            verdicts = Verdicts::default();
            doubt = task.progress.is_solved().then_some(texts::OUTDATED);
        }
        versions.passes.limit_to(&verdicts, &task.card);
        for (stage, standing) in (1..).zip(&mut task.stages) {
            *standing = versions.own_standing(stage, *standing);
        }
        if task.stages.last() == Some(&Standing::NotPassed) {
            task.progress.seeds = 0;
        }
        Self { task, versions: Rc::new(versions), doubt }
    }

    const fn stage(&self) -> usize {
        self.task.stages.len()
    }

    fn has_hunt(&self) -> bool {
        let card = &self.task.card;
        let mut hunts = card.project.iter().flat_map(|project| &project.hunts);
        if card.project.is_some() { hunts.any(|(_, stage)| *stage <= self.stage()) } else { card.has_hunt }
    }

    fn remark(&self, demands_hunt: bool) -> Remark {
        let Self { task, versions, doubt } = self;
        if versions.has_passed(self.stage()) {
            let has_survived = versions.has_survived(self.stage());
            match task.standing() {
                _ if demands_hunt && self.has_hunt() && !has_survived => Remark::Warning(texts::NOT_SURVIVED),
                Standing::OpenBug => Remark::Warning(texts::OPEN_BUG),
                _ if has_survived => Remark::Plain(texts::SURVIVED),
                _ => Remark::Plain(texts::PASSED),
            }
        } else if let Some(doubt) = doubt {
            Remark::Warning(doubt)
        } else if versions.other_that_passed(self.stage()).is_some() {
            Remark::Warning(texts::CHANGED)
        } else if versions.current.is_empty() {
            Remark::Plain(texts::NO_PROGRAM)
        } else {
            Remark::Plain(texts::NOT_PASSED)
        }
    }

    /// Returns a better program than the current one.
    fn offer(&self, demands_hunt: bool) -> Option<ProgramOffer> {
        if demands_hunt && let Some(program) = self.versions.other_that_survived(self.stage()) {
            return Some(ProgramOffer { button_label: texts::USE_SURVIVED, program: program.to_owned() });
        }
        let program = self.versions.other_that_passed(self.stage())?;
        Some(ProgramOffer { button_label: texts::USE_PASSED, program: program.to_owned() })
    }

    fn row(&self, demands_hunt: bool) -> Html {
        let Self { task, versions, .. } = self;
        let (sentence, is_warning) = match self.remark(demands_hunt) {
            Remark::Plain(sentence) => (sentence, false),
            Remark::Warning(sentence) => (sentence, true),
        };
        let has_others = !versions.others.is_empty();
        let id = versions.task.clone();
        let on_use = Callback::from(move |text: String| {
            DraftVersions::select(&id, &text);
            announce_choice();
        });
        html! {
            <li key={&*task.id} class={classes!((has_others || is_warning).then_some("notice"), is_warning.then_some("is-warning"))}
                data-test="hand-in-task">
                <p aria-live="polite"><strong role="none">{ &task.card.title }{ ":" }</strong>{ " " }{ sentence }</p>
                if has_others {
                    <p>{ texts::versions(versions.others.len() + 1) }</p>
                    <div class="saving-buttons">
                        if let Some(ProgramOffer { button_label, program }) = self.offer(demands_hunt) {
                            <button type="button" class="button is-small" onclick={on_use.reform(move |_| program.clone())}>{ button_label }</button>
                        }
                        <VersionList label={texts::CHOOSE} {versions} shows_current=true on_use={&on_use} />
                    </div>
                }
            </li>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct HandInFormProps {
    pub assignment: Rc<Assignment>,
    pub entries: Rc<Vec<HandInTask>>,
}

#[component]
pub fn HandInForm(HandInFormProps { assignment, entries }: &HandInFormProps) -> Html {
    let form = use_node_ref();
    let status = use_state(String::new);
    // After a change, the saved file no longer has the programs of the list.
    use_effect_with((Rc::clone(entries), status.setter()), |(_, status)| status.set(String::new()));
    let has_module =
        assignment.tasks.iter().any(|id| store::module::chosen(tracks::split_stage(id).task).is_some());
    let dependencies = (form.clone(), Rc::clone(assignment), status.setter());
    let onsubmit = use_callback(dependencies, |event: SubmitEvent, (form, assignment, status)| {
        event.prevent_default();
        let Some(name) = FormValues::read(form).and_then(|values| values.text(texts::NAME)) else { return };
        store::write_text(NAME_KEY, &name);
        let file = file_stem(&format!("{name} {}", assignment.title)) + ".json";
        if let Err(message) = save_bytes(&file, Backup::hand_in(name, &assignment.tasks).as_bytes()) {
            return status.set(message);
        }
        let written =
            assignment.tasks.iter().filter(|id| Draft::load(tracks::split_stage(id).task).is_some());
        status.set(texts::saved(&file, written.count(), assignment.tasks.len()));
    });
    let name = html! {
        <input class="field" name={texts::NAME} required=true pattern=".*\\S.*" autocomplete="name" dir="auto"
            maxlength={grading::NAME_CHARS_MAX.to_string()} ~defaultValue={store::read_text(NAME_KEY).unwrap_or_default()} />
    };
    html! {
        <form ref={form} class="card" {onsubmit} data-test="hand-in">
            <h2>{ texts::HAND_IN }</h2>
            <p>{ texts::HOW }</p>
            <ul class="hand-in-list">{ for entries.iter().map(|entry| entry.row(assignment.demands_hunt)) }</ul>
            if has_module { <Notice level={NoticeLevel::Warning} title={texts::NO_MODULE} /> }
            <div class="field-row">{ labelled(texts::NAME, name) }<button class="button is-primary">{ texts::SAVE }</button></div>
            <p role="status">{ &*status }</p>
        </form>
    }
}
