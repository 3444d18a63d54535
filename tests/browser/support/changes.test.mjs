// Tests how changes select the tests of the quick tier. These tests need no browser.

import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { WHOLE_TOPICS_MAX, changesSince, selects } from "./changes.mjs";
import { temporaryFolder } from "./folders.mjs";
import { expect, test } from "./harness.mjs";
import { root } from "./paths.mjs";
import { SOURCES, topicsOf } from "./topics.mjs";

const pathsIn = (folder) => readdirSync(root + folder, { recursive: true }).map((name) => `${folder}/${name}`);

test.always("topics.mjs has a row for each topic, and names only sources that exist", () => {
  const testFiles = pathsIn("tests/browser").filter((path) => path.endsWith(".test.mjs") && !path.includes("/support/"));
  expect(Object.keys(SOURCES).sort()).toEqual(testFiles.flatMap(topicsOf).sort());
  const sources = ["docs", "teaching", "netsplit", "playground-ui", "sim-wasm", "tests/browser", "tracks/src", "www"].flatMap(pathsIn);
  const parts = Object.values(SOURCES).flatMap((row) => row.split(" "));
  expect(parts.filter((part) => !sources.some((path) => path.includes(part)))).toEqual([]);
  expect(["www/new.js", "docs/debugger.md"].map(topicsOf)).toEqual([["site/smoke"], []]);
});

test.always("a later change, however broad, keeps the tests of an earlier one", () => {
  const cwd = temporaryFolder({ "tests/browser/a/z.test.mjs": "old\ncode", "www/service-worker.js": "" });
  const shell = (script) => execFileSync("sh", ["-ec", script], { cwd });
  const commit = (script) => shell(`${script}; git add --all; git -c user.name=A -c user.email= commit --no-gpg-sign -qm a`);
  commit("git init --quiet");
  commit("echo bug >www/service-worker.js");
  for (let index = 0; index < WHOLE_TOPICS_MAX; index += 1) shell(`touch tests/browser/a/${index}.test.mjs`);
  commit("true");
  shell("echo new >>tests/browser/a/z.test.mjs");

  const changes = changesSince("HEAD~2", cwd);
  const runs = (topic, details) => selects(changes, { topic, code: "old\ncode", isFirst: false, ...details });
  expect([runs("site/offline"), runs("task/disk", { isFirst: true })]).toEqual([true, false]);
  expect([runs("a/z"), runs("a/z", { isFirst: true }), runs("a/z", { code: "new" })]).toEqual([false, true, true]);
}, { needs: "git" });
