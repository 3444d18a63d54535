//! The minimap above the diagram, which shows the whole run and the current viewport.

use super::input::pointer_position;
use super::scene::GUTTER_WIDTH;
use crate::hooks::{measured_text_scale, use_width};
use crate::state::{IndexedRun, RunViewAction, ViewportChange};
use crate::strings::task::view as texts;
use picture::{DrawnInterval, DrawnSize, Overview, Viewport, overview};
use std::rc::Rc;
use trace::EventId;
use yew::prelude::*;

/// The strip's height, in pixels.
const HEIGHT: f64 = 26.0;

#[derive(Properties, PartialEq)]
pub struct OverviewProps {
    pub run: IndexedRun,
    pub viewport: Option<Viewport>,
    /// The events to highlight.
    pub witness: Option<Rc<[EventId]>>,
    pub on_action: Callback<RunViewAction>,
}

/// The minimap handles only pointer input. Keyboard users can pan with the diagram's keys and buttons.
#[component]
pub fn OverviewStrip(props: &OverviewProps) -> Html {
    let node = use_node_ref();
    let room = use_width(&node, 640.0);
    let scale = measured_text_scale();
    let width = (room / scale - GUTTER_WIDTH).max(120.0);
    let dependencies = (props.run.clone(), props.viewport, props.witness.clone(), width);
    let strip = use_memo(dependencies, |(run, viewport, witness, width)| {
        let Some(viewport) = viewport else { return Overview::default() };
        let witness = witness.as_deref().unwrap_or_default();
        overview(&run.report.trace, &run.trace_index, viewport, witness, DrawnSize::new(*width, HEIGHT))
    });
    let on_pointer = {
        let node = node.clone();
        let on_action = props.on_action.clone();
        Callback::from(move |event: PointerEvent| {
            let is_pressed = event.buttons() == 1 || event.type_() == "pointerdown";
            if is_pressed {
                let x = pointer_position(&node, &event).x;
                on_action.emit(RunViewAction::Move(ViewportChange::Centre((x / width).clamp(0.0, 1.0))));
            }
        })
    };
    html! {
        <div ref={node} class="overview" title={texts::OVERVIEW} onpointerdown={on_pointer.clone()}
            onpointermove={on_pointer}>
            <svg width={((GUTTER_WIDTH + width) * scale).to_string()} height={(HEIGHT * scale).to_string()}
                viewBox={format!("0 0 {} {HEIGHT}", GUTTER_WIDTH + width)} aria-hidden="true" focusable="false">
                <svg x={GUTTER_WIDTH.to_string()} width={width.to_string()} height={HEIGHT.to_string()}>
                    { shapes(&strip) }
                </svg>
            </svg>
        </div>
    }
}

fn shapes(strip: &Overview) -> Html {
    let span = |class: &'static str, edges: DrawnInterval, height: f64| {
        html! {
            <rect {class} x={edges.from.to_string()} y="0" width={edges.length().max(1.0).to_string()}
                height={height.to_string()} />
        }
    };
    let line = |class: &'static str, x: f64| {
        html! { <line {class} x1={x.to_string()} x2={x.to_string()} y1="0" y2={HEIGHT.to_string()} /> }
    };
    html! {
        <>
            <g>{ for strip.folds.iter().map(|fold| html! { <path class="time-fold" d={fold.outline.clone()} /> }) }</g>
            <g>{ for strip.faults.iter().map(|at| span("overview-fault", *at, 5.0)) }</g>
            <path class="overview-density" d={strip.density.clone()} />
            <g>{ for strip.errors.iter().map(|x| line("overview-error", *x)) }</g>
            <g>{ for strip.witness.iter().map(|x| line("overview-witness", *x)) }</g>
            { span("overview-viewport", strip.window, HEIGHT) }
        </>
    }
}
