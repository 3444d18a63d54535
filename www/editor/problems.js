// Turns Ruff's findings, or the errors in the Lezer tree, into CodeMirror diagnostics that a newcomer can act on.
// Only the first syntax error is reported, because the later ones usually follow from it.

import { importChange } from "./names.js";
import { treeOf } from "./project.js";

const UNREADABLE = "Python can't read this line. Check its brackets, quotes, commas and colons.";
const MISSING_COLON = "This line needs a colon (`:`) at its end.";
const BLOCK_START = /^\s*(async |def |class |if |elif |else\b|for |while |try\b|except\b|finally\b|with )/;
const OTHER_LANGUAGES = new Map([["true", "True"], ["false", "False"], ["null", "None"], ["nil", "None"], ["this", "self"]]);

// Each row is [Ruff's message, the line if it matters, our message]. The first match counts.
const SYNTAX_MESSAGES = [
  [/^Expected `:`, found newline/, BLOCK_START, MISSING_COLON],
  [/^Expected `:`, found `=`/, /^\s*(if|elif|while)\b/, "To compare two values, write `==`. A single `=` assigns."],
  [/^Expected `:`, found `if`/, /^\s*else\s+if\b/, "Python writes `elif` instead of `else if`."],
  [/^Expected an indented block after (.*)/, null, "Python expects an indented line after the $1. Write `pass` if there is nothing to do yet."],
  [/^Unexpected indentation/, null, "This line is indented more than the line before it. Align the two, or end that line with a colon."],
  [/^unindent does not match/, null, "This line's indentation matches no block above it. Align it with the block that it belongs to."],
  [/^missing closing quote|unterminated/, null, "This string has no closing quote."],
  [/^Expected `([)\]}])`, found (newline|end of file)/, null, "A closing `$1` is missing here or in a line above."],
  [/^unexpected EOF/, null, "A bracket above is still open. Close it."],
  [/^Expected `,`, found `([)\]}])`/, null, "This `$1` doesn't match the bracket that is open."],
  [/^Expected `,`/, null, "A comma or a closing bracket is missing before this."],
  [/^Got unexpected token [“”‘’]/, null, "Python needs straight quotes: `\"` or `'`."],
  [/^Expected an? (expression|statement)/, /^\s*\/\//, "A comment in Python starts with `#`."],
  [/^Expected an expression/, /&&|\|\|/, "Python writes `and` and `or` instead of `&&` and `||`."],
  [/^Expected an expression/, /\w(\+\+|--)\s*$/, "Python has no `++` or `--`. Write `+= 1` or `-= 1`."],
  [/^Expected an expression/, null, "A value is missing here."],
  [/^Expected an identifier/, null, "A name is missing here."],
  [/^Expected a statement/, /^\s*(else|elif|except|finally)\b/, "This line must be aligned with the `if` or `try` that it belongs to."],
  [/^Expected a statement|^Simple statements must/, null, UNREADABLE],
  [/^(.*)/, null, "Python can't read this: $1."],
];

const RULE_MESSAGES = {
  F701: "`break` works only inside a `for` or `while` loop. Check this line's indentation.",
  F702: "`continue` works only inside a `for` or `while` loop. Check this line's indentation.",
  F706: "`return` works only inside a function. Check this line's indentation.",
  PLE1142: "This function waits, so it must start with `async def`.",
};

function isInside(state, position, name) {
  let node = treeOf(state).resolveInner(position, 1);
  while (node && node.name !== name) node = node.parent;
  return Boolean(node);
}

// A mark on a line's end or on the end of the file would be invisible, so it moves to the last word before that.
function visibleRange(doc, from, to) {
  const end = Math.min(to, doc.lineAt(from).to);
  if (end > from) return { from, to: end };
  const before = doc.sliceString(0, from).trimEnd();
  return { from: before.length - (/(\w+|\S)$/.exec(before.slice(-40))?.[0].length ?? 0), to: before.length };
}

function syntaxError(state, range, reason) {
  const line = state.doc.lineAt(range.from).text;
  const [pattern, , text] = SYNTAX_MESSAGES.find(([ruff, code]) => ruff.test(reason) && (code?.test(line) ?? true));
  const message = text.replace("$1", () => pattern.exec(reason)[1]);
  return { ...range, severity: "error", message, isEmptyBlock: reason.startsWith("Expected an indented block") };
}

// The distance counts inserted, removed, replaced and swapped letters.
function distance(a, b) {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i += 1) {
    rows.push([i]);
    for (let j = 1; j <= b.length; j += 1) {
      const swap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? rows[i - 2][j - 2] + 1 : Infinity;
      rows[i][j] = Math.min(rows[i - 1][j] + 1, rows[i][j - 1] + 1, rows[i - 1][j - 1] + Number(a[i - 1] !== b[j - 1]), swap);
    }
  }
  return rows[a.length][b.length];
}

function nearest(name, candidates) {
  const limit = Math.min(2, Math.floor(name.length / 3));
  const near = candidates.filter((other) => other !== name && Math.abs(other.length - name.length) <= limit);
  return near.map((other) => [distance(name, other), other]).filter(([steps]) => steps <= limit).sort(([a], [b]) => a - b)[0]?.[1];
}

const action = (name, changes) => ({
  name,
  apply(view, from, to) {
    view.dispatch({ changes: changes(view.state, from, to), userEvent: "input.fix" });
    view.focus();
  },
});

const missingGlobal = (name) => ({ message: `To change \`${name}\` in this function, write \`global ${name}\` as its first line.` });

// Ruff sees only the learner's program, so it reports the names of the given code too.
function unknownName(state, project, given, { from, to }) {
  const name = state.sliceDoc(from, to);
  if (given.has(name)) {
    const isUpdated = /^\s*(\*\*|\/\/|<<|>>|[-+*/%&|^])=/.test(state.sliceDoc(to, to + 8));
    const isLocal = isUpdated && isInside(state, from, "FunctionDefinition") && state.sliceDoc(state.doc.lineAt(from).from, from).trim() === "";
    return isLocal ? missingGlobal(name) : undefined;
  }
  // Python doesn't evaluate annotations, and Ruff doesn't see a `*` import in the given code.
  if (given.has("*") || isInside(state, from, "TypeDef")) return undefined;
  if (project.exportsAt(state, from).has(name)) {
    const actions = [action("Add the import", (now) => importChange(now, name, from))];
    return { message: `\`${name}\` isn't imported yet. Add \`from sim import ${name}\` at the top.`, actions };
  }
  const meant = OTHER_LANGUAGES.get(name) ?? nearest(name, [...project.namesAt(state, to).keys()]);
  if (!meant) return { message: `\`${name}\` isn't defined. Check its spelling, or define or import it first.` };
  const actions = [action(`Change to ${meant}`, (_, start, end) => ({ from: start, to: end, insert: meant }))];
  return { message: `\`${name}\` isn't defined. Did you mean \`${meant}\`?`, actions };
}

/** `findings` are the result of Ruff's `check` for the text of `state`. */
export function ruffProblems(state, project, findings) {
  const { doc } = state;
  const offset = ({ row, column }) => (row > doc.lines ? doc.length : Math.min(doc.line(row).from + column - 1, doc.length));
  const ranged = findings.map((it) => ({ ...it, range: visibleRange(doc, offset(it.start_location), offset(it.end_location)) }));
  const syntax = ranged.find(({ code }) => code === "invalid-syntax");
  if (syntax) return [syntaxError(state, syntax.range, syntax.message)];
  const given = project.givenNames;
  function explain({ code, range }) {
    if (code === "F821") return unknownName(state, project, given, range);
    if (code === "F823") return missingGlobal(state.sliceDoc(range.from, range.to));
    // A node's program may wait at its top level.
    return code === "PLE1142" && !isInside(state, range.from, "FunctionDefinition") ? undefined : { message: RULE_MESSAGES[code] };
  }
  return ranged.map((it) => ({ ...it.range, severity: "warning", ...explain(it) })).filter(({ message }) => message);
}

/** Lezer recovers from errors without naming them, so these messages say less than Ruff's. */
export function lezerProblems(state) {
  const cursor = treeOf(state).cursor();
  while (cursor.next()) {
    if (!cursor.type.isError) continue;
    const range = visibleRange(state.doc, cursor.from, cursor.to);
    const line = state.doc.lineAt(range.from).text.replace(/#.*/, "");
    const isEmptyBlock = /:\s*$/.test(line) && cursor.node.parent?.name === "Body";
    if (isEmptyBlock) return [syntaxError(state, range, "Expected an indented block after colon")];
    const lacksColon = BLOCK_START.test(line) && cursor.from >= state.doc.lineAt(range.from).from + line.trimEnd().length && !/:\s*$/.test(line);
    return [{ ...range, severity: "error", message: lacksColon ? MISSING_COLON : UNREADABLE }];
  }
  return [];
}
