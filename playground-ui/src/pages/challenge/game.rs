//! The state of a challenge in the page: the reader's setting, and the day that follows from it.

use super::scene::DayScene;
use crate::content::ContentError;
use crate::hooks::{FetchState, Fetched, save_win, use_load};
use crate::pages::asking::ask;
use crate::route::Route;
use crate::services::{AppServices, use_services};
use crate::view::{fragment, parameter, set_parameter};
use std::rc::Rc;
use tracks::challenge::{Challenge, DayRun, SlotSetting};
use tracks::demo::Demo;
use worker_api::{FIRST_SEED, Response};
use yew::prelude::*;

pub const PARAMETER: &str = "design";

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

#[derive(Clone, PartialEq, Eq)]
pub struct ChallengeChoices {
    pub setting: SlotSetting,
    /// Counts the presses of Run and the swaps. Before the first one, nothing is simulated.
    pub round: u32,
    /// The latest comes last.
    pub tried: Vec<TriedDesign>,
    pub has_bad_link: bool,
    /// A win that only came with a link doesn't count.
    has_swapped: bool,
    /// The reader has done something after which a swap is likely.
    needs_python: bool,
}

pub enum ChallengeMove {
    Run,
    OpenMenu,
    Choose(SlotSetting),
    Finish(TriedDesign),
}

impl Reducible for ChallengeChoices {
    type Action = ChallengeMove;

    fn reduce(self: Rc<Self>, action: ChallengeMove) -> Rc<Self> {
        let mut choices = Rc::unwrap_or_clone(self);
        choices.needs_python = true;
        match action {
            ChallengeMove::Run => choices.round += 1,
            ChallengeMove::OpenMenu => {}
            ChallengeMove::Choose(setting) => {
                choices.has_swapped |= setting != choices.setting;
                choices.setting = setting;
                choices.round += 1;
            }
            ChallengeMove::Finish(design) => {
                if !choices.tried.contains(&design) {
                    choices.tried.push(design);
                }
            }
        }
        Rc::new(choices)
    }
}

impl ChallengeChoices {
    fn from_address(challenge: &Challenge) -> Self {
        let linked = parameter(&fragment(), PARAMETER).map(|text| challenge.linked_setting(text));
        Self {
            has_bad_link: matches!(linked, Some(None)),
            setting: linked.flatten().unwrap_or_else(|| challenge.start_setting()),
            round: 0,
            tried: Vec::new(),
            has_swapped: false,
            needs_python: false,
        }
    }
}

#[derive(Clone, PartialEq)]
pub struct ChallengeGame {
    pub demo: Rc<Demo>,
    pub challenge: Rc<Challenge>,
    pub choices: UseReducerHandle<ChallengeChoices>,
    /// It has the run of the day once that has arrived.
    pub scene: Rc<DayScene>,
    /// Says why the day couldn't be run.
    pub failure: Option<String>,
    pub retry: Callback<()>,
    /// The site saves a win of its own challenges.
    is_of_site: bool,
}

#[hook]
pub fn use_game(demo: &Rc<Demo>, route: &Route) -> ChallengeGame {
    let services = use_services();
    let challenge = use_memo(Rc::clone(demo), |demo| demo.challenge().expect("the demo is a challenge"));
    let choices = use_reducer_eq(|| ChallengeChoices::from_address(&challenge));
    let idle = use_memo(choices.setting.clone(), |setting| {
        DayScene::before_day(challenge.design(setting), &demo.cast.looks)
    });
    let wanted = (choices.round > 0).then(|| choices.setting.clone());
    let key = wanted.as_ref().map(|setting| challenge.link_text(setting)).unwrap_or_default();
    let inputs = (Rc::clone(demo), Rc::clone(&challenge), wanted, services.clone());
    let Fetched { state: day, retry } = use_load(key, move |_| {
        let (demo, challenge, wanted, services) = inputs.clone();
        async move {
            let run = play(&challenge, &wanted.ok_or(ContentError::NotFound)?, &services).await?;
            Ok(Rc::new(DayScene::of_run(run, &demo.cast.looks)))
        }
    });
    let game = ChallengeGame {
        demo: Rc::clone(demo),
        scene: day.ready().unwrap_or(idle),
        failure: if let FetchState::Failed(reason) = day { Some(reason) } else { None },
        is_of_site: matches!(route, Route::Demo { .. }),
        challenge,
        choices,
        retry,
    };
    use_effect_with((*route != Route::MakeDemo).then(|| game.link_text()), |text| {
        // If this fails, a reload shows an earlier design.
        _ = text.as_ref().map(|text| set_parameter(PARAMETER, text));
    });
    use_warm_up(&game, services);
    game
}

/// Loads Python while the recorded day plays. A simulator's first run is slow, so it plays one.
#[hook]
fn use_warm_up(game: &ChallengeGame, services: AppServices) {
    let challenge = Rc::clone(&game.challenge);
    let is_at_start = game.choices.setting == challenge.start_setting();
    let asks_itself = game.choices.round > 0 && (!is_at_start || services.recording.is_none());
    use_effect_with(game.choices.needs_python, move |needs_python| {
        if *needs_python && !asks_itself {
            let live = AppServices { recording: None, ..services };
            // If this fails, the first swap says why.
            wasm_bindgen_futures::spawn_local(async move {
                _ = play(&challenge, &challenge.start_setting(), &live).await
            });
        }
    });
}

impl ChallengeGame {
    /// Returns an empty text for the start.
    fn link_text(&self) -> String {
        let setting = &self.choices.setting;
        if *setting == self.challenge.start_setting() {
            String::new()
        } else {
            self.challenge.link_text(setting)
        }
    }

    /// Returns the parameter that opens the present design, as `&name=value`.
    pub fn parameter(&self) -> String {
        let text = self.link_text();
        if text.is_empty() { text } else { format!("&{PARAMETER}={text}") }
    }

    pub fn choose(&self, slot: usize, option: usize) {
        self.choices.dispatch(ChallengeMove::Choose(self.choices.setting.with(slot, option)));
    }

    pub fn next_option(&self, slot: usize) {
        self.choose(slot, (self.choices.setting.0[slot] + 1) % self.challenge.slots[slot].options.len());
    }

    pub fn is_earned(&self) -> bool {
        self.choices.has_swapped
    }

    /// Notes the result of a day that the reader has seen to its end.
    pub fn finish_day(&self) {
        let Some(run) = self.scene.run.as_ref().filter(|_| !self.challenge.free_play) else { return };
        let met = run.goals.iter().map(|goal| run.meets(*goal)).collect();
        self.choices
            .dispatch(ChallengeMove::Finish(TriedDesign { setting: self.choices.setting.clone(), met }));
        if run.is_won() && self.is_earned() && self.is_of_site {
            save_win(&format!("demo/{}", self.demo.card.slug));
        }
    }
}
