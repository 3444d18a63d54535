//! Lists a program's diagnostics, each with a link to its line.

use crate::editor::EditorHandle;
use crate::strings::task::results as texts;
use trace::{Diagnostic, Origin, Severity, TracebackFrame};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DiagnosticsProps {
    pub list: Vec<Diagnostic>,
    pub editor: EditorHandle,
}

#[component]
pub fn Diagnostics(props: &DiagnosticsProps) -> Html {
    let row = |(index, diagnostic): (usize, &Diagnostic)| {
        html! { <DiagnosticRow key={index} diagnostic={diagnostic.clone()} editor={props.editor.clone()} /> }
    };
    html! {
        <ul class="diagnostics" hidden={props.list.is_empty()}>{ for props.list.iter().enumerate().map(row) }</ul>
    }
}

#[derive(Properties, PartialEq)]
struct DiagnosticRowProps {
    diagnostic: Diagnostic,
    editor: EditorHandle,
}

#[component]
fn DiagnosticRow(props: &DiagnosticRowProps) -> Html {
    let diagnostic = &props.diagnostic;
    let (class, slug) = match diagnostic.severity {
        Severity::Note => ("diagnostic is-note", "note"),
        Severity::Error => ("diagnostic is-error", "error"),
        Severity::Fatal => ("diagnostic is-error", "fatal"),
    };
    let line = diagnostic.line().filter(|_| diagnostic.origin == Origin::Program);
    html! {
        <li {class} data-test="diagnostic" data-severity={slug} data-line={line.map(|line| line.to_string())}>
            <p class="diagnostic-message">{ diagnostic.message.clone() }
                if diagnostic.count > 1 {
                    { " " }<span class="quiet">{ format!("({})", texts::times(diagnostic.count)) }</span>
                }
            </p>
            if let Some(advice) = &diagnostic.advice {
                <p class="diagnostic-advice">{ advice.clone() }</p>
            }
            { location(props, line) }
        </li>
    }
}

/// A line of the learner's program is a link into the editor. A line of given code is plain text.
fn location(props: &DiagnosticRowProps, line: Option<u32>) -> Html {
    let given = props.diagnostic.frames.last().filter(|frame| frame.file.is_some());
    html! { <>{ for given.map(given_location) }{ program_location(props, line) }</> }
}

fn given_location(frame: &TracebackFrame) -> Html {
    let file = frame.file.as_deref().unwrap_or_default();
    html! {
        <p class="diagnostic-location" data-test="given-line">
            <span class="diagnostic-line">{ format!("{file}, {}", texts::line(frame.line)) }</span>
            <code>{ frame.code.clone() }</code>
        </p>
    }
}

fn program_location(props: &DiagnosticRowProps, line: Option<u32>) -> Html {
    let (Some(line), Some(frame)) = (line, props.diagnostic.own_frame()) else { return Html::default() };
    let editor = props.editor.clone();
    let on_click = Callback::from(move |_: MouseEvent| editor.go_to(line));
    html! {
        <button type="button" class="diagnostic-location" data-test="line-link" onclick={on_click}>
            <span class="diagnostic-line">{ texts::line(line) }</span>
            if let Some(function) = &frame.function {
                <span>{ texts::in_function(function) }</span>
            }
            <code>{ frame.code.clone() }</code>
        </button>
    }
}
