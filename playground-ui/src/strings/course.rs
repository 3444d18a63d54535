//! The texts of paths, and the limits of the search.

use trace::pluralize;

pub const TIME: &str = "Time";
pub const LEVEL: &str = "Level";
pub const TIMES: [(u16, &str); 5] = [
    (0, "Any length"),
    (15, "Up to 15 min"),
    (20, "Up to 20 min"),
    (30, "Up to 30 min"),
    (45, "Up to 45 min"),
];
pub const LEVELS: [(u16, &str); 4] =
    [(0, "Any level"), (1, "1: for beginners"), (2, "2: some practice"), (3, "3: difficult")];
pub const CLEAR: &str = "Clear";
pub const SEE_ROAD: &str = "See the whole road";
pub const DEMO: &str = "Demo";
pub const PATH_TASKS: &str = "All tasks of the path";
pub const PATH_NAME: &str = "Short path";

pub fn done_of(done: usize, total: usize) -> String {
    format!("{done} of {total}")
}

/// If any step is done, this text follows [`done_of`]. `minutes` is the time of the open steps.
pub fn steps_and_time(done: usize, total: usize, minutes: u32) -> String {
    match done {
        0 => format!("{}, about {}", pluralize(total, "step"), duration(minutes)),
        _ if done == total => " steps done".to_owned(),
        _ => format!(" steps done, about {} left", duration(minutes)),
    }
}

fn duration(minutes: u32) -> String {
    let half_hours = (minutes + 15) / 30;
    match half_hours {
        _ if minutes < 55 => pluralize(minutes, "minute"),
        2 => "an hour".to_owned(),
        _ => format!("{}{} hours", half_hours / 2, if half_hours % 2 == 1 { "½" } else { "" }),
    }
}

pub fn still_open(steps: usize) -> String {
    format!("This is the path's last step, but you still have {} to do.", pluralize(steps, "earlier step"))
}

pub fn progress(solved: usize, total: usize) -> String {
    if solved == 0 { pluralize(total, "task") } else { format!("{solved} of {total} passed") }
}
