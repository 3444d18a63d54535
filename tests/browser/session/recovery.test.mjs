// Tests how a live session handles failed downloads, dead workers and limits.

import assert from "node:assert/strict";
import { setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { RAFT, button, clock, digest, keys, node, openSession, part, phase, playStep, wall } from "../support/session.mjs";
import { confirmDialog, says, settled } from "../support/session.mjs";

test("failed downloads can be retried, and an unknown demo leads to the list", async ({ page, open, expectProblem }) => {
  expectProblem(/Failed to load resource/);
  const [pack, worker] = ["**/demo-*.pack*", "**/netsplit-home-worker_bg.wasm*"];
  for (const file of [pack, worker]) await page.route(file, (route) => route.abort());
  await open(RAFT);
  await says(page, "load-failed", "Couldn't load this demo");
  await page.unroute(pack);
  await button(page, "Try again").click();
  await says(page, "session-problem", "Couldn't load the simulator");
  await page.unroute(worker);
  await button(page, "Try again").click();
  await phase(page, 1, "ready");
  await open("#/demo/no-such-demo");
  await says(page, "missing", "There is no demo");
  await part(page, "demos").waitFor();
});

// The next `globalThis.traps` requests end as if the worker had run out of memory.
function injectTraps() {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (data, transfer) {
    if (!(data instanceof Uint8Array && globalThis.traps > 0)) return post.call(this, data, transfer);
    globalThis.traps -= 1;
    setTimeout(() => this.onmessage({ data: { crashed: "RuntimeError: unreachable" } }));
  };
}

test("a dead worker is replaced unnoticed, but not for ever", async ({ page, open }) => {
  await page.addInitScript(injectTraps);
  await openSession({ page, open }, `${RAFT}?step=2`);
  await playStep(page);
  const expected = await digest(page);
  await openSession({ page, open }, `${RAFT}?step=2`);
  await page.evaluate(() => (globalThis.traps = 2));
  await playStep(page);
  assert.equal(await digest(page), expected);
  const time = await clock(page);
  await page.evaluate(() => (globalThis.traps = 3));
  await keys(page, "s");
  await confirmDialog(page);
  await says(page, "session-problem", "ran out of memory");
  await button(page, "Try again").click();
  await wall(page).waitFor();
  await expect.poll(() => clock(page)).toBe(time);
});

test("an endless loop ends the session with a notice, and the built-in code runs again", async ({ page, open }) => {
  await openSession({ page, open }, RAFT);
  await keys(page, "1", "e");
  await setProgram(page, "from sim import every\ndef spin():\n    while True:\n        pass\nevery(5, spin)\n");
  await button(page, "Replay with this code").click();
  await settled(page);
  await part(page, "session-problem").getByRole("button", { name: "Start again" }).waitFor();
  await button(page, "Use the built-in code").click();
  await node(page, "n1", "[data-role]").waitFor();
  await part(page, "session-problem").waitFor({ state: "detached" });
});
