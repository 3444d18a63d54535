//! The picture on the card of a challenge: one shape for each tier, and the trouble that the day brings.

use crate::components::drawing::{shapes, translation};
use tracks::challenge::{SketchedTier, TierTrouble};
use tracks::demo::{DemoCard, DemoKind};
use yew::prelude::*;

const WIDTH: f64 = 320.0;
const HEIGHT: f64 = 104.0;
const RADIUS: f64 = 19.0;
const HEAP: &str = "M-27-7h0m-7 0h0m-7 0h0M-27 0h0m-7 0h0m-7 0h0M-27 7h0m-7 0h0m-7 0h0";
const BOLT: &str = "M-34-22l-7 15 9 10-8 19";

/// Other demos have no such picture.
pub fn sketch(card: &DemoCard) -> Option<Html> {
    let DemoKind::Challenge(tiers) = &card.kind else { return None };
    let pitch = WIDTH / tiers.len() as f64;
    let middle = HEIGHT / 2.0 + 4.0;
    let tier = |(position, tier): (usize, &SketchedTier)| {
        let is_overloaded = tier.trouble == Some(TierTrouble::Overloaded);
        let (look, sign) = match tier.trouble {
            Some(TierTrouble::Overloaded) => {
                ("glyph-empty is-overloaded", html! { <path class="sketch-heap" d={HEAP} /> })
            }
            Some(TierTrouble::CutOff) => ("glyph-empty", html! { <path class="arena-cut-sign" d={BOLT} /> }),
            Some(TierTrouble::Down) => ("glyph-down", Html::default()),
            None => ("glyph-empty", Html::default()),
        };
        html! {
            <g class={classes!("glyph", "has-shape", look)} transform={translation((position as f64 + 0.5) * pitch, middle)}>
                { shapes(picture::lone_shape(tier.shape, RADIUS, is_overloaded)) }{ sign }
            </g>
        }
    };
    Some(html! {
        <svg class="sketch" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
            <path class="arena-link" d={format!("M{} {middle}H{}", pitch / 2.0, WIDTH - pitch / 2.0)} />
            { for tiers.iter().enumerate().map(tier) }
        </svg>
    })
}
