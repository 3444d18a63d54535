//! Writes the actions that a viewer has performed by hand as steps or as a button, in the format of a demo's file.

use super::StepMoment;
use trace::{EventKind, MessageRef, Payload, ProcessId, Time, Trace, Value};
use worker_api::live::{LiveAction, Place, PlacedAction, SentContent};

/// A step plays this long after its last action, unless the author has let the clock run.
const DEFAULT_FOR_MS: u64 = 200;
const RESULT: &str = "Say what has happened.";
const ONLY_JSON: &str = "A demo's file can hold only requests in JSON. Undo this one.";
const ONLY_RESET: &str = "A reset can't be recorded. Undo it, and write \"reset\" among the step's actions.";

/// Returns steps that repeat `actions` and last from `start` to `end`. Fails if the format can't express an action.
///
/// Selectors are evaluated when a step starts. So an action on a later message begins another step.
/// With a `sentence`, the last step has only that text, and ends exactly at `end`.
pub fn record_steps(
    trace: &Trace,
    actions: &[PlacedAction],
    start: Time,
    end: Place,
    sentence: Option<&str>,
) -> Result<String, &'static str> {
    // Rounding up keeps an action behind the event that the author was looking at.
    let ms_at = |at: Time| at.0.saturating_sub(start.0).div_ceil(1_000);
    let mut text = String::new();
    let mut list = Vec::new();
    let mut step_ms = 0;
    let mut now_ms = 0;
    for PlacedAction { place, action } in actions {
        let wait_ms = ms_at(place.at).saturating_sub(now_ms);
        if matches!(action, LiveAction::Drop(_) | LiveAction::Delay { .. }) && now_ms + wait_ms > step_ms {
            text += &step(&std::mem::take(&mut list), wait_ms.max(1));
            now_ms += wait_ms.max(1);
            step_ms = now_ms;
        } else if wait_ms > 0 {
            list.push(format!("{{ wait_ms = {wait_ms} }}"));
            now_ms += wait_ms;
        }
        list.push(action_text(trace, action)?);
    }
    if let Some(sentence) = sentence {
        let moment = quoted(&String::from(StepMoment::of_place(trace, end)));
        let result = quoted(sentence);
        return Ok(format!("{text}\n[[steps]]\n{}stop_at = {moment}\nresult = {result}\n", do_field(&list)));
    }
    let rest_ms = ms_at(end.at).saturating_sub(now_ms);
    Ok(text + &step(&list, if rest_ms == 0 { DEFAULT_FOR_MS } else { rest_ms }))
}

/// Returns a button that performs all `actions` at once. Fails like [`record_steps`].
pub fn record_button(trace: &Trace, actions: &[PlacedAction]) -> Result<String, &'static str> {
    let list: Vec<String> =
        actions.iter().map(|placed| action_text(trace, &placed.action)).collect::<Result<_, _>>()?;
    Ok(format!("\n[[buttons]]\nlabel = \"My button\"\n{}", do_field(&list)))
}

fn step(actions: &[String], for_ms: u64) -> String {
    format!(
        "\n[[steps]]\ntext = \"Say what to look for.\"\nbutton = \"Continue\"\n{}for_ms = {for_ms}\n\
         result = \"{RESULT}\"\n",
        do_field(actions)
    )
}

fn do_field(actions: &[String]) -> String {
    match actions {
        [] => String::new(),
        [only] => format!("do = [{only}]\n"),
        _ => format!("do = [\n  {},\n]\n", actions.join(",\n  ")),
    }
}

fn action_text(trace: &Trace, action: &LiveAction) -> Result<String, &'static str> {
    let name = |process: &ProcessId| names(trace, &[*process]);
    let field = match action {
        LiveAction::Crash(process) => format!("crash = {}", name(process)),
        LiveAction::Restart(process) => format!("restart = {}", name(process)),
        LiveAction::Pause(process) => format!("pause = {}", name(process)),
        LiveAction::Resume(process) => format!("resume = {}", name(process)),
        LiveAction::CutLink(one, other) => format!("cut = [{}, {}]", name(one), name(other)),
        LiveAction::HealLink(one, other) => format!("heal_link = [{}, {}]", name(one), name(other)),
        LiveAction::Split(groups) => {
            let cut = |at: usize| {
                format!("cut = [{}, {}]", names(trace, &groups[at - 1]), names(trace, &groups[at..].concat()))
            };
            (1..groups.len()).map(cut).collect::<Vec<_>>().join(" }, { ")
        }
        LiveAction::HealNetwork | LiveAction::EndLoad => return Ok(quoted("heal")),
        LiveAction::Drop(message) => format!("drop = {}", message_selector(trace, message)),
        LiveAction::Delay { message, ms } => format!("delay = [{}, {ms}]", message_selector(trace, message)),
        LiveAction::Request { client, node, body }
        | LiveAction::Send { from: client, to: node, content: SentContent::Body(body) } => {
            let body = Value::from_json(body).ok().as_ref().and_then(toml_value);
            let body = body
                .ok_or("A demo's file can't hold a request with null. Undo it, and leave that field out.")?;
            format!("request = {{ from = {}, to = {}, body = {body} }}", name(client), name(node))
        }
        LiveAction::HealLinks(links) => {
            let heal = |(one, other): &(_, _)| format!("heal_link = [{}, {}]", name(one), name(other));
            links.iter().map(heal).collect::<Vec<_>>().join(" }, { ")
        }
        LiveAction::Send { .. } => return Err(ONLY_JSON),
        LiveAction::RestartEmpty(_) => return Err(ONLY_RESET),
        LiveAction::SetLoss { percent } => format!("loss_percent = {percent}"),
        LiveAction::SetLatency { min_ms, max_ms } => format!("latency_ms = [{min_ms}, {max_ms}]"),
        LiveAction::SetClockSkew { process, ms } => format!("clock_skew_ms = [{}, {ms}]", name(process)),
    };
    Ok(format!("{{ {field} }}"))
}

pub(super) fn quoted(text: &str) -> String {
    // TOML forbids this character, which JSON leaves as it is.
    Value::text(text.replace('\u{7f}', "")).to_json()
}

fn names(trace: &Trace, processes: &[ProcessId]) -> String {
    let names =
        processes.iter().filter_map(|process| Some(trace.processes.get(process.index())?.name.as_str()));
    quoted(&names.collect::<Vec<_>>().join(" "))
}

/// Selects the oldest message of the same type on the same link.
fn message_selector(trace: &Trace, target: &MessageRef) -> String {
    let test = trace.events.iter().find_map(|event| match &event.kind {
        EventKind::Send { message, payload, .. } if *message == target.message => {
            let Payload::Body(body) = &**payload else { return None };
            Some(format!("type = {}, ", body.get("type")?.as_text()?))
        }
        _ => None,
    });
    let messages = quoted(&(test.unwrap_or_default() + "first 1"));
    format!(
        "{{ messages = {messages}, from = {}, to = {} }}",
        names(trace, &[target.from]),
        names(trace, &[target.to])
    )
}

pub(super) fn toml_value(value: &Value) -> Option<String> {
    let field = |(key, value): &(String, Value)| {
        let is_bare = !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        Some(format!("{} = {}", if is_bare { key.clone() } else { quoted(key) }, toml_value(value)?))
    };
    match value {
        Value::Null => None,
        Value::List(items) => {
            Some(format!("[{}]", items.iter().map(toml_value).collect::<Option<Vec<_>>>()?.join(", ")))
        }
        Value::Map(pairs) => {
            Some(format!("{{ {} }}", pairs.iter().map(field).collect::<Option<Vec<_>>>()?.join(", ")))
        }
        other => Some(other.to_json()),
    }
}
