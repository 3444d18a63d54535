// Checks the program while the learner types. It starts with the first edit, so that reading a task downloads nothing.
//
// Unfinished code is nearly always wrong. So from the line of the cursor on, a new mark waits until the learner leaves
// that line or pauses. A mark that no longer applies disappears without that wait.

import { completionStatus } from "@codemirror/autocomplete";
import { ViewPlugin } from "@codemirror/view";
import { hasMarkAt, showProblems } from "./marks.js";
import { lezerProblems, ruffProblems } from "./problems.js";
import { projectFacet, treeOf } from "./project.js";
import { loadRuff, loadedRuff, mayLoadUnasked } from "./ruff.js";

const CHECK_AFTER_MS = 300;
const PAUSE_MS = 2_000;

async function problemsOf(state) {
  const findings = await loadedRuff()?.check(state.doc.toString()).catch(() => undefined);
  return findings ? ruffProblems(state, state.facet(projectFacet), findings) : lezerProblems(state);
}

/** `isTyping` says whether the learner has just typed on the line of the cursor. */
function isDue(view, problem, isTyping) {
  const line = view.state.doc.lineAt(view.state.selection.main.head);
  if (!view.hasFocus) return true;
  // The cursor is where the block is about to be written.
  if (problem.isEmptyBlock && /^\s*$|:\s*$/.test(line.text)) return false;
  return problem.to < line.from || hasMarkAt(view.state, problem) || !(isTyping || completionStatus(view.state) === "active");
}

const isByHand = (change) => change.isUserEvent("delete") || (change.isUserEvent("input") && !change.isUserEvent("input.replace"));
const isInComment = (state) => treeOf(state).resolveInner(state.selection.main.head, -1).name === "Comment";
const lineOf = ({ doc, selection }) => doc.lineAt(selection.main.head).number;

class Checker {
  constructor(view) {
    this.view = view;
  }

  update({ transactions, docChanged, focusChanged, startState, state }) {
    const isTyped = docChanged && transactions.some(isByHand);
    const needsRuff = isTyped && !loadedRuff() && !isInComment(state) && mayLoadUnasked();
    if (needsRuff) loadRuff().then((ruff) => ruff && this.schedule());
    this.hasStarted ||= isTyped;
    const hasMoved = lineOf(startState) !== lineOf(state);
    if (docChanged || hasMoved) this.isTyping = isTyped;
    if (docChanged || hasMoved || focusChanged || completionStatus(startState) !== completionStatus(state)) this.schedule();
  }

  schedule(delay = CHECK_AFTER_MS, action = () => this.check()) {
    clearTimeout(this.timer);
    if (this.hasStarted && !this.isDestroyed) this.timer = setTimeout(action, delay);
  }

  async check() {
    const [{ state }, ruff] = [this.view, loadedRuff()];
    if (this.last?.doc !== state.doc || this.last.ruff !== ruff) this.last = { doc: state.doc, ruff, problems: problemsOf(state) };
    const problems = await this.last.problems;
    if (this.isDestroyed || this.view.state.doc !== state.doc) return;
    this.view.dispatch(showProblems(this.view.state, problems.filter((problem) => isDue(this.view, problem, this.isTyping))));
    if (!this.isTyping) return;
    this.schedule(PAUSE_MS, () => {
      this.isTyping = false;
      this.check();
    });
  }

  destroy() {
    this.isDestroyed = true;
    clearTimeout(this.timer);
  }
}

export const checking = ViewPlugin.fromClass(Checker);
