//! The state of a puzzle in the page: the reader's moves, and the run that follows from them.

use crate::content::ContentError;
use crate::hooks::{FetchState, Fetched, use_load};
use crate::pages::asking::ask;
use crate::route::Route;
use crate::services::{AppServices, use_services};
use crate::store::TaskProgress;
use crate::strings::puzzle as texts;
use crate::view::{PageView, fragment, parameter};
use std::rc::Rc;
use tracks::demo::{Demo, Puzzle, PuzzleAttempt, PuzzleRun};
use worker_api::live::{MessageName, MoveKind, PUZZLE_MOVES_MAX, PuzzleMoves};
use worker_api::{Request, Response};
use yew::prelude::*;

pub const PARAMETER: &str = "moves";

pub async fn play(
    demo: &Demo,
    attempt: &PuzzleAttempt,
    services: &AppServices,
) -> Result<Rc<PuzzleRun>, ContentError> {
    let (puzzle, setup) = demo.puzzle.as_ref().zip(demo.cluster()).expect("the demo is a puzzle");
    let request = Request::Puzzle(Box::new(puzzle.request(setup, attempt)));
    let Response::Slice(slice) = ask(services, &request).await? else {
        unreachable!("the worker sends the run")
    };
    PuzzleRun::read(demo, attempt, *slice).map(Rc::new).map_err(ContentError::FetchFailed)
}

#[derive(Clone, PartialEq)]
pub struct PuzzleChoices {
    pub attempt: PuzzleAttempt,
    /// The move that a tap makes.
    pub kind: MoveKind,
    pub hinted: Option<MessageName>,
    /// A hint or a refusal, until the next move.
    pub remark: Option<String>,
    /// A win that only came with a link doesn't count as solved.
    pub has_tapped: bool,
    /// The first hint is a question, and all later ones point at moves.
    pub has_seen_question: bool,
    /// The moves that the address had when the page opened, and who has made them.
    pub linked: PuzzleMoves,
    pub linked_by: MovesAuthor,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum MovesAuthor {
    Reader,
    AnotherReader,
    /// The page keeps no progress of this puzzle, or a lecturer shows the moves.
    Unknown,
}

impl MovesAuthor {
    /// A win's address looks the same after a reload as in a friend's link. Only the stored progress tells them apart.
    fn of_address() -> Self {
        match Route::parse(&fragment()) {
            Route::Demo { slug }
                if TaskProgress::load(&format!("demo/{slug}")).is_some_and(TaskProgress::is_solved) =>
            {
                Self::Reader
            }
            Route::Demo { .. } if PageView::current() != PageView::Presenter => Self::AnotherReader,
            _ => Self::Unknown,
        }
    }
}

impl PuzzleChoices {
    fn from_address(puzzle: &Puzzle) -> Self {
        let linked = parameter(&fragment(), PARAMETER).map(|text| {
            let attempt = links::decode::<PuzzleAttempt>(text).ok()?;
            let is_allowed = attempt.moves.values().all(|kind| puzzle.table.moves.contains(kind));
            (is_allowed && attempt.moves.len() <= PUZZLE_MOVES_MAX).then_some(attempt)
        });
        let remark = matches!(linked, Some(None)).then(|| texts::BAD_LINK.to_owned());
        let attempt = linked.flatten().unwrap_or_default();
        let linked = attempt.moves.clone();
        let linked_by = if linked.is_empty() { MovesAuthor::Unknown } else { MovesAuthor::of_address() };
        let kind = puzzle.table.moves[0];
        Self {
            attempt,
            kind,
            hinted: None,
            remark,
            has_tapped: false,
            has_seen_question: false,
            linked,
            linked_by,
        }
    }

    pub fn author(&self) -> MovesAuthor {
        if self.has_tapped {
            MovesAuthor::Reader
        } else if self.attempt.moves == self.linked {
            self.linked_by
        } else {
            MovesAuthor::Unknown
        }
    }
}

#[derive(Clone, PartialEq)]
pub struct PuzzleGame {
    pub demo: Rc<Demo>,
    pub choices: UseStateHandle<PuzzleChoices>,
    /// The run of the present moves.
    pub run: FetchState<PuzzleRun>,
    pub retry: Callback<()>,
    /// The last run that has arrived, which stays on screen while the next one loads.
    pub shown: Option<Rc<PuzzleRun>>,
    /// The run that was shown before that one.
    pub earlier: Option<Rc<PuzzleRun>>,
}

#[hook]
pub fn use_game(demo: &Rc<Demo>) -> PuzzleGame {
    let services = use_services();
    let history = use_mut_ref(|| [None, None]);
    let choices =
        use_state(|| PuzzleChoices::from_address(demo.puzzle.as_ref().expect("the demo is a puzzle")));
    let inputs = (Rc::clone(demo), choices.attempt.clone(), services);
    let Fetched { state: run, retry } = use_load(link_text(&choices.attempt), move |_| {
        let (demo, attempt, services) = inputs.clone();
        async move { play(&demo, &attempt, &services).await }
    });
    let mut history = history.borrow_mut();
    if run.ready().is_some() && run.ready() != history[0] {
        *history = [run.ready(), history[0].take()];
    }
    let [shown, earlier] = history.clone();
    PuzzleGame { demo: Rc::clone(demo), choices, run, retry, shown, earlier }
}

/// Returns a game whose run is known, and that nobody plays on.
#[hook]
pub fn use_finished_game(demo: &Rc<Demo>, attempt: &PuzzleAttempt, run: &Rc<PuzzleRun>) -> PuzzleGame {
    let puzzle = demo.puzzle.as_ref().expect("the demo is a puzzle");
    let choices =
        use_state(|| PuzzleChoices { attempt: attempt.clone(), ..PuzzleChoices::from_address(puzzle) });
    let shown = Some(Rc::clone(run));
    let run = FetchState::Ready(Rc::clone(run));
    PuzzleGame { demo: Rc::clone(demo), choices, run, retry: Callback::noop(), shown, earlier: None }
}

/// Returns an empty text for a puzzle that nobody has touched.
pub fn link_text(attempt: &PuzzleAttempt) -> String {
    if *attempt == PuzzleAttempt::default() {
        return String::new();
    }
    links::encode(attempt).expect("a few moves fit into a link")
}

impl PuzzleGame {
    pub fn puzzle(&self) -> &Puzzle {
        self.demo.puzzle.as_ref().expect("the demo is a puzzle")
    }

    pub fn is_won(&self) -> bool {
        !self.choices.attempt.is_mended && self.run.ready().is_some_and(|run| run.is_broken)
    }

    pub fn callback<T: 'static>(&self, handle: impl Fn(&Self, T) + 'static) -> Callback<T> {
        let game = self.clone();
        Callback::from(move |input| handle(&game, input))
    }

    pub fn set_attempt(&self, attempt: PuzzleAttempt) {
        self.choices.set(PuzzleChoices { attempt, hinted: None, remark: None, ..(*self.choices).clone() });
    }

    /// Makes a move, or takes it back. A move whose message no longer occurs is forgotten.
    pub fn tap(&self, name: MessageName) {
        let PuzzleChoices { attempt, kind, .. } = (*self.choices).clone();
        let mut moves = self.run.ready().map_or(attempt.moves, |run| run.moves());
        if moves.remove(&name).is_none() {
            moves.insert(name, kind);
        }
        if moves.len() > PUZZLE_MOVES_MAX {
            return self
                .choices
                .set(PuzzleChoices { remark: Some(texts::too_many()), ..(*self.choices).clone() });
        }
        let attempt = PuzzleAttempt { moves, is_mended: attempt.is_mended };
        self.choices.set(PuzzleChoices {
            attempt,
            hinted: None,
            remark: None,
            has_tapped: true,
            ..(*self.choices).clone()
        });
    }

    pub fn hint(&self) {
        if self.choices.has_seen_question {
            return self.point_at_move();
        }
        let question = self.puzzle().table.hint.as_deref().unwrap_or(texts::QUESTION);
        let remark = Some(question.to_owned());
        self.choices.set(PuzzleChoices { remark, has_seen_question: true, ..(*self.choices).clone() });
    }

    /// Points to the first message on which the reader's moves differ from the solution.
    fn point_at_move(&self) {
        let Some(run) = self.run.ready() else { return };
        let solution = &self.puzzle().solution;
        let mut numbered = (1..).zip(run.messages());
        let Some((number, message)) =
            numbered.find(|(_, message)| message.spoiled_by != solution.get(&message.name).copied())
        else {
            return;
        };
        let wanted = solution.get(&message.name).copied().filter(|_| message.spoiled_by.is_none());
        let hinted = Some(message.name.clone());
        let remark = Some(texts::hint(wanted, number));
        let kind = wanted.unwrap_or(self.choices.kind);
        self.choices.set(PuzzleChoices { hinted, remark, kind, ..(*self.choices).clone() });
    }
}
