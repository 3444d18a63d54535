// Tests the sandbox's setup, and the viewer's own code in a session.

import assert from "node:assert/strict";
import { setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, LAPTOP, RAFT, SANDBOX, button, configure, copyLink, digest, keys, node, openSession, hasFact } from "../support/session.mjs";
import { confirmDialog, part, phase, playStep, replayWith, says } from "../support/session.mjs";

const withRole = (role) => `from sim import node\n@node.view\ndef view():\n    return {"role": "${role}"}\n`;
const editorShows = (page, hasText) => page.locator(".cm-content", { hasText }).waitFor();

test("a program without a view shows its variables", async ({ page, open }) => {
  await openSession({ page, open }, RAFT);
  await keys(page, "2", "e");
  await replayWith(page, "term = {99}\nhuge = 2**80\n");
  await expect(node(page, "n2")).toContainText("term {99}");
});

test("the notice of a problem stands above the timeline and its controls", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await keys(page, "t");
  await keys(page, "2", "e");
  await replayWith(page, "def broken(:\n");
  const notice = await part(page, "session-problem").boundingBox();
  const timeline = await page.locator(".session-timelines").boundingBox();
  expect(timeline.y).toBeGreaterThanOrEqual(notice.y + notice.height);
  await button(page, "Zoom in").click({ trial: true });
}, LAPTOP);

test("edited code replays the session, with error marks and skipped actions", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await keys(page, ..."m1d");
  const original = await digest(page);
  await keys(page, "2", "e");
  await replayWith(page, "x = 1\ndef broken(:\n");
  await page.locator("[data-test=diagnostic][data-line='2']").waitFor();
  await page.locator(".cm-lintRange-error, .cm-lintPoint-error").first().waitFor({ state: "attached" });
  await part(page, "session-problem").getByRole("button", { name: "Undo" }).click();
  assert.equal(await digest(page), original);
  await replayWith(page, `${withRole("hermit")}print("hello")`);
  await says(page, "printed", "n2: hello");
  await node(page, "n2", "[data-role=hermit]").waitFor();
  await expect(page.locator("[data-role=hermit]")).toHaveCount(1);
  await page.getByLabel("Run on").selectOption("all nodes");
  await replayWith(page);
  await says(page, "skipped", /At \d+ ms, you dropped a message from n\d to n\d/);
  await button(page, "Use the built-in code").click();
  await node(page, "n2", "[data-role=leader]").waitFor();
  await expect(part(page, "skipped")).toHaveCount(0);
});

test("the sandbox's program survives a reload and the program of a link", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await button(page, "Edit the code").click();
  await replayWith(page);
  await keys(page, "r");
  await confirmDialog(page);
  await node(page, "n5").filter({ hasText: "x 1" }).waitFor();
  await replayWith(page, withRole("shared"));
  await keys(page, "End");
  const [shared, link] = [await digest(page), await copyLink(page)];
  await setProgram(page, withRole("mine"));
  await openSession({ page, open }, link);
  assert.equal(await digest(page), shared);
  await keys(page, "e");
  await editorShows(page, "shared");
  await setProgram(page, withRole("changed"));
  await openSession({ page, open }, SANDBOX);
  await keys(page, "e");
  await editorShows(page, "changed");
  await part(page, "other-versions").getByRole("button").first().click();
  await says(page, "version", "mine");
}, CLIPBOARD);

test("each choice of the sandbox changes the cluster, and a link carries them", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await configure(page, { "Program on the nodes": "push-gossip", Nodes: 7, "/fanout": 3 });
  await hasFact(page, "n7", "fanout 3");
  await configure(page, { "/fanout": -1 });
  await says(page, "session-problem", "n1 can't start");
  await keys(page, "u");
  await expect(page.locator("[name$='/fanout']")).toHaveValue("3");
  const choices = { "Program on the nodes": "flood", Workload: "broadcast", "Module on the last nodes": "stubborn-flood",
    Topology: "line", Seed: 9, "lin-kv": true, "Lowest latency (ms)": 20, "Requests per second": 9, "Your clients": 2 };
  const digests = [];
  for (const [label, value] of Object.entries(choices)) {
    await configure(page, { [label]: value });
    await page.getByRole("slider", { name: "Simulated time" }).fill("700");
    digests.push(await digest(page));
  }
  assert.deepEqual([...new Set(digests)], digests);
  await openSession({ page, open }, await copyLink(page));
  assert.equal(await digest(page), digests.at(-1));
  await expect(page.locator("[name=Topology]")).toHaveValue("line");
}, { ...CLIPBOARD, ...LAPTOP });

test("the guide can return to its script from code that never elects a leader", async ({ page, open }) => {
  await openSession({ page, open }, RAFT);
  await keys(page, "2", "e");
  await page.getByLabel("Run on").selectOption("all nodes");
  await replayWith(page, withRole("hermit"));
  await button(page, "Close the editor").click();
  await playStep(page);
  await part(page, "proceed").click();
  await phase(page, 2, "off-script");
  await part(page, "proceed").click();
  await phase(page, 2, "ready");
});
