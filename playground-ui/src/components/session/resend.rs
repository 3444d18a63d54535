//! The form that sends one of a scenario's requests again, with other values.

use super::dialogs::FormResult;
use super::request_body::check_body;
use crate::components::controls::form::{FormValues, labelled, select_field, select_option};
use crate::describe::cluster::shorten;
use crate::session::{LiveSession, SessionState};
use crate::strings::live_run as texts;
use crate::strings::session::forms;
use std::rc::Rc;
use trace::{ProcessId, ProcessKind};
use web_sys::HtmlSelectElement;
use worker_api::live::{LiveAction, SentContent, TimedRequest, scenario_requests};
use yew::prelude::*;

/// The list has this many requests on each side of the clock.
const HANDY_BYTES_MAX: usize = 400;
const NEARBY_MAX: usize = 100;

#[derive(Properties, PartialEq)]
pub struct ResendProps {
    pub session: Rc<LiveSession>,
    /// The form opens with the latest request from or to this process.
    pub process: ProcessId,
}

fn requests(state: &SessionState) -> Vec<TimedRequest> {
    let mut all =
        scenario_requests(&state.judged.as_ref().expect("only a judged run has a scenario").report.trace);
    // A scenario also sends long lists for its checks, which nobody would edit by hand.
    let is_handy = |request: &TimedRequest| parts(&request.action).text.len() <= HANDY_BYTES_MAX;
    if all.iter().any(is_handy) {
        all.retain(is_handy);
    }
    all
}

struct RequestParts {
    from: ProcessId,
    to: ProcessId,
    /// The label of the field that holds `text`.
    label: &'static str,
    text: String,
}

fn parts(request: &LiveAction) -> RequestParts {
    match request {
        LiveAction::Request { client: from, node: to, body }
        | LiveAction::Send { from, to, content: SentContent::Body(body) } => {
            RequestParts { from: *from, to: *to, label: forms::BODY, text: body.clone() }
        }
        LiveAction::Send { from, to, content: SentContent::Line(line) } => {
            RequestParts { from: *from, to: *to, label: texts::LINE, text: line.clone() }
        }
        LiveAction::Send { from, to, content: SentContent::Bytes(bytes) } => {
            RequestParts { from: *from, to: *to, label: texts::BYTES, text: bytes.escape_ascii().to_string() }
        }
        _ => unreachable!("a scenario's request sends something"),
    }
}

#[component]
pub fn ResendFields(ResendProps { session, process }: &ResendProps) -> Html {
    let state = session.state();
    let chosen = use_state(|| None);
    let all = use_memo((), |()| requests(&state));
    let trace = &state.run.trace;
    let now = all.partition_point(|request| request.at <= state.place().at);
    let nearby = now.saturating_sub(NEARBY_MAX)..all.len().min(now + NEARBY_MAX);
    let mut by_distance = (nearby.start..now).rev().chain(now..nearby.end);
    let own = by_distance.clone().find(|index| {
        let RequestParts { from, to, .. } = parts(&all[*index].action);
        [from, to].contains(process)
    });
    let Some(index) = chosen.or(own).or_else(|| by_distance.next()) else {
        return html! { <p>{ texts::NO_REQUESTS }</p> };
    };
    let option = |other: usize| {
        let RequestParts { from, text, .. } = parts(&all[other].action);
        let label =
            format!("{} ms, {}: {}", all[other].at.as_ms(), trace.process_name(from), shorten(&text, 60));
        select_option(&other.to_string(), &label, other == index)
    };
    let RequestParts { to, label, text, .. } = parts(&all[index].action);
    let is_node = trace.processes.get(process.index()).is_some_and(|info| info.kind == ProcessKind::Node);
    let to = if is_node && chosen.or(own).is_none() { *process } else { to };
    let servers = trace.processes.iter().enumerate().filter(|(_, info)| info.kind != ProcessKind::Client);
    let receivers = servers.map(|(id, info)| select_option(&id.to_string(), &info.name, id == to.index()));
    let onchange = move |event: Event| {
        chosen.set(event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok())
    };
    html! {
        <div class="resend">
            { labelled(texts::REQUEST, html! { <select class="field" name={texts::REQUEST} {onchange}>{ for nearby.map(option) }</select> }) }
            <div key={index} class="resend">
                { select_field(forms::TO, receivers.collect()) }
                { labelled(label, html! { <input class="field is-code" name={forms::BODY} spellcheck="false" autocapitalize="off" ~defaultValue={text} /> }) }
            </div>
        </div>
    }
}

pub fn read_resend(state: &SessionState, values: &FormValues) -> Option<FormResult> {
    let original = requests(state).into_iter().nth(values.number(texts::REQUEST)?)?.action;
    let to = ProcessId(values.number(forms::TO)?);
    let text = values.text(forms::BODY).unwrap_or_default();
    Some(changed(&original, to, text).map(|action| vec![action]))
}

fn changed(original: &LiveAction, to: ProcessId, text: String) -> Result<LiveAction, &'static str> {
    let from = parts(original).from;
    let content = match original {
        LiveAction::Send { content: SentContent::Line(_), .. } => SentContent::Line(text),
        LiveAction::Send { content: SentContent::Bytes(_), .. } => {
            SentContent::Bytes(unescape(&text).ok_or(texts::BAD_BYTES)?)
        }
        LiveAction::Request { .. } => {
            check_body(&text)?;
            return Ok(LiveAction::Request { client: from, node: to, body: text });
        }
        _ => {
            check_body(&text)?;
            SentContent::Body(text)
        }
    };
    Ok(LiveAction::Send { from, to, content })
}

/// Reverses `escape_ascii`.
fn unescape(text: &str) -> Option<Vec<u8>> {
    let mut rest = text.bytes();
    let mut bytes = Vec::new();
    let digit = |byte: Option<u8>| char::from(byte?).to_digit(16).map(|value| value as u8);
    while let Some(byte) = rest.next() {
        let escaped = if byte == b'\\' { Some(rest.next()?) } else { None };
        bytes.push(match escaped {
            None => byte,
            Some(b'n') => b'\n',
            Some(b'r') => b'\r',
            Some(b't') => b'\t',
            Some(b'x') => digit(rest.next())? * 16 + digit(rest.next())?,
            Some(plain @ (b'\\' | b'\'' | b'"')) => plain,
            Some(_) => return None,
        });
    }
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::unescape;

    #[test]
    fn every_byte_survives_the_field_and_a_broken_escape_is_refused() {
        let bytes: Vec<u8> = (0..=255).collect();
        assert_eq!(unescape(&bytes.escape_ascii().to_string()), Some(bytes));
        assert_eq!([r"a\", r"\x4", r"\q"].map(unescape), [None, None, None]);
    }
}
