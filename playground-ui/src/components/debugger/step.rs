//! Shows the current step: its line, what it changed and sent, and the variables.

use super::DebuggerProps;
use super::values::value_row;
use crate::components::controls::markdown::render_code_spans;
use crate::components::protect_code;
use crate::editor::TracedLine;
use crate::state::{
    DebuggerAction, DebuggerState, FileLines, RunHandlers, ShownStep, StepAnchor, StepTarget,
};
use crate::strings::debugger as texts;
use crate::strings::why;
use std::collections::BTreeMap;
use std::ops::Range;
use trace::EventId;
use worker_api::debug::{CodeLine, HandlerSteps, LinePhase, LineStep, StepEffect, ValueChange};
use worker_api::why::{ValueRoot, WhyTopic};
use yew::prelude::*;

/// Returns the lines of a file that the handler ran. Those up to the current step have their latest results.
pub fn traced_lines(debugger: &DebuggerState, file: Option<&str>) -> Vec<TracedLine> {
    let handler = debugger.handler();
    let step = debugger.step();
    let (Some(handler), Some(ShownStep { index: current, .. })) = (handler, step) else {
        let place = debugger.place().filter(|place| place.file.as_deref() == file);
        return Vec::from_iter(place.map(|place| TracedLine {
            line: place.line,
            note: String::new(),
            is_current: true,
        }));
    };
    let mut lines = BTreeMap::new();
    for (index, step) in
        handler.steps.iter().enumerate().filter(|(_, step)| step.place.file.as_deref() == file)
    {
        let line = step.place.line;
        let traced = lines.entry(line).or_insert(TracedLine { line, note: String::new(), is_current: false });
        if index <= current {
            traced.note = note(handler, index);
            traced.is_current = index == current;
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
    let line = |place: &CodeLine, code: &str, note: String| {
        let shown = lines.place(place.file.as_deref(), place.line);
        html! {
            <>
                <span class="debugger-place">{ texts::place(shown.file, shown.line) }</span>{ " " }
                <code role="none">{ code }</code>{ " " }<code role="none" class="debugger-note">{ note }</code>
            </>
        }
    };
    let content = match (debugger.handler(), debugger.step()) {
        (Some(handler), Some(ShownStep { index, step })) => {
            line(&step.place, &step.code, note(handler, index))
        }
        _ if let Some(hop) = debugger.hop() => line(&hop.place, &hop.code, String::new()),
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
    let Some(handler) = debugger.handler() else { return Html::default() };
    let rows = handler.variables.iter().map(|(name, value)| {
        let question = debugger.question_after_handler(whole(ValueRoot::Variable(name.clone())));
        value_row(name, value, question, on_action)
    });
    html! {
        <>
            { step_values(debugger, on_action) }
            if !handler.variables.is_empty() {
                <details class="debugger-all" data-test="debugger-all">
                    <summary data-row="">{ texts::ALL_VARIABLES }</summary>
                    <table><tbody>{ for rows }</tbody></table>
                </details>
            }
            <p class="quiet">{ why::HINT }{ " " }{ texts::LINE_HINT }</p>
        </>
    }
}

const fn whole(root: ValueRoot) -> WhyTopic {
    WhyTopic::Value { root, path: Vec::new() }
}

fn step_values(debugger: &DebuggerState, on_action: &Callback<DebuggerAction>) -> Option<Html> {
    let handler = debugger.handler()?;
    let ShownStep { index, step } = debugger.step()?;
    let variable = |(name, value): &(u32, u32)| {
        let name = handler.text(*name);
        let question = debugger.question(whole(ValueRoot::Variable(name.to_owned())));
        Some(value_row(name, handler.texts.get(*value as usize)?, question, on_action))
    };
    let body = |nth: usize| {
        let question = debugger.question(whole(ValueRoot::Sent(nth)));
        Some(value_row(texts::BODY, handler.sent.get(nth)?, question, on_action))
    };
    let changes = step.changes.iter().filter(|change| !is_repeated(change, handler, step));
    let groups = [
        group(
            texts::SENT,
            "is-sent",
            effect_numbers(handler, index, StepEffect::Send).filter_map(body).collect(),
        ),
        group(texts::CHANGES, "is-changed", changes.map(change).collect()),
        group(texts::LOCALS, "is-local", step.locals.iter().filter_map(variable).collect()),
        group(texts::GLOBALS, "is-global", step.globals.iter().filter_map(variable).collect()),
    ];
    let effects = effects(debugger.handlers.as_ref()?, handler, index, on_action);
    Some(html! {
        <>
            if handler.is_cut && index + 1 == handler.steps.len() { <p class="quiet">{ texts::cut() }</p> }
            <ul class="debugger-effects" data-test="debugger-effects">{ for effects }</ul>
            if groups.iter().all(Option::is_none) {
                <p class="quiet">{ texts::NO_VARIABLES }</p>
            } else {
                <table data-test="debugger-variables">{ for groups.into_iter().flatten() }</table>
            }
        </>
    })
}

fn group(label: &'static str, class: &'static str, rows: Vec<Html>) -> Option<Html> {
    (!rows.is_empty()).then(|| html! { <tbody key={class} {class} aria-label={label}>{ for rows }</tbody> })
}

/// Returns which of the handler's effects of one kind belong to a step.
fn effect_numbers(handler: &HandlerSteps, index: usize, effect: StepEffect) -> Range<usize> {
    let count =
        |steps: &[LineStep]| steps.iter().flat_map(|step| &step.effects).filter(|it| **it == effect).count();
    count(&handler.steps[..index])..count(&handler.steps[..=index])
}

/// A new local variable has a row of its own, and the line's note shows it too.
fn is_repeated(change: &ValueChange, handler: &HandlerSteps, step: &LineStep) -> bool {
    change.old.is_none() && step.locals.iter().any(|(name, _)| handler.text(*name) == change.path)
}

fn change(change: &ValueChange) -> Html {
    let value = html! {
        <code>
            if let Some(old) = &change.old { <span class="debugger-old">{ old }</span>{ " → " } }
            <mark>{ change.new.as_deref().unwrap_or(texts::REMOVED) }</mark>
        </code>
    };
    html! { <tr><th scope="row"><code>{ &change.path }</code></th><td colspan="2">{ value }</td></tr> }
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
        let own = effect_numbers(handler, index, effect);
        all.outputs(handler.event, effect).skip(own.start).take(own.len())
    });
    let item = |event: EventId| {
        let text = protect_code(&describer.summary(event).description);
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
