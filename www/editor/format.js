// Formats the program with Ruff, as one undo step that keeps the cursor in its place.

import { isolateHistory } from "@codemirror/commands";
import { ruffProblems } from "./problems.js";
import { projectFacet } from "./project.js";
import { differences } from "./replacement.js";
import { loadRuff, loadedRuff } from "./ruff.js";
import { say } from "./tools.js";

const KEY_F = 70;

function unavailable() {
  const isSingleFile = !document.getElementById("boot").src;
  if (isSingleFile) return "This single-file copy of Netsplit can't format code. The website can.";
  if ("player" in document.documentElement.dataset) return "This copy of Netsplit only plays demos, and can't format code.";
  return "Couldn't load the formatter. Check your connection and try again.";
}

async function refusal(state, ruff, cause) {
  const findings = await ruff.check(state.doc.toString()).catch(() => []);
  const error = ruffProblems(state, state.facet(projectFacet), findings).find(({ severity }) => severity === "error");
  if (!error) return `Couldn't format this program. (${cause.message})`;
  return `Fix line ${state.doc.lineAt(error.from).number} first. ${error.message.replaceAll("`", "")}`;
}

async function format(view) {
  const { state } = view;
  if (!loadedRuff()) say(view, "Loading the formatter…");
  const ruff = await loadRuff();
  if (!ruff) return unavailable();
  const before = state.doc.toString();
  const { after, cause } = await ruff.format(before).then((text) => ({ after: text }), (error) => ({ cause: error }));
  if (view.state.doc !== state.doc) return "You edited the code meanwhile, so it wasn't formatted. Try again.";
  if (after === undefined) return refusal(state, ruff, cause);
  if (after === before) return "Your code is already formatted.";
  const changes = differences(before, after);
  view.dispatch({ changes, userEvent: "input.replace", annotations: isolateHistory.of("full"), scrollIntoView: true });
  return "Formatted. You can undo this.";
}

function run(view) {
  format(view).then((message) => say(view, message));
  return true;
}

// On a Mac these keys type a character, so CodeMirror wouldn't match them by their name.
const isShortcut = (event) => event.keyCode === KEY_F && event.shiftKey && event.altKey && !event.ctrlKey && !event.metaKey;

export const formatCommand = { label: "Format", keys: "Shift+Alt+F", click: run, any: (view, event) => isShortcut(event) && run(view) };
