//! The sandbox: a demo without steps, whose setup the viewer chooses.

mod fields;
mod setup;
mod verdict;

use super::demo::{loading, session_heading, session_page, use_session_options};
use crate::components::form::FormValues;
use crate::components::{SessionProps, SessionView};
use crate::hooks::{use_new_session, use_page, use_session, use_view};
use crate::route::Route;
use crate::services::AppServices;
use crate::session::SessionCommand;
use crate::strings::session::sandbox as texts;
use crate::supervisor::JobUpdate;
use protocol::live::{Catalog, LiveSetup, NODES_MAX};
use protocol::{Request, Response};
use std::rc::Rc;
use tracks::demo::{Demo, DemoCard};
use verdict::LoadVerdictPanel;
use web_sys::HtmlFormElement;
use yew::prelude::*;

#[component]
pub fn SandboxPage() -> Html {
    let demo = use_memo((), |()| sandbox_demo());
    let (options, view) = (use_session_options(), use_view());
    let session = use_new_session(Some(demo), options);
    use_page(texts::TITLE);
    session_page(session.map_or_else(loading, |session| {
        html! {
            <SessionView key={Rc::as_ptr(&session).addr()} session={&session} route={Route::Sandbox} {view}
                heading={session_heading(texts::TITLE)} panel={html! { <SetupForm session={&session} /> }}
                footer={html! { <LoadVerdictPanel session={&session} /> }} />
        }
    }))
}

fn sandbox_demo() -> Demo {
    Demo {
        card: DemoCard {
            slug: "sandbox".to_owned(),
            title: texts::TITLE.to_owned(),
            summary: texts::SUMMARY.to_owned(),
        },
        task: None,
        setup: LiveSetup::new("raft", 5),
        slowdown: 50,
        badges: Vec::new(),
        starter: include_str!("starter.py").to_owned(),
        editable: LiveSetup::new("", NODES_MAX).nodes.into_iter().map(|node| node.name).collect(),
        names: Vec::new(),
        buttons: Vec::new(),
        captions: Vec::new(),
        steps: Vec::new(),
        pictures: Vec::new(),
    }
}

/// Every change applies at once, so the form always shows the setup of the cluster beside it.
#[component]
fn SetupForm(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, false);
    let (form, current) = (use_node_ref(), session.state().setup().clone());
    let catalog = use_catalog(session.state().is_settled());
    // The setup provides the default values of the fields, also after an undo.
    use_effect_with((form.clone(), current.clone()), |(form, _)| {
        form.cast().iter().for_each(HtmlFormElement::reset)
    });
    let Some(catalog) = catalog else { return html! { <div class="setup" /> } };
    let fields = fields::setup_fields(&catalog, &current);
    let (session, node) = (Rc::clone(session), form.clone());
    let on_change = move |_| {
        if let Some(setup) =
            FormValues::read(&node).and_then(|values| setup::read(&values, &catalog, &current))
        {
            session.send(SessionCommand::Rebuild(Box::new(setup)));
        }
    };
    html! { <form ref={form} class="setup form" aria-label={texts::SETUP} onchange={on_change}>{ fields }</form> }
}

/// Asks only when a worker is known to work. So the session's "Try again" covers this request too.
#[hook]
fn use_catalog(has_worker: bool) -> Option<Rc<Catalog>> {
    let (catalog, services) = (use_state(|| None), use_context::<AppServices>());
    let setter = catalog.setter();
    use_effect_with(has_worker && catalog.is_none(), move |is_due| {
        let on_update = Callback::from(move |update| {
            if let JobUpdate::Response(response) = update
                && let Response::Catalog(catalog) = *response
            {
                setter.set(Some(Rc::new(catalog)));
            }
        });
        if let Some(services) = services.filter(|_| *is_due) {
            services.live_supervisor.submit(&Request::Catalog, on_update);
        }
    });
    (*catalog).clone()
}
