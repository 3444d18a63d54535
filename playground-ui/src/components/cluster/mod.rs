//! The cluster view: an arena with nodes and moving messages, a picture of their data, a caption, and the controls of an [`Animator`]. It
//! shows recorded runs and live sessions alike.

mod arena;
mod caption;
mod gestures;
mod layers;
mod legend;
mod marks;
mod scene;
mod still;
mod still_cases;
mod switch;
mod text;
mod transport;

pub use caption::{latest_moment, timed_sentence};
pub use gestures::ClusterPick;
pub use legend::ClusterLegend;
pub use marks::marked_text;
pub use scene::{ClusterScene, use_is_tight};
pub use still::ClusterStill;
pub use still_cases::day_stills;
pub use switch::{SceneSwitch, WIDE, named_view};
pub use text::{ClusterText, process_facts};

use crate::animator::Animator;
use crate::components::controls::popup::use_popup;
use crate::components::lazy::{AppPart, lazy};
use crate::components::{Icon, IconKind, InMenu, MenuGroup};
use crate::hooks::{use_animator, use_clock};
use crate::session::RunPreview;
use crate::strings::cluster as texts;
use caption::ClusterCaption;
use picture::ClusterTarget;
use std::rc::Rc;
use switch::StepViewSwitch;
use trace::{EventId, ProcessId};
use transport::TransportBar;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct ClusterViewProps {
    pub animator: Animator,
    /// Replaces the sentence about the current key moment or event.
    #[prop_or_default]
    pub caption: Option<Html>,
    /// The page already says why the run fails at this event, so the caption doesn't repeat that.
    #[prop_or_default]
    pub told_failure: Option<EventId>,
    /// Buttons between the caption and the controls.
    #[prop_or_default]
    pub actions: Html,
    /// Content on top of the arena, such as a menu.
    #[prop_or_default]
    pub overlay: Html,
    #[prop_or_default]
    pub marked: Vec<ClusterTarget>,
    #[prop_or_default]
    pub on_pick: Option<Callback<ClusterPick>>,
    /// Receives the nodes on either side of a line that the viewer drew.
    #[prop_or_default]
    pub on_split: Option<Callback<[Vec<ProcessId>; 2]>>,
    /// Magnifies the arena as far as possible, and leaves out the footer.
    #[prop_or_default]
    pub is_projected: bool,
    /// A later moment that the scene shows until the clock runs.
    #[prop_or_default]
    pub preview: Option<Rc<RunPreview>>,
    /// The animator of the run beside this one, with whose picture this one shares its axes.
    #[prop_or_default]
    pub beside: Option<Animator>,
    /// Draws the scene in another way, such as beside that of a second run.
    #[prop_or_default]
    pub scene: Option<Callback<ClusterViewProps, Html>>,
}

#[derive(Properties, PartialEq)]
pub struct AnimatorProps {
    pub animator: Animator,
}

#[component]
pub fn ClusterView(props: &ClusterViewProps) -> Html {
    let animator = &props.animator;
    let node = use_node_ref();
    use_clock(animator, &node);
    let is_playing = use_animator(animator, Animator::is_playing);
    html! {
        <div ref={node} class="cluster" data-test="cluster" data-playing={is_playing.to_string()}>
            <div class="cluster-frame">
                if let Some(scene) = &props.scene { { scene.emit(props.clone()) } } else { <ClusterScene ..props.clone() /> }
                { props.overlay.clone() }
            </div>
            <StepViewSwitch animator={animator.clone()} />
            if let Some(caption) = &props.caption {
                <div class="cluster-caption" data-test="caption" aria-live="polite">{ caption.clone() }</div>
            } else {
                <ClusterCaption ..props.clone() />
            }
            <div class="cluster-actions">{ props.actions.clone() }</div>
            <TransportBar animator={animator.clone()} />
            if !props.is_projected { <ClusterFooter ..props.clone() /> }
        </div>
    }
}

#[component]
fn ClusterFooter(props: &ClusterViewProps) -> Html {
    let animator = &props.animator;
    let stops = use_animator(animator, |animator| animator.playback().stops_at_moments);
    let has_legend = use_state(|| false);
    let has_text = use_state(|| false);
    // Beside the switch of a narrow embed, these two have room only in a menu.
    let has_menu = use_animator(animator, |animator| animator.step_view().is_some());
    let menu = use_node_ref();
    let is_menu_open = use_popup(&menu, Some(".cluster-more > div > button"));
    let toggle = |label: &'static str, is_open: UseStateHandle<bool>| {
        let expanded = is_open.to_string();
        html! {
            <button type="button" class="button is-quiet is-small" aria-expanded={expanded}
                onclick={move |_| is_open.set(!*is_open)}>{ label }</button>
        }
    };
    let on_change = animator.callback(move |animator, _| animator.set_stops_at_moments(!stops));
    html! {
        <>
            <InMenu group={MenuGroup::Run}>
                <div class="cluster-options">
                    <label><input type="checkbox" checked={stops} onchange={on_change} />{ texts::STOP_AT_MOMENTS }</label>
                    <SceneSwitch animator={animator.clone()} />
                    <div ref={menu} class="cluster-more">
                        if has_menu {
                            <button type="button" class="button is-quiet is-square" aria-label={texts::MORE_VIEWS} aria-expanded={is_menu_open.to_string()}
                                onclick={move |_| is_menu_open.set(!*is_menu_open)}><Icon icon={IconKind::Menu} /></button>
                        }
                        <div>{ toggle(texts::LEGEND, has_legend.clone()) }{ toggle(texts::AS_TEXT, has_text.clone()) }</div>
                    </div>
                </div>
            </InMenu>
            if *has_legend { { lazy(AppPart::ClusterLegend, AnimatorProps { animator: animator.clone() }) } }
            if *has_text { { lazy(AppPart::ClusterText, props.clone()) } }
        </>
    }
}
