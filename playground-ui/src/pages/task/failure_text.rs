//! "Copy as text": the contract, the program and the failure as Markdown. The dialog's content loads when it is first opened.
//!
//! Architecture Invariant: the text has no hint, no known mistake and no line of our solution, so it has nothing that an
//! assignment hides.

use super::controller::TaskController;
use super::panes::Panes;
use super::verdict_failure::with_advice;
use crate::address::{Address, Route};
use crate::components::lazy::lazy;
use crate::components::{CodeBlock, CopyButton, Dialog, Icon, IconKind, check_description, copy};
use crate::pages::AppPart;
use crate::state::{FileLines, RunConfig, SharedReport, ShownLine, TaskAction, TaskState};
use crate::strings::project;
use crate::strings::task::results;
use crate::strings::task::verdict::{COPY, failure_text as texts};
use trace::{CheckReport, Diagnostic, Origin, Outcome, UNCAUGHT_ERROR};
use tracks::{FIGURE_SCHEME, Task};
use worker_api::NodePrograms;
use yew::prelude::*;

/// Most lessons have their contract under this heading, or under its plural.
const CONTRACT_HEADING: &str = "\n## Your function";

#[derive(Properties, PartialEq)]
pub struct FailureTextProps {
    controller: TaskController,
}

impl Panes<'_> {
    pub fn failure_text_button(&self) -> Html {
        let onclick = self.controller.on_action.reform(|_| TaskAction::ShowFailureText(true));
        html! {
            <button type="button" class="button is-quiet is-small verdict-copy" title={COPY} {onclick}>
                <Icon icon={IconKind::Copy} /><span>{ COPY }</span>
            </button>
        }
    }

    pub fn failure_text_dialog(&self) -> Html {
        let open = self.controller.state.shows_failure_text;
        let on_close = self.controller.on_action.reform(|()| TaskAction::ShowFailureText(false));
        html! {
            <Dialog title={COPY} {open} {on_close}>
                if open { { lazy(AppPart::FailureText, FailureTextProps { controller: self.controller.clone() }) } }
            </Dialog>
        }
    }
}

/// Copies the text at once where the browser allows that, and shows it, so that the learner knows what they share.
#[component]
pub fn FailureText(FailureTextProps { controller }: &FailureTextProps) -> Html {
    let site = format!("{}#/", Address::from(Route::Home).url().trim_end_matches("#/"));
    let text = use_memo((), |()| failure_text(&controller.task, &controller.state, &site));
    let is_copied = use_state(|| false);
    let node = use_node_ref();
    use_effect_with((text.clone(), node.clone(), is_copied.setter()), |copying| {
        let (text, node, is_copied) = copying.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let Some(text) = &*text else { return };
            is_copied.set(copy(text, node.cast()).await);
        });
    });
    let Some(text) = &*text else { return html! { <p>{ texts::NO_FAILURE }</p> } };
    html! {
        <div ref={node} class="failure-text" data-test="failure-text">
            <p>{ texts::PURPOSE }</p>
            <div class="tool-row">
                <CopyButton text={text.clone()} label={COPY} />
                <strong role="status">if *is_copied { { texts::COPIED } }</strong>
            </div>
            <CodeBlock text={text.clone()} />
        </div>
    }
}

/// `site` is the address of the home page, up to and with `#/`.
fn failure_text(task: &Task, state: &TaskState, site: &str) -> Option<String> {
    let report = state.flawed_run().filter(|_| state.runs.load_errors.is_empty());
    let config = report.and_then(SharedReport::config).or(state.runs.config.as_ref())?;
    let lines = if task.project.is_some() { FileLines::of(&config.program) } else { FileLines::default() };
    let failure = match (state.runs.load_errors.first(), report) {
        (Some(error), _) => format!("{}\n\n{}", texts::UNLOADABLE, error_text(error, &lines)),
        (None, report) => run_text(task, report?, &lines),
    };
    let id = state.stage.map_or_else(|| task.id.clone(), |number| tracks::stage_id(&task.id, number));
    let failed_stage = report.and_then(|report| task.stage_of(&report.scenario));
    let open_part = state.parts().map(|guide| guide.place.open);
    let contract = rules(task, open_part).unwrap_or_else(|| contract(task, [failed_stage, state.stage]));
    let parts = [
        format!("# {}\n\n{site}{id}", task.card.title_at(state.stage)?),
        format!("{}\n\n{}", texts::CONTRACT, portable(&contract, site)),
        format!("{}\n\n{}", texts::PROGRAM, program_text(config)),
        format!("{}\n\n{failure}\n", texts::FAILURE),
    ];
    Some(parts.join("\n\n"))
}

/// The contract of a guided task is its rules. Those after the open part would give their questions away.
fn rules(task: &Task, open_part: Option<usize>) -> Option<String> {
    let lesson = task.guided_lesson()?;
    let reached = lesson.parts.iter().take(open_part.map_or(usize::MAX, |index| index + 1));
    let texts = [lesson.introduction.as_str()].into_iter().chain(reached.map(|part| part.rule.as_str()));
    Some(Vec::from_iter(texts).join("\n\n"))
}

/// A project gets the brief for all stages, and those of `stages`. A lesson without the usual heading is taken whole.
fn contract(task: &Task, stages: [Option<usize>; 2]) -> String {
    let lesson = task.lesson_without_recipe();
    let section =
        lesson.split_once(CONTRACT_HEADING).map(|(_, rest)| rest.split("\n## ").next().unwrap_or(rest));
    let with_heading = section.unwrap_or(lesson.trim_start());
    let has_heading = section.is_some() || with_heading.starts_with("# ");
    let body = with_heading.split_once('\n').filter(|_| has_heading).map_or(with_heading, |(_, body)| body);
    let mut text = body.trim().to_owned();
    for (number, stage) in (1..).zip(task.stages()).filter(|(number, _)| stages.contains(&Some(*number))) {
        text += &format!("\n\n## {}\n\n{}", project::stage(number, &stage.title), stage.brief.trim());
    }
    text
}

/// Figures and relative links work only in the page. The headings go one level down, below that of the contract.
fn portable(markdown: &str, site: &str) -> String {
    let figure = format!("]({FIGURE_SCHEME}");
    let paragraphs =
        markdown.split("\n\n").filter(|paragraph| !paragraph.is_empty() && !paragraph.contains(&figure));
    Vec::from_iter(paragraphs).join("\n\n").replace("](#/", &format!("]({site}")).replace("\n## ", "\n### ")
}

fn program_text(config: &RunConfig) -> String {
    let mut parts =
        vec![if config.is_external() { texts::MODULE.to_owned() } else { fenced("python", &config.program) }];
    parts.extend(
        (!config.reference.is_empty()).then(|| texts::replaced(&trace::join_with_and(&config.reference))),
    );
    parts.extend((config.node_programs != NodePrograms::Learner).then(|| texts::OTHER_PROGRAMS.to_owned()));
    parts.extend((!config.earlier.is_empty()).then(|| texts::EARLIER_CODE.to_owned()));
    parts.join("\n\n")
}

fn run_text(task: &Task, report: &SharedReport, lines: &FileLines) -> String {
    let has_failure = report.first_failure().is_some();
    let check_text = |CheckReport { name, outcome, .. }: &CheckReport| {
        let (heading, reason) = match outcome {
            Outcome::Fail { reason, .. } if name != UNCAUGHT_ERROR => {
                (texts::failed_check(name, &check_description(task, name)), reason)
            }
            Outcome::Unknown { reason } if !has_failure => (texts::undecided_check(name), reason),
            _ => return None,
        };
        Some(format!("{heading}\n\n{}", fenced("text", reason)))
    };
    let mut parts = vec![texts::run(&report.title, &report.scenario, report.seed)];
    parts.extend(report.checks_with_invariant().iter().filter_map(check_text));
    parts.extend(report.leading_error().map(|error| error_text(error, lines)));
    parts.join("\n\n")
}

/// The other frames of a traceback can be lines of our solution.
fn error_text(error: &Diagnostic, lines: &FileLines) -> String {
    let place = error.own_frame().filter(|_| error.origin == Origin::Program).map(|frame| {
        let ShownLine { file, line } = lines.place(None, frame.line);
        let file = file.map(|file| format!("{file}, ")).unwrap_or_default();
        format!("{file}{}: {}\n", results::line(line), frame.code)
    });
    fenced("text", &(place.unwrap_or_default() + &with_advice(error)))
}

/// The fence is longer than every run of backticks in the text, so that the text can't end it.
fn fenced(language: &str, text: &str) -> String {
    let longest = text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    format!("{fence}{language}\n{}\n{fence}", text.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contract_of(lesson: &str) -> String {
        let task = Task { lesson: lesson.to_owned(), ..Task::default() };
        portable(&contract(&task, [None, None]), "https://example.org/#/")
    }

    #[test]
    fn the_contract_has_no_recipe_and_no_figure() {
        let lesson = "# Title\n\nStory.\n\n## Your functions\n\nSee [a](#/a).\n\n![b](figure:b)\n\n\
            <details><summary>Stuck? Show the steps</summary>\n\nSecret.\n\n</details>\n\n## The price\n\nHigh.";
        assert_eq!(contract_of(lesson), "See [a](https://example.org/#/a).");
    }

    #[test]
    fn a_lesson_without_the_usual_heading_is_the_contract() {
        assert_eq!(contract_of("# Title\n\nStory.\n\n## Rules\n\nOne."), "Story.\n\n### Rules\n\nOne.");
    }

    #[test]
    fn a_program_cannot_end_its_fence() {
        assert_eq!(fenced("python", "# ```\n"), "````python\n# ```\n````");
    }
}
