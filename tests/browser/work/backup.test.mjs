// Tests saving all work to a file, and loading right and wrong files.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { openTask, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { ECHO, loadBackup, saveBackup, storeRecords, waitForProgram, waitForSolved } from "../support/work.mjs";

const backupOf = (tasks, version = 1) => JSON.stringify({ format: "netsplit-backup", version, tasks }, null, 2);
const work = (current, seeds = 0, others = []) => ({ program: { current, others }, progress: { seeds, tried: true } });

test.always("all data of the first release opens, and moves to another site in a file", async ({ page, open, serveSite }) => {
  await open();
  const [folder, expected] = [new URL("../../data/release_0_1/drafts/", import.meta.url), {}];
  for (const name of readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".py"))) {
    const [task, text] = [name.slice(0, -3), readFileSync(new URL(name, folder), "utf8")];
    const draft = { text, ranges: [[0, 5]], unlocked: false };
    await storeRecords(page, { [`draft:${task}`]: draft, [`progress:${task}`]: { seeds: 3, tried: true } });
    expected[task] = work(text, 3);
  }
  await openTask(page, open, ECHO);
  await expect(page.locator(".printed-program")).toHaveAttribute("data-text", expected[ECHO].program.current);
  const backup = await saveBackup(page);
  assert.deepEqual(backup.tasks, expected);
  await page.goto(`${(await serveSite()).url}#/course`);
  assert.match(await loadBackup(page, JSON.stringify(backup)), /31 tasks/);
  await waitForSolved(page, 15);
  assert.deepEqual(await saveBackup(page), backup);
});

test("loading a file keeps the work that is there", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, "# here");
  await storeRecords(page, { [`progress:${ECHO}`]: { seeds: 3, tried: true } });
  const file = backupOf({ [ECHO]: work("# there"), "99-later/task": work("# later") });
  assert.match(await loadBackup(page, file), /2 tasks.*more than one version.*Echo server/s);
  assert.match(await loadBackup(page, file), /already has everything/);
  await waitForProgram(page, "# here");
  await page.locator("[data-test=other-versions]").waitFor();
  const expected = { [ECHO]: work("# here", 3, ["# there"]), "99-later/task": work("# later") };
  assert.deepEqual((await saveBackup(page)).tasks, expected);
  await loadBackup(page, file, "Use the file's programs");
  await waitForProgram(page, "# there");
  assert.deepEqual((await saveBackup(page)).tasks[ECHO], work("# there", 3, ["# here"]));
});

test("a file with a byte order mark and CRLF replaces the untouched starter", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await loadBackup(page, "\ufeff" + backupOf({ [ECHO]: work("# größer 🦀\r\n") }).replaceAll("\n", "\r\n"));
  await waitForProgram(page, "# größer 🦀");
  assert.deepEqual((await saveBackup(page)).tasks, { [ECHO]: work("# größer 🦀\n") });
});

test("a wrong, damaged or newer file is explained and changes nothing", async ({ page, open }) => {
  await open();
  for (const [content, message] of [
    ["", /didn't save this file/],
    ["from sim import node\n", /paste its text/],
    [[0x89, 0x50, 0xff, 0], /didn't save this file/],
    ['{"format": "other", "version": 7}', /didn't save this file/],
    [backupOf({ [ECHO]: work("# a") }).slice(0, -20), /damaged or incomplete at line \d+/],
    [backupOf({ [ECHO]: work("# a"), "03-gossip/flood": work(7) }), /damaged/],
    [backupOf(["another shape"], 7), /newer version/],
  ]) {
    assert.match(await loadBackup(page, content), message);
  }
  assert.deepEqual((await saveBackup(page)).tasks, {});
});
