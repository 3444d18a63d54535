// Tells a change that replaces the text from an edit of it. The app keeps a replaced text as another version.

import { diff } from "@codemirror/merge";

// A larger limit finds smaller changes, but takes longer.
const DIFF_SCAN_MAX = 2_000;

/**
 * Returns the edits that turn one text into the other.
 * @param {string} before
 * @param {string} after
 */
export function differences(before, after) {
  const changes = diff(before, after, { scanLimit: DIFF_SCAN_MAX });
  return changes.map(({ fromA, toA, fromB, toB }) => ({ from: fromA, to: toA, insert: after.slice(fromB, toB) }));
}

// In a very short text, one key can remove most characters.
const isKeystroke = (transaction) =>
  transaction.startState.selection.main.empty && ["delete", "input.type", "input.complete"].some((kind) => transaction.isUserEvent(kind));

/**
 * Returns whether a transaction removes at least half of the text at once.
 * @param {import("@codemirror/state").Transaction} transaction
 */
export function isReplacement(transaction) {
  const before = transaction.startState.doc;
  let removed = 0;
  transaction.changes.iterChangedRanges((from, to) => (removed += to - from));
  return removed > 0 && 2 * removed >= before.length && !isKeystroke(transaction) && !before.eq(transaction.newDoc);
}
