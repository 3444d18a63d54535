// Tests the verdict on a run of the sandbox.

import { readFileSync } from "node:fs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, SANDBOX, button, clock, configure, copyLink, keys, node, openSession } from "../support/session.mjs";
import { part, replayWith, says, seek, settled, withoutOfflineCopy } from "../support/session.mjs";

const COUNTER = readFileSync(new URL("../../workspace/live/counter.py", import.meta.url), "utf8");
const loadClients = (page) => node(page, "c2").or(node(page, "c3")).or(node(page, "c4"));
const counterCheck = (page, outcome) => page.locator(`[data-check=g_counter][data-outcome=${outcome}]`);

test("the workload's check passes a right counter and fails a wrong one, also in a link", async ({ page, open }) => {
  const downloads = [];
  await withoutOfflineCopy(page);
  page.on("request", (request) => request.url().includes("netsplit-worker_bg") && downloads.push(request));
  await openSession({ page, open }, SANDBOX);
  await says(page, "verdict", "A workload sends requests");
  await configure(page, { Nodes: 3 });
  await button(page, "Edit the code").click();
  await replayWith(page, COUNTER);
  await page.getByLabel("Workload").selectOption("g-counter");
  await counterCheck(page, "pass").waitFor();
  expect(downloads, "the session and its verdict share one download").toHaveLength(1);
  await button(page, "End the load and check").click();
  await says(page, "verdict", "You have ended the load");
  await expect.poll(() => clock(page), "the page shows the final reads, which follow 10 s of recovery").toBeGreaterThan(10_000);
  await replayWith(page, COUNTER.replace("sum(counts.values())", "-7"));
  await expect(counterCheck(page, "fail")).toContainText(/final read.* returned -7 \(expected \d+/);
  await button(page, "Show this moment").click();
  await settled(page);
  await loadClients(page).filter({ hasText: "-7" }).first().waitFor();
  await openSession({ page, open }, await copyLink(page));
  await counterCheck(page, "fail").waitFor();
  await button(page, "Start again").click();
  await says(page, "verdict", "Checked in advance");
  await button(page, "Show this moment").click();
  await says(page, "verdict", "You have ended the load");
  await loadClients(page).filter({ hasText: "-7" }).first().waitFor();
}, CLIPBOARD);

test("the sandbox's starter handles every request of lin-kv, and the verdict follows a cut and its undo", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?start=own");
  await page.getByLabel("Workload").selectOption("lin-kv");
  await page.locator("[data-check=stats][data-outcome=pass]").waitFor();
  await keys(page, "1", "l", "2");
  await page.locator("[aria-busy=false] [data-check=lin_kv][data-outcome=fail]").waitFor();
  await keys(page, "u");
  await page.locator("[aria-busy=false] [data-check=lin_kv][data-outcome=pass]").waitFor();
});

// Runs in the page. It notes every moment of the clock over which a check says "Passed".
function watchPasses() {
  window.passedAt = [];
  const look = () => {
    const ms = Number(document.querySelector("[data-test~=clock]").dataset.ms);
    if (document.querySelector("[data-check=lin_kv][data-outcome=pass]")) window.passedAt.push(ms);
    requestAnimationFrame(look);
  };
  look();
}

test("the verdict follows the clock, so a pass never stands over the starter's stale read", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?start=own");
  await page.getByLabel("Workload").selectOption("lin-kv");
  await page.locator("[data-check=lin_kv][data-outcome=pass]").waitFor();
  await says(page, "verdict", "Checked in advance up to 5,000 ms");
  await page.evaluate(watchPasses);
  while ((await clock(page)) < 13_000) await seek(page, 0).then(() => seek(page, 1)).then(() => settled(page));
  const failure = page.locator("[aria-busy=false] [data-check=lin_kv][data-outcome=fail]");
  await expect(failure).toContainText("12,558");
  expect(Math.max(...(await page.evaluate(() => window.passedAt)))).toBeLessThan(12_558);
  await seek(page, 0);
  await expect(failure).toBeVisible();
  await button(page, "Show this moment").click();
  await expect.poll(() => clock(page)).toBeGreaterThanOrEqual(12_558);
  await expect(part(page, "verdict")).toContainText("Checked in advance");
});
