//! The content of the menus. Each item has a key, and the keys of the main menu also work while it is closed.

use super::controls::{SessionControls, ViewerIntent};
use super::dialogs::DialogKind;
use crate::describe::cluster::flight_label;
use crate::host::HostChrome;
use crate::play::FrameAction;
use crate::session::{DemoButtonState, LiveSession, SessionCommand};
use crate::strings::session::{menu as texts, status};
use crate::strings::{cluster, live_run, presenter};
use picture::{ClusterState, ClusterTarget, DowntimeReason, Flight, MessageCopy, ProcessPicture};
use trace::{MessageRef, ProcessId, ProcessKind, Trace};
use worker_api::live::LiveAction;

const DELAYS_MS: [(&str, u32); 2] = [("W", 50), ("L", 500)];
const MESSAGES_MAX: usize = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MenuKind {
    All,
    Processes,
    Messages,
    LinksOf(ProcessId),
    Target(ClusterTarget),
}

pub struct MenuItem {
    pub key: &'static str,
    pub label: String,
    /// This is `None` if the action is impossible now.
    pub intent: Option<ViewerIntent>,
}

fn item(key: &'static str, label: &str, intent: ViewerIntent) -> MenuItem {
    MenuItem { key, label: label.to_owned(), intent: Some(intent) }
}

impl MenuItem {
    fn only_if(self, is_possible: bool) -> Self {
        Self { intent: self.intent.filter(|_| is_possible), ..self }
    }
}

impl MenuKind {
    pub const fn target(self) -> Option<ClusterTarget> {
        match self {
            Self::Target(target) => Some(target),
            Self::LinksOf(process) => Some(ClusterTarget::Process(process)),
            Self::All | Self::Processes | Self::Messages => None,
        }
    }

    pub fn title(self, trace: &Trace) -> String {
        let name = |process| trace.process_name(process);
        match self {
            Self::All => texts::ALL.to_owned(),
            Self::Processes => texts::NODES.to_owned(),
            Self::Messages => texts::MESSAGES.to_owned(),
            Self::LinksOf(process) | Self::Target(ClusterTarget::Process(process)) => {
                name(process).to_owned()
            }
            Self::Target(ClusterTarget::Link(one, other)) => format!("{} – {}", name(one), name(other)),
            Self::Target(ClusterTarget::Message(flight)) => {
                format!("{} → {}: {}", name(flight.from), name(flight.to), flight_label(trace, &flight))
            }
        }
    }

    pub fn items(self, controls: &SessionControls) -> Vec<MenuItem> {
        let session = &controls.session;
        let cluster = controls.session.animator.state();
        let choice = |index: usize, target| {
            let kind = Self::Target(target);
            item(digit(index), &kind.title(&session.state().run.trace), ViewerIntent::Menu(kind))
        };
        let processes = numbered(&cluster);
        let flights = session.animator.in_flight();
        match self {
            Self::All if controls.is_presenting() => presenter_items(controls),
            Self::All => main_items(controls),
            Self::Processes => {
                processes.map(|(index, one)| choice(index, ClusterTarget::Process(one.id))).collect()
            }
            Self::Messages if flights.is_empty() => vec![item("", texts::NO_MESSAGES, ViewerIntent::Close)],
            Self::Messages => {
                let numbered = flights.into_iter().take(MESSAGES_MAX).enumerate();
                numbered.map(|(index, flight)| choice(index, ClusterTarget::Message(flight))).collect()
            }
            Self::LinksOf(process) => {
                let to_peer = |(index, peer): (usize, &ProcessPicture)| {
                    let link = link_item(&cluster, process, peer.id);
                    MenuItem { key: digit(index), label: texts::link_to(&link.label, &peer.name), ..link }
                };
                processes.filter(|(_, peer)| peer.id != process).map(to_peer).collect()
            }
            Self::Target(ClusterTarget::Process(id)) => cluster
                .processes
                .get(id.index())
                .map(|process| process_items(controls, process))
                .unwrap_or_default(),
            Self::Target(ClusterTarget::Link(one, other)) => vec![link_item(&cluster, one, other)],
            Self::Target(ClusterTarget::Message(flight)) => message_items(flight),
        }
    }
}

/// Letters must be in upper case.
pub fn intent_of_key(controls: &SessionControls, key: &str) -> Option<ViewerIntent> {
    let search = |kind: MenuKind| kind.items(controls).into_iter().find(|item| item.key == key)?.intent;
    match (controls.menu.get(), key) {
        _ if key.is_empty() || controls.frame.host.is_bare() => None,
        (Some(_), "ESCAPE" | "TAB") => Some(ViewerIntent::Close),
        (Some(kind), _) => search(kind),
        (None, "T") => timeline_item(controls)?.intent,
        (None, "A") if controls.is_presenting() => Some(ViewerIntent::Menu(MenuKind::All)),
        (None, _) if !controls.session.state().can_act() => None,
        (None, "A") => Some(ViewerIntent::Menu(MenuKind::All)),
        (None, "U") => Some(SessionCommand::Undo.into()),
        (None, "E") if controls.can_edit.get() => Some(ViewerIntent::Edit(None)),
        (None, _) => search(MenuKind::All).or_else(|| search(MenuKind::Processes)),
    }
}

/// The nodes get the first numbers, even if a scenario has created other processes before them.
fn numbered(cluster: &ClusterState) -> impl Iterator<Item = (usize, &ProcessPicture)> {
    let others = cluster.processes.iter().filter(|process| process.kind != ProcessKind::Node);
    cluster.nodes().chain(others).enumerate()
}

fn digit(index: usize) -> &'static str {
    "123456789".get(index..index + 1).unwrap_or_default()
}

/// Presenter mode has no room for the demo's own buttons, so its menu lists them.
fn demo_items(session: &LiveSession) -> Vec<MenuItem> {
    let to_item = |(index, button)| {
        let DemoButtonState { label, is_enabled } = session.state().button(button);
        item("", &label, SessionCommand::Press(index).into()).only_if(is_enabled)
    };
    session.demo.buttons.iter().enumerate().map(to_item).collect()
}

/// A whiteboard has no keyboard, so each key of presenter mode has an item here or a button in the footer.
fn presenter_items(controls: &SessionControls) -> Vec<MenuItem> {
    let session = &controls.session;
    let key = |key, label| item(key, label, ViewerIntent::PresenterKey(key));
    let mut items = Vec::new();
    if session.state().can_act() {
        items.extend(target_items());
        items.extend(demo_items(session));
        items.extend(cluster_items(session));
        items.push(
            item("U", status::UNDO, SessionCommand::Undo.into()).only_if(session.state().run.can_undo()),
        );
        items.push(item("Y", texts::COPY_LINK, ViewerIntent::CopyLink));
    }
    items.extend([
        item("", cluster::STEP_BACK, ViewerIntent::Play(FrameAction::Step { forward: false })),
        item("", cluster::STEP_FORWARD, ViewerIntent::Play(FrameAction::Step { forward: true })),
        key("-", presenter::SLOWER),
        key("+", presenter::FASTER),
        // In a menu, Home goes to the first item.
        item("", presenter::START, ViewerIntent::PresenterKey("Home")),
    ]);
    items.extend(timeline_item(controls));
    items.push(item("", cluster::AS_TEXT, ViewerIntent::Dialog(DialogKind::Text)));
    items.extend(controls.frame.offers(FrameAction::SwitchView).then(|| key("V", presenter::VIEWS)));
    items.extend(controls.frame.offers(FrameAction::ToggleQuestions).then(|| key("Q", presenter::QUESTIONS)));
    items.extend([key("B", presenter::BLACK_SCREEN), key("?", texts::KEYS)]);
    items
}

fn target_items() -> Vec<MenuItem> {
    vec![
        item("N", texts::NODES, ViewerIntent::Menu(MenuKind::Processes)),
        item("M", texts::MESSAGES, ViewerIntent::Menu(MenuKind::Messages)),
    ]
}

fn main_items(controls: &SessionControls) -> Vec<MenuItem> {
    let mut items = target_items();
    items.append(&mut cluster_items(&controls.session));
    items.extend(timeline_item(controls));
    // A draft has no link until it is published.
    if controls.frame.host.chrome != HostChrome::Editor {
        items.push(item("Y", texts::COPY_LINK, ViewerIntent::CopyLink));
    }
    if !controls.is_pane.get() {
        items.push(item("?", texts::KEYS, ViewerIntent::Dialog(DialogKind::Keys)));
    } else if !controls.frame.host.is_embed() {
        items.push(item("", live_run::OPEN_PAGE, ViewerIntent::OpenPage));
    }
    items
}

fn timeline_item(controls: &SessionControls) -> Option<MenuItem> {
    let label = if controls.shows_timeline.get() { live_run::CLUSTER } else { live_run::TIMELINE };
    (!controls.is_pane.get()).then(|| item("T", label, ViewerIntent::ToggleTimeline))
}

/// Returns the actions that need no target.
pub fn cluster_items(session: &LiveSession) -> Vec<MenuItem> {
    let cluster = session.animator.state();
    let leader = cluster.nodes().find(|node| node.look.leads()).map_or(ProcessId(0), |node| node.id);
    // A scenario has cuts and latencies of its own.
    let (heal, network) = match session.state().judged {
        Some(_) => (
            LiveAction::HealLinks(cluster.cuts.iter().map(|cut| (cut.from, cut.to)).collect()),
            item("F", live_run::LOSS, ViewerIntent::Dialog(DialogKind::Loss)),
        ),
        None => {
            (LiveAction::HealNetwork, item("F", texts::NETWORK, ViewerIntent::Dialog(DialogKind::Network)))
        }
    };
    vec![
        request_item(session, leader),
        item("S", texts::SPLIT, ViewerIntent::Dialog(DialogKind::Split)).only_if(cluster.nodes().count() > 1),
        item("H", texts::HEAL, heal.into()).only_if(!cluster.cuts.is_empty()),
        network,
    ]
}

fn request_item(session: &LiveSession, process: ProcessId) -> MenuItem {
    if session.state().judged.is_some() {
        return item("R", texts::REQUEST, ViewerIntent::Dialog(DialogKind::Resend(process)));
    }
    let has_client = session.state().setup().clients > 0;
    item("R", texts::REQUEST, ViewerIntent::Dialog(DialogKind::Request(process))).only_if(has_client)
}

fn process_items(controls: &SessionControls, process: &ProcessPicture) -> Vec<MenuItem> {
    let id = process.id;
    let is_server = process.kind != ProcessKind::Client;
    let crash = item("C", texts::CRASH, LiveAction::Crash(id).into());
    let mut items = match process.status {
        _ if !is_server => Vec::new(),
        None => vec![crash, item("P", texts::PAUSE, LiveAction::Pause(id).into())],
        Some(DowntimeReason::Paused) => vec![item("P", texts::RESUME, LiveAction::Resume(id).into()), crash],
        Some(_) => vec![item("C", texts::RESTART, LiveAction::Restart(id).into())],
    };
    items.push(request_item(&controls.session, id));
    items.push(item("L", texts::LINKS, ViewerIntent::Menu(MenuKind::LinksOf(id))));
    if is_server {
        items.push(item("K", texts::CLOCK, ViewerIntent::Dialog(DialogKind::Clock(id))));
    }
    if controls.can_edit.get() && controls.session.demo.editable.contains(&process.name) {
        items.push(item("E", texts::EDIT_NODE, ViewerIntent::Edit(Some(process.name.clone()))));
    }
    // A task's page and most embeds have no button for this menu.
    if controls.is_pane.get() || controls.frame.host.is_embed() {
        items.push(item("A", texts::ALL, ViewerIntent::Menu(MenuKind::All)));
    }
    items
}

fn link_item(cluster: &ClusterState, one: ProcessId, other: ProcessId) -> MenuItem {
    if cluster.cuts.iter().any(|cut| [(one, other), (other, one)].contains(&(cut.from, cut.to))) {
        item("C", texts::HEAL_LINK, LiveAction::HealLink(one, other).into())
    } else {
        item("C", texts::CUT_LINK, LiveAction::CutLink(one, other).into())
    }
}

fn message_items(flight: Flight) -> Vec<MenuItem> {
    let Some(MessageCopy { message, .. }) = flight.message() else {
        // The bytes of a connection can't be dropped one by one.
        return vec![item("C", texts::CUT_LINK, LiveAction::CutLink(flight.from, flight.to).into())];
    };
    let message = MessageRef { message, from: flight.from, to: flight.to };
    let mut items = vec![item("D", texts::DROP, LiveAction::Drop(message).into())];
    for (key, ms) in DELAYS_MS {
        items.push(item(key, &texts::delay(ms), LiveAction::Delay { message, ms }.into()));
    }
    items
}
