//! The arena, and the picture of the run's data beside it, below it or in its place. The style sheet shares out the room.

use super::arena::ClusterArena;
use super::still_cases::still_cases;
use super::switch::{NARROW, WITHOUT_SHOW, named_view, shown_picture};
use super::{AnimatorProps, ClusterViewProps};
use crate::address::{PageVisit, Parameter};
use crate::animator::Animator;
use crate::components::DataDrawing;
use crate::hooks::{
    AssumedSize, measured_text_scale, use_animator, use_media_query, use_size, with_assumed_size,
};
use crate::host::PageHost;
use crate::prerender;
use crate::session::RunPreview;
use crate::strings::{cluster as texts, live_run};
use picture::{DrawingOptions, DrawnSize, Sentence, StepView, draw_picture};
use std::rc::Rc;
use trace::{ProcessKind, Value};
use yew::prelude::*;

/// A larger box magnifies the picture, as the arena does with the cluster.
const PICTURE_SIZE: DrawnSize = DrawnSize::new(520.0, 320.0);
/// A projector magnifies as far as one of these sizes allows: that beside the cluster, or that of a picture alone.
const PROJECTED_SIZES: [DrawnSize; 2] = [DrawnSize::new(375.0, 315.0), DrawnSize::new(640.0, 250.0)];
const UPRIGHT_SIZE: DrawnSize = DrawnSize::new(320.0, 260.0);
/// A smaller box shrinks the picture a little, because folding would leave too little of it. An embed never shrinks it.
const PICTURE_SIZE_MIN: DrawnSize = DrawnSize::new(340.0, 220.0);
const SCALE_MIN: f64 = 0.75;
/// A task's picture that leaves most of its box empty is magnified up to this scale.
const FILLING_SCALE_MAX: f64 = 1.7;
/// A large font leaves a picture at least this size.
const LARGE_TEXT_SIZE_MIN: DrawnSize = DrawnSize::new(240.0, 150.0);
/// A narrower scene always has the picture below the arena, as in `scene.css`.
const BESIDE_WIDTH_MIN: f64 = 500.0;
/// Five rows with their title and their note need this height.
const SNUG_HEIGHT: f64 = 250.0;
/// The arena needs these heights for one rank of nodes and for two.
const ONE_RANK_HEIGHT: f64 = 84.0;
const TWO_RANKS_HEIGHT: f64 = 132.0;
/// `scene.css` crops this much of the margins of a picture that is snug, or a step's only view.
const CROPPED: f64 = 12.0;
/// The task page gives a cluster of this many nodes more room than its picture.
const LARGE_CLUSTER: usize = 4;
/// More nodes change their picture so often that its items would glide all the time, which costs frames.
const GLIDING_NODES_MAX: usize = 12;

#[component]
pub fn ClusterScene(props: &ClusterViewProps) -> Html {
    let animator = &props.animator;
    let node = use_node_ref();
    let own_size = use_size(&node, DrawnSize::default());
    let share = use_animator(animator, |animator| {
        animator.has_picture_box().then(|| if is_strip(animator) { "most" } else { "half" })
    });
    let is_large = use_animator(animator, |animator| count(animator, ProcessKind::Node) >= LARGE_CLUSTER);
    let is_alone = use_animator(animator, Animator::is_picture_alone);
    use_effect_with(
        (animator.clone(), props.preview.as_ref().map(|preview| preview.cursor)),
        |(animator, cursor)| animator.set_preview(*cursor),
    );
    let is_embed = PageHost::current().is_embed();
    let is_narrow = use_media_query(NARROW);
    let view = use_animator(animator, Animator::step_view);
    // The arena stands in for a picture that has no data yet.
    let has_data =
        use_animator(animator, |animator| animator.step_view().is_some() && animator.picture().is_some());
    let scene = |SceneCase { class, size, part, view, is_narrow }: SceneCase| {
        let shows_data =
            view.as_ref().map(|view| !view.shows_cluster && (has_data || props.preview.is_some()));
        let part = match shows_data {
            Some(false) => ScenePart::Cluster,
            Some(true) if prerender::IS_ACTIVE => ScenePart::Data,
            _ => part,
        };
        let is_tight = is_embed && share.is_some() && !props.is_projected;
        let is_snug = is_tight && view.is_none() && (1.0..BESIDE_WIDTH_MIN).contains(&size.width);
        let [arena, picture] = match view {
            Some(_) => [size, DrawnSize::new(size.width, size.height + CROPPED)],
            None if is_alone || part != ScenePart::Both => [size; 2],
            None => shared_out(size, share),
        };
        let is_chosen = prerender::IS_ACTIVE || named_view().is_some();
        let keeps_type = view.is_some() || (is_tight && is_narrow && is_chosen);
        let run_picture = html! {
            <RunPicture animator={animator.clone()} is_projected={props.is_projected} snug_in={is_snug.then_some(size.height)}
                preview={props.preview.clone()} beside={props.beside.clone()} {view} {keeps_type} />
        };
        html! {
            <div ref={&node} class={classes!("cluster-scene", class, is_snug.then_some("is-snug"), is_large.then_some("is-large"))} data-picture={share}
                data-view={shows_data.map(|shows_data| if shows_data { "data" } else { "cluster" })} data-fits={shows_data.and(Some(WITHOUT_SHOW))}
                data-alone={is_alone.then_some("")} data-unmeasured={(size.width <= 0.0).then_some("")}>
                if part != ScenePart::Data { { with_assumed_size(arena, html! { <ClusterArena ..props.clone() /> }) } }
                if share.is_some() && part != ScenePart::Cluster { { with_assumed_size(picture, run_picture) } }
                if shows_data == Some(false) && props.preview.is_some() { { preview_label() } }
            </div>
        }
    };
    match use_context::<AssumedSize>() {
        None if prerender::IS_ACTIVE => {
            still_cases(props.beside.is_some(), share.is_some(), view).into_iter().map(scene).collect()
        }
        _ => {
            scene(SceneCase { class: Classes::new(), size: own_size, part: ScenePart::Both, view, is_narrow })
        }
    }
}

/// Returns whether two scenes have too little room for their clusters and their pictures: on a phone, and in an article.
#[hook]
pub fn use_is_tight() -> bool {
    use_media_query(NARROW) || PageHost::current().is_embed()
}

fn preview_label() -> Html {
    html! { <small class="picture-preview" data-test="preview">{ live_run::PREVIEW }</small> }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ScenePart {
    Both,
    Cluster,
    Data,
}

/// One way to draw a scene. A live page has one, and a still has several.
pub struct SceneCase {
    pub class: Classes,
    pub size: DrawnSize,
    /// A still leaves out the part that its styles would hide.
    pub part: ScenePart,
    pub view: Option<StepView>,
    pub is_narrow: bool,
}

/// Returns the sizes that `scene.css` gives to the arena and to the picture.
fn shared_out(size: DrawnSize, picture_share: Option<&str>) -> [DrawnSize; 2] {
    let DrawnSize { width, height } = size;
    let arena = picture_share.map_or(1.0, |share| if share == "most" { 0.3 } else { 0.5 });
    [arena, 1.0 - arena].map(|share| {
        if width >= BESIDE_WIDTH_MIN.max(1.5 * height) {
            DrawnSize::new(width * share, height)
        } else {
            DrawnSize::new(width, height * share)
        }
    })
}

/// Returns whether a box has the shape of half a 4:3 projector.
pub fn is_upright(size: DrawnSize) -> bool {
    size.width < 1.3 * size.height
}

/// The arena needs little room if the picture carries the idea, or if one node is the whole story. Tiers tell a story of their own.
pub fn is_strip(animator: &Animator) -> bool {
    let has_tiers = animator.read(|_, index| !index.cast().looks.tiers.is_empty());
    animator.is_picture_first()
        || (!has_tiers
            && count(animator, ProcessKind::Node) <= 1
            && count(animator, ProcessKind::Service) <= 1)
}

fn count(animator: &Animator, kind: ProcessKind) -> usize {
    animator.read(|trace, _| trace.processes.iter().filter(|info| info.kind == kind).count())
}

#[derive(Properties, PartialEq)]
struct RunPictureProps {
    animator: Animator,
    is_projected: bool,
    /// The height of a snug scene, in which the picture takes only the height that it needs.
    snug_in: Option<f64>,
    preview: Option<Rc<RunPreview>>,
    beside: Option<Animator>,
    view: Option<StepView>,
    keeps_type: bool,
}

#[component]
fn RunPicture(
    RunPictureProps { animator, is_projected, snug_in, preview, beside, view, keeps_type }: &RunPictureProps,
) -> Html {
    let node = use_node_ref();
    let size = use_size(&node, DrawnSize::default());
    let DrawnSize { width, height } = size;
    let (own, sentence, palette, emphasis) = use_animator(animator, |animator| {
        let emphasis = (!animator.is_playing()).then(|| animator.emphasis());
        (animator.picture(), animator.sentence(), animator.colors().palette.clone(), emphasis)
    });
    let named = sentence.as_ref().map(Sentence::subject);
    let sentence = sentence.map(|sentence| sentence.text);
    let is_pending = use_animator(animator, Animator::is_picture_pending);
    let chosen_part = |data| chosen_part(data, view.as_ref());
    let data = preview.as_ref().map(|preview| Rc::new(preview.poster.data.clone())).or(own).map(chosen_part);
    let beside = use_animator(beside.as_ref().unwrap_or(animator), Animator::picture)
        .filter(|_| beside.is_some())
        .map(chosen_part);
    // The switch can give the whole scene to the picture.
    let snug_in = snug_in.filter(|scene| height < scene - 2.0);
    let text_scale = measured_text_scale();
    // The height of a snug picture follows its scale, so it must not decide that scale.
    let room = DrawnSize::new(width, snug_in.unwrap_or(height));
    let scale_min = if *keeps_type || PageHost::current().is_embed() { 1.0 } else { SCALE_MIN };
    let scale = for_large_text(picture_scale(size, *is_projected, scale_min), text_scale, room);
    // A measured height is rounded, and half a pixel too much would make the picture scroll.
    let rounding = if view.is_some() { 1.0 } else { 0.0 };
    let full = PictureHeight { height_max: height / scale - rounding, reserve: 0.0 };
    let PictureHeight { height_max, reserve } = snug_in.map_or(full, |scene| snug_height(scene / scale));
    let is_crowded = count(animator, ProcessKind::Node) > GLIDING_NODES_MAX;
    let may_grow =
        animator.read(|_, index| index.cast().is_scenario) && snug_in.is_none() && beside.is_none();
    let growth_max = if may_grow { FILLING_SCALE_MAX / scale } else { 1.0 };
    html! {
        <div ref={node} class={classes!("cluster-picture", is_crowded.then_some("is-crowded"))} data-test="run-picture">
            if let Some(data) = data.filter(|_| width > 0.0) {
                <DataDrawing {data} {named} {sentence} {beside} {palette} {emphasis} width={(width / scale).round()} height_max={height_max.round()}
                    is_centred={snug_in.is_none() && view.is_none()} {growth_max} {keeps_type} {is_projected}
                    reserve={(*keeps_type || PageHost::current().is_embed()).then_some(reserve)} />
            } else {
                <p>{ if is_pending { texts::DRAWING } else { texts::NO_DATA } }</p>
            }
            if preview.is_some() { { preview_label() } }
        </div>
    }
}

/// Keeps only the picture that the view or the address asks for, if there is such a picture.
fn chosen_part(data: Rc<Value>, view: Option<&StepView>) -> Rc<Value> {
    if let Some(picture) = view.and_then(|view| view.only_picture(&data)) {
        return Rc::new(picture.clone());
    }
    let Value::List(pictures) = &*data else {
        return data;
    };
    let Some(index) = PageVisit::current().address.get(Parameter::Show).and_then(shown_picture) else {
        return data;
    };
    pictures.get(index).cloned().map_or_else(|| Rc::clone(&data), Rc::new)
}

struct PictureHeight {
    height_max: f64,
    /// The arena can spare this much more.
    reserve: f64,
}

fn snug_height(scene: f64) -> PictureHeight {
    let usual = SNUG_HEIGHT.max(scene * 0.55).min(scene - TWO_RANKS_HEIGHT);
    PictureHeight { height_max: usual + CROPPED, reserve: (scene - ONE_RANK_HEIGHT - usual).floor() }
}

fn picture_scale(size: DrawnSize, is_projected: bool, scale_min: f64) -> f64 {
    let fit = |content| size.scale_to_fit(content);
    let scale = if is_projected && is_upright(size) {
        fit(UPRIGHT_SIZE)
    } else if is_projected {
        PROJECTED_SIZES.map(fit).into_iter().fold(fit(PICTURE_SIZE_MIN).min(1.25), f64::max)
    } else {
        fit(PICTURE_SIZE)
    };
    scale.max(fit(PICTURE_SIZE_MIN).clamp(scale_min, 1.0))
}

/// A reader who has chosen a large font gets it, even if more of the picture folds away.
fn for_large_text(scale: f64, text_scale: f64, size: DrawnSize) -> f64 {
    let room = size.scale_to_fit(LARGE_TEXT_SIZE_MIN);
    if text_scale > 1.0 { scale.max(text_scale.min(room)) } else { scale }
}

#[component]
pub fn PictureText(props: &AnimatorProps) -> Html {
    let (data, named) = use_animator(&props.animator, |animator| {
        (animator.picture(), animator.sentence().as_ref().map(Sentence::subject))
    });
    let options = DrawingOptions { named: named.as_deref(), ..DrawingOptions::default() };
    let text = data.map(|data| draw_picture(&data, &options).to_text());
    html! { if let Some(text) = text { <div class="picture-lines">{ text }</div> } }
}
