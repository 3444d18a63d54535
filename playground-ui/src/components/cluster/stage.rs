//! The stage has two layers. The network and the processes render when an event changes them, and only the
//! layer with the messages and timers renders in every frame.

use super::ClusterViewProps;
use super::gestures::use_gestures;
use super::motion::MotionLayer;
use super::network::{line, network};
use super::process::ProcessGlyph;
use super::scene::{is_one_node, is_upright};
use crate::describe::cluster::{call_summary, fault_name};
use crate::hooks::{prefers_reduced_motion, use_frames, use_player, use_size};
use crate::player::Player;
use crate::strings::cluster as texts;
use picture::{
    ClusterLayout, ClusterState, ClusterTarget, MessageDot, ProcessPicture, StageSize, message_dots,
    ring_order,
};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Nodes take this long to move to the sides of a partition and back.
const GLIDE_MS: f64 = 450.0;

/// Everything that the layers and the gestures need.
#[derive(Clone, PartialEq)]
pub struct StageContent {
    pub player: Player,
    pub state: Rc<ClusterState>,
    pub layout: Rc<ClusterLayout>,
    pub size: StageSize,
    pub marked: Vec<ClusterTarget>,
    pub is_still: bool,
}

impl StageContent {
    pub fn dots(&self) -> Vec<MessageDot> {
        self.player.read(|trace, index| {
            message_dots(trace, index, &self.layout, self.player.playback().playhead, self.is_still)
        })
    }

    /// Returns the middle of the nodes, in CSS pixels.
    fn centre(&self) -> (f64, f64) {
        let weight = self.size.scale / self.state.nodes().count().max(1) as f64;
        let centres = self.state.nodes().map(|node| self.layout.seat(node.id).centre);
        centres.fold((0.0, 0.0), |(x, y), centre| (x + centre.x * weight, y + centre.y * weight))
    }

    pub fn view_box(&self) -> String {
        format!("0 0 {} {}", self.size.width, self.size.height)
    }
}

#[derive(Properties, PartialEq)]
pub struct StageLayerProps {
    pub content: StageContent,
}

#[component]
pub fn ClusterStage(props: &ClusterViewProps) -> Html {
    let (player, node) = (&props.player, use_node_ref());
    let (width, height) = use_size(&node, (560.0, 340.0));
    let (size, is_still) = (stage_size(props, width, height), prefers_reduced_motion());
    let (revision, _) = use_player(player, |player| (player.playback().revision, player.cursor().events));
    let mut state = player.state();
    if props.on_split.is_some() {
        state.show_all_links();
    }
    let ring = use_player(player, Player::picture).map(|data| ring_order(&data)).unwrap_or_default();
    let layout = use_memo(
        (player.clone(), revision, state.groups.clone(), size, ring),
        |(player, _, groups, size, ring)| {
            player.read(|trace, index| ClusterLayout::around_ring(trace, index, groups, *size, ring))
        },
    );
    let layout = use_glide(layout, is_still);
    let (state, marked) = (Rc::new(state), props.marked.clone());
    let content = StageContent { player: player.clone(), state, layout, size, marked, is_still };
    use_effect_with((node.clone(), content.centre()), |(node, centre)| _ = publish_centre(node, *centre));
    let gestures = use_gestures(&node, &content, props);
    let class = classes!(
        "stage",
        props.on_pick.is_some().then_some("can-pick"),
        props.on_split.is_some().then_some("can-split")
    );
    html! {
        <div ref={node} {class} tabindex="0" role="application" aria-label={texts::STAGE} data-test="stage"
            onpointerdown={&gestures.on_event} onpointermove={&gestures.on_event} onpointerup={&gestures.on_event}
            onpointercancel={&gestures.on_event}>
            if revision > 0 { <StateLayer content={content.clone()} /> }
            if player.playback().is_indexed() { <MotionLayer content={content.clone()} /> }
            if let Some((from, to)) = gestures.line {
                <svg viewBox={content.view_box()} aria-hidden="true">{ line("stage-wall", from, to) }</svg>
            }
        </div>
    }
}

fn stage_size(props: &ClusterViewProps, width: f64, height: f64) -> StageSize {
    if props.is_projected && props.player.has_picture_box() && is_upright(width, height) {
        return StageSize::upright(width, height, is_one_node(&props.player));
    }
    let (size, scale_max) = if props.is_projected {
        (StageSize::projected(width, height), f64::MAX)
    } else {
        (StageSize::from_pixels(width, height), 1.0)
    };
    if props.player.has_picture_box() { size.magnified(is_one_node(&props.player), scale_max) } else { size }
}

/// Lets the styles of an overlay find the middle of the nodes.
fn publish_centre(stage: &NodeRef, (x, y): (f64, f64)) -> Option<()> {
    let frame: HtmlElement = stage.cast::<Element>()?.closest(".cluster-frame").ok()??.unchecked_into();
    frame.style().set_property("--nodes-x", &format!("{}px", x as i32)).ok()?;
    frame.style().set_property("--nodes-y", &format!("{}px", y as i32)).ok()
}

#[component]
fn StateLayer(props: &StageLayerProps) -> Html {
    let StageContent { player, state, layout, marked, .. } = &props.content;
    let failure = use_player(player, Player::failure).unwrap_or_default();
    let (playback, voters) = (player.playback(), state.nodes().count());
    let glyph = |process: &ProcessPicture| {
        html! {
            <ProcessGlyph key={process.id.0} process={process.clone()} seat={layout.seat(process.id)} {voters}
                call={process.call.and_then(|call| call_summary(playback.trace(), call))}
                is_marked={marked.contains(&ClusterTarget::Process(process.id)) || is_named(process, &failure)} />
        }
    };
    let mut faults: Vec<String> =
        state.faults.iter().map(|start| fault_name(playback.trace(), *start)).collect();
    faults.dedup();
    faults.extend((state.groups.len() > 1 && layout.walls.is_empty()).then(|| texts::PARTITION.to_owned()));
    let unnamed_badge =
        state.nodes().filter(|node| layout.seat(node.id).rows == 0).find_map(|node| node.look.badges.first());
    html! {
        <>
            <svg viewBox={props.content.view_box()} aria-hidden="true">
                { network(&props.content) }
                <g>{ for state.processes.iter().map(glyph) }</g>
            </svg>
            <p class="stage-faults">{ for faults.into_iter().map(|name| html! { <span>{ name }</span> }) }</p>
            <p class="stage-note">{ unnamed_badge.map(texts::numbers_show) }</p>
        </>
    }
}

/// Returns whether a failure message names this node. Nearly every message names a client, so those don't count.
fn is_named(process: &ProcessPicture, failure: &str) -> bool {
    let mut words = failure.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    process.kind == trace::ProcessKind::Node && words.any(|word| word == &*process.name)
}

#[derive(Clone)]
struct LayoutGlide {
    from: Rc<ClusterLayout>,
    to: Rc<ClusterLayout>,
    /// This runs from 0 to 1.
    progress: f64,
}

/// Returns a layout that glides to `target` when a partition begins or ends, or the order on a ring changes.
#[hook]
fn use_glide(target: Rc<ClusterLayout>, is_still: bool) -> Rc<ClusterLayout> {
    let update = use_force_update();
    let glide =
        use_mut_ref(|| LayoutGlide { from: Rc::clone(&target), to: Rc::clone(&target), progress: 1.0 });
    let LayoutGlide { mut from, to: previous, mut progress } = glide.borrow().clone();
    let is_split = !previous.walls.is_empty() || !target.walls.is_empty();
    if previous != target && !is_still && (is_split || previous.ring != target.ring) {
        from = Rc::new(previous.blended(&from, progress));
        progress = 0.0;
    }
    glide.replace(LayoutGlide { from: Rc::clone(&from), to: Rc::clone(&target), progress });
    let on_frame = Callback::from(move |ms: f64| {
        glide.borrow_mut().progress = (progress + ms / GLIDE_MS).min(1.0);
        update.force_update();
    });
    use_frames(progress < 1.0, on_frame);
    if progress < 1.0 { Rc::new(target.blended(&from, progress)) } else { target }
}
