// Shows the parameters of the call that the learner is typing, and marks the one at the cursor.

import { completionStatus } from "@codemirror/autocomplete";
import { StateEffect, StateField } from "@codemirror/state";
import { EditorView, showTooltip } from "@codemirror/view";
import { isScope, itemsOf } from "./definitions.js";
import { card } from "./describe.js";
import { pathBefore, projectFacet, treeOf } from "./project.js";

const close = StateEffect.define();

function activeParameter(state, list, parameters) {
  const { head } = state.selection.main;
  const index = list.getChildren(",").filter(({ to }) => to <= head).length;
  const [first, second] = itemsOf(list)[index];
  if (second?.name === "AssignOp") {
    const keyword = state.sliceDoc(first.from, first.to);
    return parameters.findIndex((text) => text.split(/[\s:=]/)[0] === keyword);
  }
  const rest = parameters.findIndex((text) => text.startsWith("*"));
  return rest < 0 ? index : Math.min(index, rest);
}

/** Returns { definition, active, from } for the innermost call around the cursor whose parameters are known. */
export function callAtCursor(state) {
  const { head } = state.selection.main;
  const project = state.facet(projectFacet);
  for (let node = treeOf(state).resolveInner(head, -1); node; node = node.parent) {
    const isInside = node.name === "ArgList" && (head < node.to || node.lastChild.name !== ")");
    const path = isInside && node.parent.name !== "ClassDefinition" && pathBefore(state, node.from);
    const definition = path && project.resolve(path, project.namesAt(state, node.from));
    if (definition?.parameters) {
      const from = node.from - path.join(".").length;
      return { definition, from, active: activeParameter(state, node, definition.parameters) };
    }
    if (isScope(node) && node.name.endsWith("Definition")) break;
  }
  return undefined;
}

// The tooltip stands above the call's first line, so that it never covers the arguments.
function tooltipFor(state) {
  const { definition, from, active } = callAtCursor(state) ?? {};
  if (!definition) return null;
  const description = definition.description?.split(/(?<=\.)\s|\n/)[0];
  const create = () => {
    const dom = card(definition, { active, description });
    dom.classList.add("cm-signature");
    return { dom };
  };
  return { pos: from, above: true, create };
}

// Only typing opens it. Someone who moves the cursor through the code wants to see the code.
const tooltip = StateField.define({
  create: () => null,
  update(shown, change) {
    if (change.effects.some((effect) => effect.is(close)) || change.isUserEvent("input.replace")) return null;
    const isTyping = change.isUserEvent("input.type") || change.isUserEvent("input.complete");
    return isTyping || (shown && (change.docChanged || change.selection)) ? tooltipFor(change.state) : shown;
  },
});

// Escape goes on to the editor's other handlers, so that Escape and then Tab still leaves it. The page doesn't get the key.
const closing = EditorView.domEventObservers({
  keydown(event, view) {
    const isOnlyTooltip = view.state.field(tooltip) && completionStatus(view.state) !== "active";
    if (event.key !== "Escape" || !isOnlyTooltip) return;
    event.stopPropagation();
    view.dispatch({ effects: close.of(null) });
  },
});

export const signatureHelp = [
  tooltip,
  showTooltip.from(tooltip),
  closing,
  EditorView.focusChangeEffect.of((_, hasFocus) => (hasFocus ? null : close.of(null))),
];
