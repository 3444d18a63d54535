//! The picture of a demo folds nothing that the sentence of its step names.

use netsplit::playthrough::{drawable_sides, play_sides};
use netsplit::{course, judging};
use picture::{DrawingOptions, DrawnSize, StepSubject, StepView, draw_picture, draw_within, zoom_for_names};
use std::rc::Rc;
use tracks::CourseSource;
use tracks::demo::Demo;

/// An embed of 680 px gives its picture these sizes beside a cluster and beside a strip. The last one is that of a low frame.
const SIZES: [(f64, f64); 3] = [(340.0, 250.0), (476.0, 250.0), (358.0, 200.0)];
/// On a phone, the element gives its one view this size beside a result of four lines. The picture's margins are cropped.
const PHONE_WIDTH: f64 = 358.0;
const PHONE_HEIGHT: f64 = 430.0;
const SIDE_TITLE: f64 = 23.0;
const CROPPED: f64 = 11.0;
/// Each side of a pair has this size on a projector of 800 by 600 px.
const PROJECTED_SIDE: DrawnSize = DrawnSize::new(320.0, 302.0);

/// This must run on a judge's thread.
fn hidden_names(source: &CourseSource, demo: &Demo) -> Vec<String> {
    let mut hidden = Vec::new();
    let sides = drawable_sides(&play_sides(source, &Rc::new(demo.clone()), false).unwrap());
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
            let place = format!("{}, step {number}, on a phone", demo.card.slug);
            if !view.shows_cluster {
                hidden.extend(drawing.hidden_names().map(|name| format!("{place}: {name}")));
            }
            let projected =
                DrawingOptions { width: PROJECTED_SIDE.width, height_max: PROJECTED_SIDE.height, ..on_phone };
            if is_pair && zoom_for_names(&data, &projected) > 1.0 {
                let place = format!("{}, step {number}, on a projector", demo.card.slug);
                hidden.extend(
                    draw_within(&data, &projected).hidden_names().map(|name| format!("{place}: {name}")),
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
                let place = format!("{}, step {number}, at {width}", demo.card.slug);
                hidden.extend(
                    draw_picture(&data, &zoomed).hidden_names().map(|name| format!("{place}: {name}")),
                );
            }
        }
    }
    hidden
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn no_demo_folds_what_a_result_names() {
    let source = course::built_in_course();
    let demos = Vec::from_iter(source.scan_demos().demos.into_iter().filter(|demo| demo.card.game.is_none()));
    let hidden = judging::in_parallel(&demos, |demo| hidden_names(&source, demo)).concat();
    assert!(!demos.is_empty() && hidden.is_empty(), "\n{}", hidden.join("\n"));
}
