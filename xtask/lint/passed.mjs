// Remembers which programs have passed the lint, in the file that NETSPLIT_LINTED names. Pyright takes minutes for all of them.

import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";

const record = process.env.NETSPLIT_LINTED;
const TOOLS = ["package-lock.json", "xtask/lint/programs.mjs", "xtask/lint/python.mjs"];

const digest = (data) => createHash("sha256").update(JSON.stringify(data)).digest("hex");

// The result for a program depends only on its text, on the tools, and on the files that it can import.
function keysOf(programs) {
  const importable = programs.filter(({ paths, folders }) => folders || paths[0].includes("/lib/"));
  const context = digest([TOOLS.map((path) => readFileSync(path, "utf8")), importable.map(({ paths, text }) => [paths, text])]);
  return programs.map(({ kind, paths, text }) => digest([context, kind, paths, text]));
}

/** Both functions take all programs of the course. */
export function notYetPassed(programs) {
  if (!record || !existsSync(record)) return programs;
  const [passed, keys] = [new Set(readFileSync(record, "utf8").split("\n")), keysOf(programs)];
  return programs.filter((_, index) => !passed.has(keys[index]));
}

export function rememberAsPassed(programs) {
  if (record) writeFileSync(record, keysOf(programs).join("\n"));
}
