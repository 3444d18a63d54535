//! Tests how failures are found, shrunk, told and repeated, on programs with planted bugs.

mod causes;
mod marks;
mod orders;
mod shrinking;
mod stories;
mod subjects;

use worker_api::TaskSpec;
use worker_api::failure::{ProgramPair, TaskProgram};

fn program(scenarios: &str, source: &str) -> TaskProgram {
    TaskProgram {
        spec: TaskSpec { scenarios: scenarios.to_owned(), ..TaskSpec::default() },
        source: source.to_owned(),
    }
}

/// Returns a program in which `right` is replaced with `wrong`, together with the original.
fn planted(scenarios: &str, source: &str, right: &str, wrong: &str) -> ProgramPair {
    assert_eq!(source.matches(right).count(), 1, "{right}");
    ProgramPair {
        own: program(scenarios, &source.replace(right, wrong)),
        reference: program(scenarios, source),
    }
}
