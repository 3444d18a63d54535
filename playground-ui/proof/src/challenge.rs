//! Plays every setting of a challenge, and proves that it is a fair game. Free play must only run without errors.

use crate::{Simulator, diagnostic_line};
use tracks::challenge::{
    Challenge, ChallengeGoal, DayRun, Design, GoalMeasure, LossStory, SlotSetting, WrongAnswer,
};
use worker_api::{FIRST_SEED, Response, SEEDS_PER_RUN};

/// With more wins, a reader could win by guessing.
const WINS_PERCENT_MAX: usize = 15;

/// The result of one setting with the first seed, which is the one that the page plays.
struct PlayedSetting {
    setting: SlotSetting,
    missed: Vec<ChallengeGoal>,
    /// The value of each goal.
    values: Vec<String>,
    story: Option<LossStory>,
    /// The setting's name and the lines of its story.
    text: String,
}

pub struct ChallengeProof<'a> {
    challenge: &'a Challenge,
    played: Vec<PlayedSetting>,
    /// The problems of single runs.
    flaws: Vec<String>,
}

async fn play_day(
    simulator: &Simulator<'_>,
    challenge: &Challenge,
    setting: &SlotSetting,
    seed: u64,
) -> Result<DayRun, String> {
    let design = challenge.design(setting);
    match simulator(design.request(seed)).await {
        Response::Report(report) => DayRun::read(challenge, design, *report),
        Response::LoadFailed { diagnostics } => Err(diagnostics.iter().map(diagnostic_line).collect()),
        _ => unreachable!("a run responds with its report"),
    }
}

fn story_text(run: &DayRun) -> String {
    let Some(story) = &run.story else { return String::new() };
    let mut lines = vec![format!("    {}, like {} more", story.title, story.others)];
    for (number, step) in (1..).zip(&story.steps) {
        let ms = step.at.since(Design::time_of(0)).as_ms();
        lines.push(format!(
            "    {number}. {} ({}, {ms} ms)",
            step.text,
            run.trace.process_name(step.process)
        ));
    }
    lines.join("\n") + "\n"
}

impl PlayedSetting {
    const fn is_won(&self) -> bool {
        self.missed.is_empty()
    }

    /// Returns whether it would win if nobody checked the answers.
    fn is_won_blindly(&self) -> bool {
        self.missed.iter().all(|goal| matches!(goal.measure, GoalMeasure::Wrong(_)))
    }
}

impl<'a> ChallengeProof<'a> {
    pub async fn play(simulator: &Simulator<'_>, challenge: &'a Challenge) -> Self {
        let seeds = if challenge.free_play { 1 } else { SEEDS_PER_RUN };
        Self::play_seeds(simulator, challenge, seeds).await
    }

    /// Plays each setting with this many seeds. The transcript needs only one.
    /// A day that can't be played ends the proof, because it can take long, and the next ones often fail in the same way.
    pub async fn play_seeds(simulator: &Simulator<'_>, challenge: &'a Challenge, seeds: u32) -> Self {
        let mut proof = Self { challenge, played: Vec::new(), flaws: Vec::new() };
        for setting in challenge.proved_settings() {
            for seed in (FIRST_SEED..).take(seeds as usize) {
                let run = play_day(simulator, challenge, &setting, seed).await;
                let is_unplayable = run.is_err();
                if let Err(flaw) = run.and_then(|run| proof.add(&setting, seed, &run)) {
                    proof
                        .flaws
                        .push(format!("With {} and seed {seed}: {flaw}", challenge.link_text(&setting)));
                    if is_unplayable {
                        return proof;
                    }
                    break;
                }
            }
        }
        proof
    }

    fn add(&mut self, setting: &SlotSetting, seed: u64, run: &DayRun) -> Result<(), String> {
        if seed == FIRST_SEED {
            self.played.push(PlayedSetting {
                setting: setting.clone(),
                missed: run.missed_goals().collect(),
                values: run.goals.iter().map(|goal| goal.value_text(run.value(goal.measure))).collect(),
                story: run.story.clone(),
                text: story_text(run),
            });
        }
        let is_unnamed = |kind: &WrongAnswer| {
            !self.challenge.goals.never.contains(kind)
                && run.requests.iter().any(|request| request.wrong.contains(kind))
        };
        if let Some(kind) = WrongAnswer::ALL.into_iter().find(is_unnamed) {
            return Err(format!(
                "some answers are wrong in a way that no goal shows. Add {:?} to `goals.never`.",
                kind.name()
            ));
        }
        let first = self.played.last().expect("the first seed comes first");
        if first.is_won() != run.is_won() {
            return Err("one seed wins and another loses. Move the limits away from its results.".to_owned());
        }
        let has_no_story =
            first.story.is_none() && first.missed.iter().any(|goal| goal.measure != GoalMeasure::Cost);
        if has_no_story {
            return Err("the day is lost, but no request shows why.".to_owned());
        }
        if self.challenge.free_play && run.requests.iter().all(|request| !request.is_served) {
            return Err("no request is served.".to_owned());
        }
        Ok(())
    }

    fn result(&self, setting: &SlotSetting) -> &PlayedSetting {
        self.played.iter().find(|played| played.setting == *setting).expect("every setting was played")
    }

    fn wins(&self) -> impl Iterator<Item = &PlayedSetting> {
        self.played.iter().filter(|played| played.is_won())
    }

    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        if self.challenge.free_play || !self.flaws.is_empty() {
            return self.flaws.clone();
        }
        let challenge = self.challenge;
        let start = self.result(&challenge.start_setting());
        let tempting = self.result(&challenge.named_setting(&challenge.tempting));
        let everything = self.result(&challenge.named_setting(&challenge.everything));
        let wins = self.wins().count();
        let count = self.played.len();
        let mut problems = Vec::new();
        for (is_broken, problem) in [
            (start.is_won(), "The start wins already.".to_owned()),
            (everything.is_won(), "`everything` wins, so the player needn't choose.".to_owned()),
            (
                tempting.missed.iter().all(|goal| start.missed.contains(goal)),
                "`tempting` must miss a goal that the start meets.".to_owned(),
            ),
            (
                wins > 0 && !self.result(&challenge.named_setting(&challenge.solution)).is_won(),
                "`solution` doesn't win.".to_owned(),
            ),
            (wins == 0, format!("None of the {count} settings wins.")),
            (
                wins * 100 > count * WINS_PERCENT_MAX,
                format!("{wins} of {count} settings win, but at most {WINS_PERCENT_MAX}% may."),
            ),
        ] {
            problems.extend(is_broken.then_some(problem));
        }
        for (position, slot) in challenge.slots.iter().enumerate().filter(|_| wins > 0) {
            let can_spoil = |win: &PlayedSetting| {
                (0..slot.options.len())
                    .any(|option| !self.result(&win.setting.with(position, option)).is_won())
            };
            if !self.wins().any(can_spoil) {
                problems.push(format!(
                    "The slot {} doesn't matter, because none of its options spoils a win.",
                    slot.name
                ));
            }
        }
        problems
    }

    /// Returns a summary, and then each setting with its values and its story.
    #[must_use]
    pub fn transcript(&self) -> String {
        let challenge = self.challenge;
        let start = challenge.start_setting();
        let blind_wins = self.played.iter().filter(|played| played.is_won_blindly()).count();
        let swaps = self.wins().map(|win| start.swaps_to(&win.setting)).min();
        let mut text = format!("Settings: {}.", self.played.len());
        if let Some(swaps) = swaps.filter(|_| !challenge.free_play) {
            let wins = self.wins().count();
            text += &format!(
                " Wins: {wins}. Wins without the checks of answers: {blind_wins}. Swaps to the nearest win: {swaps}."
            );
        }
        let goals = Vec::from_iter(challenge.goals().iter().map(|goal| goal.text(&challenge.words)));
        text += &format!("\nGoals: {}.\n\n", goals.join(", "));
        for played in &self.played {
            let outcome = match played.is_won() {
                _ if challenge.free_play => "",
                true => " wins",
                false => " loses",
            };
            text += &format!(
                "{}{outcome}: {}\n{}",
                challenge.link_text(&played.setting),
                played.values.join(", "),
                played.text
            );
        }
        text
    }
}
