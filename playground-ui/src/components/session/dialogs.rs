//! The dialogs of a session: forms for the actions that need numbers or text, the keys, and the link.

use super::controls::{SessionControls, ViewerIntent};
use super::pair::SideTitle;
use super::plain_request::{PlainRequest, example_requests, first_request};
use super::request_body::check_body;
use super::resend::{ResendFields, read_resend};
use crate::components::cluster::ClusterText;
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dialog::Dialog;
use crate::components::controls::dom::{find, focus};
use crate::components::controls::form::{
    FormValues, checkbox, labelled, number_field, select_field, select_option,
};
use crate::components::header::help::shortcut_list;
use crate::components::protect_code;
use crate::session::{LiveSession, SessionCommand, SessionState};
use crate::strings::cluster::AS_TEXT;
use crate::strings::live_run;
use crate::strings::session::{forms as texts, menu};
use std::ops::Range;
use std::rc::Rc;
use trace::{ProcessId, ProcessKind};
use worker_api::live::LiveAction;
use yew::prelude::*;

const LATENCY_MS_MAX: i64 = 10_000;
const SKEW_MS_MAX: i64 = 86_400_000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DialogKind {
    Split,
    /// The process is preselected as the sender or the receiver.
    Request(ProcessId),
    Network,
    /// Like `Request`, but offers the requests of a scenario.
    Resend(ProcessId),
    Loss,
    Clock(ProcessId),
    Keys,
    /// The arena in words, for which presenter mode has no other room.
    Text,
    /// Shows a link that the page wasn't allowed to copy.
    Link(String),
}

#[derive(Properties, PartialEq)]
pub struct ActionDialogProps {
    pub controls: Rc<SessionControls>,
    pub kind: DialogKind,
    /// The second session of a pair.
    pub beside: Option<Rc<LiveSession>>,
}

#[component]
pub fn ActionDialog(ActionDialogProps { controls, kind, beside }: &ActionDialogProps) -> Html {
    let form = use_node_ref();
    let error = use_state(|| "");
    use_effect_with(form.clone(), |form| focus(find(form, "input")));
    let on_submit = {
        let controls = Rc::clone(controls);
        let kind = kind.clone();
        let form = form.clone();
        let error = error.setter();
        move |event: SubmitEvent| {
            event.prevent_default();
            let actions =
                FormValues::read(&form).and_then(|values| kind.actions(&controls.session.state(), &values));
            match actions {
                Some(Ok(actions)) => controls.follow(SessionCommand::Act(actions).into()),
                Some(Err(message)) => error.set(message),
                None => {}
            }
        }
    };
    html! {
        <Dialog title={kind.title().trim_end_matches('…')} open=true test_id="action-dialog"
            on_close={controls.callback(|controls, ()| controls.follow(ViewerIntent::Close))}>
            <form ref={form} class="form" novalidate=true onsubmit={on_submit}>
                { kind.content(controls, beside.as_ref()) }
                if let Some(label) = kind.submit_label() {
                    <div class="dialog-buttons">
                        <p class="form-error" role="alert">{ protect_code(*error) }</p>
                        <button class="button is-primary">{ label }</button>
                    </div>
                }
            </form>
        </Dialog>
    }
}

/// Holds the actions of a form, or a sentence about its mistake.
pub type FormResult = Result<Vec<LiveAction>, &'static str>;

impl DialogKind {
    const fn title(&self) -> &'static str {
        match self {
            Self::Split => menu::SPLIT,
            Self::Loss => live_run::LOSS,
            Self::Request(_) | Self::Resend(_) => menu::REQUEST,
            Self::Network => menu::NETWORK,
            Self::Clock(_) => menu::CLOCK,
            Self::Keys => menu::KEYS,
            Self::Text => AS_TEXT,
            Self::Link(_) => menu::COPY_LINK,
        }
    }

    const fn submit_label(&self) -> Option<&'static str> {
        match self {
            Self::Split | Self::Loss | Self::Network | Self::Clock(_) => Some(texts::APPLY),
            Self::Request(_) | Self::Resend(_) => Some(texts::SEND),
            Self::Keys | Self::Text | Self::Link(_) => None,
        }
    }

    fn content(&self, controls: &SessionControls, beside: Option<&Rc<LiveSession>>) -> Html {
        let session = &controls.session;
        let state = session.state();
        let current = CurrentSettings::of(&state);
        let note = |text: &str| html! { <p class="quiet">{ text }</p> };
        let loss = number_field(texts::LOSS, current.loss.into(), 0..=100);
        let replaces = html! { if state.judged.is_some() { { note(live_run::REPLACES) } } };
        match self {
            Self::Split => {
                let half = nodes(&state).count() / 2;
                let boxes = nodes(&state).enumerate().map(|(index, (_, name))| checkbox(name, index < half));
                html! { <fieldset><legend>{ texts::SIDE }</legend>{ for boxes }</fieldset> }
            }
            Self::Request(process) => request_fields(controls, *process, current.body),
            Self::Resend(process) => html! { <ResendFields {session} process={*process} /> },
            Self::Network => Html::from_iter([latency_fields(current.latency_ms), loss]),
            Self::Loss => Html::from_iter([loss, replaces]),
            Self::Clock(process) => {
                let skew = current.skews_ms.get(process.index()).copied().unwrap_or(0);
                let field = number_field(texts::SKEW, skew.into(), -SKEW_MS_MAX..=SKEW_MS_MAX);
                Html::from_iter([field, note(texts::SKEW_NOTE), replaces])
            }
            Self::Keys => Html::from_iter([note(texts::KEYS_INTRO), shortcut_list(&texts::KEYS)]),
            Self::Text => in_words(session, beside),
            Self::Link(address) => html! {
                <p class="session-link">
                    <CopyButton text={address.clone()} label={menu::COPY_LINK} /><code>{ address }</code>
                </p>
            },
        }
    }

    fn actions(&self, state: &SessionState, values: &FormValues) -> Option<FormResult> {
        match *self {
            Self::Split => Some(read_split(state, values)),
            Self::Request(_) => read_request(values),
            Self::Resend(_) => read_resend(state, values),
            Self::Loss => Some(Ok(vec![LiveAction::SetLoss { percent: values.number(texts::LOSS)? }])),
            Self::Network => read_network(&CurrentSettings::of(state), values),
            Self::Clock(process) => {
                Some(Ok(vec![LiveAction::SetClockSkew { process, ms: values.number(texts::SKEW)? }]))
            }
            Self::Keys | Self::Text | Self::Link(_) => None,
        }
    }
}

fn in_words(session: &Rc<LiveSession>, beside: Option<&Rc<LiveSession>>) -> Html {
    let side = |session: &Rc<LiveSession>| {
        html! { <section>if beside.is_some() { <SideTitle {session} /> }<ClusterText animator={session.animator.clone()} /></section> }
    };
    std::iter::once(session).chain(beside).map(side).collect()
}

fn nodes(state: &SessionState) -> impl Iterator<Item = (ProcessId, &str)> {
    let nodes = (0..).zip(&state.run.trace.processes).filter(|(_, info)| info.kind == ProcessKind::Node);
    nodes.map(|(id, info)| (ProcessId(id), info.name.as_str()))
}

fn read_split(state: &SessionState, values: &FormValues) -> FormResult {
    let mut sides = vec![Vec::new(), Vec::new()];
    for (id, name) in nodes(state) {
        sides[usize::from(values.text(name).is_none())].push(id);
    }
    if sides.iter().any(Vec::is_empty) { Err(texts::EMPTY_SIDE) } else { Ok(vec![LiveAction::Split(sides)]) }
}

fn read_request(values: &FormValues) -> Option<FormResult> {
    let client = ProcessId(values.number(texts::FROM)?);
    let node = ProcessId(values.number(texts::TO)?);
    let body = values.text(texts::BODY).unwrap_or_default();
    Some(check_body(&body).map(|()| vec![LiveAction::Request { client, node, body }]))
}

fn read_network(current: &CurrentSettings, values: &FormValues) -> Option<FormResult> {
    let percent = values.number(texts::LOSS)?;
    let min_ms = values.number(texts::LATENCY_MIN)?;
    let max_ms = values.number(texts::LATENCY_MAX)?;
    if min_ms > max_ms {
        return Some(Err(texts::BAD_LATENCY));
    }
    let mut actions = Vec::new();
    if percent != current.loss {
        actions.push(LiveAction::SetLoss { percent });
    }
    if (min_ms, max_ms) != current.latency_ms {
        actions.push(LiveAction::SetLatency { min_ms, max_ms });
    }
    Some(Ok(actions))
}

pub fn latency_fields((min_ms, max_ms): (u32, u32)) -> Html {
    Html::from_iter([
        number_field(texts::LATENCY_MIN, min_ms.into(), 0..=LATENCY_MS_MAX),
        number_field(texts::LATENCY_MAX, max_ms.into(), 0..=LATENCY_MS_MAX),
    ])
}

fn request_fields(controls: &SessionControls, chosen: ProcessId, last_body: Option<String>) -> Html {
    let session = &controls.session;
    let state = session.state();
    let setup = state.setup();
    let processes = state.setup().processes();
    let select = |label, ids: Range<usize>| {
        let chosen = if ids.contains(&chosen.index()) { chosen.index() } else { ids.start };
        select_field(
            label,
            ids.map(|id| select_option(&id.to_string(), &processes[id].name, id == chosen)).collect(),
        )
    };
    let examples = example_requests(&session.demo, last_body.as_deref());
    let body = if controls.is_presenting() {
        html! { <PlainRequest {examples} /> }
    } else {
        let text = last_body.unwrap_or_else(|| first_request(&session.demo));
        labelled(
            texts::BODY,
            html! {
                <input class="field is-code" name={texts::BODY} maxlength="2000" spellcheck="false" autocapitalize="off"
                    ~defaultValue={text} />
            },
        )
    };
    let servers = setup.nodes.len() + setup.services.len();
    let clients = servers..servers + usize::from(setup.clients);
    Html::from_iter([select(texts::FROM, clients), select(texts::TO, 0..servers), body])
}

/// The values that hold at the cursor. Forms open with them.
struct CurrentSettings {
    loss: u8,
    latency_ms: (u32, u32),
    skews_ms: Vec<i32>,
    /// The body of the latest request.
    body: Option<String>,
}

impl CurrentSettings {
    fn of(state: &SessionState) -> Self {
        let setup = state.start().cluster();
        let place = state.place();
        let servers = setup.iter().flat_map(|setup| setup.nodes.iter().chain(&setup.services));
        let mut skews_ms: Vec<_> = servers.map(|process| process.clock_skew_ms).collect();
        let latency_ms = setup.map(|setup| setup.latency_ms).unwrap_or_default();
        skews_ms.resize(state.run.trace.processes.len(), 0);
        let mut current = Self { loss: 0, latency_ms, skews_ms, body: None };
        for placed in state.run.record().actions.iter().take_while(|action| action.place <= place) {
            match placed.action {
                LiveAction::SetLoss { percent } => current.loss = percent,
                LiveAction::SetLatency { min_ms, max_ms } => current.latency_ms = (min_ms, max_ms),
                LiveAction::SetClockSkew { process, ms } if process.index() < current.skews_ms.len() => {
                    current.skews_ms[process.index()] = ms;
                }
                LiveAction::Request { ref body, .. } => current.body = Some(body.clone()),
                _ => {}
            }
        }
        current
    }
}
