// Tests that the query of the search lives in the address.

import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { holdDownloads } from "../support/delays.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { painted } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { SIMULATOR, WITH_COPY, waitUntilSaved } from "../support/offline.mjs";
import { netsplit } from "../support/program.mjs";
import { resultLinks, searchField } from "../support/search.mjs";
import { SMALL_LAPTOP, button, part, says } from "../support/session.mjs";
import { openTab } from "../support/work.mjs";

const historyLength = (page) => page.evaluate(() => history.length);
const scrollTop = (page) => page.evaluate(() => Math.round(scrollY));

for (const address of ["search/", "#/demos", "manual/", "#/manual/node?at=now"]) {
  test(`Back and a reload return to the same results in ${address}`, async ({ page, open }) => {
    await open(address);
    await searchField(page).waitFor();
    const entries = await historyLength(page);
    await searchField(page).pressSequentially("leader log");
    await button(page, "Show more").waitFor();
    await expect(searchField(page)).toBeFocused();
    await button(page, "Show more").click();
    await expect(page).toHaveURL(/[?&]q=leader\+log&rows=20$/);
    expect(await historyLength(page)).toBe(entries);
    await resultLinks(page).nth(19).hover();
    const rows = await resultLinks(page).allTextContents();
    const place = await scrollTop(page);
    expect(place).toBeGreaterThan(300);
    await resultLinks(page).nth(19).click();
    await expect(part(page, "search-results")).toHaveCount(0);
    for (const comeBack of [() => page.goBack(), () => page.reload()]) {
      await comeBack();
      await expect(resultLinks(page)).toHaveText(rows);
      await expect(searchField(page)).toHaveValue("leader log");
      await expect.poll(() => scrollTop(page)).toBe(place);
    }
  }, SMALL_LAPTOP);
}

test("the place waits for results that arrive late", async ({ page, open }) => {
  await open("search/#?q=leader&rows=20");
  await resultLinks(page).nth(19).hover();
  const place = await scrollTop(page);
  await expect.poll(() => page.evaluate(() => history.state?.place?.[0])).toBe(place);
  const release = await holdDownloads(page, "**/search.pack*");
  await page.reload();
  await says(page, "search-results", "Searching");
  // Twice the frames after which `www/browser/place.js` lets go of a steady page.
  for (let frames = 0; frames < 20; frames += 2) await painted(page);
  release();
  await expect(resultLinks(page).nth(19)).toBeInViewport();
  await expect.poll(() => scrollTop(page)).toBe(place);
}, SMALL_LAPTOP);

test("any query stays text in a link, and a link without one clears the field", async ({ page, open }) => {
  const query = '<b>a+b</b> 100% &view=embed #/x?theme=dark "合意"';
  await open("#/search");
  await searchField(page).fill(query);
  await page.locator("[name=Level]").selectOption("2");
  await expect(page).toHaveURL(/&level=2$/);
  const address = page.url();
  await page.goto("about:blank");
  await page.goto(address);
  await expect(searchField(page)).toHaveValue(query);
  await expect(page.locator("[name=Level]")).toHaveValue("2");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "light");
  await page.locator(".bar-search").click();
  await expect(searchField(page)).toHaveValue("");
  // Earlier releases had the search on this page.
  await open("#/course?q=raft%20100%&level=9&rows=-1");
  await expect(searchField(page)).toHaveValue("raft 100%");
  await expect(resultLinks(page)).toHaveCount(10);
});

test("an input method composes in the field, and a held key leaves the whole query in the address", async ({ page, open }) => {
  await open("#/manual");
  await searchField(page).click();
  const session = await page.context().newCDPSession(page);
  for (const text of ["ご", "ごう", "合意"]) {
    await session.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });
    await expect(page).toHaveURL(new RegExp(`q=${encodeURIComponent(text)}$`));
  }
  await session.send("Input.insertText", { text: "合意" });
  await expect(searchField(page)).toHaveValue("合意");
  const changes = await page.evaluate(() => {
    const replaceState = history.replaceState.bind(history);
    let count = 0;
    history.replaceState = (...values) => {
      count += 1;
      replaceState(...values);
    };
    for (let length = 1; length <= 300; length += 1) netsplitTyping.setTextParameter("q", "z".repeat(length));
    return count;
  });
  expect(changes, "Safari refuses more").toBeLessThan(100);
  await expect(page).toHaveURL(/q=z{300}$/);
});

test("a link to a search doesn't show the prerendered chapter first", async ({ page, open }) => {
  const release = await holdDownloads(page, "**/start.js*");
  const isLoading = page.waitForRequest("**/start.js*");
  const opened = open("manual/node/?q=rpc");
  await isLoading;
  await expect(page.locator("#still article")).toBeHidden();
  await expect(page.locator("#still article")).toBeAttached();
  release();
  await opened;
  await expect(resultLinks(page).first()).toContainText("await rpc(");
}, { stills: true });

test("the offline copy opens a link to a search", async ({ context, site }) => {
  const page = await openTab(context, site);
  await waitUntilSaved(page, SIMULATOR);
  await site.close();
  for (const address of ["course/#?q=quorum", "demos/?q=quorum"]) {
    await page.goto(site.url + address);
    await says(page, "search-results", "Found");
    await expect(searchField(page)).toHaveValue("quorum");
  }
}, WITH_COPY);

test("a single file keeps the query", async ({ page, allowOrigin }) => {
  const cwd = temporaryFolder();
  expect(netsplit(cwd, "single", "gossip", "--out", "one.html").status).toBe(0);
  const url = pathToFileURL(join(cwd, "one.html")).href;
  allowOrigin(url);
  await page.goto(`${url}#/demos`);
  await searchField(page).fill("quorum");
  await expect(page).toHaveURL(`${url}#/demos?q=quorum`);
  await page.reload();
  await says(page, "search-results", "Found");
});
