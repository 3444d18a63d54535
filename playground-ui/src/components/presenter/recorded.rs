//! Presents the recorded run of a task. Its key moments are the steps. A recording can't be changed, so a
//! number key points at a node instead of crashing it.

use super::{Presenter, PresenterMove, move_by_moments};
use crate::components::cluster::{ClusterPick, ClusterViewProps, process_facts};
use crate::hooks::use_player;
use crate::player::Player;
use crate::strings::presenter as texts;
use picture::ClusterTarget;
use trace::ProcessId;
use yew::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PresentFrom {
    Start,
    Cursor,
}

#[derive(Properties, PartialEq)]
pub struct RunPresenterProps {
    pub player: Player,
    pub title: AttrValue,
    pub from: PresentFrom,
    pub on_exit: Callback<()>,
}

#[component]
pub fn RunPresenter(RunPresenterProps { player, title, from, on_exit }: &RunPresenterProps) -> Html {
    let pointed = use_state_eq(|| None::<ProcessId>);
    let (node, setter) = (*pointed, pointed.setter());
    use_effect_with((player.clone(), *from), |(player, from)| {
        if *from == PresentFrom::Start {
            move_by_moments(player, PresenterMove::Start);
        }
    });
    let (events, _) = use_player(player, |player| (player.cursor().events, player.playback().revision));
    let caption = |title: &str, text: &str| html! { <p><strong>{ title }</strong><br />{ text }</p> };
    let about_node = node.and_then(|node| {
        let state = player.state();
        let process = state.processes.get(node.index())?;
        Some(caption(
            &process.name,
            &player.read(|trace, _| process_facts(trace, &state, process)).join(", "),
        ))
    });
    let cluster = yew::props!(ClusterViewProps {
        player: player.clone(),
        caption: about_node.or_else(|| (events == 0).then(|| caption(title, texts::AT_START))),
        marked: Vec::from_iter(node.map(ClusterTarget::Process)),
        on_pick: Callback::from(
            move |pick: ClusterPick| setter.set(pick.target.and_then(ClusterTarget::process))
        ),
    });
    let on_move = use_callback((player.clone(), node), move |input, (player, node)| {
        pointed.set(match input {
            PresenterMove::Node(chosen) if Some(chosen) != *node => Some(chosen),
            _ => None,
        });
        move_by_moments(player, input);
    });
    html! { <Presenter {cluster} {title} next={texts::NEXT} keys={&texts::RUN_KEYS[..]} {on_move} {on_exit} /> }
}
