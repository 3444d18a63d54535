// CodeMirror 6 in a shadow root. There it uses adopted style sheets, which the content security policy allows.
// The Rust code finds it as `netsplitEditor`, and falls back to a plain text area if it is missing.
// This bundle only edits text and reports events. The Rust code saves and runs the program.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { pythonLanguage } from "@codemirror/lang-python";
import { StreamLanguage, bracketMatching, codeFolding, foldGutter, foldKeymap, indentOnInput, indentUnit } from "@codemirror/language";
import { toml } from "@codemirror/legacy-modes/mode/toml";
import { lintKeymap } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorSelection, EditorState, Prec } from "@codemirror/state";
import {
  EditorView,
  drawSelection,
  dropCursor,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap, lineNumbers,
} from "@codemirror/view";
import { apiFor } from "./api.js";
import { checking } from "./checking.js";
import { debugging, showTrace } from "./debugger.js";
import { descriptions } from "./describe.js";
import { WITH_SOLUTION, WITH_VERSION, mountDiff } from "./diff.js";
import { formatCommand } from "./format.js";
import { functionButtons } from "./functions.js";
import { errorMarks, showMarks } from "./marks.js";
import { closeIfTypedOut, completions } from "./names.js";
import { navigation, ownText } from "./navigation.js";
import { Project, projectFacet } from "./project.js";
import { createReference } from "./reference.js";
import { differences, isReplacement } from "./replacement.js";
import { signatureHelp } from "./signature.js";
import { functionTags, showTags } from "./tags.js";
import { tabKey } from "./tab.js";
import { appearance } from "./theme.js";
import { tools } from "./tools.js";
import { wrapping } from "./wrapping.js";

const language = [
  pythonLanguage,
  indentUnit.of("    "),
  EditorState.tabSize.of(4),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ icons: false }),
  completions,
  descriptions,
];

const display = [
  highlightActiveLine(),
  highlightActiveLineGutter(),
  highlightSpecialChars(),
  highlightSelectionMatches(),
  wrapping,
  drawSelection(),
  dropCursor(),
  search({ top: true }),
  appearance,
];

function keyBindings(onEvent) {
  const run = { key: "Mod-Enter", run: () => (onEvent("run"), true) };
  return [
    Prec.highest(keymap.of([run, { key: "Enter", run: closeIfTypedOut }])),
    keymap.of([
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
      ...completionKeymap,
      ...lintKeymap,
      ...foldKeymap,
      { key: "Tab", run: acceptCompletion },
    ]),
    tabKey,
  ];
}

// Given code can't be edited, but a button next to each function copies it into the learner's program.
// A fault schedule can't replace the functions of the nodes.
const readOnly = (options) => [
  EditorState.readOnly.of(true),
  options.submission === "fault-schedule" ? [] : functionButtons(options),
  tools(),
];
const writable = [history(), signatureHelp, checking, functionTags, tools(formatCommand)];

const forPython = (options) => [
  options.readOnly ? readOnly(options) : writable,
  projectFacet.of(new Project({ ...options, ownText, texts })),
  navigation(options.onEvent),
  keyBindings(options.onEvent),
  codeFolding(),
  foldGutter(),
  language,
  debugging(options.onEvent),
];
const forToml = (options) => [history(), keyBindings(options.onEvent), StreamLanguage.define(toml), bracketMatching(), lineNumbers()];

function extensions(options, dark) {
  const changeListener = EditorView.updateListener.of((update) => {
    if (update.transactions.some(isReplacement)) options.onReplacement();
    if (update.docChanged) options.onEvent({ edited: update.state.doc.toString() });
  });
  return [
    options.isToml ? forToml(options) : forPython(options),
    display,
    errorMarks,
    dark.of(EditorView.darkTheme.of(options.dark)),
    EditorView.contentAttributes.of({ "aria-label": options.label, tabindex: "0" }),
    changeListener,
  ];
}

// The app sets every property when it opens an editor, and each update takes milliseconds.
function onceNotEmpty(set) {
  let isNeeded = false;
  return (items) => (isNeeded ||= items.length > 0) && set(items);
}

// Scrolls as little as is needed. If the lines don't all fit, the first ones show.
function openAt(view, [first, last]) {
  const [start, end] = [view.state.doc.line(first).from, view.state.doc.line(last).to];
  view.dispatch({ selection: { anchor: start }, effects: EditorView.scrollIntoView(EditorSelection.range(end, start)) });
}

const writableViews = new Set();

// The notice of a crash offers these for copying.
const texts = () => [...writableViews].map((view) => view.state.doc.toString());

// See `EditorConfig` and `EditorEvent` in playground-ui/src/editor/mod.rs for the shapes of `config` and the events.
function create(host, config, onEvent, onReplacement) {
  const options = { ...config, onEvent, onReplacement };
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  const dark = new Compartment();
  const view = new EditorView({
    state: EditorState.create({ doc: options.text, extensions: extensions(options, dark) }),
    parent: root,
    root,
  });
  if (!options.readOnly) writableViews.add(view);
  if (options.opensAt) openAt(view, options.opensAt);
  return {
    // Replaces the whole text as a single undo step. Forms edit settings in this way, which must not count as a new text.
    replace(text) {
      const changes = options.isToml ? differences(view.state.doc.toString(), text) : { from: 0, to: view.state.doc.length, insert: text };
      view.dispatch({ changes, userEvent: "input.replace" });
    },
    setDark(isDark) {
      if (isDark !== view.state.facet(EditorView.darkTheme)) view.dispatch({ effects: dark.reconfigure(EditorView.darkTheme.of(isDark)) });
    },
    setMarks: onceNotEmpty((marks) => view.dispatch(showMarks(view.state, marks))),
    setTags: onceNotEmpty((tags) => view.dispatch(showTags(tags))),
    setTrace: onceNotEmpty((lines) => view.dispatch(showTrace(view.state, lines))),
    goTo(number) {
      const line = view.state.doc.line(Math.min(Math.max(number, 1), view.state.doc.lines));
      const effects = EditorView.scrollIntoView(line.from, { y: "center" });
      view.dispatch({ selection: { anchor: line.from + line.text.search(/\S|$/) }, effects });
      view.focus();
    },
    focus: () => view.focus(),
    destroy() {
      writableViews.delete(view);
      view.destroy();
    },
  };
}

// See `BundleWidget` in playground-ui/src/editor/mod.rs.
function mount(host, { reference, diff, versionDiff }) {
  if (diff) return mountDiff(host, diff, WITH_SOLUTION);
  if (versionDiff) return mountDiff(host, versionDiff, WITH_VERSION);
  const { dom } = createReference(apiFor(reference));
  host.append(dom);
  return { destroy: () => dom.remove() };
}

globalThis.netsplitEditor = { create, mount, texts };
