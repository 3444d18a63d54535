// The rules that hold after every step of a walk. Each oracle returns a sentence for each violation.
//
// More rules belong to a move: waiting ends (`Walker.settle`), it changes no box (`wait`), a kept program comes back (`restore`),
// and the address holds the place (place-moves.mjs).

import { holds, marksOf, recordsOf, storedTexts } from "./ledger.mjs";

const BUG_NOTICE = /bug in Netsplit|because of a bug|internal error|panicked|another way|couldn't (repeat|replay)/i;

const errors = ({ problems }) => problems.unexpected();

const bugNotices = ({ view }) => view.notices.filter((text) => BUG_NOTICE.test(text)).map((text) => `The page reports a bug: ${text}`);

function lostPrograms({ view, ledger }) {
  const kept = storedTexts(view, "draft", "passes");
  const isKept = (program) => kept.includes(program) || kept.some((text) => holds(text, program));
  return [...ledger.owed].filter((program) => !isKept(program)).map((program) => `The program "${marksOf(program)}" is lost.`);
}

function unearnedProgress({ view, ledger, place }) {
  function isEarned(id) {
    const [task, stage] = id.split("?stage=");
    // The record of a whole project stands for its last stage, which only the solution passes.
    const lastStage = task.startsWith("projects/") ? Infinity : 1;
    return task === place.slot && Number(stage ?? lastStage) <= ledger.stageMax;
  }
  // A demo needs no program. The moves in place-moves.mjs check its tick.
  const solved = recordsOf(view, "progress").filter(({ id, value }) => value.seeds > 0 && !id.startsWith("demo/"));
  return solved.filter(({ id }) => !isEarned(id)).map(({ id }) => `${id} counts as solved without a passing program.`);
}

function wrongPasses({ view, ledger }) {
  const passed = storedTexts(view, "passes");
  const credited = ledger.failingMarks.filter((mark) => passed.some((text) => text.startsWith(mark)));
  return credited.map((mark) => `The failing program "${mark}" is stored as passed.`);
}

const lostFocus = ({ view }) => (view.lostFocus ? [`The focus fell from "${view.lostFocus}" to the body.`] : []);

function hiddenControls({ view }) {
  const hidden = view.controls.filter((control) => control.obstacle);
  return hidden.map(({ kind, obstacle }) => `At ${view.size}, ${obstacle} hides "${kind}".`);
}

const ORACLES = [errors, bugNotices, lostPrograms, unearnedProgress, wrongPasses, lostFocus, hiddenControls];

export const violations = (walker) => ORACLES.flatMap((oracle) => oracle(walker));
