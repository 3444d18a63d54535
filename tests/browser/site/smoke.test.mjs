// Tests that the page starts at the root of a site, under a sub-path, and in a sandboxed iframe.

import { expect, test } from "../support/harness.mjs";

async function assertStarted(frame) {
  const heading = frame.locator("h1").first();
  await heading.waitFor({ state: "visible" });
  await expect(heading).toHaveText(/\S/);
  await expect(frame.locator(".boot"), "the loading state is gone").toHaveCount(0);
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
