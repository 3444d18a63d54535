//! The state of a puzzle in the page: the reader's moves, and the run that follows from them.

use super::script::{next_attempt, previous_attempt};
use crate::address::{Address, Parameter};
use crate::content::ContentError;
use crate::hooks::FetchState;
use crate::pages::asking::ask;
use crate::play::{FrameAction, GameHandle, PlayOutcome, PlayPlace, PlayStage, Playable};
use crate::services::AppServices;
use crate::strings::{common, puzzle as texts};
use std::rc::Rc;
use tracks::demo::{Demo, DemoCard, Puzzle, PuzzleAttempt, PuzzleRun};
use worker_api::live::{MessageName, MoveKind, PUZZLE_MOVES_MAX};
use worker_api::{Request, Response};
use yew::Callback;

pub async fn play(
    demo: &Demo,
    attempt: &PuzzleAttempt,
    services: &AppServices,
) -> Result<Rc<PuzzleRun>, ContentError> {
    let (puzzle, setup) = demo.puzzle().zip(demo.cluster()).expect("the demo is a puzzle");
    let request = Request::Puzzle(Box::new(puzzle.request(setup, attempt)));
    let Response::Slice(slice) = ask(services, &request).await? else {
        unreachable!("the worker sends the run")
    };
    PuzzleRun::read(demo, attempt, *slice).map(Rc::new).map_err(ContentError::FetchFailed)
}

#[derive(Clone)]
pub struct PuzzleState {
    pub demo: Rc<Demo>,
    pub attempt: PuzzleAttempt,
    /// The move that a tap makes.
    pub kind: MoveKind,
    pub hinted: Option<MessageName>,
    /// A hint or a refusal, until the next move.
    pub remark: Option<String>,
    /// The first hint is a question, and all later ones point at moves.
    pub has_seen_question: bool,
    /// The run of the present moves.
    pub run: FetchState<PuzzleRun>,
    /// The last run that has arrived, which stays on screen while the next one loads.
    pub shown: Option<Rc<PuzzleRun>>,
    /// The run that was shown before that one.
    pub earlier: Option<Rc<PuzzleRun>>,
}

pub type PuzzleGame = GameHandle<PuzzleState>;

/// Returns an empty text for a puzzle that nobody has touched.
pub fn link_text(attempt: &PuzzleAttempt) -> String {
    if *attempt == PuzzleAttempt::default() {
        return String::new();
    }
    links::encode(attempt).expect("a few moves fit into a link")
}

impl PuzzleState {
    pub fn new(demo: &Rc<Demo>, attempt: PuzzleAttempt) -> Self {
        Self {
            demo: Rc::clone(demo),
            attempt,
            kind: demo.puzzle().expect("the demo is a puzzle").table.moves[0],
            hinted: None,
            remark: None,
            has_seen_question: false,
            run: FetchState::Loading,
            shown: None,
            earlier: None,
        }
    }

    pub fn puzzle(&self) -> &Puzzle {
        self.demo.puzzle().expect("the demo is a puzzle")
    }

    pub fn is_won(&self) -> bool {
        !self.attempt.is_mended && self.run.ready().is_some_and(|run| run.is_broken)
    }

    pub fn hint(&mut self) {
        if std::mem::replace(&mut self.has_seen_question, true) {
            return self.point_at_move();
        }
        self.remark = Some(self.puzzle().table.hint.as_deref().unwrap_or(texts::QUESTION).to_owned());
    }

    /// Points to the first message on which the reader's moves differ from the solution.
    fn point_at_move(&mut self) {
        let Some(run) = self.run.ready() else { return };
        let solution = &self.puzzle().solution;
        let mut numbered = (1..).zip(run.messages());
        let Some((number, message)) =
            numbered.find(|(_, message)| message.spoiled_by != solution.get(&message.name).copied())
        else {
            return;
        };
        let wanted = solution.get(&message.name).copied().filter(|_| message.spoiled_by.is_none());
        self.hinted = Some(message.name.clone());
        self.remark = Some(texts::hint(wanted, number));
        self.kind = wanted.unwrap_or(self.kind);
    }

    fn scripted(&self, forward: bool) -> Option<PuzzleAttempt> {
        match &self.run {
            FetchState::Ready(run) if forward => next_attempt(self.puzzle(), &self.attempt, run),
            FetchState::Ready(run) => previous_attempt(&self.attempt, run),
            _ => None,
        }
    }
}

impl PuzzleGame {
    pub fn open(demo: &Rc<Demo>, address: &Address, services: AppServices, on_change: Callback<()>) -> Self {
        let mut state = PuzzleState::new(demo, PuzzleAttempt::default());
        let is_allowed = |attempt: &PuzzleAttempt| {
            let kinds = &state.puzzle().table.moves;
            attempt.moves.len() <= PUZZLE_MOVES_MAX && attempt.moves.values().all(|kind| kinds.contains(kind))
        };
        match address.get(Parameter::Moves).map(|text| links::decode(text).ok().filter(is_allowed)) {
            Some(Some(attempt)) => state.attempt = attempt,
            Some(None) => state.remark = Some(texts::BAD_LINK.to_owned()),
            None => {}
        }
        let game = Self::new(state, services, on_change);
        game.load();
        game
    }

    /// Asks for the run of the present moves.
    pub fn load(&self) {
        self.change(|state| state.run = FetchState::Loading);
        let game = self.latest();
        let asked = game.attempt.clone();
        let run = async move { play(&game.demo, &game.attempt, &game.services()).await };
        self.change_after(run, move |state, run| {
            if state.attempt == asked {
                state.run = run.into();
            }
            if state.run.ready().is_some() && state.run.ready() != state.shown {
                state.earlier = std::mem::replace(&mut state.shown, state.run.ready());
            }
        });
    }

    pub fn set_attempt(&self, attempt: PuzzleAttempt) {
        let is_new = attempt != self.latest().attempt;
        self.change(|state| *state = PuzzleState { attempt, hinted: None, remark: None, ..state.clone() });
        if is_new {
            self.load();
        }
    }

    /// Makes a move, or takes it back. A move whose message no longer occurs is forgotten.
    pub fn tap(&self, name: MessageName) {
        let mut moves = self.run.ready().map_or_else(|| self.attempt.moves.clone(), |run| run.moves());
        if moves.remove(&name).is_none() {
            moves.insert(name, self.kind);
        }
        if moves.len() > PUZZLE_MOVES_MAX {
            return self.change(|state| state.remark = Some(texts::too_many()));
        }
        self.set_attempt(PuzzleAttempt { moves, is_mended: self.attempt.is_mended });
    }
}

impl Playable for PuzzleGame {
    fn card(&self) -> DemoCard {
        self.demo.card.clone()
    }

    fn place(&self) -> Option<PlayPlace> {
        let game = self.latest();
        Some(PlayPlace {
            parameters: vec![(Parameter::Moves, link_text(&game.attempt))],
            moves: link_text(&PuzzleAttempt { moves: game.attempt.moves.clone(), is_mended: false }),
            outcome: match game.run.ready().filter(|_| !game.attempt.is_mended) {
                Some(run) if run.is_broken => PlayOutcome::Done,
                Some(_) => PlayOutcome::Open,
                None => PlayOutcome::Unknown,
            },
        })
    }

    /// The script gives the solution away, so only a presentation has it.
    fn offers(&self, action: FrameAction, stage: PlayStage) -> bool {
        stage.is_presenting && matches!(action, FrameAction::Advance { .. } | FrameAction::Restart)
    }

    fn advance_label(&self, forward: bool, _: PlayStage) -> Option<String> {
        let game = self.latest();
        let label = match game.run {
            FetchState::Failed(_) if forward => common::RETRY,
            FetchState::Loading => texts::SHOW_MOVE,
            _ if game.scripted(forward)?.is_mended => texts::MEND,
            _ => texts::SHOW_MOVE,
        };
        Some(label.to_owned())
    }

    fn perform(&self, action: FrameAction, _: PlayStage) {
        match action {
            FrameAction::Advance { forward } => {
                self.latest().scripted(forward).into_iter().for_each(|next| self.set_attempt(next))
            }
            _ => self.set_attempt(PuzzleAttempt::default()),
        }
    }
}
