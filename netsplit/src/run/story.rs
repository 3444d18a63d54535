//! Shrinks a failing run, and writes its story as text and as JSON.

use super::failures::judged;
use crate::operation_chart::format_operations;
use crate::program_paths::{PathAndLine, ProgramPaths};
use crate::terminal;
use serde_json::{Value as Json, json};
use trace::{Diagnostic, Outcome, ScenarioReport};
use worker_api::failure::{ExcerptLine, FailingRun, ProgramPair, RunSize, ShrinkProgress, Story, StoryStep};

pub(crate) struct ToldStory {
    pub text: String,
    pub json: Json,
    pub smallest: FailingRun,
    /// The report of the smallest run.
    pub report: ScenarioReport,
    pub story: Story,
}

/// Shrinking can take a minute, so the failure is shown before it.
pub(crate) fn announce_failure(report: &ScenarioReport, check: &str) {
    let outcome = report.checks.iter().find(|other| other.name == check).map(|check| &check.outcome);
    if let Some(reason) = outcome.and_then(Outcome::failure_reason).map(trace::with_commas_in_times) {
        let ScenarioReport { scenario, seed, .. } = report;
        terminal::note(&format!(
            "{check} fails in {scenario} with seed {seed}: {reason}\nLooking for the shortest run that fails like this..."
        ));
    }
}

pub(crate) fn tell_story(
    programs: &ProgramPair,
    failing: &FailingRun,
    file: &ProgramPaths,
) -> Result<ToldStory, Vec<Diagnostic>> {
    let counter = terminal::counter("attempts");
    let shrunk =
        judged(|| judge::shrink(programs, failing, &mut |shrunk| counter.set_position(shrunk.runs.into())))?;
    drop(counter);
    let mut text = shrunk.as_ref().map_or(String::new(), format_shrinking);
    let smallest = shrunk.as_ref().map_or(failing, |shrunk| &shrunk.smallest);
    let judge::ExplainedFailure { report, story } = judged(|| judge::explain(programs, smallest))?;
    text += &(format_story(&story, &failing.check, &programs.own.source, file) + "\n");
    if let Some(Outcome::Fail { witness, .. }) = report.checks.first().map(|check| &check.outcome) {
        let lines = format_operations(&report.trace, witness).unwrap_or_default();
        text.extend(lines.iter().map(|line| format!("    {line}\n")));
    }
    text.extend(report.broken_invariant.as_ref().map(crate::invariant::format_values));
    let place = |line: &u32| json!({"file": file.locate(*line).path, "line": file.locate(*line).line});
    let json = json!({
        "check": failing.check,
        "reason": story.reason,
        "steps": story.steps.iter().map(step_as_json).collect::<Json>(),
        "cause": {"step": story.suspect, "text": story.cause, "lines": story.suspect_lines.iter().map(place).collect::<Json>()},
    });
    Ok(ToldStory { text, json, smallest: smallest.clone(), report, story })
}

fn format_shrinking(shrunk: &ShrinkProgress) -> String {
    let before = format_size(shrunk.original_size);
    let after = format_size(shrunk.size);
    let limit = if shrunk.is_minimal { "" } else { " (stopped at the limit)" };
    let mut text = format!("  shortened from {before} to {after} in {} runs{limit}\n", shrunk.runs);
    if shrunk.may_name_omitted_parts {
        text += "  the check's message can name a request or a node that this shorter run doesn't have\n";
    }
    text
}

fn format_size(RunSize { faults, requests, nodes, delays }: RunSize) -> String {
    let counts = [(faults, "fault"), (requests, "request"), (nodes, "node"), (delays, "delay")];
    counts.map(|(count, noun)| trace::pluralize(count, noun)).join(", ")
}

fn step_as_json(step: &StoryStep) -> Json {
    let gap = step.gap_before.steps.iter().map(|step| json!({"at_us": step.at.0, "text": step.text}));
    json!({"at_us": step.at.0, "text": step.text, "note": step.note, "gap_before": gap.collect::<Json>()})
}

fn format_story(story: &Story, check: &str, source: &str, file: &ProgramPaths) -> String {
    let indented = |text: &str| format!("{:14}{text}", "");
    let mut lines = Vec::new();
    for (index, step) in story.steps.iter().enumerate() {
        let untold = step.gap_before.count;
        let is_marked = story.suspect == Some(index);
        lines.extend((untold > 0).then(|| indented(&format!("({untold} more)"))));
        lines.push(format!("{} {:>10}  {}", if is_marked { '*' } else { ' ' }, step.at.label(), step.text));
        lines.extend(step.note.as_deref().map(indented));
        lines.extend(is_marked.then(|| indented(&format!("The likely cause: {}", story.cause))));
        if is_marked && !step.lines.is_empty() {
            lines.push(indented("Read these lines first:"));
            lines.extend(format_excerpt(&story.first_lines(source), file));
            lines.push(indented("All lines that ran in this step:"));
            lines.extend(format_excerpt(&step.excerpt(source), file));
        }
    }
    if let Some(reason) = story.reason.as_deref().map(trace::with_commas_in_times) {
        lines.extend(story.suspect.is_none().then(|| format!("  {}", story.cause)));
        lines.push(format!("  {check} fails: {reason}"));
    }
    lines.join("\n")
}

/// Numbers the lines as in their files. If the program has several, their names stand above the lines.
fn format_excerpt(excerpt: &[ExcerptLine<'_>], file: &ProgramPaths) -> Vec<String> {
    let mut lines = Vec::new();
    let mut named = None;
    for ExcerptLine { number, text, has_run } in excerpt {
        let PathAndLine { path, line: number } = file.locate(*number);
        if file.has_several() && named.replace(path) != Some(path) {
            lines.push(format!("{:14}{path}:", ""));
        }
        lines.push(format!("{number:>18} {} {text}", if *has_run { '>' } else { '|' }));
    }
    lines
}
