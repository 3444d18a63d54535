//! Runs a job in a worker of its own, so that neither Run nor a live session waits for it.

use crate::services::use_services;
use crate::state::with_whole_reports;
use crate::supervisor::{JobUpdate, Supervisor};
use worker_api::Request;
use yew::prelude::*;

/// Submits a request whenever `key` changes, and cancels the previous one. The worker ends with `None`.
#[hook]
pub fn use_job<K, F>(key: Option<K>, on_update: Callback<JobUpdate>, request: F)
where
    K: PartialEq + 'static,
    F: FnOnce() -> Option<Request> + 'static,
{
    let supervisor = use_services().supervisor;
    let worker = use_memo(key.is_some(), |is_needed| is_needed.then(|| ExtraWorker(supervisor.sibling())));
    use_effect_with(key, move |_| {
        let job = (*worker).as_ref().zip(request()).map(|(ExtraWorker(supervisor), request)| {
            (supervisor.clone(), supervisor.submit(&request, with_whole_reports(on_update)))
        });
        move || {
            if let Some((supervisor, job)) = job {
                supervisor.cancel(job);
            }
        }
    });
}

/// Ends its worker when it is dropped.
pub struct ExtraWorker(pub Supervisor);

impl Drop for ExtraWorker {
    fn drop(&mut self) {
        self.0.close();
    }
}
