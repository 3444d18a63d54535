//! Runs a job in a worker of its own, so that neither Run nor a live session waits for it.

use crate::services::AppServices;
use crate::state::join_report_parts;
use crate::supervisor::{JobUpdate, Supervisor};
use protocol::Request;
use std::cell::RefCell;
use yew::prelude::*;

/// Submits a request whenever `key` changes, and cancels the previous one. The worker ends with `None`.
#[hook]
pub fn use_job<K, F>(key: Option<K>, on_update: Callback<JobUpdate>, request: F)
where
    K: PartialEq + 'static,
    F: FnOnce() -> Option<Request> + 'static,
{
    let services = use_context::<AppServices>();
    let worker = use_memo(key.is_some(), |is_needed| {
        Some(ExtraWorker(services.filter(|_| *is_needed)?.supervisor.sibling()))
    });
    use_effect_with(key, move |_| {
        let early_events = RefCell::default();
        let on_update = on_update.reform(move |mut update: JobUpdate| {
            if let JobUpdate::Response(response) = &mut update {
                join_report_parts(&mut early_events.borrow_mut(), response);
            }
            update
        });
        let job = (*worker).as_ref().zip(request()).map(|(ExtraWorker(supervisor), request)| {
            (supervisor.clone(), supervisor.submit(&request, on_update))
        });
        move || job.into_iter().for_each(|(supervisor, job)| supervisor.cancel(job))
    });
}

/// Ends its worker when it is dropped.
pub struct ExtraWorker(pub Supervisor);

impl Drop for ExtraWorker {
    fn drop(&mut self) {
        self.0.close();
    }
}
