// Adds a button to the first line of each top-level function, which copies the function into the learner's program.

import { Decoration, EditorView, WidgetType } from "@codemirror/view";

class EditButton extends WidgetType {
  constructor(name, { editLabel, onEvent }) {
    super();
    Object.assign(this, { name, editLabel, onEvent });
  }

  eq(other) {
    return other.name === this.name;
  }

  toDOM() {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "cm-edit-function";
    button.textContent = this.editLabel;
    button.setAttribute("aria-label", `${this.editLabel}: ${this.name}`);
    button.addEventListener("click", () => this.onEvent({ editFunction: this.name }));
    return button;
  }

  ignoreEvent() {
    return true;
  }
}

// Top-level functions are not indented, so a regular expression is enough to find them.
function buttons(state, options) {
  const widgets = [];
  for (let number = 1; number <= state.doc.lines; number += 1) {
    const line = state.doc.line(number);
    const name = /^(?:async\s+)?def\s+(\w+)/.exec(line.text)?.[1];
    if (name) widgets.push(Decoration.widget({ widget: new EditButton(name, options), side: 1 }).range(line.to));
  }
  return Decoration.set(widgets);
}

export const functionButtons = (options) =>
  EditorView.decorations.compute(["doc"], (state) => buttons(state, options));
