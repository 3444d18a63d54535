//! The tests that need several crates or the whole repository.

#![cfg(test)]

mod advice;
mod architecture;
mod canary;
mod failures;
mod first_release;
mod live;
mod page_layers;
mod swapping;

fn built_in_task(id: &str) -> tracks::Task {
    let track = netsplit::course::built_in_course().scan_track(id.split('/').next().unwrap());
    netsplit::course::tasks(&track).find(|task| task.id == id).unwrap().clone()
}
