// Tab indents only while the learner is editing: after they have typed, clicked or selected text, until Escape or the
// loss of the focus. Otherwise it moves the focus, so that passing through the editor never changes a program.

import { indentLess, indentMore } from "@codemirror/commands";
import { StateEffect, StateField } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

const setEditing = StateEffect.define();

function startsEditing(change) {
  const isOwnEdit = change.docChanged && !change.isUserEvent("input.replace");
  const selectsText = change.isUserEvent("select") && !change.newSelection.main.empty;
  return isOwnEdit || selectsText;
}

const isEditing = StateField.define({
  create: () => false,
  update: (value, change) => change.effects.find((effect) => effect.is(setEditing))?.value ?? (value || startsEditing(change)),
  provide: (field) => EditorView.editorAttributes.from(field, (value) => ({ class: value ? "cm-editing" : "" })),
});

function turn(view, value) {
  if (view.state.field(isEditing) !== value) view.dispatch({ effects: setEditing.of(value) });
}

let followsRunKey = false;

// An Escape that ends the editing must not also stop the page's Run, unless the key before it has started that Run.
function noteKey(event, view) {
  if (event.key === "Escape") {
    if (view.state.field(isEditing) && !followsRunKey) event.stopPropagation();
    turn(view, false);
  }
  followsRunKey = event.key === "Enter" && (event.ctrlKey || event.metaKey);
}

const whileEditing = (command) => (view) => view.state.field(isEditing) && command(view);

export const tabKey = [
  isEditing,
  keymap.of([{ key: "Tab", run: whileEditing(indentMore), shift: whileEditing(indentLess) }]),
  EditorView.domEventObservers({
    keydown: noteKey,
    click: (_event, view) => turn(view, !view.state.readOnly),
  }),
  // The editor also loses the focus when the learner looks at another window.
  EditorView.focusChangeEffect.of((_state, hasFocus) => (hasFocus || !document.hasFocus() ? null : setEditing.of(false))),
];
