//! Draws the system at one moment of its day, and the path and the numbers of a loss's story on top.

use super::scene::DayScene;
use crate::components::day_stills;
use crate::components::diagram::scene::px;
use crate::components::drawing::{group, shapes, translation};
use crate::hooks::{measured_text_scale, use_size, with_assumed_size};
use picture::{
    ArenaPainter, ArenaSize, ClusterLayout, ClusterState, DrawnSize, Playhead, RunCursor, Seat, SeatPlan,
    ShapeGroup, text_width,
};
use std::rc::Rc;
use trace::{ProcessId, Time};
use tracks::challenge::{GoalMeasure, LossStep, LossStory};
use yew::prelude::*;

const UNMEASURED_SIZE: DrawnSize = DrawnSize::new(900.0, 250.0);
/// A larger arena is magnified.
const USUAL_SIZE: DrawnSize = DrawnSize::new(960.0, 300.0);
const PROJECTED_SIZE: DrawnSize = DrawnSize::new(640.0, 200.0);
const NUMBER_RADIUS: f64 = 10.5;
const VALUE_FONT_SIZE: f64 = 13.0;

#[derive(Properties, PartialEq, Clone)]
pub struct DayArenaProps {
    pub scene: Rc<DayScene>,
    /// This is `None` before the day.
    pub now: Option<Time>,
    pub tells_story: bool,
    pub is_upright: bool,
    pub is_projected: bool,
    #[prop_or_default]
    pub class: &'static str,
}

#[component]
pub fn DayArena(props: &DayArenaProps) -> Html {
    let Some([wide, narrow]) = day_stills() else { return html! { <MeasuredArena ..props.clone() /> } };
    html! {
        <>
            { with_assumed_size(wide, html! { <MeasuredArena class="for-wide" ..props.clone() /> }) }
            { with_assumed_size(narrow, html! { <MeasuredArena class="for-narrow" is_upright=true ..props.clone() /> }) }
        </>
    }
}

#[component]
fn MeasuredArena(props: &DayArenaProps) -> Html {
    let DayArenaProps { scene, now, is_upright, .. } = props;
    let node = use_node_ref();
    let pixels = use_size(&node, UNMEASURED_SIZE);
    let size = if props.is_projected {
        ArenaSize::projected(pixels, PROJECTED_SIZE)
    } else {
        ArenaSize::magnified(pixels, USUAL_SIZE).magnified_to(measured_text_scale())
    };
    let cursor = now.map_or_else(RunCursor::default, |now| RunCursor::at_time(scene.trace(), now));
    let state = scene.state(cursor);
    let plan = SeatPlan::new(&scene.index, &state, size);
    let layout = use_memo((plan.clone(), *is_upright), |(plan, is_upright)| {
        ClusterLayout::in_equal_tiers(plan, *is_upright)
    });
    let painter = ArenaPainter::new(scene.trace(), &scene.index, &state, &layout, &scene.colors);
    let still = painter.still_shapes();
    let story = scene.run.as_ref().and_then(|run| run.story.as_ref()).filter(|_| props.tells_story);
    let dots = if story.is_some() {
        Vec::new()
    } else {
        painter.dots(Playhead { cursor, ..Playhead::default() }, false)
    };
    let empty_tiers = scene.design.tiers.iter().enumerate().filter(|(_, tier)| tier.count == 0);
    let vacancies = empty_tiers.map(|(tier, _)| vacancy(plan.lone_seat(tier, *is_upright)));
    let view_box = format!("0 0 {} {}", px(size.width), px(size.height));
    html! {
        <div ref={node} class={classes!("challenge-arena", props.class, story.map(|story| tone(story.measure)))} aria-hidden="true" data-test="arena">
            <svg viewBox={view_box.clone()}>
                <g class="story-path">{ for story.iter().flat_map(|story| &story.path).map(|[from, to]| html! { <path d={layout.link_outline(*from, *to)} /> }) }</g>
                <g>{ for still.network.iter().cloned().map(group) }</g>
                <g>{ for vacancies }</g>
            </svg>
            <svg class="arena-motion" viewBox={view_box.clone()} data-dots={dots.len().to_string()}>
                { for painter.moving_shapes(&dots, cursor.at, &still).into_iter().map(group) }
            </svg>
            <svg viewBox={view_box}>
                <g>{ for still.processes.iter().map(|(id, shapes)| glyph(scene, &state, *id, shapes)) }</g>
                { story.map(|story| story_marks(story, &layout, *is_upright)) }
            </svg>
        </div>
    }
}

/// Returns the class that colours a goal, and the story of its loss.
pub const fn tone(measure: GoalMeasure) -> &'static str {
    if matches!(measure, GoalMeasure::Wrong(_)) { "is-wrong" } else { "is-missed" }
}

fn glyph(scene: &DayScene, state: &ClusterState, id: ProcessId, drawn: &ShapeGroup) -> Html {
    let shape = state.processes[id.index()].shape.map(trace::ProcessShape::name);
    let name = scene.trace().process_name(id).to_owned();
    html! { <TierGlyph key={name.clone()} name={name.clone()} {shape} drawn={drawn.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct TierGlyphProps {
    name: String,
    shape: Option<&'static str>,
    drawn: ShapeGroup,
}

/// Few processes change from one frame to the next, and a component of its own spares the others.
#[component]
fn TierGlyph(TierGlyphProps { name, shape, drawn }: &TierGlyphProps) -> Html {
    html! {
        <g class={drawn.class.clone()} transform={translation(drawn.x, drawn.y)} data-name={name.clone()} data-shape={*shape}>
            { shapes(drawn.shapes.clone()) }
        </g>
    }
}

fn vacancy(seat: Seat) -> Html {
    html! {
        <g class="tier-vacancy" transform={translation(seat.centre.x, seat.centre.y)}>
            <circle r={px(seat.radius * 0.8)} /><path d="M-7 0h14M0-7v14" />
        </g>
    }
}

/// Shows the number of each step at its process, and the latest value of each process.
fn story_marks(story: &LossStory, layout: &ClusterLayout, is_upright: bool) -> Html {
    let marks = story.steps.iter().enumerate().map(|(position, step)| {
        let seat = layout.seat(step.process);
        let is_same = |other: &&LossStep| other.process == step.process;
        let shift = story.steps[..position].iter().filter(is_same).count() as f64 * (2.0 * NUMBER_RADIUS + 1.0);
        let is_last_value = story.steps[position + 1..].iter().filter(is_same).all(|later| later.value.is_none());
        let value = step.value.as_ref().filter(|_| is_last_value).map(|value| value_mark(value, seat, is_upright));
        let corner = seat.radius * 0.9;
        let top = (seat.centre.y - corner).max(NUMBER_RADIUS);
        // An upright tier has the names on the right of its shapes.
        let place = if is_upright {
            translation((seat.centre.x - seat.radius).max(NUMBER_RADIUS), top + shift)
        } else {
            translation(seat.centre.x + corner + shift, top)
        };
        html! {
            <>
                { value }
                <g class="story-number" transform={place}><circle r={px(NUMBER_RADIUS)} /><text y="4.5">{ position + 1 }</text></g>
            </>
        }
    });
    html! { <g>{ for marks }</g> }
}

fn value_mark(value: &str, seat: Seat, is_upright: bool) -> Html {
    let width = text_width(value, VALUE_FONT_SIZE) + 14.0;
    let place = if is_upright {
        translation(seat.centre.x + seat.radius + 4.0 + width / 2.0, seat.centre.y + seat.radius * 0.55)
    } else {
        translation(seat.centre.x - seat.radius * 0.5 - width / 2.0, seat.centre.y - seat.radius * 0.95)
    };
    html! {
        <g class="story-value" transform={place}>
            <rect x={px(-width / 2.0)} y="-10" width={px(width)} height="20" rx="6" /><text y="4.5">{ value }</text>
        </g>
    }
}
