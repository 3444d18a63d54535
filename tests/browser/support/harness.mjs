// The fixtures of the browser tests, on top of Playwright's. Every test gets a fresh browser context and its own server.
// Any console error fails the test, unless the test has declared it with `expectProblem`.
//
// Check the page with `await expect(locator)`, `expect.poll` or `toPass`, which retry. A single read can come too early.

import { expect, test as base } from "@playwright/test";
import { openArticle } from "./host.mjs";
import { SHORT_HUNT_EVENTS, shortenHunts } from "./hunts.mjs";
import { dist } from "./paths.mjs";
import { Problems, reportWorkerViolations } from "./problems.mjs";
import { serve } from "./serve.mjs";
import { withoutOfflineCopy } from "./session.mjs";
import { tierTags } from "./tier.mjs";
import { skipReason } from "./tools.mjs";
import { addWorkerScript } from "./workers.mjs";

export { expect };

function emptyStills() {
  addEventListener("netsplit-still", (event) => event.stopImmediatePropagation());
  const observer = new MutationObserver(() => {
    document.getElementById("still")?.replaceChildren();
    document.documentElement.removeAttribute("data-still");
  });
  observer.observe(document, { childList: true, subtree: true });
  addEventListener("netsplit-started", () => observer.disconnect());
}

const withFixtures = base.extend({
  // Whether the page saves the site for offline use, which downloads and hashes every file.
  offlineCopy: [false, { option: true }],
  // Whether the prerendered page has its content. Otherwise, a test that finds an element knows that the app has started.
  stills: [false, { option: true }],
  // The budget of each hunt that the task page starts. A test whose subject is the hunt has WHOLE_HUNT.
  huntEvents: [SHORT_HUNT_EVENTS, { option: true }],

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  async problems({}, use) {
    const problems = new Problems();
    await use(problems);
    expect(problems.unexpected()).toEqual([]);
  },

  async context({ context, problems, offlineCopy, stills, huntEvents }, use) {
    await problems.watch(context);
    await addWorkerScript(context, reportWorkerViolations);
    if (!offlineCopy) await withoutOfflineCopy(context);
    if (!stills) await context.addInitScript(emptyStills);
    if (huntEvents) await context.addInitScript(shortenHunts, huntEvents);
    await use(context);
  },

  async serveSite({ context, problems }, use) {
    const sites = [];
    await use(async ({ root = dist, ...options } = {}) => {
      const site = await serve(root, options);
      sites.push(site);
      problems.origins.add(site.origin);
      return site;
    });
    // If the servers closed first, the page's last downloads would fail.
    await context.close();
    await Promise.all(sites.map((site) => site.close()));
  },

  site: async ({ serveSite }, use) => use(await serveSite()),
  // Opens a hash route, "#/" when none is given.
  open: ({ page, site }, use) => use((route = "#/") => page.goto(site.url + route)),
  // Opens an article on another origin, with this body. The options are another `site` to embed, and a `policy`.
  openArticle: ({ page, site, serveSite }, use) => use((body, options) => openArticle({ page, site, serveSite, ...options }, body)),
  // Allows requests to the origin of `url`, for a server or file that the test has set up itself.
  allowOrigin: ({ problems }, use) => use((url) => problems.origins.add(new URL(url).origin)),
  // Declares that the test causes a problem whose text matches `pattern`.
  expectProblem: ({ problems }, use) => use((pattern) => problems.expected.push(pattern)),
  allowProblem: ({ problems }, use) => use((pattern) => problems.allowed.push(pattern)),
});

function register(name, body, { needs, ...options }, isFixed) {
  const tag = tierTags(body, isFixed);
  withFixtures.describe(() => {
    const reason = skipReason("chromium", needs);
    withFixtures.skip(Boolean(reason), reason);
    withFixtures.use(options);
    withFixtures(name, { tag }, body);
  });
}

/**
 * Registers a test. `options` are those of Playwright, such as `{ colorScheme: "dark" }`, and those above.
 * `needs` names a tool that may be missing: "git", "go" or "python".
 */
export const test = (name, body, options = {}) => register(name, body, options, false);

/** Registers a test that the quick tier runs for every commit: the main path of a page, or work of an earlier release. */
test.always = (name, body, options = {}) => register(name, body, options, true);
