//! A figure of a lesson: the picture of a moment in a real run, which a click opens in the run view.

use crate::components::DataDrawing;
use crate::hooks::{measured_text_scale, use_width};
use crate::state::AwaitedFigure;
use crate::strings::task::figure as texts;
use picture::DrawingOptions;
use std::rc::Rc;
use trace::Value;
use tracks::Task;
use yew::prelude::*;

/// A figure is drawn at the largest of these widths that fits, and then stretched. A prerendered page has all three, and
/// `still.css` chooses the same one, so the text below stays in its place.
const WIDTHS: [f64; 3] = [340.0, 420.0, 500.0];

/// Figures are deep inside the lesson's Markdown, so they get this as a context.
#[derive(Clone, PartialEq)]
pub struct FigureContext {
    pub task: Rc<Task>,
    pub awaited: Option<AwaitedFigure>,
    /// Receives the name of a figure.
    pub on_open: Callback<String>,
}

#[derive(Properties, PartialEq)]
pub struct FigureViewProps {
    pub name: String,
    pub caption: Html,
}

#[component]
pub fn FigureView(FigureViewProps { name, caption }: &FigureViewProps) -> Html {
    let node = use_node_ref();
    let context = use_context::<FigureContext>();
    let default = DrawingOptions::default();
    let measured = use_width(&node, 0.0);
    let text_scale = measured_text_scale();
    let room = measured / text_scale;
    let best = WIDTHS.into_iter().rfind(|width| *width <= room).unwrap_or(WIDTHS[0]);
    // Until the room is measured, `lesson-figure.css` chooses among all widths.
    let widths = WIDTHS.into_iter().filter(|width| *width == best || measured <= 0.0);
    let figure =
        context.as_ref().and_then(|context| context.task.figures.iter().find(|figure| figure.name == *name));
    let data = figure.filter(|figure| figure.data != Value::Null).map(|figure| Rc::new(figure.data.clone()));
    let (Some(data), Some(FigureContext { awaited, on_open, .. })) = (data, context) else {
        return html! { <p><em>{ caption.clone() }</em></p> };
    };
    let awaited = awaited.filter(|awaited| awaited.name == *name);
    let status = awaited.map(|awaited| if awaited.has_failed { texts::FAILED } else { texts::OPENING });
    let name = name.clone();
    let on_click = on_open.reform(move |_: MouseEvent| name.clone());
    html! {
        <figure class="lesson-figure" data-test="lesson-figure" data-measured={(measured > 0.0).to_string()}>
            <div ref={node} class="figure-drawing" onclick={&on_click}>
                { for widths.map(|width| html! { <DataDrawing data={&data} {width} height_max={default.height_max} /> }) }
            </div>
            <figcaption>
                { caption.clone() }{ " " }
                <button type="button" class="link" onclick={on_click}>{ texts::OPEN }</button>
                { " " }<span role="status">{ status }</span>
            </figcaption>
        </figure>
    }
}
