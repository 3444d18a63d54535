//! The texts of the course's overview, its path and its search.

use trace::pluralize;
use tracks::search::SearchField;

pub const TITLE: &str = "The course";
pub const SEARCH: &str = "Find a task";
pub const SEARCH_EXAMPLE: &str = "A title, a concept or a failure message";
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
pub const SEARCHING: &str = "Searching…";
pub const SEARCH_FAILED: &str = "Couldn't load the search. Check your connection and try again.";
pub const MORE: &str = "Show more";
pub const DEMOS: &str = "Demos:";
pub const WATCH_FIRST: &str = "Or watch a demo first:";
pub const PATH_START: &str = "Start the path";
pub const DEMO: &str = "Demo";
pub const PATH_TASKS: &str = "All tasks of the path";
pub const THEORY: &str = "Limits and guarantees";
pub const THEORY_LEAD: &str =
    "Play the results that every design has to live with. Each takes a few minutes, and needs no code.";
pub const PATH_NAME: &str = "Short path";

pub fn all_demos(demos: usize) -> String {
    format!("See {}", pluralize(demos, "demo"))
}

pub fn progress(solved: usize, total: usize) -> String {
    if solved == 0 { pluralize(total, "task") } else { format!("{solved} of {total} passed") }
}

pub fn found(tasks: usize, has_limits: bool) -> String {
    match (tasks, has_limits) {
        (0, true) => "No task matches. Try more time or another level.".to_owned(),
        (0, false) => "No task matches. Try fewer words, or paste a whole failure message.".to_owned(),
        _ => format!("Found {}.", pluralize(tasks, "task")),
    }
}

/// Returns `None` for the texts that a result shows anyway.
pub const fn field(field: SearchField) -> Option<&'static str> {
    match field {
        SearchField::Title | SearchField::Topic => None,
        SearchField::Concept => Some("Concept"),
        SearchField::Function => Some("Function"),
        SearchField::Check => Some("Check"),
        SearchField::Mistake => Some("Common mistake"),
        SearchField::Scenario => Some("In a scenario"),
    }
}
