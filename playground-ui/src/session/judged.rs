//! A session that starts from a judged run. It shows that run's report until the viewer acts, and again once every action
//! is undone. In between it shows no verdict, because the checks don't expect the viewer's faults.

use super::state::SessionState;
use crate::address::Route;
use crate::animator::{KeyMoment, MomentTone, PictureBox};
use crate::state::{SharedReport, failure_event};
use crate::strings::{cluster, live_run as texts};
use picture::RunCursor;
use std::rc::Rc;
use trace::{CheckReport, DiskCrash, EventId, Looks, Outcome, Time};
use tracks::demo::Demo;
use tracks::{FaultClass, PassPlan, Poster, PosterMatch, RunAddress};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::live::{LiveAction, Place, RunChange, RunStart, ScenarioStart};
use worker_api::{PassMoment, PictureSpec, Request, RunBadges};

/// Each event of a witness costs a drawing, so a long one is cut short.
const DRAWN_WITNESS_MAX: usize = 8;
/// No view has a field of this name, so the nodes show no badges.
const NO_BADGE: &str = "";

/// Everything that is needed to repeat a judged run, to draw it, and to link to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunSource {
    pub program: TaskProgram,
    /// The worker needs our solution to choose the evidence of a failure.
    pub solution: String,
    pub program_name: String,
    /// A shorter name, for the nodes that run it.
    pub node_label: String,
    pub plan: RunPlan,
    pub picture: Option<PictureSpec>,
    /// If there are none, the worker chooses.
    pub badges: Vec<String>,
    pub looks: Looks,
    /// The event that a lesson's figure shows, and its caption. The run is drawn there, however long it is.
    pub figure: Option<(EventId, String)>,
    /// The events at which the run pauses for a question, and shows its answer. The run is drawn there too.
    pub stops: Vec<EventId>,
    /// This is set for the run that the page shows after a pass.
    pub pass: Option<PassPlan>,
    pub route: Route,
    /// The run has no address if its program is too long for a link.
    pub address: Option<RunAddress>,
    pub untested: Vec<FaultClass>,
    /// Whether the debugger may show the program's lines.
    pub shows_code: bool,
}

/// A later moment of a run, which the scene shows until the clock runs. Its poster is there before the run's own pictures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunPreview {
    pub cursor: RunCursor,
    pub poster: Poster,
}

/// The page of a task's run adds these to it.
#[derive(Debug, Clone, Default)]
pub struct RunOffer {
    /// The name of this side in a pair.
    pub heading: String,
    pub preview: Option<Rc<RunPreview>>,
    /// The run that shows the solution beside a program that fails.
    pub problem: Option<RunAddress>,
}

pub struct JudgedStart {
    pub report: SharedReport,
    /// A run of the command line can't be repeated in the page.
    pub source: Option<Rc<RunSource>>,
    /// Only the run's own page has this. There, nobody needs to know which nodes run the learner's program.
    pub offer: Option<RunOffer>,
    /// The steps come from a demo's file, whose page has its own address.
    pub is_directed: bool,
    /// The variables and the pictures of the judged run, once a worker has read them.
    pub badges: Option<RunBadges>,
    /// The end of a second run, which shares the clock.
    pub end_beside: Time,
    /// The crashes of the run on screen, once a worker has read them.
    pub crashes: Option<Rc<[DiskCrash]>>,
    /// The moment of a pass, once a worker has drawn the run.
    pub pass: Option<KeyMoment>,
    /// The check whose witness the viewer is stepping through.
    pub(super) opened_check: Option<String>,
    held_at: Option<Time>,
    /// The key moments of the second run.
    pub(super) beside: Vec<KeyMoment>,
    captions: Vec<KeyMoment>,
    /// The page has warned of these faults.
    cautioned: Vec<FaultClass>,
    scenario_ended_at: Option<Time>,
}

impl JudgedStart {
    pub fn new(report: SharedReport, source: Option<Rc<RunSource>>) -> Self {
        Self {
            report,
            source,
            offer: None,
            is_directed: false,
            end_beside: Time::ZERO,
            crashes: None,
            pass: None,
            opened_check: None,
            held_at: None,
            beside: Vec::new(),
            captions: Vec::new(),
            cautioned: Vec::new(),
            badges: None,
            scenario_ended_at: None,
        }
    }

    /// Nobody can act in a list of moves, because its nodes have no common clock.
    pub(super) fn run_start(&self) -> RunStart {
        let source = self.source.as_deref().cloned();
        let Some(RunSource {
            program, plan: RunPlan::Seeded { scenario: name, seed, parts }, picture, ..
        }) = source
        else {
            return RunStart::RecordedRun;
        };
        ScenarioStart { program, name, seed, parts, picture, events: self.report.statistics.events }.into()
    }

    /// Views are no part of a trace, so a worker repeats the run and reads the nodes' variables.
    pub fn badges_request(&self, demo: &Demo) -> Option<Request> {
        let report = &self.report;
        let source = self.source.as_ref().filter(|_| !self.report.was_aborted())?;
        let mut exact = Vec::from_iter(report.exception().and_then(|exception| exception.event));
        exact.extend(source.figure.as_ref().map(|(event, _)| *event));
        exact.extend(&source.stops);
        exact.extend(source.pass.as_ref().and_then(|plan| plan.figure_event));
        exact.extend(demo.fixed_events(&report.trace));
        for check in &report.checks_with_invariant() {
            if let Outcome::Fail { witness, .. } = &check.outcome {
                exact.extend(witness.iter().copied().take(DRAWN_WITNESS_MAX).chain(failure_event(witness)));
            }
        }
        let RunSource { program, plan, picture, pass, .. } = RunSource::clone(source);
        let sentence = pass.and_then(|plan| plan.sentence);
        Some(Request::Badges { program, plan, events: report.statistics.events, picture, sentence, exact })
    }

    pub(super) fn end(&self) -> Time {
        let end = RunCursor::after(&self.report.trace, usize::MAX).at.max(self.end_beside);
        self.held_at.map_or(end, |time| time.min(end))
    }

    /// Takes the module of each node, or `None` for the task's program.
    fn program_labels(&self, modules: Vec<(String, Option<String>)>) -> Vec<(String, String)> {
        let is_mixed = modules.iter().any(|(_, module)| module.is_some());
        let Some(source) = self.source.as_ref().filter(|_| is_mixed) else { return Vec::new() };
        // A module that all nodes run says nothing about the role of one.
        if self.offer.is_some() && modules.iter().all(|(_, module)| *module == modules[0].1) {
            return Vec::new();
        }
        let label = |module: Option<String>| match (module, &self.offer) {
            (Some(name), None) => Some(texts::module(&name)),
            (None, None) => Some(source.node_label.clone()),
            (module, Some(_)) => texts::role_of_module(&module?),
        };
        modules.into_iter().filter_map(|(node, module)| Some((node, label(module)?))).collect()
    }

    /// If several checks fail at the same event, the caption names the one that the viewer has opened. Until
    /// the viewer opens one, the clock runs on to the exception, which is more likely the cause.
    pub(super) fn failures(&self) -> Vec<KeyMoment> {
        let report = &self.report;
        let opened = self.opened_check.as_ref();
        let checks = report.checks_with_invariant();
        let (first, rest): (Vec<_>, Vec<_>) = checks.iter().partition(|check| Some(&check.name) == opened);
        let exception = report.exception().and_then(|exception| exception.event).filter(|_| opened.is_none());
        let failures = first.into_iter().chain(rest).filter_map(|check| self.failure(check));
        failures.filter(|moment| exception.is_none() || moment.cursor.last_event() > exception).collect()
    }

    fn figure_moment(&self) -> Option<KeyMoment> {
        let (event, caption) = self.source.as_ref()?.figure.clone()?;
        let cursor = RunCursor::after(&self.report.trace, event.index() + 1);
        Some(KeyMoment { cursor, tone: MomentTone::Info, title: String::new(), text: caption })
    }

    fn failure(&self, check: &CheckReport) -> Option<KeyMoment> {
        let Outcome::Fail { witness, reason, .. } = &check.outcome else { return None };
        // A failure without a witness is about the run as a whole.
        let events = failure_event(witness).map_or(usize::MAX, |event| event.index() + 1);
        let cursor = RunCursor::after(&self.report.trace, events);
        // Only a task's own page lists the checks.
        let title = if self.offer.is_some() {
            texts::GOES_WRONG.to_owned()
        } else {
            cluster::check_failed(&check.name)
        };
        Some(KeyMoment { cursor, tone: MomentTone::Failure, title, text: reason.clone() })
    }
}

impl SessionState {
    pub fn source(&self) -> Option<&Rc<RunSource>> {
        self.judged.as_ref()?.source.as_ref()
    }

    pub const fn can_act(&self) -> bool {
        let is_held = matches!(&self.judged, Some(judged) if judged.held_at.is_some());
        !is_held && !matches!(self.start(), RunStart::RecordedRun)
    }

    pub const fn shows_report(&self) -> bool {
        self.judged.is_some() && self.run.record().actions.is_empty()
    }

    pub const fn is_taken_over(&self) -> bool {
        self.judged.is_some() && !self.shows_report()
    }

    /// Returns whether the viewer has yet to do anything, even to move the clock.
    pub fn is_waiting(&self) -> bool {
        self.is_at_start() && !self.animator.is_playing() && self.is_untouched()
    }

    pub fn offer(&self) -> Option<&RunOffer> {
        self.judged.as_ref()?.offer.as_ref()
    }

    /// Returns the preview for as long as the scene shows it.
    pub fn preview(&self) -> Option<&Rc<RunPreview>> {
        self.offer()?.preview.as_ref().filter(|_| self.is_waiting())
    }

    /// Returns a warning if the actions cause a fault that the task never tests. Each kind gets one.
    pub(super) fn caution(&mut self, actions: &[LiveAction]) -> Option<String> {
        let judged = self.judged.as_mut()?;
        let trace = &self.run.trace;
        let untested = &judged.source.as_ref()?.untested;
        let mut faults = actions.iter().filter_map(|action| FaultClass::of_action(trace, action));
        let fault = faults.find(|fault| untested.contains(fault) && !judged.cautioned.contains(fault))?;
        judged.cautioned.push(fault);
        Some(texts::untested(fault))
    }

    pub fn is_at_start(&self) -> bool {
        self.place().at == Time::ZERO
            && self
                .judged
                .as_ref()
                .is_none_or(|judged| self.place() <= Place::scenario_start(&judged.report.trace))
    }

    /// Returns to the report if the viewer has just undone every action.
    pub(super) fn restore_report(&mut self) {
        let is_due = self.shows_report() && !self.run.is_current();
        let Some(judged) = self.judged.as_mut().filter(|_| is_due) else { return };
        self.run.adopt(judged.report.live_trace());
        self.animator.restore(judged.report.clone());
        let badges = judged.badges.take();
        self.show_report_badges(badges);
    }

    pub(super) fn show_report_badges(&mut self, badges: Option<RunBadges>) {
        let Some(judged) = &mut self.judged else { return };
        judged.badges.clone_from(&badges);
        let mut badges = badges.unwrap_or_default();
        let has_picture = judged.source.as_ref().is_some_and(|source| source.picture.is_some());
        // The shape of a network needs room, and is often the idea itself.
        let is_first =
            self.demo.cast.is_picture_first && has_picture && (judged.is_directed || badges.links.is_empty());
        // A task names badges for the learner, and its picture has the same facts.
        let of_task = judged.source.as_ref().filter(|_| !is_first || judged.offer.is_none());
        let chosen = [Some(&self.demo.badges), of_task.map(|source| &source.badges)];
        let names = match chosen.into_iter().flatten().find(|names| !names.is_empty()) {
            Some(names) => names.clone(),
            None if is_first => vec![NO_BADGE.to_owned()],
            None => picture::first_badge_only(&badges.names),
        };
        if is_first || judged.offer.is_some() {
            self.animator.set_hidden(self.demo.cast.hidden_in_scenario());
        }
        self.animator.set_picture_first(is_first);
        self.animator.set_badges(names);
        judged
            .source
            .iter()
            .for_each(|source| self.animator.set_looks(self.demo.cast.looks_or(&source.looks)));
        let views = self.run.adopt_views(std::mem::take(&mut badges.views));
        let told = badges.pass.take();
        self.extend_scenario(&RunChange { kept_events: 0, kept_views: 0, views }, badges, None);
        self.animator.set_picture_box(PictureBox::IfNeeded);
        self.find_pass(told);
    }

    fn find_pass(&mut self, told: Option<PassMoment>) {
        let Some(judged) = self.judged.as_mut().filter(|judged| judged.pass.is_none()) else { return };
        let Some(plan) = judged.source.as_ref().and_then(|source| source.pass.as_ref()) else { return };
        let like_poster = |poster: &_| {
            let found =
                self.animator.read(|trace, index| index.pictures.most_like(trace, poster, plan.figure_event));
            found.map(|found| PosterMatch { event: found.event, is_same: found.is_same })
        };
        let PassMoment { event, sentence } = plan.moment(told, like_poster);
        let cursor = RunCursor::after(&judged.report.trace, event.index() + 1);
        judged.pass =
            Some(KeyMoment { cursor, tone: MomentTone::Pass, title: String::new(), text: sentence });
        self.show_moments();
    }

    /// Shows the state of the nodes after the events that a change has kept.
    pub(super) fn extend_scenario(&mut self, change: &RunChange, badges: RunBadges, ended_at: Option<Time>) {
        let kept_events = change.kept_events;
        let captions = self.captions(&change.views);
        let Some(judged) = &mut self.judged else { return };
        judged.captions.retain(|moment| moment.cursor.events <= kept_events);
        judged.captions.extend(captions);
        let kept =
            judged.crashes.as_deref().into_iter().flatten().filter(|crash| crash.event.index() < kept_events);
        judged.crashes = Some(kept.cloned().chain(badges.crashes).collect());
        judged.scenario_ended_at = ended_at;
        let mut programs = judged.program_labels(badges.modules);
        programs.retain(|(node, _)| self.demo.cast.roles.iter().all(|(named, _)| named != node));
        self.animator.set_programs(programs);
        if !badges.links.is_empty() {
            self.animator.set_links(badges.links);
        }
        self.animator.add_views(self.run.views[change.kept_views..].to_vec());
        self.animator.add_pictures(badges.pictures);
        self.show_moments();
    }

    pub(super) fn open_check(&mut self, check: Option<String>) {
        if let Some(judged) = &mut self.judged {
            judged.opened_check = check;
        }
        self.show_moments();
    }

    pub(super) fn hold_at(&mut self, time: Option<Time>) {
        self.judged.as_mut().expect("only a judged run has a question").held_at = time;
        self.animator.set_awaits_answer(time.is_some());
        self.show_moments();
    }

    pub(super) fn show_moments(&self) {
        let Some(judged) = &self.judged else { return };
        let mut moments = [judged.beside.as_slice(), &judged.captions].concat();
        if self.shows_report() {
            moments.splice(0..0, judged.pass.clone());
            moments.extend(judged.figure_moment());
            moments.extend(judged.failures().into_iter().filter(|_| judged.held_at.is_none()));
        } else if let Some(at) = judged.scenario_ended_at {
            let title = texts::SCENARIO_OVER.to_owned();
            let text = texts::KEEPS_RUNNING.to_owned();
            moments.push(KeyMoment {
                cursor: RunCursor::at_time(&self.run.trace, at),
                tone: MomentTone::Info,
                title,
                text,
            });
        }
        self.animator.set_moments(moments);
    }
}
