// Compares the learner's program with the reference solution or with another version: side by side, or in one column where there is no room.

import { pythonLanguage } from "@codemirror/lang-python";
import { Change, MergeView, diff, unifiedMergeView } from "@codemirror/merge";
import { EditorState } from "@codemirror/state";
import { EditorView, lineNumbers, showPanel } from "@codemirror/view";
import { element } from "./dom.js";
import { appearance } from "./theme.js";
import { wrapping } from "./wrapping.js";

const SIDE_BY_SIDE_PX_MIN = 700;

export const WITH_SOLUTION = { own: "Your program", reference: "Our solution" };
// A learner looks for one version among several, so only the lines around a difference show.
export const WITH_VERSION = { own: "Your current program", reference: "This version", collapseUnchanged: { margin: 1, minSize: 3 } };

// Both programs may be right, so the colours are not those of a failure and a pass.
const colours = EditorView.theme({
  "&.cm-merge-a, .cm-deletedChunk, .cm-own": { "--side": "var(--unknown)", "--sign": "'−'" },
  "&.cm-merge-b, .cm-reference": { "--side": "var(--accent)", "--sign": "'+'" },
  "&.cm-merge-a": { borderRight: "1px solid var(--line)" },
  "&.cm-editor": { "--code-comment": "var(--ink-soft)" },
  "&.cm-editor .cm-changedLine, &.cm-editor .cm-deletedChunk": { backgroundColor: "var(--tint)", "--tint": "var(--accent-soft)" },
  "&.cm-editor.cm-merge-a .cm-changedLine, &.cm-editor .cm-content .cm-deletedChunk": { "--tint": "var(--unknown-soft)" },
  "&.cm-editor .cm-deletedChunk": { paddingLeft: "8px" },
  ".cm-changedLine, .cm-deletedChunk .cm-deletedLine": { position: "relative" },
  ".cm-changedLine::before, .cm-deletedChunk .cm-deletedLine::before, .cm-own::before, .cm-reference::before": { content: "var(--sign)", color: "var(--side)" },
  ".cm-changedLine::before, .cm-deletedChunk .cm-deletedLine::before": { position: "absolute", left: "-9px", textIndent: "0" },
  // These lines are no part of the document, so wrapping.js can't keep their indentation.
  ".cm-deletedChunk .cm-deletedLine": { paddingLeft: "8ch", textIndent: "-8ch" },
  ".cm-deletedChunk .cm-deletedLine::before": { left: "-17px" },
  "&.cm-editor .cm-collapsedLines": { background: "none", color: "var(--ink-soft)", fontStyle: "italic" },
  "&.cm-editor .cm-collapsedLines::before, &.cm-editor .cm-collapsedLines::after": { content: "none" },
  ".cm-content": { marginLeft: "10px" },
  ".cm-content:focus-visible": { outline: "2px solid var(--focus)", outlineOffset: "-2px" },
  ".cm-legend": { display: "flex", flexWrap: "wrap", gap: "0 24px", padding: "6px 12px", fontWeight: "600" },
  ".cm-own::before, .cm-reference::before": { marginRight: "8px" },
  "&.cm-editor .cm-panels": { zIndex: "1" },
});

// Without a last line break, a line that is added at the end would also mark the one before it.
const withLastBreak = (text) => `${text.trimEnd()}\n`;

function side(doc, comparison, roles, ...more) {
  const titles = roles.map((role) => comparison[role]);
  const legend = element("div", { class: "cm-legend" }, roles.map((role) => element("span", { class: `cm-${role}` }, comparison[role])));
  const extensions = [
    [pythonLanguage, lineNumbers(), wrapping, colours, appearance],
    [EditorState.readOnly.of(true), EditorView.editable.of(false)],
    EditorView.contentAttributes.of({ "aria-label": titles.join(" and "), tabindex: "0" }),
    showPanel.of(() => ({ dom: legend, top: true })),
  ];
  return { doc: withLastBreak(doc), extensions: [extensions, more] };
}

// CodeMirror compares characters, which finds nothing in common in two independent programs. So each line becomes one character.
function diffLines(...texts) {
  const codes = new Map();
  const codeOf = (line) => codes.get(line) ?? codes.set(line, String.fromCharCode(codes.size)).get(line);
  const [a, b] = texts.map((text) => text.match(/[^\n]*\n|[^\n]+/g) ?? []);
  const offset = (lines, index) => lines.slice(0, index).join("").length;
  const changes = diff(...[a, b].map((lines) => lines.map((line) => codeOf(line.trimEnd())).join("")));
  return changes.map(({ fromA, toA, fromB, toB }) => new Change(offset(a, fromA), offset(a, toA), offset(b, fromB), offset(b, toB)));
}

const WHOLE_LINES = { gutter: false, highlightChanges: false, diffConfig: { override: diffLines } };

function draw(root, { own, reference }, comparison, isWide) {
  const place = { root, parent: root };
  const options = { ...WHOLE_LINES, collapseUnchanged: comparison.collapseUnchanged };
  if (isWide) return new MergeView({ a: side(own, comparison, ["own"]), b: side(reference, comparison, ["reference"]), ...options, ...place });
  const unified = unifiedMergeView({ original: withLastBreak(own), mergeControls: false, ...options });
  return new EditorView({ ...side(reference, comparison, ["own", "reference"], unified), ...place });
}

export function mountDiff(host, programs, comparison) {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  let view, wasWide, frame;
  function fit() {
    const isWide = host.clientWidth >= SIDE_BY_SIDE_PX_MIN;
    if (isWide === wasWide) return;
    view?.destroy();
    view = draw(root, programs, comparison, isWide);
    wasWide = isWide;
  }
  // Drawing changes the height of the host, which an observer must not do in its own callback.
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(fit);
  });
  observer.observe(host);
  fit();
  return {
    destroy() {
      observer.disconnect();
      cancelAnimationFrame(frame);
      view.destroy();
    },
  };
}
