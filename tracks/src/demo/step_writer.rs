//! Writes the actions that a viewer has performed by hand as steps or as a button, in the format of a demo's file.

use super::{Demo, StepMoment, placeholders};
use trace::{EventKind, MessageRef, Payload, ProcessId, Time, Trace, Value};
use worker_api::live::{LiveAction, Place, PlacedAction, SentContent};

/// A step plays this long after its last action, unless the author has let the clock run.
const DEFAULT_FOR_MS: u64 = 200;
/// These texts stand where the author has yet to write their own.
pub const RESULT_PROMPT: &str = "Say what has happened.";
const TEXT_PROMPT: &str = "Say what to look for.";
const LABEL_PROMPT: &str = "My button";
const ONLY_JSON: &str = "A demo's file can hold only requests in JSON. Undo this one.";
const ONLY_RESET: &str = "A reset can't be recorded. Undo it, and write \"reset\" among the step's actions.";

/// Returns steps that repeat `actions` and last from `start` to `end`. Fails if the format can't express an action.
///
/// Selectors are evaluated when a step starts. So an action on a later message begins another step.
pub fn record_steps(
    trace: &Trace,
    actions: &[PlacedAction],
    start: Time,
    end: Time,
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
    let rest_ms = ms_at(end).saturating_sub(now_ms);
    Ok(text + &step(&list, if rest_ms == 0 { DEFAULT_FOR_MS } else { rest_ms }))
}

/// Returns one step that performs each action at its exact place, and shows `result` at `end`. Fails like [`record_steps`].
pub fn record_sentence(
    trace: &Trace,
    actions: &[PlacedAction],
    start: Place,
    end: StepMoment,
    result: &str,
) -> Result<String, &'static str> {
    let mut list = Vec::new();
    let mut now = start;
    for PlacedAction { place, action } in actions {
        if *place > now {
            list.push(format!("{{ wait_until = {} }}", quoted(&String::from(StepMoment::of_action(*place)))));
            now = *place;
        }
        list.push(match action {
            LiveAction::Drop(message) => format!("{{ drop_message = {} }}", numbered(trace, message)),
            LiveAction::Delay { message, ms } => {
                format!("{{ delay_message = [{}, {ms}] }}", numbered(trace, message))
            }
            other => action_text(trace, other)?,
        });
    }
    let moment = quoted(&String::from(end));
    Ok(format!("\n[[steps]]\n{}stop_at = {moment}\nresult = {}\n", do_field(&list), quoted(result)))
}

impl Demo {
    /// Returns a problem for each recorded step or button whose texts the author hasn't written yet.
    #[must_use]
    pub fn unwritten_texts(&self) -> Vec<String> {
        let steps = (1..).zip(&self.steps);
        let of_steps =
            steps.flat_map(|(number, step)| [&step.text, &step.result].map(|text| ("step", number, text)));
        let of_buttons = (1..).zip(&self.buttons).map(|(number, button)| ("button", number, &button.label));
        let is_prompt = |text: &str| [TEXT_PROMPT, RESULT_PROMPT, LABEL_PROMPT].contains(&text.trim());
        let prompts = of_steps.chain(of_buttons).filter(|(.., text)| is_prompt(text));
        prompts
            .map(|(kind, number, text)| {
                format!("{kind} {number} still says {text:?} in place of your own words")
            })
            .collect()
    }
}

/// Returns a button that performs all `actions` at once. Fails like [`record_steps`].
pub fn record_button(trace: &Trace, actions: &[PlacedAction]) -> Result<String, &'static str> {
    let list: Vec<String> =
        actions.iter().map(|placed| action_text(trace, &placed.action)).collect::<Result<_, _>>()?;
    Ok(format!("\n[[buttons]]\nlabel = \"{LABEL_PROMPT}\"\n{}", do_field(&list)))
}

fn step(actions: &[String], for_ms: u64) -> String {
    format!(
        "\n[[steps]]\ntext = \"{TEXT_PROMPT}\"\nbutton = \"Continue\"\n{}for_ms = {for_ms}\n\
         result = \"{RESULT_PROMPT}\"\n",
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
            let body = Value::from_json(body).ok().map(escaped).as_ref().and_then(toml_value);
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

/// The strings of a request's body can have placeholders, but a recorded one must be sent as it was.
fn escaped(value: Value) -> Value {
    match value {
        Value::Text(text) => Value::Text(placeholders::escape(&text, &|_| false)),
        Value::List(items) => Value::List(items.into_iter().map(escaped).collect()),
        Value::Map(pairs) => Value::Map(pairs.into_iter().map(|(key, item)| (key, escaped(item))).collect()),
        other => other,
    }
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

fn numbered(trace: &Trace, MessageRef { message, from, to }: &MessageRef) -> String {
    format!("{{ number = {}, from = {}, to = {} }}", message.0, names(trace, &[*from]), names(trace, &[*to]))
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
