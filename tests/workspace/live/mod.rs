//! Tests live sessions from the page's side: a `LiveRun` that a simulator feeds, as a worker would.

mod actions;
mod arenas;
mod demos;
mod faulted_pictures;
mod guesses;
mod guide;
mod limits;
mod links;
mod live_slider;
mod looks;
mod mutated_links;
mod named_rows;
mod offers;
mod pictures;
mod played_course;
mod programs;
mod puzzles;
mod replay;
mod sentences;
mod takeover;
mod true_pictures;
mod verdicts;
mod viewer;
