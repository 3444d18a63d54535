// Tests how the page loads the simulator, and what it leaves for later.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { openDebugger, run } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { WITH_COPY } from "../support/offline.mjs";
import { dist } from "../support/paths.mjs";
import { LAPTOP } from "../support/session.mjs";
import { addWorkerScript } from "../support/workers.mjs";

async function assertRuns(page, open) {
  await open("#/01-messages/echo");
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  await run(page);
  await expect(page.locator("[data-scenario][data-digest]").first()).toBeAttached();
}

test("the simulator is compiled while it downloads", async ({ page, open }) => {
  await page.addInitScript(() => delete WebAssembly.compile);
  await addWorkerScript(page, () => delete WebAssembly.compile);
  // A lesson in parts loads more of the app, which is compiled after its download. A passed task opens as one page.
  await page.addInitScript(() => localStorage.setItem("netsplit:1:progress:01-messages/echo", JSON.stringify({ seeds: 3, tried: true })));
  await assertRuns(page, open);
}, WITH_COPY);

test("the simulator loads from a host that sends the wrong content type", async ({ page, open }) => {
  await page.route(/netsplit-worker_bg\.wasm/, (route) =>
    route.fulfill({ path: join(dist, "netsplit-worker_bg.wasm"), contentType: "application/octet-stream" }));
  await assertRuns(page, open);
}, { ...WITH_COPY, serviceWorkers: "block" });

test("a newcomer's first verdict needs neither the rest of the track nor the home page's lower pictures", async ({ page, open, site }) => {
  const downloads = (pattern) => site.requests.filter((path) => pattern.test(path)).length;
  await open("#/");
  await page.locator("#app [data-playing]").first().waitFor();
  await assertRuns(page, open);
  expect(downloads(/01-messages\.pack|\.png/)).toBe(0);
  await open("#/01-messages/init");
  await expect.poll(() => downloads(/01-messages\.pack/)).toBe(1);
  await open("#/");
  await page.locator(".offer-picture").first().scrollIntoViewIfNeeded();
  await expect.poll(() => downloads(/learn-light\.png/)).toBe(1);
}, LAPTOP);

// Only the published site is split.
if (existsSync(join(dist, "parts"))) {
  test("a task needs no lazy part, and a part that fails to load can be tried again", async ({ page, open, allowProblem }) => {
    const requested = [];
    await page.route("**/parts/*", (route) => requested.push(route.abort()));
    allowProblem(/parts\/|Failed to fetch/);
    await assertRuns(page, open);
    expect(requested).toHaveLength(0);
    await openDebugger(page);
    await expect(page.locator("[data-test=load-failed]")).toContainText("A part of the app is missing");
    await page.unroute("**/parts/*");
    await page.locator("[data-test=load-failed] button").click();
    await expect(page.locator("[data-test=debugger]")).toBeVisible();
  });

  test("an embed loads its editor on demand, and can try that again", async ({ page, open, allowProblem }) => {
    await page.route("**/netsplit-player-parts/*", (route) => route.abort());
    allowProblem(/parts\/|Failed to fetch/);
    await open("#/demo/gossip?view=embed&controls=full");
    await page.getByRole("button", { name: "Edit the code" }).click();
    await expect(page.locator(".session-code [data-test=load-failed]")).toBeVisible();
    await page.unroute("**/netsplit-player-parts/*");
    await page.locator("[data-test=load-failed] button").click();
    await page.locator("[data-test=editor][data-state=ready]").waitFor();
  });
}
