//! Shows the current step: its line, what it changed and sent, and the variables.

use super::DebuggerProps;
use crate::components::controls::markdown::render_code_spans;
use crate::editor::TracedLine;
use crate::state::{DebuggerAction, DebuggerState, FileLines, RunHandlers, StepAnchor, StepTarget};
use crate::strings::debugger as texts;
use protocol::debug::{HandlerSteps, LinePhase, LineStep, StepEffect, ValueChange};
use std::collections::BTreeMap;
use trace::EventId;
use yew::prelude::*;

/// A longer value is folded.
const FOLD_CHARS: usize = 110;

/// Returns the lines of a file that the handler ran. Those up to the current step have their latest results.
pub fn traced_lines(debugger: &DebuggerState, file: Option<&str>) -> Vec<TracedLine> {
    let (Some(handler), Some((current, _))) = (debugger.handler(), debugger.step()) else {
        return Vec::new();
    };
    let mut lines = BTreeMap::new();
    for (index, step) in
        handler.steps.iter().enumerate().filter(|(_, step)| step.place.file.as_deref() == file)
    {
        let line = step.place.line;
        let traced = lines.entry(line).or_insert(TracedLine { line, note: String::new(), is_current: false });
        if index <= current {
            (traced.note, traced.is_current) = (note(handler, index), index == current);
        }
    }
    lines.into_values().collect()
}

fn note(handler: &HandlerSteps, index: usize) -> String {
    let step = &handler.steps[index];
    let is_end = |later: &LineStep| later.phase == LinePhase::End && later.place == step.place;
    let is_call = step.phase == LinePhase::Begin && handler.steps[index..].iter().any(is_end);
    if is_call { texts::CALLS.to_owned() } else { result(step) }
}

pub fn result(step: &LineStep) -> String {
    match step.phase {
        LinePhase::Begin if step.effects.contains(&StepEffect::Error) => texts::RAISES.to_owned(),
        LinePhase::Begin if step.code.contains("await ") => texts::WAITS.to_owned(),
        LinePhase::Resume => texts::resumes(&step.note),
        _ => step.note.clone(),
    }
}

pub fn current_line(props: &DebuggerProps, lines: &FileLines) -> Html {
    let DebuggerProps { debugger, on_action, .. } = props;
    let content = match (debugger.handler(), debugger.step()) {
        (Some(handler), Some((index, step))) => html! {
            <>
                <span class="debugger-place">{ texts::place(lines.place(step.place.file.as_deref(), step.place.line)) }</span>{ " " }
                <code>{ &step.code }</code>{ " " }<code class="debugger-note">{ note(handler, index) }</code>
            </>
        },
        (Some(_), None) => html! { { texts::NO_LINES } },
        (None, _) if debugger.has_failed => html! {
            <>
                { render_code_spans(texts::FAILED) }{ " " }
                <button type="button" class="link" onclick={on_action.reform(|_| DebuggerAction::Open)}>{ texts::RETRY }</button>
            </>
        },
        (None, _) => html! { if debugger.requested.is_some() { { texts::LOADING } } },
    };
    html! {
        <>
            <p class="debugger-line" role="status" data-test="debugger-line">{ content }</p>
            if props.is_edited { <p class="quiet debugger-remark">{ texts::EDITED }</p> }
        </>
    }
}

pub fn values(debugger: &DebuggerState, on_action: &Callback<DebuggerAction>) -> Html {
    let (Some(handler), Some((index, step)), Some(all)) =
        (debugger.handler(), debugger.step(), &debugger.handlers)
    else {
        return Html::default();
    };
    let rows = |variables: &[(u32, u32)]| -> Vec<Html> {
        variables.iter().map(|(name, value)| row(handler.text(*name), folded(handler.text(*value)))).collect()
    };
    let group = |label: &'static str, class: &'static str, rows: Vec<Html>| {
        (!rows.is_empty())
            .then(|| html! { <tbody key={class} {class} aria-label={label}>{ for rows }</tbody> })
    };
    let groups = [
        group(
            texts::CHANGES,
            "is-changed",
            step.changes.iter().filter(|it| !is_repeated(it, handler, step)).map(change).collect(),
        ),
        group(texts::LOCALS, "is-local", rows(&step.locals)),
        group(texts::GLOBALS, "is-global", rows(&step.globals)),
    ];
    html! {
        <>
            if handler.is_cut && index + 1 == handler.steps.len() { <p class="quiet">{ texts::cut() }</p> }
            <ul class="debugger-effects" data-test="debugger-effects">{ for effects(all, handler, index, on_action) }</ul>
            if groups.iter().all(Option::is_none) {
                <p class="quiet">{ texts::NO_VARIABLES }</p>
            } else {
                <table data-test="debugger-variables">{ for groups.into_iter().flatten() }</table>
            }
            <p class="quiet">{ texts::LINE_HINT }</p>
        </>
    }
}

/// A new local variable has a row of its own, and the line's note shows it too.
fn is_repeated(change: &ValueChange, handler: &HandlerSteps, step: &LineStep) -> bool {
    change.old.is_none() && step.locals.iter().any(|(name, _)| handler.text(*name) == change.path)
}

fn row(name: &str, value: Html) -> Html {
    html! { <tr key={name}><th scope="row"><code>{ name }</code></th><td>{ value }</td></tr> }
}

fn folded(text: &str) -> Html {
    if text.len() <= FOLD_CHARS {
        return html! { <code>{ text }</code> };
    }
    html! { <details><summary><code>{ text }</code></summary></details> }
}

fn change(change: &ValueChange) -> Html {
    let value = html! {
        <code>
            if let Some(old) = &change.old { <span class="debugger-old">{ old }</span>{ " → " } }
            <mark>{ change.new.as_deref().unwrap_or(texts::REMOVED) }</mark>
        </code>
    };
    row(&change.path, value)
}

/// Lists the messages and log lines of a step, and the exception that it raised. A message leads to its handler.
fn effects(
    all: &RunHandlers,
    handler: &HandlerSteps,
    index: usize,
    on_action: &Callback<DebuggerAction>,
) -> Vec<Html> {
    let describer = all.run.describer();
    let events = [StepEffect::Error, StepEffect::Send, StepEffect::Log].into_iter().flat_map(|effect| {
        let count = |steps: &[LineStep]| {
            steps.iter().flat_map(|step| &step.effects).filter(|it| **it == effect).count()
        };
        let (earlier, own) = (count(&handler.steps[..index]), count(&handler.steps[index..=index]));
        all.outputs(handler.event, effect).skip(earlier).take(own)
    });
    let item = |event: EventId| {
        let text = describer.summary(event).description;
        let Some(receiver) = describer.counterpart(event).filter(|arrival| all.process(*arrival).is_some())
        else {
            return html! { <li key={event.0}>{ text }</li> };
        };
        let target = StepTarget { handler: receiver, anchor: StepAnchor::Entry };
        let on_click = on_action.reform(move |_| DebuggerAction::GoTo(target.clone()));
        html! { <li key={event.0}><button type="button" class="link" onclick={on_click}>{ text }</button></li> }
    };
    events.map(item).collect()
}
