//! The cluster stays legible at every step of every demo, and at every figure of every task.

use picture::{ArenaSize, ClusterLayout, ClusterState, DowntimeReason, Drawing, SeatPlan};
use proof::DrawableRun;

/// Figures of 300, 680 and 1024 px give their cluster these sizes: alone, with a picture, and as a strip.
const SIZES: [(f64, f64); 9] = [
    (300.0, 300.0),
    (300.0, 220.0),
    (300.0, 132.0),
    (680.0, 320.0),
    (340.0, 320.0),
    (204.0, 320.0),
    (1024.0, 560.0),
    (512.0, 560.0),
    (307.0, 560.0),
];
/// A smaller arena is a strip beside a picture, and may leave labels to the menus.
const WHOLE_SIZE_MIN: (f64, f64) = (300.0, 300.0);
/// A larger ring shows its values by colour alone.
const LABELLED_NODES_MAX: usize = 8;

/// The arena avoids an overlap by leaving a text out, so the lack of overlaps alone proves little.
fn missing_labels(state: &ClusterState, cluster: &Drawing) -> Vec<String> {
    let is_labelled = state.nodes().count() <= LABELLED_NODES_MAX;
    let mut problems = Vec::new();
    for process in state.shown() {
        let group = cluster.groups.iter().find(|group| group.key == process.id.0.to_string()).unwrap();
        let label = is_labelled.then_some(process.look.own.label.as_str());
        let name = is_labelled.then_some(process.name.as_str());
        let expected = [name, label, process.status.map(DowntimeReason::word)];
        let missing = expected.into_iter().flatten().filter(|text| !group.texts().contains(text));
        problems.extend(missing.map(|text| format!("The label \"{text}\" of {} is left out.", process.name)));
    }
    problems
}

pub fn illegible_steps(sides: &[DrawableRun]) -> Vec<String> {
    let mut problems = Vec::new();
    for run in sides {
        problems.extend(run.moments.is_empty().then(|| "there is no step".to_owned()));
        for (step, proof::DrawableMoment { cursor, sentence }) in run.moments.iter().enumerate() {
            let state = run.index.state(&run.trace, cursor.events);
            for (width, height) in SIZES {
                let size = ArenaSize::from_pixels(width, height);
                let cluster = run.draw(step, sentence, size, None).cluster;
                let mut found = cluster.problems();
                if width >= WHOLE_SIZE_MIN.0 && height >= WHOLE_SIZE_MIN.1 {
                    found.extend(missing_labels(&state, &cluster));
                }
                let layout = ClusterLayout::new(&SeatPlan::new(&run.index, &state, size));
                for (position, one) in state.shown().enumerate() {
                    let touching = state
                        .shown()
                        .take(position)
                        .filter(|other| layout.seat(one.id).gap(&layout.seat(other.id)) <= 0.0);
                    found.extend(touching.map(|other| format!("{} touches {}.", one.name, other.name)));
                }
                let place = format!("step {}, at {width}x{height}", step + 1);
                problems.extend(found.iter().map(|problem| format!("{place}: {problem}")));
            }
        }
    }
    problems
}
