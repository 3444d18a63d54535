// Completes the names of `sim`, of the given code and of the learner's program, in addition to Python's own.

import { closeCompletion, ifNotIn, insertCompletionText, pickedCompletion, selectedCompletion, snippet } from "@codemirror/autocomplete";
import { globalCompletion, pythonLanguage } from "@codemirror/lang-python";
import { card } from "./describe.js";
import { invariantsStart } from "./invariants.js";
import { pathBefore, projectFacet, treeOf } from "./project.js";

const NAME = /^[\p{L}\d_]*$/u;
const SIM_IMPORT = /^\s*from\s+sim\s+import\b[^#]*$/;
// The learner is inventing a name here, so Enter must not replace it with a known one.
const NEW_NAME = /(\b(def|class|as)\s+|\bfor\s+[\w, ]*(?<!\bin\b.*))\w*$/;
// CodeMirror's own list lacks these. Without them, Enter after `pass` would choose a name such as `parse_message_ids`.
const KEYWORDS = "and assert async await break continue del elif else except finally global in is lambda nonlocal not or pass raise return with"
  .split(" ")
  .map((label) => ({ label }));

/** Returns the change that imports a name from `sim` for the code at `position`. */
export function importChange(state, name, position = 0) {
  const marker = invariantsStart(state.doc.toString());
  const start = position > marker ? state.doc.lineAt(marker).to + 1 : 0;
  const statements = treeOf(state).topNode.getChildren("Statement").filter(({ from }) => from > marker === position > marker);
  const textOf = ({ from, to }) => state.sliceDoc(from, to);
  const existing = statements.find((node) => /^from sim import [\w, ]*\w$/.test(textOf(node)));
  if (existing) return { from: existing.to, insert: `, ${name}` };
  const isHead = (node, index) => node.name === "ImportStatement" || (index === 0 && node.firstChild?.name === "String");
  const end = statements.findIndex((node, index) => !isHead(node, index));
  const last = (end < 0 ? statements : statements.slice(0, end)).at(-1);
  const line = `from sim import ${name}`;
  return last ? { from: state.doc.lineAt(last.to).to, insert: `\n${line}` } : { from: start, insert: `${line}\n\n` };
}

// A function of `sim` comes with a placeholder for each required parameter, and with `await` if it needs that.
function template({ name, owner, prefix, parameters }, before, after) {
  if (!parameters || after.startsWith("(")) return name;
  const required = parameters.filter((text) => !text.includes("=")).map((text) => `\${${text.replace("*", "")}}`);
  const needsAwait = prefix === "await " && !owner && !/(\bawait\s+|[.(,[]\s*)$/.test(before);
  return `${needsAwait ? prefix : ""}${name}(${required.join(", ")})\${}`;
}

const applySim = (definition, needsImport) => (view, completion, from, to) => {
  const line = view.state.doc.lineAt(from);
  const text = template(definition, view.state.sliceDoc(line.from, from), view.state.sliceDoc(to, line.to));
  if (text.includes("${")) snippet(text)(view, completion, from, to);
  else view.dispatch({ ...insertCompletionText(view.state, text, from, to), annotations: pickedCompletion.of(completion) });
  if (needsImport) view.dispatch({ changes: importChange(view.state, definition.name, from), userEvent: "input.complete" });
};

function option(project, label, definition, { needsImport = false, isPlain = false } = {}) {
  const { kind, name, parameters, description } = definition;
  const note = needsImport ? "From sim. Its import is added for you." : project.fileOf(definition) && `Given in ${project.fileOf(definition)}`;
  const names = parameters?.map((text) => /^\**[\p{L}\d_/]*/u.exec(text)[0]);
  return {
    label,
    detail: names && `(${names.join(", ")})`,
    info: description || note ? () => card(definition, { note }) : undefined,
    apply: kind === "sim" && label === name && !isPlain ? applySim(definition, needsImport) : undefined,
    boost: label.startsWith("_") ? -2 : needsImport ? 1 : 2,
  };
}

function options(project, { state, pos }, path, from) {
  const optionsOf = (entries, settings) => [...entries].map(([label, definition]) => option(project, label, definition, settings));
  const before = state.sliceDoc(state.doc.lineAt(pos).from, pos);
  if (SIM_IMPORT.test(before)) return optionsOf(project.exportsAt(state, pos), { isPlain: true });
  const names = project.namesAt(state, pos);
  if (path.length > 1) return optionsOf(project.membersOf(project.resolve(path.slice(0, -1), names), names));
  const others = [...names].filter(([, definition]) => definition.file !== null || definition.from !== from);
  const missing = [...project.exportsAt(state, pos)].filter(([name]) => !names.has(name));
  return [...optionsOf(others), ...optionsOf(missing, { needsImport: true }), ...KEYWORDS];
}

function isNewName({ state, pos }) {
  const node = treeOf(state).resolveInner(pos, -1);
  const isParameter = node.parent?.name === "ParamList" && node.prevSibling?.name !== "AssignOp";
  return isParameter || NEW_NAME.test(state.sliceDoc(state.doc.lineAt(pos).from, pos));
}

function complete(context) {
  const { state, pos, explicit } = context;
  const path = pathBefore(state, pos);
  if (!path || (path.join(".") === "" && !explicit) || isNewName(context)) return null;
  const from = pos - path.at(-1).length;
  return { from, options: options(state.facet(projectFacet), context, path, from), validFor: NAME };
}

function completeBuiltIn(context) {
  const { state, pos } = context;
  const isPlainName = pathBefore(state, pos)?.length === 1 && !SIM_IMPORT.test(state.doc.lineAt(pos).text);
  return isPlainName && !isNewName(context) ? globalCompletion(context) : null;
}

// In an f-string, only the parts in braces are code.
function completeInCode(context) {
  const isText = treeOf(context.state).resolveInner(context.pos, -1).name === "FormatString";
  return isText ? null : ifNotIn(["String", "Comment"], complete)(context);
}

/** Closes the list if its choice is already typed out, so that Enter starts a new line. */
export function closeIfTypedOut(view) {
  const { state } = view;
  if (selectedCompletion(state)?.label === pathBefore(state, state.selection.main.head)?.at(-1)) closeCompletion(view);
  return false;
}

export const completions = [completeInCode, completeBuiltIn].map((autocomplete) => pythonLanguage.data.of({ autocomplete }));
