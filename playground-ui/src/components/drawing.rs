//! Draws a picture of data: beside the cluster, as a figure of a lesson, or as the thumbnail of a demo.

use super::diagram::scene::px;
use picture::{
    DrawingOptions, DrawnShape, Emphasis, Palette, ShapeGroup, draw_picture, draw_tightly, draw_within,
    growth_to_fill, zoom_for_names,
};
use std::cell::Cell;
use std::rc::Rc;
use trace::Value;
use yew::prelude::*;

/// The sizes are in the units of the drawing. The style sheet decides how large it appears.
#[derive(Properties, PartialEq)]
pub struct DataDrawingProps {
    pub data: Rc<Value>,
    pub width: f64,
    pub height_max: f64,
    /// Takes all of `height_max`, with the picture in the middle.
    #[prop_or_default]
    pub is_centred: bool,
    /// A small picture is magnified by up to this factor. It never grows back, so it rarely changes its size while it plays.
    #[prop_or(1.0)]
    pub growth_max: f64,
    /// In a small frame, the picture may take this much more height to save rows from folding. It then keeps the greatest
    /// height that it has needed, so that its surroundings rarely move.
    #[prop_or_default]
    pub reserve: Option<f64>,
    /// The picture leaves out text and rows that don't fit, and never becomes smaller.
    #[prop_or_default]
    pub keeps_type: bool,
    /// A room must read the picture, so it becomes smaller only if leaving out text doesn't save the sentence's subjects.
    #[prop_or_default]
    pub is_projected: bool,
    /// A caption or the message of a failed check, whose subjects are folded last.
    #[prop_or_default]
    pub named: Option<String>,
    /// The whole sentence beside a run. The picture may become smaller, so that none of its subjects is folded.
    #[prop_or_default]
    pub sentence: Option<String>,
    /// Dims what the sentence isn't about.
    #[prop_or_default]
    pub emphasis: Option<Rc<Emphasis>>,
    /// The picture with which this one shares its axes.
    #[prop_or_default]
    pub beside: Option<Rc<Value>>,
    #[prop_or_default]
    pub palette: Palette,
}

#[component]
pub fn DataDrawing(props: &DataDrawingProps) -> Html {
    let DataDrawingProps { ref data, width, height_max, is_centred, reserve, ref emphasis, .. } = *props;
    let options = DrawingOptions {
        width,
        height_max,
        named: props.named.as_deref(),
        sentence: props.sentence.as_deref(),
        beside: props.beside.as_deref(),
        palette: Some(&props.palette),
    };
    let growth = use_memo((width, height_max), |_| Cell::new(props.growth_max));
    growth.set(growth_to_fill(data, &options, growth.get()));
    let has_sentence = options.sentence.is_some() || (emphasis.is_some() && options.named.is_some());
    let shows_names = has_sentence && !props.keeps_type && growth.get() <= 1.0;
    let zoom = if shows_names { zoom_for_names(data, &options) } else { 1.0 / growth.get() };
    let omits_text =
        props.is_projected && zoom > 1.0 && draw_within(data, &options).hidden_names().next().is_none();
    let keeps_type = props.keeps_type || omits_text;
    let zoom = if omits_text { 1.0 } else { zoom };
    let width = (width * zoom).round();
    let height_max = (height_max * zoom).round();
    let options = DrawingOptions { width, height_max, ..options };
    let mut drawing = match reserve {
        _ if keeps_type && reserve.is_none_or(|reserve| reserve <= 0.0) => draw_within(data, &options),
        Some(reserve) => draw_tightly(data, &options, reserve),
        None => draw_picture(data, &options),
    };
    if let Some(emphasis) = emphasis {
        drawing = drawing.emphasized(emphasis);
    }
    // The greatest height so far decides the margin, so that a note that comes and goes moves nothing.
    let tallest = use_memo((width, height_max), |_| Cell::new(0.0));
    tallest.set(drawing.height.max(tallest.get()));
    let (height, top) = if is_centred {
        (drawing.height.max(height_max), (height_max - tallest.get()).max(0.0) / 2.0)
    } else {
        (if reserve.is_some() { tallest.get() } else { drawing.height }, 0.0)
    };
    html! {
        // A picture of another size starts anew, because gliding there would suggest that the data has changed.
        <svg key={format!("{width} {height_max}")} class="drawing" viewBox={format!("0 0 {} {height}", drawing.width)}
            role="img" aria-label={drawing.to_text()} data-test="drawing">
            <g class="drawing-content" transform={translation(0.0, top)}>{ for drawing.groups.into_iter().map(group) }</g>
        </svg>
    }
}

pub fn group(ShapeGroup { key, x, y, class, tooltip, shapes: own, .. }: ShapeGroup) -> Html {
    html! {
        <g {key} {class} transform={translation(x, y)}>
            { shapes(own) }
            if let Some(tooltip) = tooltip { <title>{ tooltip }</title> }
        </g>
    }
}

pub fn shapes(shapes: Vec<DrawnShape>) -> Html {
    shapes.into_iter().map(shape).collect()
}

fn shape(shape: DrawnShape) -> Html {
    match shape {
        DrawnShape::Path { class, outline } => html! { <path {class} d={outline} /> },
        DrawnShape::Text { class, x, y, text } => html! { <text {class} x={px(x)} y={px(y)}>{ text }</text> },
    }
}

pub fn translation(x: f64, y: f64) -> String {
    format!("translate({} {})", px(x), px(y))
}
