//! Shows the selected event: its payload, its cause and consequences, and the variables of the nodes.

use crate::components::controls::code::CodeBlock;
use crate::components::protect_code;
use crate::describe::{format_bytes, pretty};
use crate::state::{IndexedRun, Inspection};
use crate::strings::external;
use crate::strings::task::view as texts;
use trace::{EventId, EventKind, Payload, ProcessId, StreamEvent, Value, Variable};
use yew::prelude::*;

/// Longer payloads and values are truncated.
const LINES_MAX: usize = 400;
const CONSEQUENCES_MAX: usize = 6;

#[derive(Properties, PartialEq, Clone)]
pub struct EventDetailsProps {
    pub run: IndexedRun,
    pub selected: Option<EventId>,
    /// If a node is given, only variables are shown, and its own come first.
    pub node: Option<ProcessId>,
    pub inspection: Inspection,
    pub on_select: Callback<EventId>,
    pub on_inspect: Option<Callback<EventId>>,
}

#[component]
pub fn EventDetails(props: &EventDetailsProps) -> Html {
    let describer = props.run.describer();
    let Some((id, event)) = props.selected.and_then(|id| Some((id, describer.event(id)?))) else {
        return html! {
            <section class="details is-empty" data-test="details">
                <p class="quiet">{ texts::DETAILS_EMPTY }</p>
            </section>
        };
    };
    if props.node.is_some() {
        return html! { <section class="details" data-test="details"><Variables ..props.clone() /></section> };
    }
    let summary = describer.summary(id);
    html! {
        <section class="details" aria-label={texts::DETAILS} data-test="details">
            <div key="summary" class="details-summary">
                <h3>{ protect_code(&summary.description) }</h3>
                <p class="quiet numeric">{ event.at.label() }{ ", " }{ texts::event_number(id.0) }</p>
                { properties(props, id) }
                <ul class="details-links">
                    { for event.cause.map(|cause| event_link(props, texts::CAUSED_BY, cause)) }
                    { for describer.counterpart(id).map(|other| event_link(props, texts::COUNTERPART, other)) }
                    { for consequences(props, id).into_iter().map(|next| event_link(props, texts::LEADS_TO, next)) }
                </ul>
            </div>
            <div key="content" class="details-content">
                { body(props, id) }
                <Variables key="variables" ..props.clone() />
            </div>
        </section>
    }
}

fn event_link(props: &EventDetailsProps, name: &'static str, to: EventId) -> Html {
    let describer = props.run.describer();
    let summary = describer.summary(to);
    let at = describer.event(to).map_or(String::new(), |event| event.at.label());
    let on_click = props.on_select.reform(move |_: MouseEvent| to);
    html! {
        <li key={format!("{name}{}", to.0)}>
            <span class="quiet">{ name }</span>
            <button type="button" class="link" data-event-link={to.0.to_string()} onclick={on_click}>
                <span class="numeric">{ at }</span>{ " " }{ protect_code(&summary.description) }
            </button>
        </li>
    }
}

fn properties(props: &EventDetailsProps, id: EventId) -> Html {
    let properties = props.run.describer().properties(id);
    if properties.is_empty() {
        return Html::default();
    }
    let property = |(name, value): (&'static str, String)| {
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <dl class="details-properties" data-test="event-facts">{ for properties.into_iter().map(property) }</dl>
    }
}

fn consequences(props: &EventDetailsProps, id: EventId) -> Vec<EventId> {
    let events = props.run.report.trace.events.iter().enumerate().skip(id.index() + 1);
    let caused = events.filter(|(_, event)| event.cause == Some(id));
    caused.filter_map(|(index, _)| u32::try_from(index).ok().map(EventId)).take(CONSEQUENCES_MAX).collect()
}

fn body(props: &EventDetailsProps, id: EventId) -> Html {
    let describer = props.run.describer();
    let (text, python) = match describer.payload(id) {
        Some(Payload::Body(body)) => (pretty(body, LINES_MAX), true),
        Some(Payload::Text(text)) => {
            (Value::from_json(text).map_or_else(|_| text.clone(), |line| pretty(&line, LINES_MAX)), true)
        }
        None => match describer.event(id).map(|event| &event.kind) {
            Some(EventKind::Log { text, .. }) => (text.clone(), true),
            Some(EventKind::ProgramError { message, .. } | EventKind::Violation { reason: message, .. }) => {
                (message.clone(), true)
            }
            Some(EventKind::Stream { detail: StreamEvent::Arrive { data, .. }, .. }) => {
                (format_bytes(data), false)
            }
            _ => return Html::default(),
        },
    };
    html! { <div class="details-body" data-test="event-body"><CodeBlock {text} {python} /></div> }
}

/// Shows the variables of all nodes immediately after the event.
#[component]
fn Variables(props: &EventDetailsProps) -> Html {
    let Some(id) = props.selected else { return Html::default() };
    let process = props
        .node
        .or_else(|| props.run.trace_index.process_of(&props.run.report.trace, id))
        .map(|process| props.run.describer().name(process).to_owned());
    let Some(on_inspect) = &props.on_inspect else {
        return html! { if props.node.is_some() { <p class="quiet">{ external::NO_VARIABLES }</p> } };
    };
    match &props.inspection {
        Inspection::Pending(at) if *at == id => {
            html! { <p class="quiet" role="status">{ texts::VARIABLES_LOADING }</p> }
        }
        Inspection::Failed(at) if *at == id => {
            html! { <p class="quiet" role="status">{ texts::VARIABLES_FAILED }</p> }
        }
        Inspection::Loaded(at, nodes) if *at == id => {
            let (own, others): (Vec<_>, Vec<_>) =
                nodes.iter().partition(|(name, _)| Some(name) == process.as_ref());
            html! {
                <div class="variables" data-test="variables">
                    { for own.iter().map(|(name, variables)| node_variables(name, variables, true)) }
                    { for others.iter().map(|(name, variables)| node_variables(name, variables, own.is_empty())) }
                </div>
            }
        }
        Inspection::NotRequested
        | Inspection::Pending(_)
        | Inspection::Failed(_)
        | Inspection::Loaded(..) => {
            let on_click = on_inspect.reform(move |_: MouseEvent| id);
            html! {
                <button type="button" class="button is-small" data-test="variables-button" onclick={on_click}>
                    { texts::VARIABLES_SHOW }
                </button>
            }
        }
    }
}

fn node_variables(name: &str, variables: &[Variable], open: bool) -> Html {
    let row = |variable: &Variable| {
        let notation = variable.value.as_text().filter(|_| variable.is_notation);
        html! {
            <tr key={variable.name.clone()}>
                <th scope="row"><code>{ variable.name.clone() }</code></th>
                <td><code>{ notation.map_or_else(|| pretty(&variable.value, LINES_MAX), str::to_owned) }</code></td>
            </tr>
        }
    };
    html! {
        <details key={name} {open}>
            <summary>{ texts::VARIABLES }{ " " }<span class="event-process">{ name }</span></summary>
            if variables.is_empty() {
                <p class="quiet">{ texts::VARIABLES_NONE }</p>
            } else {
                <table><tbody>{ for variables.iter().map(row) }</tbody></table>
            }
        </details>
    }
}
