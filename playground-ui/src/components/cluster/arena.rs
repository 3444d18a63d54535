//! The arena of the cluster view. It measures its size, seats the processes, and lets them glide when their seats change.

use super::ClusterViewProps;
use super::gestures::use_gestures;
use super::layers::ArenaContent;
use super::scene::{is_strip, is_upright};
use crate::animator::Animator;
use crate::components::diagram::scene::px;
use crate::hooks::{measured_text_scale, prefers_reduced_motion, use_animator, use_frames, use_size};
use crate::strings::cluster as texts;
use picture::{ArenaSize, ClusterLayout, DrawnPoint, DrawnSize, RunCursor, SeatPlan};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Processes take this long to move to another seat.
const GLIDE_MS: f64 = 450.0;
const UNMEASURED_SIZE: DrawnSize = DrawnSize::new(560.0, 340.0);

#[component]
pub fn ClusterArena(props: &ClusterViewProps) -> Html {
    let animator = &props.animator;
    let node = use_node_ref();
    let pixels = use_size(&node, UNMEASURED_SIZE);
    let text_scale = measured_text_scale();
    let size = arena_size(props, pixels).magnified_to(text_scale);
    let is_stepping = prefers_reduced_motion();
    let (revision, ..) = use_animator(animator, |animator| {
        let pause =
            (!animator.is_playing()).then(|| (animator.sentence(), animator.emphasis(), animator.cursor()));
        (animator.playback().revision, animator.shown().cursor.events, animator.picture(), pause)
    });
    let stop = use_last_stop(animator);
    let time = if animator.is_playing() { texts::PLAYING.to_owned() } else { stop.at.label() };
    let event_count = animator.read(|trace, _| trace.events.len());
    let state = Rc::new(animator.shown_state());
    let layout = use_memo(SeatPlan::new(&animator.playback().index, &state, size), ClusterLayout::new);
    let layout = use_glide(layout, is_stepping);
    use_effect_with((node.clone(), layout.middle(), size.scale), |(node, middle, scale)| {
        _ = publish_centre(node, *middle, *scale)
    });
    let content =
        ArenaContent { animator: animator.clone(), state, layout, marked: props.marked.clone(), is_stepping };
    let gestures = use_gestures(&node, &content, props);
    let class = classes!(
        "arena",
        props.on_pick.is_some().then_some("can-pick"),
        props.on_split.is_some().then_some("can-split")
    );
    html! {
        // A screen reader passes the arrow keys on to a slider. Orca keeps them in a group, and is silent about an application.
        <div ref={node} {class} tabindex="0" role="slider" aria-label={texts::ARENA} data-test="arena"
            aria-valuenow={stop.events.to_string()} aria-valuemax={event_count.to_string()} aria-valuetext={time}
            onpointerdown={&gestures.on_event} onpointermove={&gestures.on_event} onpointerup={&gestures.on_event}
            onpointercancel={&gestures.on_event}>
            if revision > 0 { { content.layers() } }
            if let Some((from, to)) = gestures.line {
                <svg viewBox={content.view_box()} aria-hidden="true">
                    <line class="arena-wall" x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
                </svg>
            }
        </div>
    }
}

/// Returns where the clock last stood. A screen reader would speak every value of a clock that runs.
#[hook]
fn use_last_stop(animator: &Animator) -> RunCursor {
    let stop = use_mut_ref(|| animator.cursor());
    if !animator.is_playing() {
        stop.replace(animator.cursor());
    }
    *stop.borrow()
}

/// A projector trades the space between the nodes for larger text. A strip needs little height in a wide arena, and little
/// width in a high one.
fn arena_size(props: &ClusterViewProps, pixels: DrawnSize) -> ArenaSize {
    let needed = match (is_upright(pixels), is_strip(&props.animator)) {
        _ if !props.is_projected => return ArenaSize::from_pixels(pixels.width, pixels.height),
        (true, true) => DrawnSize::new(210.0, 290.0),
        (true, false) => DrawnSize::new(304.0, 260.0),
        (false, _) if !props.animator.has_picture_box() => DrawnSize::new(570.0, 300.0),
        (false, true) => DrawnSize::new(420.0, 150.0),
        (false, false) if pixels.height < 300.0 => DrawnSize::new(420.0, 190.0),
        (false, false) => DrawnSize::new(420.0, 300.0),
    };
    ArenaSize::projected(pixels, needed)
}

/// Lets the styles of an overlay find the middle of the nodes.
fn publish_centre(arena: &NodeRef, middle: DrawnPoint, scale: f64) -> Option<()> {
    let x = middle.x * scale;
    let y = middle.y * scale;
    let frame: HtmlElement = arena.cast::<Element>()?.closest(".cluster-frame").ok()??.unchecked_into();
    frame.style().set_property("--nodes-x", &format!("{}px", x as i32)).ok()?;
    frame.style().set_property("--nodes-y", &format!("{}px", y as i32)).ok()
}

#[derive(Clone)]
struct LayoutGlide {
    from: Rc<ClusterLayout>,
    to: Rc<ClusterLayout>,
    /// This runs from 0 to 1.
    progress: f64,
}

/// Returns a layout that glides to each new `target`. A new size takes effect at once.
#[hook]
fn use_glide(target: Rc<ClusterLayout>, is_stepping: bool) -> Rc<ClusterLayout> {
    let update = use_force_update();
    let glide =
        use_mut_ref(|| LayoutGlide { from: Rc::clone(&target), to: Rc::clone(&target), progress: 1.0 });
    let LayoutGlide { mut from, to: previous, mut progress } = glide.borrow().clone();
    if previous.size != target.size {
        progress = 1.0;
    } else if previous.seats != target.seats && !is_stepping {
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
