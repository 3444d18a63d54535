//! A session that starts from a judged run. It shows that run's report until the viewer acts, and again once every action
//! is undone. In between it shows no verdict, because the checks don't expect the viewer's faults.

use super::state::SessionState;
use crate::player::{KeyMoment, MomentTone, PictureBox};
use crate::route::Route;
use crate::state::{SharedReport, failure_event};
use crate::strings::{cluster, live_run as texts};
use picture::RunCursor;
use protocol::failure::{RunPlan, TaskProgram};
use protocol::live::{LiveSetup, Place, ScenarioSetup};
use protocol::{PictureSpec, Request, RunBadges};
use std::rc::Rc;
use trace::{CheckReport, DiskCrash, Event, EventId, EventKind, Outcome, Time};

/// Each event of a witness costs a drawing, so a long one is cut short.
const DRAWN_WITNESS_MAX: usize = 8;

/// Everything that is needed to repeat a judged run, to draw it, and to link to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunSource {
    pub program: TaskProgram,
    pub program_name: String,
    /// A shorter name, for the nodes that run it.
    pub node_label: String,
    pub plan: RunPlan,
    pub picture: Option<PictureSpec>,
    /// If there are none, the worker chooses.
    pub badges: Vec<String>,
    /// The run is drawn after this event, however long it is.
    pub figure_event: Option<EventId>,
    pub route: Route,
    /// The parameters of the run's address, each as `&name=value`. There are none if the program is too long for a link.
    pub parameters: Option<String>,
    /// Whether the debugger may show the program's lines.
    pub shows_code: bool,
}

pub struct JudgedStart {
    pub report: SharedReport,
    /// A run of the command line can't be repeated in the page.
    pub source: Option<Rc<RunSource>>,
    /// Another program runs beside this one, so each node says which one it runs.
    pub is_compared: bool,
    /// The crashes of the run on screen, once a worker has read them.
    pub crashes: Option<Rc<[DiskCrash]>>,
    /// The check whose witness the viewer is stepping through.
    pub(super) opened_check: Option<String>,
    /// The key moments and the end of a second run, which shares the clock.
    pub(super) beside: Option<(Vec<KeyMoment>, Time)>,
    badges: Option<RunBadges>,
    scenario_ended_at: Option<Time>,
}

impl JudgedStart {
    pub fn new(report: SharedReport, source: Option<Rc<RunSource>>) -> Self {
        Self {
            report,
            source,
            is_compared: false,
            crashes: None,
            opened_check: None,
            beside: None,
            badges: None,
            scenario_ended_at: None,
        }
    }

    /// Returns `None` if nobody can act in this run. In a list of moves, the nodes have no common clock.
    pub(super) fn setup(&self) -> Option<LiveSetup> {
        let RunSource { program, plan, picture, .. } = &**self.source.as_ref()?;
        let RunPlan::Seeded { scenario: name, seed, parts } = plan.clone() else { return None };
        let events = self.report.statistics.events;
        let scenario =
            ScenarioSetup { spec: program.spec.clone(), name, parts, picture: picture.clone(), events };
        Some(LiveSetup::of_scenario(scenario, &program.source, seed))
    }

    /// Views are no part of a trace, so a worker repeats the run and reads the nodes' variables.
    pub(super) fn badges_request(&self) -> Option<Request> {
        let (report, source) = (&self.report, self.source.as_ref().filter(|_| !self.report.was_aborted())?);
        let mut exact = Vec::from_iter(report.exception().and_then(|(_, event)| event));
        exact.extend(source.figure_event);
        for check in &report.checks {
            if let Outcome::Fail { witness, .. } = &check.outcome {
                exact.extend(witness.iter().copied().take(DRAWN_WITNESS_MAX).chain(failure_event(witness)));
            }
        }
        let RunSource { program, plan, picture, .. } = RunSource::clone(source);
        Some(Request::Badges { program, plan, events: report.statistics.events, picture, exact })
    }

    /// Returns the place at which the first nodes have started, and no message has arrived.
    pub(super) fn start(&self) -> Place {
        let is_early =
            |event: &&Event| event.at == Time::ZERO && !matches!(event.kind, EventKind::Deliver { .. });
        let early = self.report.trace.events.iter().take_while(is_early).count();
        Place::new(&self.report.trace, Time::ZERO, early)
    }

    pub(super) fn end(&self) -> Time {
        let own = RunCursor::after(&self.report.trace, usize::MAX).at;
        self.beside.as_ref().map_or(own, |(_, other)| own.max(*other))
    }

    /// If several checks fail at the same event, the caption names the one that the viewer has opened. Until
    /// the viewer opens one, the clock runs on to the exception, which is more likely the cause.
    pub(super) fn failures(&self) -> Vec<KeyMoment> {
        let (report, opened) = (&self.report, self.opened_check.as_ref());
        let (first, rest): (Vec<_>, Vec<_>) =
            report.checks.iter().partition(|check| Some(&check.name) == opened);
        let exception = report.exception().and_then(|(_, event)| event).filter(|_| opened.is_none());
        let failures = first.into_iter().chain(rest).filter_map(|check| self.failure(check));
        failures.filter(|moment| exception.is_none() || moment.cursor.last_event() > exception).collect()
    }

    fn failure(&self, check: &CheckReport) -> Option<KeyMoment> {
        let Outcome::Fail { witness, reason, .. } = &check.outcome else { return None };
        // A failure without a witness is about the run as a whole.
        let events = failure_event(witness).map_or(usize::MAX, |event| event.index() + 1);
        let cursor = RunCursor::after(&self.report.trace, events);
        Some(KeyMoment {
            cursor,
            tone: MomentTone::Failure,
            title: cluster::check_failed(&check.name),
            text: reason.clone(),
        })
    }
}

impl SessionState {
    pub fn source(&self) -> Option<&Rc<RunSource>> {
        self.judged.as_ref()?.source.as_ref()
    }

    pub const fn can_act(&self) -> bool {
        self.judged.is_none() || self.setup().scenario.is_some()
    }

    pub const fn shows_report(&self) -> bool {
        self.judged.is_some() && self.run.record().actions.is_empty()
    }

    pub const fn is_taken_over(&self) -> bool {
        self.judged.is_some() && !self.shows_report()
    }

    pub fn is_at_start(&self) -> bool {
        self.place().at == Time::ZERO
            && self.judged.as_ref().is_none_or(|judged| self.place() <= judged.start())
    }

    /// Returns to the report if the viewer has just undone every action.
    pub(super) fn restore_report(&mut self) {
        let is_due = self.shows_report() && !self.run.is_current();
        let Some(judged) = self.judged.as_mut().filter(|_| is_due) else { return };
        self.run.adopt(judged.report.trace.clone());
        self.player.restore(judged.report.clone());
        let badges = judged.badges.take();
        self.show_report_badges(badges);
    }

    pub(super) fn show_report_badges(&mut self, badges: Option<RunBadges>) {
        let Some(judged) = &mut self.judged else { return };
        judged.badges.clone_from(&badges);
        if let Some(badges) = &badges {
            let chosen =
                judged.source.as_ref().map(|source| &source.badges).filter(|names| !names.is_empty());
            self.player.set_badges(chosen.unwrap_or(&badges.names).clone());
        }
        self.extend_scenario(0, badges.unwrap_or_default(), None);
        self.player.set_picture_box(PictureBox::IfNeeded);
    }

    /// Shows the state of the nodes after the first `kept_events` events.
    pub(super) fn extend_scenario(&mut self, kept_events: usize, badges: RunBadges, ended_at: Option<Time>) {
        let Some(judged) = &mut self.judged else { return };
        let kept =
            judged.crashes.as_deref().into_iter().flatten().filter(|crash| crash.event.index() < kept_events);
        judged.crashes = Some(kept.cloned().chain(badges.crashes).collect());
        judged.scenario_ended_at = ended_at;
        if let Some(source) = &judged.source
            && (judged.is_compared || badges.modules.iter().any(|(_, module)| module.is_some()))
        {
            let label = |module: Option<String>| {
                module.map_or_else(|| source.node_label.clone(), |name| texts::module(&name))
            };
            self.player.set_programs(
                badges.modules.into_iter().map(|(node, module)| (node, label(module))).collect(),
            );
        }
        if !badges.links.is_empty() {
            self.player.set_links(badges.links);
        }
        self.player.add_views(badges.views);
        self.player.add_pictures(badges.pictures);
        self.show_moments();
    }

    pub(super) fn open_check(&mut self, check: Option<String>) {
        if let Some(judged) = &mut self.judged {
            judged.opened_check = check;
        }
        self.show_moments();
    }

    pub(super) fn show_moments(&self) {
        let Some(judged) = &self.judged else { return };
        let mut moments = judged.beside.as_ref().map(|(moments, _)| moments.clone()).unwrap_or_default();
        if self.shows_report() {
            moments.extend(judged.failures());
        } else if let Some(at) = judged.scenario_ended_at {
            let (title, text) = (texts::SCENARIO_OVER.to_owned(), texts::KEEPS_RUNNING.to_owned());
            moments.push(KeyMoment {
                cursor: RunCursor::at_time(&self.run.trace, at),
                tone: MomentTone::Info,
                title,
                text,
            });
        }
        self.player.set_moments(moments);
    }
}
