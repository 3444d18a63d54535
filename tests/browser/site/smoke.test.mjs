// Tests that every page opens, and that the app starts at the root of a site, under a sub-path, and in a sandboxed iframe.

import { readFileSync } from "node:fs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";

// A new page of the app is tested as soon as it has a route.
const FIXED_ROUTES = [...readFileSync(`${root}playground-ui/src/address/route.rs`, "utf8").matchAll(/^ {4}\("(\w+)", Route::\w+\),$/gm)].map(([, path]) => path);
// These pages show what their link or file brings along, so other tests open them.
const NEED_DATA = ["run", "demo", "assignment"];
const COURSE_ROUTES = ["demo/gossip", "manual/node", "03-gossip", "incidents", "bugs", "01-messages/echo", "projects/broadcast"];

async function assertStarted(frame) {
  const heading = frame.locator("h1").first();
  await heading.waitFor({ state: "visible" });
  await expect(heading).toHaveText(/\S/);
  await expect(frame.locator(".boot"), "the loading state is gone").toHaveCount(0);
}

test.always("every page opens from the home page, with its heading", async ({ page, open }) => {
  expect(FIXED_ROUTES).toEqual(expect.arrayContaining(["course", "grade", "404"]));
  await open();
  await assertStarted(page);
  for (const route of [...FIXED_ROUTES.filter((route) => !NEED_DATA.includes(route)), ...COURSE_ROUTES]) {
    await page.locator("h1").evaluateAll((headings) => headings.forEach((heading) => (heading.dataset.old = "")));
    await open(`#/${route}`);
    await expect(page.locator("h1:not([data-old])").first(), route).toHaveText(/\S/);
    await expect(page.locator("[data-test=missing]"), route).toHaveCount(route === "404" ? 1 : 0);
  }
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
