//! Proves a puzzle: the solution wins, no smaller set of moves does, and no set of the solution's size breaks the mend.

use crate::Simulator;
use trace::{Diagnostic, Severity, pluralize};
use tracks::demo::{Demo, Puzzle, PuzzleAttempt, PuzzleRun, verb_of};
use worker_api::live::{LiveSetup, PuzzleMoves};
use worker_api::{Request, Response};

/// The trial of this many sets takes about a minute.
const SETS_MAX: usize = 20_000;
/// [`PuzzleProof::explore`] tries this many sets.
const EXPLORED_SETS_MAX: usize = 500;

pub struct PuzzleProof<'a> {
    demo: &'a Demo,
    puzzle: &'a Puzzle,
    setup: &'a LiveSetup,
    simulator: Simulator<'a>,
}

/// A set of moves, which only messages from this index on can extend. So each set is tried once.
#[derive(Default)]
struct MoveSet {
    moves: PuzzleMoves,
    first_free: usize,
}

impl<'a> PuzzleProof<'a> {
    /// Returns `None` if the demo is no puzzle.
    #[must_use]
    pub fn new(simulator: Simulator<'a>, demo: &'a Demo) -> Option<Self> {
        Some(Self { demo, puzzle: demo.puzzle()?, setup: demo.cluster()?, simulator })
    }

    /// Returns a sentence about what was tried. Fails with the first problem.
    pub async fn prove(&self) -> Result<String, String> {
        let least = self.puzzle.solution.len();
        if self.play(&PuzzleMoves::new(), false).await?.is_broken {
            return Err("the promise breaks without any move".to_owned());
        }
        let solved = self.play(&self.puzzle.solution, false).await?;
        if !solved.is_broken {
            return Err(format!(
                "the solution doesn't break the promise. Of its moves, these find their message: {}",
                self.words(&solved.moves())
            ));
        }
        if solved.evidence.is_empty() {
            return Err(
                "no row shows the broken promise; add a field that `broken` tests to the `show` of `looks.nodes`".to_owned()
            );
        }
        let smaller = self.try_all(least - 1, false).await?;
        let on_mend = self.try_all(least, true).await?;
        let least = pluralize(least, "move");
        let smaller = pluralize(smaller, "smaller set");
        let on_mend = pluralize(on_mend, "set");
        Ok(format!(
            "The solution has {least}. The promise holds against the {smaller}, and the mend against the {on_mend} up to that size.\n"
        ))
    }

    async fn play(&self, moves: &PuzzleMoves, is_mended: bool) -> Result<PuzzleRun, String> {
        let attempt = PuzzleAttempt { moves: moves.clone(), is_mended };
        let request = Request::Puzzle(Box::new(self.puzzle.request(self.setup, &attempt)));
        let Response::Slice(slice) = (self.simulator)(request).await else {
            unreachable!("the simulator sends the run")
        };
        let program = if is_mended { "mended program" } else { "program" };
        let error = slice.diagnostics.iter().find(|diagnostic| diagnostic.severity != Severity::Note);
        let place = error.and_then(|error| self.place_of(error, is_mended)).unwrap_or_default();
        PuzzleRun::read(self.demo, &attempt, *slice).map_err(|cause| {
            let moves = if moves.is_empty() {
                "without any move".to_owned()
            } else {
                format!("with {}", self.words(moves))
            };
            format!("the {program} fails {moves}{place}: {cause}")
        })
    }

    /// Names the line as the author sees it.
    fn place_of(&self, error: &Diagnostic, is_mended: bool) -> Option<String> {
        let frame = error.own_frame()?;
        let line = if is_mended {
            self.puzzle.written_line(frame.line)
        } else {
            frame.line + self.demo.starter_offset
        };
        Some(format!(", at {} (`{}`)", self.demo.line_name(line), frame.code))
    }

    /// Returns the number of sets of up to `size` moves. Fails if one of them breaks the promise.
    async fn try_all(&self, size: usize, is_mended: bool) -> Result<usize, String> {
        let mut sets = vec![MoveSet::default()];
        let mut tried = 0;
        while let Some(set) = sets.get(tried) {
            let run = self.play(&set.moves, is_mended).await?;
            if run.is_broken {
                let outcome = if is_mended {
                    "the mended program breaks its promise"
                } else {
                    "a smaller set than the solution wins"
                };
                return Err(format!("{outcome} with {}", self.words(&set.moves)));
            }
            if set.moves.len() < size {
                let larger = self.extensions(set, &run);
                sets.extend(larger);
            }
            if sets.len() > SETS_MAX {
                return Err(format!(
                    "there are more than {SETS_MAX} sets of moves to try; use fewer messages, fewer kinds of moves, or a shorter solution"
                ));
            }
            tried += 1;
        }
        Ok(tried)
    }

    /// Plays ever larger sets, also those with more moves than the solution has, until the caller has seen enough.
    pub async fn explore(&self, is_enough: &dyn Fn() -> bool) {
        let mut sets = vec![MoveSet::default()];
        for tried in 0..EXPLORED_SETS_MAX {
            let Some(set) = sets.get(tried).filter(|_| !is_enough()) else { return };
            // The proof doesn't cover these sets, so their runs may fail. They still show their messages.
            if let Ok(run) = self.play(&set.moves, false).await {
                let larger = self.extensions(set, &run);
                sets.extend(larger);
            }
        }
    }

    fn extensions(&self, set: &MoveSet, run: &PuzzleRun) -> Vec<MoveSet> {
        let mut larger = Vec::new();
        for (index, message) in run.messages().enumerate().skip(set.first_free) {
            for kind in &self.puzzle.table.moves {
                let mut moves = set.moves.clone();
                moves.insert(message.name.clone(), *kind);
                larger.push(MoveSet { moves, first_free: index + 1 });
            }
        }
        larger
    }

    /// Writes the moves as a demo's file does.
    fn words(&self, moves: &PuzzleMoves) -> String {
        let node =
            |id: trace::ProcessId| self.setup.nodes.get(id.index()).map_or("a client", |node| &node.name);
        let texts = moves.iter().map(|(name, kind)| {
            format!(
                "{} {} > {} {} {}",
                verb_of(*kind),
                node(name.from),
                node(name.to),
                name.kind,
                name.number
            )
        });
        format!("{:?}", Vec::from_iter(texts))
    }
}
