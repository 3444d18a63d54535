//! The buttons that switch a scene between its cluster and its data.

use super::AnimatorProps;
use super::still_cases::view_marks;
use crate::address::{PageVisit, Parameter};
use crate::hooks::{use_animator, use_media_query};
use crate::strings::cluster as texts;
use picture::StepView;
use yew::prelude::*;

/// This query must agree with `still.css`, `live-run.css` and `one-view.css`.
pub const NARROW: &str = "(max-width: 600px)";
/// A still matches neither this query nor [`NARROW`], so it has the parts for both.
pub const WIDE: &str = "not all and (max-width: 600px)";

/// `www/boot/fits.js` removes a part with this condition from a still if the address has `show`.
pub const WITHOUT_SHOW: &str = "show=";
/// The name of each view in `scene.css`, with the label that leads to the next one.
const VIEWS: [(&str, &str); 3] =
    [("both", texts::CLUSTER_ONLY), ("cluster", texts::DATA_ONLY), ("data", texts::SHOW_BOTH)];

/// Returns the index in [`VIEWS`] that the address asks for.
pub fn named_view() -> Option<usize> {
    PageVisit::current().address.get(Parameter::Show).and_then(view_of)
}

fn view_of(show: &str) -> Option<usize> {
    match show {
        "both" => Some(0),
        "cluster" => Some(1),
        _ if show == "picture" || shown_picture(show).is_some() => Some(2),
        _ => None,
    }
}

/// Returns the index of the picture that a value such as `picture-2` asks for.
pub fn shown_picture(show: &str) -> Option<usize> {
    show.strip_prefix("picture-")?.parse::<usize>().ok()?.checked_sub(1)
}

/// Gives all the room to the cluster, then to the picture, and then to both again. `scene.css` follows its attribute.
#[component]
pub fn SceneSwitch(props: &AnimatorProps) -> Html {
    let (has_picture, is_alone) =
        use_animator(&props.animator, |animator| (animator.has_picture_box(), animator.is_picture_alone()));
    let has_one_view = use_animator(&props.animator, |animator| animator.step_view().is_some());
    let chosen = use_state(named_view);
    let usual = if is_alone { 2 } else { 0 };
    let is_narrow = use_media_query(NARROW);
    if let Some(marks) = view_marks(|show| VIEWS[view_of(show).unwrap_or(usual)].0).filter(|_| has_picture) {
        return marks;
    }
    let view = chosen.unwrap_or(usual);
    let (shown, label) = VIEWS[view];
    let onclick = move |_: MouseEvent| chosen.set(Some((view + 1) % VIEWS.len()));
    html! {
        if has_picture && !(is_narrow && has_one_view) {
            <button type="button" class="button is-quiet is-small scene-switch" data-shows={shown} {onclick}>{ label }</button>
        }
    }
}

/// Takes the place of [`SceneSwitch`] while a step shows one view, and leads to the other views.
#[component]
pub fn StepViewSwitch(AnimatorProps { animator }: &AnimatorProps) -> Html {
    let (view, next) = use_animator(animator, |animator| {
        let view = animator.step_view();
        let of_data = view.as_ref().filter(|view| !view.shows_cluster);
        let next = of_data.and_then(|view| view.next_picture(&*animator.picture()?));
        (view, next)
    });
    let Some(view) = view else { return Html::default() };
    let button = |key: &'static str, label: &'static str, view: StepView| {
        let onclick = animator.callback(move |animator, _| animator.set_step_view(Some(view.clone())));
        html! { <button {key} type="button" class="button is-quiet is-small" {onclick}>{ label }</button> }
    };
    let label = if view.shows_cluster { texts::DATA_ONLY } else { texts::CLUSTER_ONLY };
    let next = next.map(|next| button("next", texts::NEXT_PICTURE, next));
    html! {
        <div class="scene-views for-narrow" data-fits={WITHOUT_SHOW}>
            { for next.into_iter().chain([button("other", label, view.switched())]) }
        </div>
    }
}
