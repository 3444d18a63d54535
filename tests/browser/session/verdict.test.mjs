// Tests the verdict on a run of the sandbox.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, button, clock, configure, copyLink, node, openSession } from "../support/session.mjs";
import { part, replayWith, says, settled } from "../support/session.mjs";

const COUNTER = readFileSync(new URL("../../live/counter.py", import.meta.url), "utf8");
const counterCheck = (page, outcome) => page.locator(`[data-check=g_counter][data-outcome=${outcome}]`);

test("the workload's check passes a right counter and fails a wrong one, also in a link", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox");
  await expect(part(page, "verdict")).toHaveCount(0);
  await configure(page, { Nodes: 3, Workload: "g-counter" });
  await button(page, "Edit the code").click();
  await replayWith(page, COUNTER);
  await says(page, "verdict", "No verdict yet");
  await button(page, "End the load and check").click();
  await counterCheck(page, "pass").waitFor();
  await settled(page);
  assert.ok((await clock(page)) > 10_000, "the page shows the final reads, which follow 10 s of recovery");
  await replayWith(page, COUNTER.replace("sum(counts.values())", "-7"));
  await expect(counterCheck(page, "fail")).toContainText(/final read.* returned -7 \(expected \d+/);
  await button(page, "Show this moment").click();
  await settled(page);
  await node(page, "c2").or(node(page, "c3")).filter({ hasText: "got -7" }).first().waitFor();
  await openSession({ page, open }, await copyLink(page));
  await counterCheck(page, "fail").waitFor();
  await button(page, "Start again").click();
  await says(page, "verdict", "No verdict yet");
}, CLIPBOARD);
