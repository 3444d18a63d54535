// The settings with which the editor runs Ruff. It reports syntax errors and mistakes that are certain to raise, never style.

export const SETTINGS = {
  "target-version": "py314",
  "line-length": 88,
  // Unknown names, a missing `global`, and `break`, `continue`, `return` or `await` in the wrong place.
  lint: { select: ["F821", "F823", "F701", "F702", "F706", "PLE1142"] },
};
