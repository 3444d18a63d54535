//! Checks a story against the raw events of its trace and against the picture beside it. It uses nothing of the journal.

use trace::{DropReason, EventId, EventKind, FaultKind, Payload, ProcessId, Time, Trace, Value};
use tracks::challenge::{ChallengeTier, DayRequest, DayRun, GoalMeasure, LossStory, StoryClaim, WrongAnswer};

pub struct TracedMessage<'a> {
    pub event: EventId,
    pub sent: Time,
    pub from: ProcessId,
    pub to: ProcessId,
    pub body: &'a Value,
    /// The body of this request, or of the request to which this responds.
    pub request: &'a Value,
    pub arrived: Option<Time>,
    pub dropped: Option<TracedDrop>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct TracedDrop {
    pub at: Time,
    pub reason: DropReason,
}

impl TracedMessage<'_> {
    pub fn int(&self, field: &str) -> Option<i64> {
        self.body.get(field)?.as_int()
    }

    pub fn is(&self, kind: &str) -> bool {
        self.body.get("type").and_then(Value::as_text) == Some(kind)
    }

    pub fn is_request(&self) -> bool {
        self.body.get("in_reply_to").is_none()
    }

    pub fn numbers(&self) -> Vec<usize> {
        let Some(Value::List(numbers)) = self.request.get("for") else { return Vec::new() };
        numbers.iter().map(|number| number.as_int().unwrap() as usize).collect()
    }

    pub fn responds_to(&self, request: &Self) -> bool {
        self.to == request.from && !self.is_request() && self.int("in_reply_to") == request.int("msg_id")
    }

    pub fn has_arrived_by(&self, at: Time) -> bool {
        self.arrived.is_some_and(|arrived| arrived <= at)
    }
}

fn messages_in(trace: &Trace) -> Vec<TracedMessage<'_>> {
    let mut messages: Vec<TracedMessage<'_>> = Vec::new();
    for (id, event) in (0..).map(EventId).zip(&trace.events) {
        match &event.kind {
            &EventKind::Send { from, to, ref payload, .. } => {
                let Payload::Body(body) = &**payload else { panic!("a message is plain text") };
                let sent = event.at;
                let mut message = TracedMessage {
                    event: id,
                    sent,
                    from,
                    to,
                    body,
                    request: body,
                    arrived: None,
                    dropped: None,
                };
                if !message.is_request() {
                    let asked =
                        messages.iter().rfind(|other| other.is_request() && message.responds_to(other));
                    message.request = asked.unwrap().body;
                }
                messages.push(message);
            }
            EventKind::Deliver { message, .. } => messages[message.index()].arrived = Some(event.at),
            EventKind::Drop { message, reason, .. } => {
                messages[message.index()].dropped = Some(TracedDrop { at: event.at, reason: *reason });
            }
            _ => {}
        }
    }
    messages
}

pub struct StoryCheck<'a> {
    pub run: &'a DayRun,
    pub story: &'a LossStory,
    pub request: &'a DayRequest,
    pub messages: Vec<TracedMessage<'a>>,
}

/// Describes each way in which the story of this run is false.
pub fn story_flaws(run: &DayRun) -> Vec<String> {
    let Some(story) = &run.story else { return Vec::new() };
    let request = &run.requests[story.number - 1];
    let check = StoryCheck { run, story, request, messages: messages_in(&run.trace) };
    let mut flaws = Vec::new();
    for (holds, flaw) in [
        ((2..=4).contains(&story.steps.len()), "its length"),
        (story.steps.is_sorted_by_key(|step| step.at), "the order of its steps"),
        (check.is_in_order(), "what it tells first or last"),
        (check.counts_its_fellows(), "its count of requests"),
        (check.draws_its_path(), "its path"),
    ] {
        flaws.extend((!holds).then(|| flaw.to_owned()));
    }
    for step in &story.steps {
        for claim in &step.claims {
            flaws.extend((!check.holds(step, claim)).then(|| format!("{claim:?}")));
            let is_hidden = is_pictured(claim) && step.at != story.moment;
            flaws.extend(is_hidden.then(|| format!("the picture of {claim:?}")));
        }
    }
    let steps = Vec::from_iter(story.steps.iter().map(|step| format!("{} ({})", step.text, step.at)));
    flaws.iter().map(|flaw| format!("{flaw} is wrong in: {}. {}", story.title, steps.join(" "))).collect()
}

/// The arena shows a process that is down, stalled or slow, and the length of each queue. It must show the moment of such a claim.
const fn is_pictured(claim: &StoryClaim) -> bool {
    use StoryClaim::*;
    matches!(
        claim,
        IsDown { .. }
            | CrashesUnanswered
            | CrashesBeforeCopy
            | CrashesWithOnlyCopy
            | CrashesAfterConfirming
            | CrashesAndForgetsSeats
            | IsStalled
            | IsSlow
            | WaitsBehind { .. }
            | OthersWait { .. }
            | ShortestQueue { .. }
    )
}

impl<'a> StoryCheck<'a> {
    /// Steps are sorted by time, so a wrong time would put the ending into the middle.
    fn is_in_order(&self) -> bool {
        let claims = Vec::from_iter(self.story.steps.iter().flat_map(|step| &step.claims));
        let is_ending = |claim: &&StoryClaim| {
            use StoryClaim::*;
            matches!(
                claim,
                GetsResponse { .. }
                    | GetsError { .. }
                    | GivesUp { .. }
                    | StoresAgain
                    | EndsWithoutOrder { .. }
                    | EndsWithOrderTwice
            )
        };
        claims.iter().position(is_ending).is_none_or(|position| position + 1 == claims.len())
    }

    /// The request and its fellows must really have missed the goal.
    fn counts_its_fellows(&self) -> bool {
        let goal = self.run.goals.iter().find(|goal| goal.measure == self.story.measure).unwrap();
        let missed = self.run.requests.iter().filter(|request| match goal.measure {
            GoalMeasure::Wrong(kind) => request.wrong.contains(&kind),
            GoalMeasure::Served => !request.is_served,
            GoalMeasure::Wait => request.is_served && request.wait_ms() > f64::from(goal.limit.unwrap()),
            GoalMeasure::Cost => false,
        });
        let numbers = Vec::from_iter(missed.map(|request| request.number));
        numbers.contains(&self.story.number) && numbers.len() == self.story.others + 1
    }

    /// The path has each attempt that a step tells of, and only links that the request has crossed by the last step.
    /// Of an order that was stored twice, it has only the two routes to a database.
    fn draws_its_path(&self) -> bool {
        let LossStory { path, steps, measure, .. } = self.story;
        let end = steps.last().unwrap().at;
        let is_crossed = |link: &[ProcessId; 2]| {
            self.own().any(|message| {
                message.is_request() && [message.from, message.to] == *link && message.sent <= end
            })
        };
        let has_attempts = steps.iter().all(|step| {
            step.claims.iter().all(|claim| match *claim {
                StoryClaim::Retries { to }
                | StoryClaim::Hedges { to }
                | StoryClaim::RestartsAndResends { to } => path.contains(&[step.process, to]),
                _ => true,
            })
        });
        let is_of_two_routes = *measure == GoalMeasure::Wrong(WrongAnswer::Twice)
            && !steps.iter().any(|step| step.claims.contains(&StoryClaim::EndsWithOrderTwice));
        let leads_on =
            |[_, to]: &[ProcessId; 2]| self.is_store(*to) || path.iter().any(|[from, _]| from == to);
        path.iter().all(is_crossed) && has_attempts && (!is_of_two_routes || path.iter().all(leads_on))
    }

    pub fn about(&self, number: usize) -> impl Iterator<Item = &TracedMessage<'a>> {
        self.messages.iter().filter(move |message| message.numbers().contains(&number))
    }

    pub fn own(&self) -> impl Iterator<Item = &TracedMessage<'a>> {
        self.about(self.story.number)
    }

    pub fn message(&self, sent: EventId) -> &TracedMessage<'a> {
        self.messages.iter().find(|message| message.event == sent).unwrap()
    }

    pub fn response_to(&self, request: &TracedMessage<'_>) -> Option<&TracedMessage<'a>> {
        let is_response =
            |other: &&TracedMessage<'_>| !other.is_request() && std::ptr::eq(other.request, request.body);
        self.messages.iter().find(is_response)
    }

    pub fn tier_number(&self, process: ProcessId) -> usize {
        self.run.design.process(self.run.trace.process_name(process)).unwrap().tier
    }

    pub fn tier(&self, process: ProcessId) -> &ChallengeTier {
        &self.run.design.tiers[self.tier_number(process)]
    }

    pub fn is_store(&self, process: ProcessId) -> bool {
        self.tier_number(process) + 1 == self.run.design.tiers.len()
    }

    pub fn peers(&self, process: ProcessId) -> Vec<ProcessId> {
        let members =
            Vec::from_iter(self.run.design.members(self.tier_number(process)).map(|member| &member.name));
        let all = (0..).map(ProcessId).zip(&self.run.trace.processes);
        all.filter(|(id, info)| *id != process && members.contains(&&info.name)).map(|(id, _)| id).collect()
    }

    pub fn times_of(&self, test: impl Fn(&EventKind) -> bool) -> Vec<Time> {
        self.run.trace.events.iter().filter(|event| test(&event.kind)).map(|event| event.at).collect()
    }

    /// Returns when a module has noted this fact about a request, in the given process or in any.
    pub fn notes(&self, fact: &str, number: usize, at_process: Option<ProcessId>) -> Vec<Time> {
        self.times_of(|kind| {
            matches!(kind, EventKind::Metric { process, name, value } if name == fact
                && *value == Value::Int(number as i64) && at_process.is_none_or(|wanted| wanted == *process))
        })
    }

    pub fn crashes(&self, process: ProcessId) -> Vec<Time> {
        self.times_of(|kind| *kind == EventKind::Kill { process })
    }

    /// Returns whether a fault lasts after all events of this moment, which is how the arena draws it.
    pub fn has_fault(&self, at: Time, test: impl Fn(&FaultKind) -> bool) -> bool {
        let mut lasting = Vec::new();
        for event in self.run.trace.events.iter().take_while(|event| event.at <= at) {
            match &event.kind {
                EventKind::FaultStart { fault, kind } if test(kind) => lasting.push(*fault),
                EventKind::FaultEnd { fault } => lasting.retain(|other| other != fault),
                _ => {}
            }
        }
        !lasting.is_empty()
    }

    pub fn is_down(&self, process: ProcessId, at: Time) -> bool {
        self.has_fault(at, |kind| *kind == FaultKind::Down { process })
    }
}
