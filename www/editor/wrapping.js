// Wraps long lines and keeps their indentation, because in Python a line that starts at the margin ends a block.

import { countColumn } from "@codemirror/state";
import { Decoration, EditorView, MatchDecorator, ViewPlugin } from "@codemirror/view";

// A deeper indentation would leave no room for the text on a phone.
const COLUMNS_MAX = 20;

const indentedLines = new MatchDecorator({
  regexp: /^[ \t]+/g,
  decorate(add, from, _to, [spaces], view) {
    const columns = Math.min(countColumn(spaces, view.state.tabSize), COLUMNS_MAX);
    add(from, from, Decoration.line({ attributes: { style: `--indent: ${columns}ch` } }));
  },
});

function createPlugin(view) {
  return {
    decorations: indentedLines.createDeco(view),
    update({ docChanged, viewportChanged }) {
      if (docChanged || viewportChanged) this.decorations = indentedLines.createDeco(view);
    },
  };
}

export const wrapping = [
  EditorView.lineWrapping,
  ViewPlugin.define(createPlugin, { decorations: (plugin) => plugin.decorations }),
];
