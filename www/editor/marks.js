// Shows the diagnostics of the last run, and the problems found while typing, with a gutter marker, an underline and a tooltip.

import { forEachDiagnostic, lintGutter, setDiagnostics } from "@codemirror/lint";
import { element, withCode } from "./dom.js";

export const errorMarks = lintGutter();

// Lines and columns count from 1. If the column range is empty, the whole line is marked.
function toRange(doc, { line: number, column, columnEnd }) {
  const line = doc.line(number);
  const begin = Math.min(line.from + Math.max(column - 1, 0), line.to);
  const end = Math.min(line.from + Math.max(columnEnd - 1, 0), line.to);
  if (end > begin) return { from: begin, to: end };
  return { from: line.from + line.text.search(/\S|$/), to: line.to };
}

export function showMarks(state, marks) {
  // The learner may have deleted lines since the run.
  const inRange = marks.filter(({ line }) => line >= 1 && line <= state.doc.lines);
  const diagnostics = inRange.map((mark) => ({
    ...toRange(state.doc, mark),
    severity: mark.severity,
    message: mark.message,
  }));
  return combine(state, diagnostics, shown(state).filter(({ isTyped }) => isTyped));
}

function shown(state) {
  const diagnostics = [];
  forEachDiagnostic(state, (diagnostic, from, to) => diagnostics.push({ ...diagnostic, from, to }));
  return diagnostics;
}

// A run says more about a line than a check of its text, so a line never shows both.
function combine(state, fromRun, typed) {
  const lineOf = ({ from }) => state.doc.lineAt(from).number;
  const taken = new Set(fromRun.map(lineOf));
  return setDiagnostics(state, [...fromRun, ...typed.filter((problem) => !taken.has(lineOf(problem)))]);
}

/** Replaces the problems that were found while typing. Their messages have code in backticks. */
export function showProblems(state, problems) {
  const typed = problems.map((problem) => ({
    ...problem,
    isTyped: true,
    renderMessage: () => element("span", {}, withCode(problem.message)),
  }));
  return combine(state, shown(state).filter(({ isTyped }) => !isTyped), typed);
}

export const hasMarkAt = (state, { from, to, message }) =>
  shown(state).some((mark) => mark.message === message && mark.from <= to && mark.to >= from);
