//! The stage has three layers. The network and the processes render when an event changes them. Only the layer between
//! them, with the messages and timers, renders in every frame. So a message never hides a label.

use super::ClusterViewProps;
use super::gestures::use_gestures;
use super::motion::MotionLayer;
use super::network::{line, network};
use super::process::ProcessGlyph;
use super::rows::shows_program;
use super::scene::{is_strip, is_upright};
use crate::describe::cluster::{call_summary, fault_name};
use crate::hooks::{measured_text_scale, prefers_reduced_motion, use_frames, use_player, use_size};
use crate::player::Player;
use crate::strings::cluster as texts;
use picture::{
    ClusterLayout, ClusterState, ClusterTarget, MessageDot, ProcessPicture, StageSize, message_dots,
    ring_order, row_roles,
};
use std::rc::Rc;
use trace::{ProcessId, ProcessKind};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Processes take this long to move to another seat.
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
    let text_scale = measured_text_scale();
    let (size, is_still) =
        (stage_size(props, width, height).magnified_to(text_scale), prefers_reduced_motion());
    let (revision, _) = use_player(player, |player| (player.playback().revision, player.cursor().events));
    let mut state = player.state();
    let (data, is_first) = use_player(player, |player| (player.picture(), player.is_picture_first()));
    match (props.on_split.is_some(), is_first || player.playback().index.cast().is_scenario) {
        (true, true) => state.show_used_links(),
        (true, false) => state.show_all_links(),
        (false, _) => {}
    }
    state.add_roles(&data.as_deref().filter(|_| is_first).map(row_roles).unwrap_or_default());
    let ring = data.as_deref().map(ring_order).unwrap_or_default();
    let homes = state.shown().map(|process| process.home).collect();
    let order = SeatOrder { groups: state.groups.clone(), ring, homes, has_heading: state.has_heading() };
    let layout = use_memo((player.clone(), revision, size, order.clone()), |(player, _, size, order)| {
        ClusterLayout::new(&player.playback().index, &state, *size, &order.ring)
    });
    let layout = use_glide(layout, order, is_still);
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
            <svg viewBox={content.view_box()} aria-hidden="true">if revision > 0 { { network(&content) } }</svg>
            if player.playback().is_indexed() { <MotionLayer content={content.clone()} /> }
            if revision > 0 { <ProcessLayer content={content.clone()} /> }
            if let Some((from, to)) = gestures.line {
                <svg viewBox={content.view_box()} aria-hidden="true">{ line("stage-wall", from, to) }</svg>
            }
        </div>
    }
}

/// A projector trades the space between the nodes for larger text. A strip needs little height in a wide stage, and little
/// width in a high one.
fn stage_size(props: &ClusterViewProps, width: f64, height: f64) -> StageSize {
    let needed = match (is_upright(width, height), is_strip(&props.player)) {
        _ if !props.is_projected => return StageSize::from_pixels(width, height),
        (true, true) => (210.0, 290.0),
        (true, false) => (304.0, 260.0),
        (false, _) if !props.player.has_picture_box() => (570.0, 300.0),
        (false, true) => (420.0, 150.0),
        (false, false) if height < 300.0 => (420.0, 190.0),
        (false, false) => (420.0, 300.0),
    };
    StageSize::projected(width, height, needed)
}

/// Lets the styles of an overlay find the middle of the nodes.
fn publish_centre(stage: &NodeRef, (x, y): (f64, f64)) -> Option<()> {
    let frame: HtmlElement = stage.cast::<Element>()?.closest(".cluster-frame").ok()??.unchecked_into();
    frame.style().set_property("--nodes-x", &format!("{}px", x as i32)).ok()?;
    frame.style().set_property("--nodes-y", &format!("{}px", y as i32)).ok()
}

#[component]
fn ProcessLayer(props: &StageLayerProps) -> Html {
    let StageContent { player, state, layout, marked, .. } = &props.content;
    let (named, _) = use_player(player, |player| (player.named_text(), player.playback().revision));
    let (playback, voters) = (player.playback(), state.voters());
    let glyph = |process: &ProcessPicture| {
        // Nearly every failure message names a client, so only a step's text marks those.
        let may_be_named = process.kind != ProcessKind::Client || !playback.index.cast().named.is_empty();
        let is_named = may_be_named && named.as_ref().is_some_and(|text| process.is_named_in(text));
        html! {
            <ProcessGlyph key={process.id.0} process={process.clone()} seat={layout.seat(process.id)} {voters}
                queue_max={state.queue_max} call={process.call.and_then(|call| call_summary(playback.trace(), call))}
                is_marked={is_named || marked.contains(&ClusterTarget::Process(process.id))} />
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
            <svg viewBox={props.content.view_box()} aria-hidden="true"><g>{ for state.shown().map(glyph) }</g></svg>
            <p class="stage-faults">
                { for faults.into_iter().map(|name| html! { <span>{ name }</span> }) }{ program_notes(state, layout) }
            </p>
            <p class="stage-note">{ unnamed_badge.map(texts::numbers_show) }</p>
        </>
    }
}

/// Names the programs for which some process has no room.
fn program_notes(state: &ClusterState, layout: &ClusterLayout) -> Html {
    let mut programs = Vec::new();
    for process in state.shown().filter(|process| !shows_program(process, &layout.seat(process.id))) {
        programs.extend(process.program.as_ref().filter(|program| !programs.contains(program)));
    }
    let note = |program: &String| {
        let runs_it = |process: &ProcessPicture| process.program.as_ref() == Some(program);
        let is_everywhere = state.nodes().all(runs_it);
        let named = state.shown().filter(|process| runs_it(process) && !is_everywhere);
        let names: Vec<_> = named.map(|process| process.name.as_str()).collect();
        html! { <span class="stage-program">{ texts::program_on(program, &names) }</span> }
    };
    programs.into_iter().map(note).collect()
}

/// The things that change the seats while a run plays.
#[derive(Clone, PartialEq)]
struct SeatOrder {
    groups: Vec<Vec<ProcessId>>,
    ring: Vec<String>,
    homes: Vec<Option<ProcessId>>,
    has_heading: bool,
}

#[derive(Clone)]
struct LayoutGlide {
    from: Rc<ClusterLayout>,
    to: Rc<ClusterLayout>,
    order: SeatOrder,
    /// This runs from 0 to 1.
    progress: f64,
}

/// Returns a layout that glides to `target` when the order changes. A new size takes effect at once.
#[hook]
fn use_glide(target: Rc<ClusterLayout>, order: SeatOrder, is_still: bool) -> Rc<ClusterLayout> {
    let update = use_force_update();
    let glide = use_mut_ref(|| LayoutGlide {
        from: Rc::clone(&target),
        to: Rc::clone(&target),
        order: order.clone(),
        progress: 1.0,
    });
    let LayoutGlide { mut from, to: previous, order: previous_order, mut progress } = glide.borrow().clone();
    if order != previous_order && previous != target && !is_still {
        from = Rc::new(previous.blended(&from, progress));
        progress = 0.0;
    }
    glide.replace(LayoutGlide { from: Rc::clone(&from), to: Rc::clone(&target), order, progress });
    let on_frame = Callback::from(move |ms: f64| {
        glide.borrow_mut().progress = (progress + ms / GLIDE_MS).min(1.0);
        update.force_update();
    });
    use_frames(progress < 1.0, on_frame);
    if progress < 1.0 { Rc::new(target.blended(&from, progress)) } else { target }
}
