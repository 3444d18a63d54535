//! The state of a challenge in the page: the reader's setting, and the day that follows from it.

use super::clock::ClockPhase;
use super::scene::DayScene;
use crate::address::{Address, Parameter};
use crate::content::ContentError;
use crate::hooks::prefers_reduced_motion;
use crate::pages::asking::ask;
use crate::play::GameHandle;
use crate::services::AppServices;
use std::cell::Cell;
use std::rc::Rc;
use tracks::challenge::{Challenge, DayRun, Design, SlotSetting};
use tracks::demo::Demo;
use worker_api::{FIRST_SEED, Response};
use yew::Callback;

pub async fn play(
    challenge: &Challenge,
    setting: &SlotSetting,
    services: &AppServices,
) -> Result<DayRun, ContentError> {
    let design = challenge.design(setting);
    let Response::Report(report) = ask(services, &design.request(FIRST_SEED)).await? else {
        unreachable!("the worker sends the report")
    };
    DayRun::read(challenge, design, *report).map_err(ContentError::FetchFailed)
}

/// A design whose day the reader has seen to its end.
#[derive(Clone, PartialEq, Eq)]
pub struct TriedDesign {
    pub setting: SlotSetting,
    /// Whether it has met each goal.
    pub met: Vec<bool>,
}

#[derive(Clone)]
pub struct ChallengeState {
    pub demo: Rc<Demo>,
    pub challenge: Rc<Challenge>,
    pub setting: SlotSetting,
    /// Counts the days that were asked for.
    pub round: u32,
    /// The latest comes last.
    pub tried: Vec<TriedDesign>,
    pub has_bad_link: bool,
    /// The reader has done something after which a swap is likely.
    pub needs_python: bool,
    /// It has the run of the day once that has arrived.
    pub scene: Rc<DayScene>,
    /// Says why the day couldn't be run.
    pub failure: Option<String>,
    /// The time moves in every frame, and that doesn't count as a change of the state.
    pub phase: Rc<Cell<ClockPhase>>,
}

pub type ChallengeGame = GameHandle<ChallengeState>;

/// The way in which a day appears.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DayEntry {
    Unplayed,
    Playing,
    Over,
}

impl ChallengeState {
    /// Returns an empty text for the start.
    pub fn link_text(&self) -> String {
        if self.setting == self.challenge.start_setting() {
            String::new()
        } else {
            self.challenge.link_text(&self.setting)
        }
    }

    pub fn is_won(&self) -> bool {
        self.phase.get().is_over()
            && !self.challenge.free_play
            && self.scene.run.as_ref().is_some_and(|run| run.is_won())
    }

    /// Ends the day, and notes its result.
    pub fn finish_day(&mut self) {
        self.phase.set(ClockPhase::Over);
        let Some(run) = self.scene.run.as_ref().filter(|_| !self.challenge.free_play) else { return };
        let met = run.goals.iter().map(|goal| run.meets(*goal)).collect();
        let design = TriedDesign { setting: self.setting.clone(), met };
        if !self.tried.contains(&design) {
            self.tried.push(design);
        }
    }

    fn begin_day(&mut self, entry: DayEntry) {
        if entry == DayEntry::Over || prefers_reduced_motion() {
            self.finish_day();
        } else {
            self.phase.set(ClockPhase::Playing(Design::time_of(0)));
        }
    }
}

impl ChallengeGame {
    pub fn open(demo: &Rc<Demo>, address: &Address, services: AppServices, on_change: Callback<()>) -> Self {
        let challenge = Rc::new(demo.challenge().expect("the demo is a challenge"));
        let linked = address.get(Parameter::Design).map(|text| challenge.linked_setting(text));
        let has_bad_link = matches!(linked, Some(None));
        let setting = linked.flatten().unwrap_or_else(|| challenge.start_setting());
        let state = ChallengeState {
            scene: Rc::new(DayScene::before_day(challenge.design(&setting), &demo.cast.looks)),
            demo: Rc::clone(demo),
            challenge,
            setting: setting.clone(),
            round: 0,
            tried: Vec::new(),
            has_bad_link,
            needs_python: false,
            failure: None,
            phase: Rc::new(Cell::new(ClockPhase::Idle)),
        };
        let game = Self::new(state, services, on_change);
        if address.has(Parameter::Result) && !has_bad_link {
            game.show(setting, DayEntry::Over);
        }
        game
    }

    /// Shows the day of a setting. A day that has arrived already isn't simulated again.
    pub fn show(&self, setting: SlotSetting, entry: DayEntry) {
        let game = self.latest();
        let is_known = setting == game.setting && game.scene.run.is_some() && entry != DayEntry::Unplayed;
        let round = game.round + 1;
        self.change(|state| {
            state.round = round;
            state.needs_python = true;
            state.failure = None;
            if is_known {
                return state.begin_day(entry);
            }
            state.scene =
                Rc::new(DayScene::before_day(state.challenge.design(&setting), &state.demo.cast.looks));
            state.setting = setting.clone();
            state.phase.set(if entry == DayEntry::Unplayed {
                ClockPhase::Idle
            } else {
                ClockPhase::Waiting(entry)
            });
        });
        if is_known || entry == DayEntry::Unplayed {
            return;
        }
        let day = async move { play(&game.challenge, &setting, &game.services()).await };
        self.change_after(day, move |state, day| match day {
            _ if state.round != round => {}
            Ok(run) => {
                state.scene = Rc::new(DayScene::of_run(run, &state.demo.cast.looks));
                state.begin_day(entry);
            }
            Err(ContentError::FetchFailed(reason)) => {
                state.failure = Some(reason);
                state.phase.set(ClockPhase::Idle);
            }
            Err(ContentError::NotFound) => unreachable!("a worker finds every day"),
        });
    }

    pub fn choose(&self, slot: usize, option: usize) {
        self.show(self.latest().setting.with(slot, option), DayEntry::Playing);
    }

    pub fn run_day(&self) {
        self.show(self.latest().setting.clone(), DayEntry::Playing);
    }
}
