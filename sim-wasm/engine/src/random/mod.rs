//! The random choices of a run: how they are made, recorded, replayed and left out.

pub mod chooser;
pub mod parts;
pub mod recorded_choices;
pub mod rng;
