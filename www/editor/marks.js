// Shows the diagnostics of the last run with a gutter marker, an underline and a tooltip.

import { lintGutter, setDiagnostics } from "@codemirror/lint";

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
  return setDiagnostics(state, diagnostics);
}
