// Goes to the definition of a name, and back. Each file has its own editor, and the page decides which one is visible.

import { EditorView, ViewPlugin, keymap } from "@codemirror/view";
import { projectFacet } from "./project.js";
import { openReference, say } from "./tools.js";

const NO_DEFINITION = "Put the cursor on a name from your program, the given code or sim.";

// A place is { file, position }. The editors of a task share these, and the learner's editor clears them when it closes.
let history = [];
let destination;
let ownView;

/** Returns the text in the editor of the learner's program. */
export const ownText = () => ownView?.state.doc.toString();

function moveCursor(view, position) {
  const anchor = Math.min(position, view.state.doc.length);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
  view.focus();
}

class Arrivals {
  constructor(view) {
    this.view = view;
    this.file = view.state.facet(projectFacet).file;
    if (this.file === null && !view.state.readOnly) ownView = view;
    // An editor gets a size when the page shows its file.
    this.observer = new ResizeObserver(() => {
      if (destination?.file !== this.file || view.dom.clientHeight === 0) return;
      moveCursor(view, destination.position);
      destination = undefined;
    });
    this.observer.observe(view.dom);
  }

  update({ changes, docChanged }) {
    if (!docChanged) return;
    for (const place of history) if (place.file === this.file) place.position = changes.mapPos(Math.min(place.position, changes.length));
  }

  destroy() {
    this.observer.disconnect();
    if (ownView === this.view) [ownView, history, destination] = [undefined, [], undefined];
  }
}

export function navigation(onEvent) {
  function visit(view, place) {
    if (place?.file === view.state.facet(projectFacet).file) moveCursor(view, place.position);
    else if (place) onEvent({ showFile: (destination = place).file });
    return true;
  }
  function goToDefinition(view, position) {
    const project = view.state.facet(projectFacet);
    const definition = project.nameAt(view.state, position)?.definition;
    if (!definition) return false;
    if (definition.kind === "sim") return openReference(view, definition.title);
    history.push({ file: project.file, position });
    return visit(view, { file: definition.file, position: definition.from });
  }
  function mousedown(event, view) {
    const position = event.button === 0 && (event.ctrlKey || event.metaKey) ? view.posAtCoords(event) : null;
    return position !== null && goToDefinition(view, position);
  }
  const run = (view) => goToDefinition(view, view.state.selection.main.head) || say(view, NO_DEFINITION);
  return [
    ViewPlugin.fromClass(Arrivals),
    EditorView.domEventHandlers({ mousedown }),
    keymap.of([{ key: "F12", run, shift: (view) => visit(view, history.pop()) }]),
  ];
}
