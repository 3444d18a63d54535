//! The stage, and the picture of the run's data beside or below it. The style sheet shares out the room.

use super::stage::ClusterStage;
use super::{ClusterViewProps, PlayerProps};
use crate::components::DataDrawing;
use crate::hooks::{use_player, use_size};
use crate::player::Player;
use crate::strings::cluster as texts;
use picture::{DrawingOptions, draw_picture};
use trace::ProcessKind;
use yew::prelude::*;

/// A larger box magnifies the picture, as the stage does with the cluster.
const PICTURE_SIZE: (f64, f64) = (520.0, 320.0);
/// A projector magnifies as far as one of these sizes allows: that beside the cluster, or that of a picture alone.
const PROJECTED_SIZES: [(f64, f64); 2] = [(375.0, 295.0), (640.0, 250.0)];
/// A smaller box shrinks the picture a little, because folding would leave too little of it.
const PICTURE_SIZE_MIN: (f64, f64) = (340.0, 220.0);
const SCALE_MIN: f64 = 0.75;

#[component]
pub fn ClusterScene(props: &ClusterViewProps) -> Html {
    let share = use_player(&props.player, |player| {
        player.has_picture_box().then(|| if is_one_node(player) { "most" } else { "half" })
    });
    html! {
        <div class="cluster-scene" data-picture={share}>
            <ClusterStage ..props.clone() />
            if share.is_some() { <RunPicture player={props.player.clone()} is_projected={props.is_projected} /> }
        </div>
    }
}

/// If one node is the whole story, the cluster has little to show.
pub fn is_one_node(player: &Player) -> bool {
    let count =
        |kind| player.read(|trace, _| trace.processes.iter().filter(|info| info.kind == kind).count());
    count(ProcessKind::Node) <= 1 && count(ProcessKind::Service) <= 1
}

#[derive(Properties, PartialEq)]
struct RunPictureProps {
    player: Player,
    is_projected: bool,
}

#[component]
fn RunPicture(RunPictureProps { player, is_projected }: &RunPictureProps) -> Html {
    let node = use_node_ref();
    let (width, height) = use_size(&node, (0.0, 0.0));
    let (data, failure) = use_player(player, |player| (player.picture(), player.failure()));
    let fit = |size: (f64, f64)| (width / size.0).min(height / size.1);
    let scale = if *is_projected {
        PROJECTED_SIZES.map(fit).into_iter().fold(0.0, f64::max)
    } else {
        fit(PICTURE_SIZE)
    };
    let scale = scale.max(fit(PICTURE_SIZE_MIN).clamp(SCALE_MIN, 1.0));
    html! {
        <div ref={node} class="cluster-picture" data-test="run-picture">
            if let Some(data) = data.filter(|_| width > 0.0) {
                <DataDrawing {data} {failure} width={(width / scale).round()} height_max={(height / scale).round()}
                    is_centred=true />
            } else {
                <p>{ texts::NO_DATA }</p>
            }
        </div>
    }
}

#[component]
pub fn PictureText(props: &PlayerProps) -> Html {
    let (data, failure) = use_player(&props.player, |player| (player.picture(), player.failure()));
    let options = DrawingOptions { failure: failure.as_deref(), ..DrawingOptions::default() };
    let text = data.map(|data| draw_picture(&data, &options).to_text());
    html! { if let Some(text) = text { <div class="picture-lines">{ text }</div> } }
}
