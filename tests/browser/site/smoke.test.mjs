// Tests that the page starts at the root of a site, under a sub-path, and in a sandboxed iframe.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";

async function assertStarted(frame) {
  const heading = frame.locator("h1").first();
  await heading.waitFor({ state: "visible" });
  assert.notEqual((await heading.innerText()).trim(), "");
  assert.equal(await frame.locator(".boot").count(), 0, "the loading state should be gone");
}

test("the home page renders a heading", async ({ page, open }) => {
  await open();
  await assertStarted(page);
});

test("the site works under a sub-path", async ({ page, serveSite }) => {
  const site = await serveSite({ base: "/some/sub/path/" });
  await page.goto(site.url);
  await assertStarted(page);
});

test("the page works in a sandboxed iframe", async ({ page, site }) => {
  site.pages.set("/host", `<!doctype html><link rel="icon" href="data:,"><title>A blog post</title>
    <iframe sandbox="allow-scripts" src="${site.url}#/" width="1000" height="700"></iframe>`);
  await page.goto(`${site.origin}/host`);
  await assertStarted(page.frameLocator("iframe"));
});
