//! Proves a demo before it is published, as `netsplit verify` does. The proof has its own worker, which ends with the dialog.

use crate::components::{Notice, NoticeLevel};
use crate::content::ContentError;
use crate::hooks::ExtraWorker;
use crate::pages::asking::ask_worker;
use crate::pages::task_run::addressed_runs;
use crate::services::{AppServices, use_services};
use crate::strings::authoring::publishing as texts;
use crate::strings::live_run;
use proof::Simulator;
use std::rc::Rc;
use tracks::demo::Demo;
use yew::prelude::*;

/// A program that fails in every run has the same problem many times.
const SHOWN_PROBLEMS_MAX: usize = 5;

#[derive(Clone, PartialEq)]
enum ProofState {
    Running,
    Passed,
    Refused(Vec<String>),
    /// The proof has stopped for this reason, so it says nothing about the demo.
    Stopped(String),
    Waived,
}

#[derive(Properties, PartialEq)]
pub struct ProvedProps {
    pub demo: Rc<Demo>,
    pub children: Html,
}

/// Shows its children once the demo has passed, or if the author insists. Earlier releases have published any demo.
#[component]
pub fn OnceProved(ProvedProps { demo, children }: &ProvedProps) -> Html {
    let state = use_state(|| ProofState::Running);
    let services = use_services();
    let set_state = state.setter();
    use_effect_with(Rc::clone(demo), move |demo| {
        let worker = ExtraWorker(services.supervisor.sibling());
        let services = AppServices { supervisor: worker.0.clone(), ..services };
        set_state.set(ProofState::Running);
        wasm_bindgen_futures::spawn_local(prove(Rc::clone(demo), services, set_state));
        move || drop(worker)
    });
    let set_state = state.setter();
    let onclick = move |_| set_state.set(ProofState::Waived);
    let waiver = html! { <button type="button" class="link" {onclick}>{ texts::ANYWAY }</button> };
    match &*state {
        ProofState::Running => {
            html! { <p role="status" data-test="proof">{ texts::proving(&demo.card.kind) }</p> }
        }
        ProofState::Passed => {
            html! { <><p role="status" data-test="proof">{ texts::proved(&demo.card.kind) }</p>{ children.clone() }</> }
        }
        ProofState::Waived => children.clone(),
        ProofState::Refused(problems) => html! {
            <Notice level={NoticeLevel::Error} title={texts::REFUSED} test_id="proof">
                { for problems.iter().take(SHOWN_PROBLEMS_MAX).map(|problem| html! { <p>{ trace::capitalize(problem) }</p> }) }
                { waiver }
            </Notice>
        },
        ProofState::Stopped(reason) => html! {
            <Notice level={NoticeLevel::Warning} title={texts::UNPROVED} test_id="proof"><p>{ reason }</p>{ waiver }</Notice>
        },
    }
}

fn stopped(error: ContentError) -> ProofState {
    match error {
        ContentError::NotFound => ProofState::Stopped(live_run::NO_TASK.to_owned()),
        ContentError::FetchFailed(reason) => ProofState::Stopped(reason),
    }
}

async fn prove(demo: Rc<Demo>, services: AppServices, state: UseStateSetter<ProofState>) {
    let runs = match addressed_runs(&demo, services.clone()).await {
        Ok(runs) => runs,
        Err(error) => return state.set(stopped(error)),
    };
    let problems = proof::problems(&simulator(services, state.clone()), &demo, &runs).await;
    state.set(if problems.is_empty() { ProofState::Passed } else { ProofState::Refused(problems) });
}

fn simulator(services: AppServices, state: UseStateSetter<ProofState>) -> Simulator<'static> {
    Rc::new(move |request| {
        let supervisor = services.supervisor.clone();
        let state = state.clone();
        Box::pin(async move {
            match ask_worker(&supervisor, &request).await {
                Ok(response) => return response,
                Err(error) => state.set(stopped(error)),
            }
            std::future::pending().await
        })
    })
}
