//! Asks the worker which modules, services and workloads a setup can name.

use crate::hooks::{FetchState, Fetched};
use crate::services::use_services;
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use worker_api::live::Catalog;
use worker_api::{Request, Response};
use yew::prelude::*;

/// Asks each time that `is_due` turns true, until it has the catalog. The callback asks again after a failure.
#[hook]
pub fn use_catalog(is_due: bool) -> Fetched<Catalog> {
    let catalog = use_state(|| FetchState::Loading);
    let services = use_services();
    let setter = catalog.setter();
    let attempt = use_state(|| 0_u32);
    use_effect_with((is_due && catalog.ready().is_none(), *attempt), move |(is_due, _)| {
        let on_update = Callback::from(move |update| match update {
            JobUpdate::Response(response) => {
                if let Response::Catalog(catalog) = *response {
                    setter.set(FetchState::Ready(Rc::new(catalog)));
                }
            }
            JobUpdate::Slow => {}
            JobUpdate::Finished(outcome) => {
                if let Some(cause) = outcome.failure_cause() {
                    setter.set(FetchState::Failed(cause.to_owned()));
                }
            }
        });
        if *is_due {
            services.live_supervisor.submit(&Request::Catalog, on_update);
        }
    });
    Fetched { state: (*catalog).clone(), retry: Callback::from(move |()| attempt.set(*attempt + 1)) }
}
