//! The last page of a path: the learner's own system as a live cluster, with a link to share and the folder to keep.

mod run;
mod trial;
mod trial_view;

use super::choice::SandboxChoice;
use super::project::demo_of;
use super::start::SandboxStart;
use crate::address::{Address, Destination, Link, Parameter, Route, amend};
use crate::components::lazy::FolderProps;
use crate::components::lazy::lazy;
use crate::components::{
    CopyButton, Header, Icon, IconKind, Notice, NoticeLevel, load_failure, markdown, use_page_menu, with_menu,
};
use crate::hooks::{
    FetchState, Fetched, ProgramSlot, prefers_reduced_motion, use_course_progress, use_new_session, use_page,
    use_track,
};
use crate::pages::AppPart;
use crate::pages::demo::{loading, page_under, session_heading, session_page, use_session_options};
use crate::pages::frame::SlugProps;
use crate::pages::itinerary::destination_of;
use crate::store;
use crate::strings::{ending as texts, task};
use links::FailureLink;
use std::rc::Rc;
use tracks::demo::{Demo, DemoStart};
use tracks::{EarlierSolution, LearningPath, PathEnding, Task, source, split_stage};
use trial_view::TrialView;
use worker_api::failure::{FailingRun, RunPlan};
use worker_api::{FIRST_SEED, NodePrograms};
use yew::prelude::*;

pub fn ending_address(path: &LearningPath) -> Address {
    SandboxStart::Ending(path.name().to_owned()).address()
}

#[component]
pub fn PathEndingPage(SlugProps { slug }: &SlugProps) -> Html {
    let Fetched { state: fetched, retry } = use_course_progress();
    let progress = match fetched {
        FetchState::Ready(progress) => progress,
        FetchState::Failed(reason) => return session_page(load_failure(task::FAILED, &reason, &retry)),
        FetchState::Loading | FetchState::NotFound => return session_page(loading()),
    };
    let path = progress.road(slug);
    let page = path.and_then(|path| {
        let ending = path.ending.clone()?;
        let last = split_stage(path.tasks.last()?).task.to_owned();
        let next = path.next.as_ref().and_then(|id| progress.find_on_path(id)).as_ref().map(destination_of);
        let steps = Vec::from_iter(progress.on_path(&path.tasks).iter().map(|step| step.standing().is_passed()));
        Some(html! { <OwnSystem {ending} {last} {next} {steps} path={slug.clone()} path_title={path.title.clone()} /> })
    });
    page.unwrap_or_else(|| html! { <SandboxChoice is_fallback=true /> })
}

#[derive(Properties, PartialEq)]
struct OwnSystemProps {
    ending: PathEnding,
    path: String,
    path_title: String,
    /// Whether each step of the path is done.
    steps: Vec<bool>,
    /// The ID of the task that completes the system.
    last: String,
    next: Option<Destination>,
}

/// A program with everything that it runs on.
struct BuiltSystem {
    demo: Rc<Demo>,
    /// The task has the learner's earlier code in its given files. This is `None` for somebody else's program.
    own: Option<FolderProps>,
    /// This is `None` if the program is too long for a link.
    encoded: Option<String>,
}

#[component]
fn OwnSystem(props: &OwnSystemProps) -> Html {
    let Fetched { state: fetched, retry } = use_track(props.last.split('/').next().unwrap_or_default());
    let track = fetched.ready();
    let options = use_session_options();
    let last = track.iter().flat_map(|track| &track.tasks).find(|task| task.id == props.last);
    // The saved program is read once, because another one would open a new session.
    let system = use_memo(last.is_some(), |_| BuiltSystem::of(last?, props));
    let plays = options.link.is_none() && !prefers_reduced_motion();
    let session = use_new_session((*system).as_ref().map(|system| Rc::clone(&system.demo)), options);
    let menu = use_page_menu();
    use_page(&props.ending.title);
    let encoded = (*system).as_ref().and_then(|system| system.encoded.clone());
    use_effect_with((session.clone(), encoded), move |(session, encoded)| {
        // Every link to this session must bring the program along. If the browser refuses, the panel's link still does.
        encoded.iter().for_each(|encoded| amend(Parameter::System, encoded));
        session.iter().filter(|_| plays).for_each(|session| session.animator.play());
    });
    let content = match (session.zip((*system).as_ref()), &fetched) {
        (Some((session, system)), _) => {
            let is_own = system.own.is_some();
            let heading = html! { <div class="ending-head">{ session_heading(&props.ending.title) }{ is_own.then(|| road(&props.steps)) }</div> };
            let text = markdown::render(if is_own { &props.ending.text } else { texts::SHARED });
            html! {
                <TrialView key={Rc::as_ptr(&session).addr()} session={&session} {heading} {text} {is_own} keepsakes={system.keepsakes(props)} />
            }
        }
        (_, FetchState::Failed(reason)) => load_failure(task::FAILED, reason, &retry),
        (_, FetchState::Ready(_) | FetchState::NotFound) if system.is_none() => html! {
            <>
                { session_heading(&props.ending.title) }
                <Notice level={NoticeLevel::Info} title={texts::NO_PROGRAM} test_id="no-program">
                    <p><a class="button" href={format!("#/{}", props.last)}>{ texts::OPEN }</a></p>
                </Notice>
            </>
        },
        _ => loading(),
    };
    let Some(menu) = menu else { return session_page(content) };
    let header = html! {
        <Header menu={menu.clone()}>
            <nav class="crumbs" aria-label={props.path_title.clone()}><Link to={Route::path(&props.path)} classes="crumb-title">{ &props.path_title }</Link></nav>
        </Header>
    };
    page_under(Some(header), with_menu(Some(&menu), content))
}

impl BuiltSystem {
    fn of(task: &Task, props: &OwnSystemProps) -> Option<Self> {
        let earlier = store::used_earlier_solutions(task);
        let saved = ProgramSlot::new(&task.id, &task.starter).program();
        let own = (saved != task.starter).then(|| EarlierSolution::join(&earlier) + &saved);
        let linked = Address::current()
            .get(Parameter::System)
            .and_then(|text| FailureLink::decode(text).ok()?.program);
        let program = linked.or(own.clone())?;
        let folder = FolderProps { task: Rc::new(task.with_earlier_code(&earlier)), program: saved.into() };
        let link = FailureLink {
            run: FailingRun { plan: RunPlan::whole("", FIRST_SEED), check: String::new() },
            program: Some(program.clone()),
            node_programs: NodePrograms::Learner,
            reference: Vec::new(),
        };
        let demo = Rc::new(demo(task, &program, props)?);
        Some(Self { demo, own: (own == Some(program)).then_some(folder), encoded: link.encode() })
    }

    /// Returns what the learner can take along. A visitor with a shared link gets an invitation instead.
    fn keepsakes(&self, OwnSystemProps { path, next, .. }: &OwnSystemProps) -> Html {
        let Some(folder) = self.own.clone() else {
            let start = html! { <><p>{ texts::START_NOTE }</p><a class="button is-primary" href="#/">{ texts::OPEN_COURSE }</a></> };
            return keepsake(texts::START, start);
        };
        let address = |encoded: &String| {
            SandboxStart::Ending(path.clone()).address().with(Parameter::System, encoded).url()
        };
        let share = html! {
            if let Some(link) = self.encoded.as_ref().map(address) {
                <p>{ texts::SHARE_NOTE }</p>
                <p class="tool-row"><code>{ link.clone() }</code><CopyButton text={link} label={texts::COPY} /></p>
            } else {
                <p>{ texts::TOO_LONG }</p>
            }
        };
        let onward = |Destination { to, title }: &Destination| {
            keepsake(
                texts::ONWARD,
                html! { <p><Link to={to.clone()}>{ format!("{}: {title}", crate::strings::project::PROJECT) }</Link></p> },
            )
        };
        html! {
            <>
                { keepsake(texts::SHARE, share) }
                { keepsake(texts::KEEP, lazy(AppPart::FolderForm, folder)) }
                { next.as_ref().map(onward) }
            </>
        }
    }
}

fn keepsake(title: &'static str, content: Html) -> Html {
    html! { <section><h2>{ title }</h2>{ content }</section> }
}

/// Has a dot for each step of the path. It is filled only if the learner has done that step.
fn road(steps: &[bool]) -> Html {
    let done = steps.iter().filter(|is_done| **is_done).count();
    let dot = |is_done: &bool| html! { <i class={is_done.then_some("is-done")} /> };
    html! {
        <div class="ending-road" data-test="ending-road">
            <p class="numeric">{ texts::steps_done(done, steps.len()) }</p>
            <div aria-hidden="true">{ for steps.iter().map(dot) }<Icon icon={IconKind::Trophy} /></div>
        </div>
    }
}

fn demo(task: &Task, program: &str, props: &OwnSystemProps) -> Option<Demo> {
    let mut demo = demo_of(task.cluster()?)?;
    let given = task.given.iter().map(|file| file.text.clone());
    demo.starter =
        given.chain([program.to_owned()]).reduce(|earlier, later| source::join(&earlier, &later))?;
    let mut setup = demo.cluster()?.with_program(&demo.starter, |_| true);
    // Without a module, the program counts as the original and not as an edit.
    setup.nodes.iter_mut().for_each(|node| node.module.clear());
    demo.start = DemoStart::Cluster(setup);
    demo.slowdown = Some(20);
    demo.badges.clone_from(&task.badges);
    demo.cast.looks.clone_from(&task.looks);
    demo.card.slug = format!("ending-{}", props.path);
    demo.card.title.clone_from(&props.ending.title);
    crate::strings::project::session::SUMMARY.clone_into(&mut demo.card.summary);
    Some(demo)
}
