// What the page owes the walker: the programs that it must keep, and the progress that it may show.
//
// Each text of the walker has a comment with a new number. The walker edits a program only by adding lines and by naming
// files. So a program still exists as long as one text has all its lines.

import { entriesIn } from "../support/work.mjs";

const MARK = /^# walk \d+\.$/m;

const linesOf = (text) => text.split("\n").map((line) => line.trim()).filter((line) => line && !line.startsWith("# file:"));

export function holds(text, program) {
  const lines = new Set(linesOf(text));
  return linesOf(program).every((line) => lines.has(line));
}

/** Names a program by its comments, which also appear in the list of steps. */
export const marksOf = (program) => linesOf(program).filter((line) => MARK.test(line)).join(" ");

/** Returns the stored records of one kind, such as "draft", as [{ id, value }]. */
export const recordsOf = ({ stored }, kind) => entriesIn(stored, kind);

const stringsIn = (value) => (typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(stringsIn));

export const storedTexts = (view, ...kinds) => kinds.flatMap((kind) => recordsOf(view, kind)).flatMap(({ value }) => stringsIn(value));

export class Ledger {
  /** The programs that the walker has entered or seen in the editor, and has not deleted. */
  owed = new Set();
  /** The first lines of the programs that pass nothing. */
  failingMarks = [];
  /** The highest stage that any program so far may pass. */
  stageMax = 0;
  #markCount = 0;

  nextMark() {
    this.#markCount += 1;
    return `# walk ${this.#markCount}.`;
  }

  /** Returns the text of one of a place's programs, with a new mark. */
  write({ text, stageMax }) {
    const mark = this.nextMark();
    if (stageMax === 0) this.failingMarks.push(mark);
    this.stageMax = Math.max(this.stageMax, stageMax);
    return `${mark}\n${text}`;
  }

  /** A starter or a solution without a mark needs no copy, because the course has it. */
  owe(program) {
    if (MARK.test(program)) this.owed.add(program);
  }

  noteDialogClick({ name, version, unpassed }) {
    if (name === "Replace my code with this solution") this.stageMax = Infinity;
    if (name === "Delete") this.#release([version]);
    if (name === "Delete them") this.#release(unpassed);
    if (name === "Remove everything") this.#release([...this.owed]);
  }

  #release(deleted) {
    for (const program of this.owed) {
      if (deleted.some((text) => holds(text, program))) this.owed.delete(program);
    }
  }
}
