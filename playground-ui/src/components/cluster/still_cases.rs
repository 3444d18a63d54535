//! The scenes of a still. It has one for each case that it must fit, and `still.css` shows one of them.

use super::scene::{SceneCase, ScenePart};
use crate::address::{Address, Route};
use crate::host::PageHost;
use crate::prerender;
use crate::session::FIGURE_SHOWS;
use picture::{DrawnSize, StepView};
use yew::prelude::*;

/// `view` is what the step shows in a narrow frame.
pub fn still_cases(is_in_pair: bool, has_picture: bool, view: Option<StepView>) -> Vec<SceneCase> {
    let is_figure = PageHost::current().figure_control().is_some();
    let parts: &[_] = if is_figure && has_picture && !is_in_pair {
        &[(ScenePart::Both, "for-both"), (ScenePart::Cluster, "for-cluster"), (ScenePart::Data, "for-data")]
    } else {
        &[(ScenePart::Both, "")]
    };
    let sizes = StillSizes::of_page(is_in_pair);
    let case = |is_narrow: bool, part, for_part: &'static str| SceneCase {
        class: classes!(if is_narrow { "for-narrow" } else { "for-wide" }, for_part),
        size: if is_narrow { sizes.phone } else { sizes.laptop },
        part,
        view: None,
        is_narrow,
    };
    let mut cases = Vec::from_iter(parts.iter().map(|&(part, for_part)| case(false, part, for_part)));
    // Only the still of a figure also serves the addresses with `show`.
    let needs_parts = is_figure || view.is_none();
    if view.is_some() {
        cases.push(SceneCase { view, size: sizes.one_view, ..case(true, ScenePart::Both, "for-step") });
    }
    if needs_parts {
        cases.extend(parts.iter().map(|&(part, for_part)| case(true, part, for_part)));
    }
    cases
}

/// The still of a figure has a mark for each value of `show`. `www/boot/fits.js` keeps the one that fits the address, and
/// `still.css` shows its scene.
pub fn view_marks(view_of: impl Fn(&str) -> &'static str) -> Option<Html> {
    let mark = |show| html! { <span data-shows={view_of(show)} data-fits={format!("show={show}")} /> };
    (prerender::IS_ACTIVE && PageHost::current().figure_control().is_some())
        .then(|| FIGURE_SHOWS.into_iter().map(mark).collect())
}

/// Returns the wide and the narrow size for the still of a challenge. They are so flat and so slim that its tiers keep their
/// places when the still is scaled to its box.
pub fn day_stills() -> Option<[DrawnSize; 2]> {
    let wide = || {
        if PageHost::current().is_embed() {
            DrawnSize::new(650.0, 140.0)
        } else {
            DrawnSize::new(900.0, 250.0)
        }
    };
    prerender::IS_ACTIVE.then(|| [wide(), DrawnSize::new(200.0, 330.0)])
}

/// The width and the height of a scene in pixels. A still is drawn without a browser, so it can't measure its box.
/// It assumes the box that the styles give to its kind of page, and the browser scales it to the real one.
struct StillSizes {
    laptop: DrawnSize,
    phone: DrawnSize,
    /// A step shows one view on a phone.
    one_view: DrawnSize,
}

impl StillSizes {
    const SIDE_OF_PAIR: Self = Self {
        laptop: DrawnSize::new(340.0, 320.0),
        phone: DrawnSize::new(358.0, 200.0),
        one_view: DrawnSize::new(358.0, 170.0),
    };
    const SMALL_FIGURE: Self = Self {
        laptop: DrawnSize::new(680.0, 316.0),
        phone: DrawnSize::new(358.0, 336.0),
        one_view: DrawnSize::new(358.0, 326.0),
    };
    const EMBED: Self = Self {
        laptop: DrawnSize::new(700.0, 352.0),
        phone: DrawnSize::new(358.0, 400.0),
        one_view: DrawnSize::new(358.0, 400.0),
    };
    const HOME: Self = Self {
        laptop: DrawnSize::new(764.0, 446.0),
        phone: DrawnSize::new(358.0, 300.0),
        one_view: DrawnSize::new(358.0, 300.0),
    };
    const TRACK: Self = Self {
        laptop: DrawnSize::new(618.0, 560.0),
        phone: DrawnSize::new(356.0, 560.0),
        one_view: DrawnSize::new(356.0, 560.0),
    };
    const DEMO: Self = Self {
        laptop: DrawnSize::new(910.0, 444.0),
        phone: DrawnSize::new(364.0, 500.0),
        one_view: DrawnSize::new(364.0, 300.0),
    };

    fn of_page(is_in_pair: bool) -> Self {
        match Address::current().route {
            _ if is_in_pair => Self::SIDE_OF_PAIR,
            _ if PageHost::current().figure_control().is_some() => Self::SMALL_FIGURE,
            _ if PageHost::current().is_embed() => Self::EMBED,
            Route::Home => Self::HOME,
            Route::Track { .. } => Self::TRACK,
            _ => Self::DEMO,
        }
    }
}
