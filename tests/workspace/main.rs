//! The tests that need several crates or the whole repository.

#![cfg(test)]

mod advice;
mod architecture;
mod canary;
mod challenges;
mod error_codes;
mod failures;
mod live;
mod morals;
mod release_0_1;
mod swapping;

fn built_in_task(id: &str) -> tracks::Task {
    let track = netsplit::course::built_in_course().scan_track(id.split('/').next().unwrap());
    netsplit::course::tasks(&track).find(|task| task.id == id).unwrap().clone()
}
