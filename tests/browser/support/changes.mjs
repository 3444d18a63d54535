// Asks git what has changed since a commit, and decides which browser tests that selects.
//
// Architecture Invariant: a further commit only adds tests. So a test that fails stays selected until a run passes.

import { execFileSync } from "node:child_process";
import { topicsOf } from "./topics.mjs";

// A change to the whole page would otherwise run the whole suite.
export const WHOLE_TOPICS_MAX = 6;

export function changesSince(commit, cwd) {
  const git = (...words) => execFileSync("git", words, { cwd, encoding: "utf8", maxBuffer: 1 << 26 });
  const lists = [
    git("log", "--reverse", "--topo-order", "--format=", "--name-only", "--no-renames", `${commit}..HEAD`),
    git("diff", "--name-only", "--no-renames", commit),
    git("ls-files", "--others", "--exclude-standard"),
  ];
  const files = lists.flatMap((list) => list.split("\n"));
  const topics = [...new Set(files.flatMap(topicsOf))];
  const earlierTests = git("grep", "-h", "--no-color", "--no-line-number", "--no-column", "-e", "", commit, "--", "tests/browser");
  return { wholeTopics: topics.slice(0, WHOLE_TOPICS_MAX), furtherTopics: topics.slice(WHOLE_TOPICS_MAX), earlierTests };
}

/** `code` is the text of the test's function, and `isFirst` says whether the test is the first of its topic. */
export function selects({ wholeTopics, furtherTopics, earlierTests }, { topic, code, isFirst }) {
  if (wholeTopics.includes(topic)) return true;
  return furtherTopics.includes(topic) && (isFirst || !earlierTests.includes(code));
}
