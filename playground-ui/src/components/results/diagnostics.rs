//! Lists a program's diagnostics, each with a link to its line.

use crate::components::controls::message::is_exception;
use crate::components::{protect_code, render_message};
use crate::editor::EditorHandle;
use crate::state::{FileLines, ShownLine};
use crate::strings::task::results as texts;
use trace::{Diagnostic, Origin, Severity, TracebackFrame};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DiagnosticsProps {
    pub list: Vec<Diagnostic>,
    pub editor: EditorHandle,
    /// Receives the line that was clicked. Without it, only lines of the program are links, into `editor`.
    #[prop_or_default]
    pub on_frame: Option<Callback<TracebackFrame>>,
}

#[component]
pub fn Diagnostics(props: &DiagnosticsProps) -> Html {
    let lines = use_context::<FileLines>().unwrap_or_default();
    let rows = props.list.iter().map(|diagnostic| row(props, &lines, diagnostic));
    html! { <ul class="diagnostics" hidden={props.list.is_empty()}>{ for rows }</ul> }
}

fn row(props: &DiagnosticsProps, lines: &FileLines, diagnostic: &Diagnostic) -> Html {
    let (class, slug) = match diagnostic.severity {
        Severity::Note => ("diagnostic is-note", "note"),
        Severity::Error => ("diagnostic is-error", "error"),
        Severity::Fatal => ("diagnostic is-error", "fatal"),
    };
    let line = diagnostic.line().filter(|_| diagnostic.origin == Origin::Program);
    html! {
        <li {class} data-test="diagnostic" data-severity={slug} data-line={line.map(|line| line.to_string())}>
            <p class="diagnostic-message" translate={is_exception(&diagnostic.message).then_some("no")}>
                { heading(&diagnostic.message) }
                if diagnostic.count > 1 {
                    { " " }<span class="quiet">{ format!("({})", texts::times(diagnostic.count)) }</span>
                }
            </p>
            { for diagnostic.own_frame().filter(|_| line.is_some()).map(|frame| location(props, lines, frame)) }
            { for diagnostic.frames.last().filter(|frame| frame.file.is_some()).map(|frame| location(props, lines, frame)) }
            if let Some(advice) = &diagnostic.advice {
                <p class="diagnostic-advice">{ render_message(advice) }</p>
            }
        </li>
    }
}

/// Messages start in lower case, because a terminal prints them after a colon. A name such as `n1` keeps its case.
pub fn capitalized(message: &str) -> String {
    let mut text = message.to_owned();
    let starts_with_word =
        text.split_once(' ').is_some_and(|(word, _)| word.bytes().all(|byte| byte.is_ascii_lowercase()));
    if starts_with_word {
        text[..1].make_ascii_uppercase();
    }
    text
}

fn heading(message: &str) -> Html {
    let text = capitalized(message);
    // The text of a program's own exception can have a single backtick.
    if text.matches('`').count().is_multiple_of(2) { render_message(&text) } else { protect_code(&text) }
}

fn location(props: &DiagnosticsProps, lines: &FileLines, frame: &TracebackFrame) -> Html {
    let editor = props.editor.clone();
    let clicked = frame.clone();
    let on_click = match &props.on_frame {
        Some(on_frame) => Some(on_frame.reform(move |_: MouseEvent| clicked.clone())),
        None => frame.file.is_none().then(|| Callback::from(move |_| editor.go_to(clicked.line))),
    };
    let test_id = if frame.file.is_some() { "given-line" } else { "line-link" };
    let line = match lines.place(frame.file.as_deref(), frame.line) {
        ShownLine { file: Some(file), line } => format!("{file}, {}", texts::line(line)),
        ShownLine { file: None, line } => texts::line(line),
    };
    html! {
        <button type="button" class="diagnostic-location" data-test={test_id} disabled={on_click.is_none()} onclick={on_click}>
            <span class="diagnostic-line">{ protect_code(&line) }</span>
            if let Some(function) = &frame.function {
                <span translate="no">{ texts::in_function(function) }</span>
            }
            <code>{ frame.code.clone() }</code>
        </button>
    }
}
