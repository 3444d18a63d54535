// Lints the Python of the course and of the library with Ruff, and checks its types with Pyright. Arguments choose tracks,
// tasks or files. Pyright takes minutes for all of them, so `--since COMMIT` chooses the programs that have changed.

import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import ruff from "@astral-sh/ruff-wasm-nodejs";
import { libraryOwners, programs } from "./programs.mjs";

// These files have no annotations. Learners' saved drafts and older scenarios build on them as they are.
const UNTYPED = /^tracks\/((01-messages|03-gossip)\/(?!lib\/\w+_pictures\.py)|lib\/(evidence|faults|requests)\.py)/;

const ANNOTATIONS = ["ANN001", "ANN201", "ANN202", "ANN204"];
// Given code imports names for the learner (F401), and later files replace functions (F811).
const RULES = {
  source: { select: ["F", "E7", "W", ...ANNOTATIONS], ignore: ["F401", "F811"] },
  module: { select: ["F", "E7", "W", ...ANNOTATIONS] },
  // Starters and mistakes leave things out on purpose.
  unfinished: { select: ["F821", "W", ...ANNOTATIONS] },
  scenarios: { select: ["F", "E7", "W"] },
  // The library names short functions with `lambda` (E731), and compares types exactly (E721).
  library: { select: ["F", "E7", "W", ...ANNOTATIONS], ignore: ["F401", "E721", "E731"] },
  generator: { select: ["F", "E7", "W"] },
};

const TYPE_CHECKED = new Set(["source", "module", "library", "generator"]);

const finding = (program, index, message) => ({ ...program.places[index], message });

function lint(all) {
  return Object.entries(RULES).flatMap(([kind, rules]) => {
    const workspace = new ruff.Workspace({ "target-version": "py314", lint: rules }, ruff.PositionEncoding.Utf16);
    const check = (program) =>
      workspace.check(program.text).map((it) => finding(program, it.start_location.row - 1, `${it.message} (${it.code})`));
    return all.filter((program) => program.kind === kind).flatMap(check);
  });
}

function checkTypes(sources) {
  if (sources.length === 0) return [];
  const folder = mkdtempSync(join(tmpdir(), "netsplit-lint-"));
  try {
    const extraPaths = libraryOwners.map((owner) => resolve(owner));
    // Each module is alone in a folder, so that it can have its own places for imports.
    const pathOf = ({ folders }, index) => (folders ? `${index}/${index}.py` : `${index}.py`);
    const executionEnvironments = sources.flatMap(({ folders }, index) =>
      folders ? [{ root: `${index}`, extraPaths: [folder, ...folders.map((path) => resolve(path))] }] : [],
    );
    executionEnvironments.forEach(({ root }) => mkdirSync(join(folder, root)));
    const settings = { pythonVersion: "3.14", typeCheckingMode: "basic", extraPaths, executionEnvironments, reportRedeclaration: false };
    writeFileSync(join(folder, "pyrightconfig.json"), JSON.stringify(settings));
    // The simulator checks the calls of its own functions when they run.
    writeFileSync(join(folder, "sim.py"), "from typing import Any\ndef __getattr__(name: str) -> Any: ...\n");
    sources.forEach((source, index) => writeFileSync(join(folder, pathOf(source, index)), source.text));
    const pyright = fileURLToPath(new URL("../../node_modules/pyright/index.js", import.meta.url));
    const run = spawnSync(process.execPath, [pyright, "--outputjson", "-p", folder], { encoding: "utf8", maxBuffer: 1 << 28 });
    if (run.status !== 0 && run.status !== 1) throw new Error(`Pyright failed: ${run.stderr}`);
    return JSON.parse(run.stdout).generalDiagnostics.map(({ file, range, message }) =>
      finding(sources[basename(file, ".py")], range.start.line, message.split("\n")[0]),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns the programs with a changed file in their folders. A file that others import, or a tool, affects all of them. */
function changedSince(commit, all) {
  const git = (...words) => execFileSync("git", words, { encoding: "utf8" }).split("\n");
  const files = [...git("diff", "--name-only", "--no-renames", commit), ...git("ls-files", "--others", "--exclude-standard")];
  if (files.some((file) => /^(package-lock\.json|xtask\/lint\/|tracks\/(.*\/)?lib\/)/.test(file))) return all;
  const changed = new Set(files.map(dirname));
  return all.filter(({ paths, folders = [] }) => [...paths.map(dirname), ...folders].some((folder) => changed.has(folder)));
}

const { values, positionals } = parseArgs({ options: { since: { type: "string" } }, allowPositionals: true });
const all = programs(positionals).filter(({ paths }) => !UNTYPED.test(paths.at(-1)));
const chosen = values.since ? changedSince(values.since, all) : all;
const sources = new Map(chosen.filter(({ kind }) => TYPE_CHECKED.has(kind)).map((program) => [program.text, program]));
// A test's program can build on files without annotations.
const findings = [...lint(chosen).filter(({ path }) => !UNTYPED.test(path)), ...checkTypes([...sources.values()])];
const lines = new Set(findings.map(({ path, line, message }) => `${path}:${line}: ${message}`));
for (const line of lines) console.log(line);
console.log(`${chosen.length} of ${all.length} Python programs checked, ${lines.size} problems`);
process.exitCode = all.length > 0 && lines.size === 0 ? 0 : 1;
