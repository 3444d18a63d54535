//! Says which addresses a still fits, so that `www/boot/fits.js` can choose a still without knowing what a parameter means.
//!
//! A **condition** such as `view=embed step=|1` has a regular expression for each parameter that matters. A missing parameter
//! counts as empty. An attribute lists conditions with `, ` between them, and fits an address if one of them holds.
//!
//! Architecture Invariant: a condition has only the usual spellings. An address such as `steps=2 - 3` gets no still, because a
//! wrong one would be worse.

use crate::address::{Address, EmbedControls, FigureControl, Parameter, Route};
use std::ops::RangeInclusive;

/// A figure with a longer range of steps has no still. Without a limit, the stills would grow with the square of the steps.
const RANGE_STEPS_MAX: usize = 30;
/// With any of these parameters, a page shows something else than it does at first.
const NOTHING_OPENED: &str = "failure= moves= design= result= session= term= q= minutes= level=";
/// The still of a figure has a scene for each of these values of `show`.
pub const FIGURE_SHOWS: [&str; 4] = ["", "both", "cluster", "picture"];

/// The conditions of one still. An address gets the first of these fields that fits it.
#[derive(Debug, Default)]
pub struct StillAddresses {
    route: String,
    /// The still stands in for the player until the reader reaches for it.
    usable: Vec<String>,
    /// The still shows what the app will show.
    exact: Vec<String>,
    /// Only its picture is right, so it is shown without its texts.
    picture: Vec<String>,
    /// It stays hidden, but lists the right files to load.
    files: Vec<String>,
}

impl StillAddresses {
    /// `fragment` is the address at which the still was rendered.
    #[must_use]
    pub fn of(fragment: &str) -> Self {
        let address = Address::parse(fragment);
        let step = address.step() + 1;
        let addresses = match (address.embed_controls(), address.number(Parameter::Stage)) {
            (None, _) => Self::of_page(&address.route),
            _ if address.has(Parameter::Program) => Self::of_poster(),
            (Some(EmbedControls::Figure(FigureControl::Slider)), _) => Self::of_slider(step),
            (Some(EmbedControls::Figure(_)), _) => Self::of_figure(step),
            (_, Some(stage)) => Self::of_stage(stage as usize),
            (_, None) => Self::of_step(step),
        };
        Self { route: address.route.to_path().trim_matches('/').to_owned(), ..addresses }
    }

    /// Returns the name and the value of each attribute.
    #[must_use]
    pub fn attributes(&self) -> Vec<(&'static str, String)> {
        let levels = [
            ("data-fits-usable", &self.usable),
            ("data-fits-exact", &self.exact),
            ("data-fits-picture", &self.picture),
            ("data-fits-files", &self.files),
        ];
        let mut attributes = vec![("data-fits-route", self.route.clone())];
        for (name, conditions) in levels.into_iter().filter(|(_, conditions)| !conditions.is_empty()) {
            attributes.push((name, conditions.join(", ")));
        }
        attributes
    }

    /// Demos and projects have other stills for their embeds, and the live run of a task has its poster.
    fn of_page(route: &Route) -> Self {
        let own = match route {
            Route::Demo { .. } => "view=|present",
            Route::Task { track, .. } if track == tracks::PROJECTS => "view=|present program=",
            Route::Task { .. } => "program=",
            _ => "",
        };
        let seed = if matches!(route, Route::Demo { .. }) { "seed=" } else { "" };
        Self {
            exact: vec![format!(
                "{own} view=|embed controls=|steps|full step= stage= {seed} {NOTHING_OPENED}"
            )],
            files: vec![own.to_owned()],
            ..Self::default()
        }
    }

    fn of_poster() -> Self {
        Self {
            exact: vec!["view=embed controls=|steps|full|none program=solution beside=".to_owned()],
            files: vec!["program=.+".to_owned()],
            ..Self::default()
        }
    }

    fn of_stage(number: usize) -> Self {
        let stage = position(number);
        Self {
            exact: vec![format!("view=embed controls=|steps|full program= stage={stage} {NOTHING_OPENED}")],
            files: vec!["view=embed program=".to_owned()],
            ..Self::default()
        }
    }

    fn of_step(number: usize) -> Self {
        let step = format!("view=embed step={}", position(number));
        let usual_run = format!("{step} seed= {NOTHING_OPENED}");
        // Every run of a demo begins with the same nodes. The moves of a puzzle and the design of a challenge change that.
        let same_nodes =
            if number == 1 { format!("{step} moves= design= result=") } else { usual_run.clone() };
        Self {
            usable: vec![format!("{usual_run} controls=|steps show=")],
            exact: vec![format!("{usual_run} controls=|steps|full")],
            picture: vec![format!("{same_nodes} controls=|steps|full|none")],
            files: vec!["view=embed".to_owned()],
            ..Self::default()
        }
    }

    fn of_slider(number: usize) -> Self {
        let usable = format!("{} controls=slider steps= step={}", usual_figure(), position(number));
        Self { usable: vec![usable], ..Self::default() }
    }

    fn of_figure(number: usize) -> Self {
        let figure = usual_figure();
        let earlier = any_of((number + 1).saturating_sub(RANGE_STEPS_MAX).max(1)..=number);
        let later = any_of(last_steps(number));
        let from_here = format!("steps={number}(-({later}))? step=|{earlier}");
        let all_steps = format!("steps= step={}", position(number));
        // The still has no finished button for such a range.
        let midway = format!("steps=({earlier})-({later}) step={number}");
        Self {
            usable: vec![
                format!("{figure} controls=play|loop|live|host {from_here}"),
                format!("{figure} controls=play|loop|live|host {all_steps}"),
                format!("{figure} controls=loop|live|host {midway}"),
            ],
            exact: vec![format!("{figure} controls=play {midway}")],
            ..Self::default()
        }
    }
}

/// Returns the values of `steps` for which the still of this step needs a finished button. Steps count from 1.
pub fn ranges_with_button(number: usize) -> impl Iterator<Item = String> {
    let ranges = last_steps(number).map(move |last| format!("{number}-{last}"));
    [String::new(), number.to_string()].into_iter().chain(ranges)
}

const fn last_steps(first: usize) -> RangeInclusive<usize> {
    first..=first + RANGE_STEPS_MAX - 1
}

fn usual_figure() -> String {
    format!("view=embed show={} seed= session=", FIGURE_SHOWS.join("|"))
}

/// An address may leave out the first step or stage.
fn position(number: usize) -> String {
    if number == 1 { "|1".to_owned() } else { number.to_string() }
}

fn any_of(numbers: RangeInclusive<usize>) -> String {
    Vec::from_iter(numbers.map(|number| number.to_string())).join("|")
}
