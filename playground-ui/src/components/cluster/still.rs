//! The arena and the picture of the data, without controls.

use super::scene::ClusterScene;
use crate::animator::Animator;
use crate::hooks::{use_clock, with_assumed_size};
use picture::DrawnSize;
use yew::prelude::*;

const USUAL_SIZE: DrawnSize = DrawnSize::new(409.0, 530.0);

#[derive(Properties, PartialEq)]
pub struct ClusterStillProps {
    pub animator: Animator,
    pub label: AttrValue,
}

#[component]
pub fn ClusterStill(ClusterStillProps { animator, label }: &ClusterStillProps) -> Html {
    let node = use_node_ref();
    // A paused animator still needs frames to index its events.
    use_clock(animator, &node);
    html! {
        <div ref={node} role="img" aria-label={label}>
            <div inert=true>{ with_assumed_size(USUAL_SIZE, html! { <ClusterScene animator={animator.clone()} /> }) }</div>
        </div>
    }
}
