//! Proves that a demo's steps reach their goals, that a puzzle has the solution that its author names, and that a challenge is fair.
//!
//! Architecture Invariant: this crate simulates nothing. It asks a [`Simulator`], which is a worker in the page and the judge
//! on the command line. So **Publish** and `netsplit verify` find the same problems, and the worker needs no code for them.

mod challenge;
mod demo;
mod drawable_run;
mod playthrough;
mod puzzle;

pub use challenge::ChallengeProof;
pub use demo::{DemoPlays, LabelledPlay, play_sides, problems};
pub use drawable_run::{DrawableMoment, DrawableRun};
pub use playthrough::{MarkFate, PlayedMark, Playthrough, with_starter};
pub use puzzle::PuzzleProof;

use picture::{DrawingOptions, draw_picture};
use std::pin::Pin;
use std::rc::Rc;
use trace::{Diagnostic, Looks, ScenarioReport, Value};
use tracks::ProgramName;
use worker_api::live::ScenarioStart;
use worker_api::{Request, Response};

const PHONE_WIDTH: f64 = 300.0;

/// Responds to requests for slices, for runs of puzzles and challenges, and for badges. A simulator that has failed never responds.
pub type Simulator<'a> = Rc<dyn Fn(Request) -> Pin<Box<dyn Future<Output = Response>>> + 'a>;

/// The judged run of one program of an address.
pub struct AddressedRun {
    pub program: ProgramName,
    pub start: ScenarioStart,
    pub report: ScenarioReport,
    /// The task chooses these for its nodes and messages.
    pub badges: Vec<String>,
    pub looks: Looks,
}

/// Fails if the data can't be drawn, or if labels overlap or leave the picture.
pub fn check_drawing(data: &Value) -> Result<(), String> {
    for options in
        [DrawingOptions::default(), DrawingOptions { width: PHONE_WIDTH, ..DrawingOptions::default() }]
    {
        let drawing = draw_picture(data, &options);
        if let Some(flaw) = drawing.error().map(str::to_owned).or_else(|| drawing.problems().pop()) {
            return Err(flaw);
        }
    }
    Ok(())
}

#[must_use]
pub fn diagnostic_line(diagnostic: &Diagnostic) -> String {
    let line = diagnostic.line().map(|line| format!("line {line}: ")).unwrap_or_default();
    format!("{line}{}", diagnostic.message)
}
