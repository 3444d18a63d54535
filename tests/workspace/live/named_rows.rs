//! The picture of a demo folds nothing that the sentence of its step names.

use picture::{DrawingOptions, DrawnSize, StepSubject, StepView, draw_picture, draw_within, zoom_for_names};
use proof::DrawableRun;

/// An embed of 680 px gives its picture these sizes beside a cluster and beside a strip. The last one is that of a low frame.
const SIZES: [(f64, f64); 3] = [(340.0, 250.0), (476.0, 250.0), (358.0, 200.0)];
/// On a phone, the element gives its one view this size beside a result of four lines. The picture's margins are cropped.
const PHONE_WIDTH: f64 = 358.0;
const PHONE_HEIGHT: f64 = 430.0;
const SIDE_TITLE: f64 = 23.0;
const CROPPED: f64 = 11.0;
/// Each side of a pair has this size on a projector of 800 by 600 px.
const PROJECTED_SIDE: DrawnSize = DrawnSize::new(320.0, 302.0);

pub fn hidden_names(sides: &[DrawableRun]) -> Vec<String> {
    let mut hidden = Vec::new();
    let is_pair = sides.len() > 1;
    for run in sides {
        for (number, proof::DrawableMoment { cursor, sentence }) in (1..).zip(&run.moments) {
            let Some(data) = run.index.picture(&run.trace, cursor.events) else { continue };
            let subject = sentence.subject();
            let view = StepView::choose(
                &run.trace,
                run.index.cast(),
                &StepSubject { words: &sentence.text, data: &data, is_pair },
            );
            let on_phone = DrawingOptions {
                width: PHONE_WIDTH,
                height_max: if is_pair { PHONE_HEIGHT / 2.0 - SIDE_TITLE } else { PHONE_HEIGHT } + CROPPED,
                named: Some(&subject),
                sentence: Some(&sentence.text),
                ..DrawingOptions::default()
            };
            let drawing = draw_within(view.only_picture(&data).unwrap_or(&data), &on_phone);
            let place = format!("step {number}, on a phone");
            if !view.shows_cluster {
                hidden.extend(drawing.hidden_names().map(|name| format!("{place}: {name} is folded")));
            }
            let projected =
                DrawingOptions { width: PROJECTED_SIDE.width, height_max: PROJECTED_SIDE.height, ..on_phone };
            if is_pair && zoom_for_names(&data, &projected) > 1.0 {
                let place = format!("step {number}, on a projector");
                hidden.extend(
                    draw_within(&data, &projected)
                        .hidden_names()
                        .map(|name| format!("{place}: {name} is folded")),
                );
            }
            for (width, height_max) in SIZES {
                let options = DrawingOptions {
                    width,
                    height_max,
                    named: Some(&subject),
                    sentence: Some(&sentence.text),
                    ..DrawingOptions::default()
                };
                let zoom = zoom_for_names(&data, &options);
                let zoomed = DrawingOptions { width: width * zoom, height_max: height_max * zoom, ..options };
                let place = format!("step {number}, at {width}");
                hidden.extend(
                    draw_picture(&data, &zoomed)
                        .hidden_names()
                        .map(|name| format!("{place}: {name} is folded")),
                );
            }
        }
    }
    hidden
}
