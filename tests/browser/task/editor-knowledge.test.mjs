// Tests what the editor knows about a program: problems, completions, signatures and definitions. These tests need no browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { PositionEncoding, Workspace, initSync } from "@astral-sh/ruff-wasm-web";
import { CompletionContext } from "@codemirror/autocomplete";
import { pythonLanguage } from "@codemirror/lang-python";
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { apiFor } from "../../../www/editor/api.js";
import { completions, importChange } from "../../../www/editor/names.js";
import { lezerProblems, ruffProblems } from "../../../www/editor/problems.js";
import { Project, projectFacet } from "../../../www/editor/project.js";
import { searchReference } from "../../../www/editor/reference.js";
import { SETTINGS } from "../../../www/editor/ruff-settings.js";
import { callAtCursor } from "../../../www/editor/signature.js";
import { programs } from "../../../xtask/lint/programs.mjs";
import { givenCode, program, tasks, toml } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

const GIVEN = `from sim import disk, mailbox, node, reply

# The number of pages.
count = 0
turn = mailbox()  # holds a token


def read_page(number: int, fresh=False) -> dict:
    """A copy of a page."""
    hidden = [item for item in range(number)]


class Log:
    def __init__(self, name):
        self.entries = []

    def append(self, entry):
        pass
`;

let workspace;

function ruff() {
  if (!workspace) initSync({ module: readFileSync(createRequire(import.meta.url).resolve("@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm")) });
  return (workspace ??= new Workspace(SETTINGS, PositionEncoding.Utf16));
}

// A `‸` in the text is the cursor.
function open(text, project = new Project({ given: [{ name: "pages.py", text: GIVEN }] })) {
  const extensions = [pythonLanguage, completions, projectFacet.of(project)];
  const state = EditorState.create({ doc: text.replace("‸", ""), selection: { anchor: Math.max(text.indexOf("‸"), 0) }, extensions });
  // A new state parses only for a few milliseconds. In the page, the view does the rest.
  ensureSyntaxTree(state, state.doc.length, Infinity);
  return state.update().state;
}

const problems = (state) => ruffProblems(state, state.facet(projectFacet), ruff().check(state.doc.toString()));
const marks = (state, find = problems) => find(state).map(({ from, to, message }) => `${state.sliceDoc(from, to)}: ${message}`);
const definitionAt = (state) => state.facet(projectFacet).nameAt(state, state.selection.main.head)?.definition;

function offers(text, project) {
  const state = open(text, project);
  const { head } = state.selection.main;
  const results = state.languageDataAt("autocomplete", head).map((source) => source(new CompletionContext(state, head, false)));
  return results.flatMap((result) => result?.options ?? []).map(({ label }) => label);
}

test("no starter, solution or demo of the course gets a mark, with Ruff or without", () => {
  const ofTask = (task) => {
    const project = new Project({ given: givenCode(task), submission: toml(`${task}/task`).submission });
    return ["starter", "solution"].map((kind) => [`${task} ${kind}`, open(program(task, kind), project)]);
  };
  const all = [...tasks.flatMap(ofTask), ...programs(["demos"]).map(({ paths, text }) => [paths.at(-1), open(text, new Project({}))])];
  assert.ok(all.length > 2 * tasks.length);
  assert.deepEqual(all.flatMap(([name, state]) => [...marks(state), ...marks(state, lezerProblems)].map((mark) => `${name}: ${mark}`)), []);
});

test("each common slip gets one mark that says what to do", () => {
  const cases = [
    ["def f(x)\n    pass\n", /^\): .* needs a colon/],
    ["if count = 1:\n    pass\n", /^=: .*`==`/],
    ["if count:\ncount = 1\n", /indented line after the `if` statement/],
    ["x = 1\n  y = 2\n", /indented more/],
    ["x = 'abc\n", /no closing quote/],
    ["x = max(1,\ny = 2\n\ndef g():\n    pass\n", /closing `\)` is missing/],
    ["x = {'a': 1 'b': 2}\n", /^'b': A comma/],
    ["x = count && 1\n", /`and` and `or`/],
    ["f(a=1, 2)\n", /^2: Python can't read this: Positional/],
    ["x = '😀' + raed_page(1)\n", /^raed_page: .*Did you mean `read_page`/],
    ["x = true\n", /Did you mean `True`/],
    ["x = hidden\n", /^hidden: `hidden` isn't defined\. Check/],
    ["send('n1', {})\n", /Add `from sim import send`/],
    ["def f():\n    count += 1\n", /write `global count`/],
    ["total = 0\ndef f():\n    total += 1\n", /write `global total`/],
    ["def f():\n    await turn.take()\n", /`async def`/],
  ];
  for (const [text, expected] of cases) {
    assert.equal(marks(open(text)).length, 1, text);
    assert.match(marks(open(text))[0], expected);
  }
  const correct = "count += 1\nawait turn.take()\ndef f(x: Later):\n    global count\n    count += read_page(x)\n";
  assert.deepEqual(marks(open(correct)), []);
});

test("without Ruff, a syntax error is still marked", () => {
  assert.match(marks(open("def f(x)\n    pass\n"), lezerProblems).join(), /^\): .* needs a colon/);
  assert.match(marks(open("x = 1\ny = = 2\n"), lezerProblems).join(), /can't read this line/);
});

test("completion offers the names that are in scope, and the members of known objects", () => {
  const cases = [
    ["def f(page):\n    size = 1\n    s‸", ["page", "size", "f", "read_page", "count", "send", "sorted"], ["hidden", "item", "number"]],
    ["def f(page):\n    pass\np‸", ["print"], ["page"]],
    ["for key, (left, right) in []:\n    with x as file:\n        l‸", ["key", "left", "right", "file"], []],
    ["disk.‸", ["sync"], ["send", "print"]],
    ["turn.‸", ["put", "take"], []],
    ["@node.‸\ndef f(): pass", ["on", "view"], []],
    ["@node.accept\nasync def f(link):\n    link.‸", ["writable"], []],
    ["log = Log('a')\nlog.‸", ["append", "entries"], []],
    ["class Mine(Log):\n    def f(self):\n        self.term = 1\n        self.‸", ["term", "f", "append"], []],
    ["import sim\nsim.‸", ["rpc"], []],
    ["from sim import r‸", ["rpc"], ["read_page", "range"]],
    ["x = f'{co‸}'", ["count"], []],
  ];
  for (const [text, present, absent] of cases) {
    assert.deepEqual([...present, ...absent].filter((name) => offers(text).includes(name)), present, text);
  }
  for (const text of ["# rea‸", "x = 'rea‸'", "x = f'rea‸'", "def rea‸", "def f(rea‸): pass", "for rea‸", "f().rea‸", "x = 1.‸"]) {
    assert.deepEqual(offers(text), [], text);
  }
});

test("a fault schedule gets its own names of sim", () => {
  const schedule = new Project({ submission: "fault-schedule" });
  assert.deepEqual(["kill", "byzantine"].filter((name) => offers("fault.‸", schedule).includes(name)), ["kill"]);
  assert.ok(!offers("se‸", schedule).includes("send"));
});

test("a name leads to the definition that Python would use", () => {
  const found = (text) => (({ file, description } = {}) => [file, description])(definitionAt(open(text)));
  assert.deepEqual(found("read_‸page(1)"), [0, "A copy of a page."]);
  assert.deepEqual(found("def read_page():\n    'Mine.'\nread_‸page()"), [null, "Mine."]);
  assert.deepEqual(found("def f():\n    global count\n    count = 1\n    cou‸nt"), [0, "The number of pages."]);
  assert.deepEqual(found("def f(count):\n    cou‸nt"), [null, undefined]);
  assert.deepEqual(found("tu‸rn"), [0, "holds a token"]);
  assert.equal(definitionAt(open("from sim import rpc as call\nca‸ll")).title, "rpc");
  for (const text of ["f(cou‸nt=1)", "x.cou‸nt", "'cou‸nt'"]) assert.equal(definitionAt(open(text)), undefined, text);
});

test("the signature marks the parameter at the cursor", () => {
  const active = (text) => ((call) => call?.definition.parameters[call.active])(callAtCursor(open(text)));
  assert.equal(active("read_page(‸)"), "number: int");
  assert.equal(active("read_page(max(1, 2), ‸)"), "fresh=False");
  assert.equal(active("reply(msg, {'a': 1, ‸})"), "body");
  assert.equal(active("disk.read('a', length=‸)"), "length=None");
  assert.equal(active("log(1, 2, ‸)"), "*values");
  assert.equal(active("Log(‸)"), "name");
  assert.equal(active("read_page(1)‸"), undefined);
});

test("an import joins the existing one, or follows the docstring and the other imports", () => {
  const imported = (text) => open(text).update({ changes: importChange(open(text), "rpc") }).newDoc.toString();
  assert.equal(imported("from sim import node  # mine\nx = 1"), "from sim import node, rpc  # mine\nx = 1");
  assert.equal(imported('"""Mine."""\nimport json\nx = 1'), '"""Mine."""\nimport json\nfrom sim import rpc\nx = 1');
  assert.equal(imported("@node.start\ndef f(): pass"), "from sim import rpc\n\n@node.start\ndef f(): pass");
});

test("the search of the reference puts names before descriptions", () => {
  const titles = (query) => searchReference(apiFor("node"), query).map(({ title }) => title);
  assert.equal(titles("reply")[0], "reply");
  assert.equal(titles("await disk.sync(")[0], "disk.sync");
  assert.deepEqual(titles("Timer").slice(0, 3), ["sleep", "every", "after"]);
  assert.deepEqual(titles("zebra"), []);
});
