//! The sandbox: a demo without steps, whose setup the viewer chooses.

mod catalog;
mod choice;
mod ending;
mod fields;
mod incident;
mod lookahead;
mod project;
mod ready;
mod setup;
mod start;
mod verdict;

pub use ending::ending_address;
pub use project::project_link;

use super::demo::{loading, session_heading, session_page, use_session_options};
use super::frame::SlugProps;
use crate::address::{Route, use_address};
use crate::components::form::{FormValues, labelled, select_option};
use crate::components::{ModuleDrop, SessionProps, SessionView, load_failure};
use crate::hooks::{FetchState, Fetched, ProgramSlot, use_demo, use_new_session, use_page, use_session};
use crate::session::{LiveSession, SessionCommand};
use crate::strings::session::{demos, sandbox as texts};
use catalog::use_catalog;
use choice::SandboxChoice;
use ending::PathEndingPage;
use incident::IncidentSandbox;
use project::ProjectSandbox;
use ready::ReadySandbox;
use start::SandboxStart;
use std::rc::Rc;
use tracks::demo::Demo;
use tracks::sandbox::fitting_loads;
use verdict::LoadVerdictPanel;
use web_sys::{HtmlFormElement, HtmlSelectElement};
use worker_api::ExternalFile;
use worker_api::live::{Catalog, LiveSetup};
use yew::prelude::*;

#[component]
pub fn SandboxPage() -> Html {
    let start = SandboxStart::of(&use_address());
    // The saved program is read once, because another one would open a new session.
    let demo = use_memo(start.clone(), |start| match start.as_ref()? {
        SandboxStart::OwnCode => Some(Rc::new(start::with_own_code())),
        SandboxStart::Module(module) => Some(Rc::new(start::with_module(module))),
        SandboxStart::DemoCode(_)
        | SandboxStart::Ready(_)
        | SandboxStart::Project(_)
        | SandboxStart::Incident(_)
        | SandboxStart::Ending(_) => None,
    });
    match (start, &*demo) {
        (Some(SandboxStart::DemoCode(slug)), _) => html! { <DemoSandbox {slug} /> },
        (Some(SandboxStart::Ready(slug)), _) => html! { <ReadySandbox {slug} /> },
        (Some(SandboxStart::Project(slug)), _) => html! { <ProjectSandbox {slug} /> },
        (Some(SandboxStart::Incident(slug)), _) => html! { <IncidentSandbox {slug} /> },
        (Some(SandboxStart::Ending(slug)), _) => html! { <PathEndingPage {slug} /> },
        (_, Some(demo)) => html! { <Sandbox {demo} /> },
        (_, None) => html! { <SandboxChoice /> },
    }
}

#[component]
fn DemoSandbox(props: &SlugProps) -> Html {
    let Fetched { state: fetched, retry } = use_demo(&props.slug);
    let demo = use_memo(fetched.ready(), |demo| {
        demo.as_ref().filter(|demo| demo.card.has_code()).map(|demo| Rc::new(start::with_demo_code(demo)))
    });
    match (&*demo, fetched) {
        (Some(demo), _) => html! { <Sandbox {demo} /> },
        (_, FetchState::NotFound | FetchState::Ready(_)) => html! { <SandboxChoice is_fallback=true /> },
        (_, FetchState::Failed(reason)) => session_page(load_failure(demos::FAILED, &reason, &retry)),
        _ => session_page(loading()),
    }
}

#[derive(Properties, PartialEq)]
struct SandboxProps {
    demo: Rc<Demo>,
    /// The words above the setup, if the nodes run a project's program.
    #[prop_or_default]
    project_note: Option<Html>,
}

#[component]
fn Sandbox(SandboxProps { demo, project_note }: &SandboxProps) -> Html {
    let options = use_session_options();
    let session = use_new_session(Some(Rc::clone(demo)), options);
    let title = if project_note.is_some() { &demo.card.title } else { texts::TITLE };
    use_page(title);
    session_page(session.map_or_else(loading, |session| {
        let workload = Some(html! { <WorkloadSelect session={&session} /> });
        let panel = html! { <>{ project_note.clone() }<SetupForm session={&session} /></> };
        let content = html! {
            <SessionView key={Rc::as_ptr(&session).addr()} session={&session} route={Route::Sandbox}
                heading={session_heading(title)} {panel}
                opens_editor={demo.cluster().is_some_and(|setup| setup.program.is_some()) && project_note.is_none()}
                footer={html! { <LoadVerdictPanel session={&session} {workload} /> }} />
        };
        let slot = ProgramSlot::of_demo(demo).id.clone();
        let on_change = move |module| run_module(&session, module);
        html! { <ModuleDrop {slot} {on_change}>{ content }</ModuleDrop> }
    }))
}

/// Replays the viewer's actions with a WASI module, or else with the saved program.
fn run_module(session: &Rc<LiveSession>, module: Option<ExternalFile>) {
    let program = module.map_or_else(|| ProgramSlot::of_demo(&session.demo).text(), |file| file.text());
    let is_editable = |name: &str| session.demo.editable.iter().any(|editable| editable == name);
    let setup = session.state().setup().with_program(&program, is_editable);
    session.send(SessionCommand::Replay(Box::new(setup)));
}

/// Asks only when a worker is known to work. So the session's "Try again" covers this request too.
#[hook]
fn use_session_catalog(session: &Rc<LiveSession>) -> Option<Rc<Catalog>> {
    use_session(session, false);
    let is_settled = session.state().is_settled();
    use_catalog(is_settled).state.ready()
}

/// Every change applies at once, so the form always shows the setup of the cluster beside it. Without fields, it only
/// keeps their place.
#[hook]
fn use_setup_form<F>(session: &Rc<LiveSession>, fields: Option<Html>, read: F) -> Html
where
    F: Fn(&FormValues) -> Option<LiveSetup> + 'static,
{
    let form = use_node_ref();
    // The setup provides the default values of the fields, also after an undo.
    use_effect_with((form.clone(), session.state().setup().clone()), |(form, _)| {
        form.cast().iter().for_each(HtmlFormElement::reset)
    });
    let Some(fields) = fields else { return html! { <div class="setup" /> } };
    let session = Rc::clone(session);
    let node = form.clone();
    let on_change = move |_| {
        if let Some(setup) = FormValues::read(&node).and_then(|values| read(&values)) {
            session.send(SessionCommand::Rebuild(Box::new(setup)));
        }
    };
    html! { <form ref={form} class="setup form" aria-label={texts::SETUP} onchange={on_change}>{ fields }</form> }
}

#[component]
fn SetupForm(SessionProps { session }: &SessionProps) -> Html {
    let catalog = use_session_catalog(session);
    let current = session.state().setup().clone();
    let fields = catalog.as_ref().map(|catalog| fields::setup_fields(catalog, &current));
    let slot = ProgramSlot::of_demo(&session.demo);
    use_setup_form(session, fields, move |values| {
        setup::read(values, catalog.as_ref()?, &current, slot.program())
    })
}

/// This field stands beside the verdict, because the editor hides the form.
#[component]
fn WorkloadSelect(SessionProps { session }: &SessionProps) -> Html {
    let Some(catalog) = use_session_catalog(session) else { return Html::default() };
    let current = session.state().setup().clone();
    let session = Rc::clone(session);
    let chosen = current.load.as_ref().map(|load| load.workload.clone()).unwrap_or_default();
    let mut names: Vec<&str> = match fitting_loads(&current) {
        Some(loads) => loads.iter().map(|load| load.workload).collect(),
        None => catalog.workloads.iter().map(|entry| entry.name.as_str()).collect(),
    };
    // A link can bring a workload that the page doesn't offer.
    if !chosen.is_empty() && !names.contains(&chosen.as_str()) {
        names.push(&chosen);
    }
    // Without keys, an old option would get the new name only after the list has looked for its value.
    let option = |name: &str| html! { <key={name}>{ select_option(name, name, name == chosen) }</> };
    let options = names.into_iter().map(option);
    let options = fields::optional(&chosen, options.collect());
    let onchange = move |event: Event| {
        let workload = event.target_unchecked_into::<HtmlSelectElement>().value();
        session.send(SessionCommand::Rebuild(Box::new(setup::with_workload(&current, &workload))));
    };
    let select = html! { <select class="field" name={texts::WORKLOAD} {onchange} ~value={chosen}>{ options }</select> };
    labelled(texts::WORKLOAD, select)
}
