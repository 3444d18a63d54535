//! A challenge before a room. Page Down plays its start, its tempting answer and a win, and a handout has those three days.

use super::clock::ClockPhase;
use super::game::{ChallengeGame, DayEntry, play};
use crate::address::{Address, Parameter, SHOWN};
use crate::content::ContentError;
use crate::pages::game_page::caption;
use crate::pages::sketch::sketch;
use crate::play::{FrameAction, PlayOutcome, PlayPlace, PlayStage, Playable};
use crate::services::AppServices;
use crate::strings::{challenge as texts, common};
use tracks::challenge::{Challenge, SlotSetting};
use tracks::demo::{Demo, DemoCard};
use yew::prelude::*;

/// Free play has only its start.
fn script(challenge: &Challenge) -> Vec<SlotSetting> {
    let mut settings = Vec::from(
        [&challenge.start, &challenge.tempting, &challenge.solution]
            .map(|names| challenge.named_setting(names)),
    );
    settings.dedup();
    settings
}

pub fn at_end(address: Address, demo: &Demo) -> Address {
    let challenge = demo.challenge().expect("the demo is a challenge");
    let design = challenge.link_text(&challenge.named_setting(&challenge.solution));
    address.with(Parameter::Design, &design).with(Parameter::Result, SHOWN)
}

/// The effect of one press of the clicker.
enum ScriptMove {
    /// Runs the day, or skips to its end.
    Press,
    Show(SlotSetting, DayEntry),
}

/// After a design of the lecturer's own, the script goes on with its first design that the room hasn't seen.
fn script_move(game: &ChallengeGame, forward: bool) -> Option<ScriptMove> {
    let phase = game.phase.get();
    let script = script(&game.challenge);
    let is_new = |setting: &&SlotSetting| game.tried.iter().all(|tried| tried.setting != **setting);
    let (setting, entry) = match (script.iter().position(|setting| *setting == game.setting), forward) {
        (_, true) if !phase.is_over() => return Some(ScriptMove::Press),
        (Some(position), true) => (script.get(position + 1)?, DayEntry::Playing),
        (None, true) => (script[1..].iter().find(is_new)?, DayEntry::Playing),
        (Some(0), false) => (script.first().filter(|_| phase != ClockPhase::Idle)?, DayEntry::Unplayed),
        (position, false) => (&script[position.map_or(0, |position| position - 1)], DayEntry::Over),
    };
    Some(ScriptMove::Show(setting.clone(), entry))
}

impl Playable for ChallengeGame {
    fn card(&self) -> DemoCard {
        self.demo.card.clone()
    }

    fn place(&self) -> Option<PlayPlace> {
        let game = self.latest();
        let phase = game.phase.get();
        let result = if phase.is_over() || phase == ClockPhase::Waiting(DayEntry::Over) { SHOWN } else { "" };
        Some(PlayPlace {
            parameters: vec![(Parameter::Design, game.link_text()), (Parameter::Result, result.to_owned())],
            moves: game.link_text(),
            outcome: if game.is_won() { PlayOutcome::Done } else { PlayOutcome::Open },
        })
    }

    /// The script gives the solution away, so only a presentation has it.
    fn offers(&self, action: FrameAction, stage: PlayStage) -> bool {
        match action {
            FrameAction::Advance { .. } | FrameAction::Restart => stage.is_presenting,
            FrameAction::Number(number) => (1..=self.challenge.slots.len()).contains(&number),
            FrameAction::TogglePlay | FrameAction::Pause => true,
            _ => false,
        }
    }

    fn advance_label(&self, forward: bool, _: PlayStage) -> Option<String> {
        let game = self.latest();
        let label = match (script_move(&game, forward)?, game.phase.get()) {
            _ if game.failure.is_some() => common::RETRY,
            (ScriptMove::Press, ClockPhase::Playing(_) | ClockPhase::Paused(_)) => texts::SKIP,
            (ScriptMove::Press, _) => texts::RUN,
            (ScriptMove::Show(setting, _), _) if Some(&setting) == script(&game.challenge).last() => {
                texts::SHOW_WIN
            }
            (ScriptMove::Show(..), _) => texts::SHOW_TEMPTING,
        };
        Some(label.to_owned())
    }

    fn perform(&self, action: FrameAction, _: PlayStage) {
        let game = self.latest();
        match action {
            FrameAction::Advance { forward } => {
                match script_move(&game, forward).expect("the frame has asked for the label") {
                    ScriptMove::Press => game.press(),
                    ScriptMove::Show(setting, entry) => game.show(setting, entry),
                }
            }
            FrameAction::Restart => game.show(game.challenge.start_setting(), DayEntry::Unplayed),
            FrameAction::Number(number) => {
                let slot = number - 1;
                game.choose(slot, (game.setting.0[slot] + 1) % game.challenge.slots[slot].options.len());
            }
            FrameAction::TogglePlay => game.set_playing(!matches!(game.phase.get(), ClockPhase::Playing(_))),
            _ => game.set_playing(false),
        }
    }
}

pub async fn on_paper(demo: &Demo, services: &AppServices) -> Result<Html, ContentError> {
    let challenge = demo.challenge().expect("the demo is a challenge");
    let mut days = Vec::new();
    for setting in script(&challenge) {
        let run = play(&challenge, &setting, services).await?;
        let options = challenge.slots.iter().zip(challenge.chosen_options(&setting));
        let design = Vec::from_iter(options.map(|(slot, option)| texts::code_of(&slot.title, &option.label)));
        let goals = run.goals.iter().map(|goal| {
            texts::goal_result(
                &goal.text(&challenge.words),
                &goal.value_text(run.value(goal.measure)),
                run.meets(*goal),
            )
        });
        days.push(html! {
            <figure data-test="handout-step">
                <h3>{ design.join(" · ") }</h3>
                <p class="quiet">{ Vec::from_iter(goals).join(" ") }</p>
                if let Some(story) = &run.story {
                    <ol>{ for story.steps.iter().map(|step| html! { <li>{ caption(&step.text) }</li> }) }</ol>
                } else if run.is_won() && !challenge.free_play {
                    <p>{ caption(&challenge.result) }{ " " }{ texts::PRICE }{ " " }{ caption(&challenge.price) }</p>
                }
            </figure>
        });
    }
    Ok(html! { <><p>{ &demo.card.summary }</p>{ sketch(&demo.card) }{ for days }</> })
}
