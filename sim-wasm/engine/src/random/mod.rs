//! The random choices of a run. A `chooser` makes them, and `rng` offers them to the `rand` crate.
//! `recorded_choices` replays them, and `parts` leaves some faults, requests and nodes of a run out.

pub mod chooser;
pub mod parts;
pub mod recorded_choices;
pub mod rng;
