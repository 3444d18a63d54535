// Chooses the browser tests of the quick tier: those made with `test.always`, a sample of the others that depends on the
// commit, and the topics of the latest changes. `./dev browser` and `./dev test --all` run all tests.

import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { root } from "./paths.mjs";
import { isQuick, rank } from "./sample.mjs";

const SAMPLE_ONE_IN = 36;

export const QUICK_TAG = "@quick";

export const isSampled = (name) => rank(name) % SAMPLE_ONE_IN === 0;

// Returns the uncommitted files of the page and of these tests or, if nothing is uncommitted, those of the last commit.
function changedFiles() {
  const git = (...words) => spawnSync("git", words, { cwd: root, encoding: "utf8" }).stdout.split("\n").filter(Boolean);
  const uncommitted = [...git("diff", "--name-only", "HEAD"), ...git("ls-files", "--others", "--exclude-standard")];
  const files = uncommitted.length > 0 ? uncommitted : git("diff", "--name-only", "HEAD^", "HEAD");
  return files.filter((file) => /^(playground-ui|www|tests\/browser)\//.test(file));
}

// A change to `components/debugger/mod.rs` or to `debugger.test.mjs` selects all tests of `debugger.test.mjs`.
function changedTopics() {
  const words = new Set(changedFiles().flatMap((file) => file.replaceAll("_", "-").split(/[/.]/)));
  const files = readdirSync(`${root}tests/browser`, { recursive: true }).filter((file) => file.endsWith(".test.mjs"));
  // Most of the page's code is in a folder named `pages`.
  words.delete("pages");
  return files.map((file) => basename(file, ".test.mjs")).filter((topic) => words.has(topic));
}

/** Returns the pattern that Playwright matches against each test's file, name and tags. */
export function tierPattern() {
  if (!isQuick) return /./;
  return new RegExp([QUICK_TAG, ...changedTopics().map((topic) => `/${topic}\\.test\\.mjs`)].join("|"));
}
