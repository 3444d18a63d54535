// The corner of the editor, which offers formatting and the reference while the editor has the focus, and shows short
// messages. The reference opens in a panel below the code.

import { StateEffect, StateField } from "@codemirror/state";
import { EditorView, ViewPlugin, keymap, showPanel } from "@codemirror/view";
import { describeAtCursor } from "./describe.js";
import { element } from "./dom.js";
import { projectFacet } from "./project.js";
import { createReference } from "./reference.js";

const CORNER_PX = 36;

const setMessage = StateEffect.define();
const setQuery = StateEffect.define();

const latest = (change, type, otherwise) => (change.effects.findLast((effect) => effect.is(type)) ?? { value: otherwise }).value;

/** Shows a message until the next edit or move of the cursor. */
export function say(view, text) {
  view.dispatch({ effects: setMessage.of(text) });
  return true;
}

export function openReference(view, text = "") {
  view.dispatch({ effects: setQuery.of({ text }) });
  return true;
}

function closeReference(view) {
  view.dispatch({ effects: setQuery.of(null) });
  view.focus();
}

// The reference is a child of the shadow root's host, where the page's styles reach it. A slot shows it in the panel.
function referencePanel(view) {
  const button = element("button", { type: "button", class: "button is-quiet is-small", "aria-label": "Close the reference" }, "Close");
  const { dom, field, search } = createReference(view.state.facet(projectFacet).api, button);
  button.addEventListener("click", () => closeReference(view));
  dom.addEventListener("keydown", (event) => {
    // The page has keys of its own, such as Space and Escape.
    event.stopPropagation();
    if (event.key !== "Escape" && event.key !== "F1") return;
    event.preventDefault();
    closeReference(view);
  });
  function show() {
    search(view.state.field(query).text);
    field.focus();
    field.select();
    view.dispatch({ scrollIntoView: true });
  }
  return {
    dom: element("div", { class: "cm-reference-panel" }, element("slot", {})),
    mount() {
      view.root.host.append(dom);
      queueMicrotask(show);
    },
    update: ({ startState, state }) => startState.field(query) !== state.field(query) && queueMicrotask(show),
    destroy: () => dom.remove(),
  };
}

const query = StateField.define({
  create: () => null,
  update: (value, change) => latest(change, setQuery, value),
  provide: (field) => showPanel.from(field, (value) => value && referencePanel),
});

const message = StateField.define({
  create: () => "",
  update: (text, change) => latest(change, setMessage, change.docChanged || change.selection ? "" : text),
});

// Each button has a key, so Tab skips them.
function cornerButton(view, { label, keys, click }) {
  const shown = /^(Mac|iP)/.test(navigator.platform) ? keys.replace("Alt+", "Option+") : keys;
  const button = element("button", { type: "button", tabindex: -1, "aria-keyshortcuts": keys }, label, element("kbd", { "aria-hidden": true }, shown));
  button.addEventListener("mousedown", (event) => event.preventDefault());
  button.addEventListener("click", () => click(view));
  return button;
}

const corner = (commands) =>
  ViewPlugin.define((view) => {
    const status = element("span", { role: "status" });
    const wayOut = element("small", {}, "Leave", element("kbd", {}, "Esc, Tab"));
    const dom = element("div", { class: "cm-corner" }, status, wayOut, commands.map((command) => cornerButton(view, command)));
    view.scrollDOM.after(dom);
    return {
      update({ startState, state }) {
        if (startState.field(message) !== state.field(message)) status.textContent = state.field(message);
      },
      destroy: () => dom.remove(),
    };
  });

const referenceCommand = {
  label: "Reference",
  keys: "F1",
  click: (view) => openReference(view),
  key: "F1",
  run: (view) => describeAtCursor(view) || openReference(view),
};

/** `commands` are key bindings with { label, keys, click } for their buttons. */
export function tools(...commands) {
  const all = [...commands, referenceCommand];
  return [query, message, corner(all), keymap.of(all), EditorView.scrollMargins.of(() => ({ bottom: CORNER_PX }))];
}
