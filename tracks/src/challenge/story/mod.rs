//! Tells the story of one request that shows why a day was lost. Wrong answers come first.
//!
//! Architecture Invariant: a step is a list of claims that the journal supports, and only `wording` has words for them.
//! Without a cause in the journal, a story names none.

mod attempts;
mod claim;
mod late;
mod losses;
mod orders;
mod prices;
mod seats;
mod waits;
mod wording;

pub use claim::{MessageCargo, QueueShare, StoryClaim};

use super::journal::{DayJournal, JournalMessage};
use super::{ChallengeGoal, ChallengeTier, ChallengeWords, DayRequest, DayRun, GoalMeasure, WrongAnswer};
use trace::{ProcessId, Time};
use wording::StoryWording;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LossStory {
    pub measure: GoalMeasure,
    /// The number of the request.
    pub number: usize,
    pub title: String,
    /// There are at most four, in the order of time.
    pub steps: Vec<LossStep>,
    /// The links that the request has crossed in these steps, from its sender to its receiver.
    pub path: Vec<[ProcessId; 2]>,
    /// This many other requests have missed the same goal.
    pub others: usize,
    /// The arena is paused at this time. If a step tells of a fault or a queue, it is the time of that step.
    pub moment: Time,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LossStep {
    pub at: Time,
    pub process: ProcessId,
    pub claims: Vec<StoryClaim>,
    /// The claims in words. Two stars enclose those that matter most.
    pub text: String,
    /// A value to show beside the process, such as a price.
    pub value: Option<String>,
}

/// A step before it has words.
struct DraftStep {
    at: Time,
    process: ProcessId,
    claims: Vec<StoryClaim>,
}

impl DraftStep {
    fn new(at: Time, process: ProcessId, claim: StoryClaim) -> Self {
        Self { at, process, claims: vec![claim] }
    }

    /// Returns the step in which a message is sent.
    fn sending(message: &JournalMessage<'_>, claim: StoryClaim) -> Self {
        Self::new(message.sent, message.from, claim)
    }

    fn opening(request: &DayRequest) -> Self {
        Self::new(request.sent, request.user, StoryClaim::Sends)
    }

    fn and(mut self, claims: impl IntoIterator<Item = StoryClaim>) -> Self {
        self.claims.extend(claims);
        self
    }
}

struct StoryDraft<'a> {
    steps: Vec<DraftStep>,
    moment: Time,
    /// The messages whose links the arena marks. Without them, it marks all that the request has crossed by the last step.
    route: Option<Vec<&'a JournalMessage<'a>>>,
}

impl StoryDraft<'_> {
    const fn new(steps: Vec<DraftStep>, moment: Time) -> Self {
        Self { steps, moment, route: None }
    }
}

pub(super) struct StoryTeller<'a> {
    pub journal: &'a DayJournal<'a>,
    pub run: &'a DayRun,
    pub words: &'a ChallengeWords,
}

impl<'a> StoryTeller<'a> {
    pub fn tell(&self) -> Option<LossStory> {
        // Free play has no limit for the share that is served, but each failure is still worth a story.
        let is_told = |goal: &&ChallengeGoal| {
            !self.run.meets(**goal) || (goal.measure == GoalMeasure::Served && goal.limit.is_none())
        };
        self.run.goals.iter().filter(is_told).find_map(|goal| {
            let has_missed = |request: &&DayRequest| match goal.measure {
                GoalMeasure::Wrong(kind) => request.wrong.contains(&kind),
                GoalMeasure::Served => !request.is_served,
                GoalMeasure::Wait => request.is_served && !goal.is_met_by(Some(request.wait_ms())),
                GoalMeasure::Cost => false,
            };
            self.story_among(goal.measure, &Vec::from_iter(self.run.requests.iter().filter(has_missed)))
        })
    }

    /// The first wrong answer is nearest to its cause. Of late requests, a typical one is told.
    fn story_among(&self, measure: GoalMeasure, missed: &[&DayRequest]) -> Option<LossStory> {
        let first = *missed.first()?;
        let request = match measure {
            GoalMeasure::Wrong(WrongAnswer::Resold) => self.resold_in_fault(missed).unwrap_or(first),
            GoalMeasure::Wrong(_) => first,
            GoalMeasure::Served | GoalMeasure::Wait | GoalMeasure::Cost => self.typical_late(missed),
        };
        let StoryDraft { mut steps, moment, route } = match measure {
            GoalMeasure::Wrong(WrongAnswer::Stale) => self.stale_read(request),
            GoalMeasure::Wrong(WrongAnswer::Twice) => self.repeated_order(request),
            GoalMeasure::Wrong(WrongAnswer::Lost) => self.lost_order(request),
            GoalMeasure::Wrong(WrongAnswer::Resold) => self.resold_seat(request),
            GoalMeasure::Served | GoalMeasure::Wait | GoalMeasure::Cost => self.late_request(request),
        };
        steps.sort_by_key(|step| step.at);
        let end = steps.last().expect("a story has steps").at;
        let route = route.unwrap_or_else(|| {
            self.journal.requests_of(request.number).filter(|message| message.sent <= end).collect()
        });
        let design = &self.run.design;
        let processes = &self.run.trace.processes;
        let wording = StoryWording { design, processes, words: self.words, request, measure };
        let steps = Vec::from_iter(steps.into_iter().map(|step| wording.step(step)));
        Some(LossStory {
            measure,
            number: request.number,
            title: wording.title(&steps),
            steps,
            path: links_of(&route),
            others: missed.len() - 1,
            moment,
        })
    }

    fn tier(&self, process: ProcessId) -> &'a ChallengeTier {
        &self.run.design.tiers[self.tier_number(process)]
    }

    fn tier_number(&self, process: ProcessId) -> usize {
        self.journal.place(process).expect("only processes of the design serve a request").tier
    }

    fn is_store(&self, process: ProcessId) -> bool {
        self.journal.place(process).is_some_and(|place| place.tier + 1 == self.run.design.tiers.len())
    }

    /// Returns the other processes of the same tier.
    fn peers(&self, process: ProcessId) -> Vec<ProcessId> {
        let tier = self.tier_number(process);
        let all = (0..).map(ProcessId).take(self.run.trace.processes.len());
        let members = all.filter(|other| self.journal.place(*other).is_some_and(|place| place.tier == tier));
        members.filter(|member| *member != process).collect()
    }

    /// Returns the response that the user got, as its maker sent it.
    fn first_response(&self, request: &DayRequest) -> &'a JournalMessage<'a> {
        let mut messages = self.journal.messages_of(request.number);
        let response = messages.find(|message| message.to == request.user).expect("the request was served");
        self.journal.origin(response)
    }
}

fn links_of(route: &[&JournalMessage<'_>]) -> Vec<[ProcessId; 2]> {
    let mut links = Vec::new();
    for link in route.iter().map(|message| [message.from, message.to]) {
        if !links.contains(&link) {
            links.push(link);
        }
    }
    links
}
