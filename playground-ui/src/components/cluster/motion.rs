//! The layer of the stage that changes in every frame: messages, their labels, and the rings of timers.

use super::stage::{StageContent, StageLayerProps};
use crate::components::diagram::scene::px;
use crate::describe::cluster::flight_label;
use crate::hooks::use_player;
use crate::strings::cluster as texts;
use picture::{ClusterTarget, DotPaths, MessageDot, StagePoint, readable_labels};
use trace::Time;
use yew::prelude::*;

#[component]
pub fn MotionLayer(props: &StageLayerProps) -> Html {
    let content = &props.content;
    let (playhead, ..) = use_player(&content.player, |player| {
        (player.playback().playhead, player.is_playing(), player.playback().revision)
    });
    let (dots, playback) = (content.dots(), content.player.playback());
    let paths = DotPaths::new(&dots, content.is_still);
    let labels = readable_labels(&dots, &content.layout, |dot| {
        if dot.is_lost { texts::LOST.to_owned() } else { flight_label(playback.trace(), &dot.flight) }
    });
    let label = |(at, text): (StagePoint, String)| html! { <text x={px(at.x)} y={px(at.y)}>{ text }</text> };
    let is_marked = |MessageDot { flight, is_current, .. }: &&MessageDot| {
        (*is_current && playback.is_on_event())
            || content
                .marked
                .iter()
                .any(|target| matches!(target, ClusterTarget::Message(other) if other.is_same(flight)))
    };
    let mark =
        |dot: &MessageDot| html! { <circle class="stage-mark" cx={px(dot.at.x)} cy={px(dot.at.y)} r="9" /> };
    html! {
        <svg class="stage-motion" viewBox={content.view_box()} aria-hidden="true" data-dots={dots.len().to_string()}>
            <path class="stage-timer" d={timer_arcs(content, playhead.cursor.at)} />
            <path class="dot-tail" d={paths.tails} />
            <path class="dot-arrowhead" d={paths.arrowheads} />
            <path class="dot-request" d={paths.requests} />
            <path class="dot-response" d={paths.responses} />
            <path class="dot-lost" d={paths.lost} />
            <g>{ for dots.iter().filter(is_marked).map(mark) }</g>
            <g class="dot-labels">{ for labels.into_iter().map(label) }</g>
        </svg>
    }
}

fn timer_arcs(content: &StageContent, now: Time) -> String {
    let arcs = content.state.shown().filter_map(|process| {
        // An arc that ends where it starts is not drawn.
        let remaining = process.look.timer?.remaining(now).min(0.995);
        let seat = content.layout.seat(process.id);
        // The ring of a wide process is an ellipse.
        let (across, down) = (seat.half_width + 4.0, seat.radius + 4.0);
        let end = StagePoint::on_circle(remaining, 1.0);
        let [x, y, rx, ry, dx, dy] =
            [seat.centre.x, seat.centre.y - down, across, down, end.x * across, (end.y + 1.0) * down].map(px);
        (remaining > 0.0).then(|| format!("M{x} {y}a{rx} {ry} 0 {} 1 {dx} {dy}", u8::from(remaining > 0.5)))
    });
    arcs.collect()
}
