// Tests how the page loads the simulator.

import assert from "node:assert/strict";
import { join } from "node:path";
import { run } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

async function assertRuns(page, open) {
  await open("#/01-messages/echo");
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  await run(page);
  assert.ok(await page.locator("[data-scenario][data-digest]").count());
}

test("the simulator is compiled while it downloads", async ({ page, open }) => {
  await page.addInitScript(() => delete WebAssembly.compile);
  await assertRuns(page, open);
});

test("the simulator loads from a host that sends the wrong content type", async ({ page, open, dist }) => {
  await page.route(/netsplit-worker_bg\.wasm/, (route) =>
    route.fulfill({ path: join(dist, "netsplit-worker_bg.wasm"), contentType: "application/octet-stream" }));
  await assertRuns(page, open);
}, { serviceWorkers: "block" });
