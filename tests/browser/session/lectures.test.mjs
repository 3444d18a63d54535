// Tests lectures as a lecturer meets them: with a clicker, without a network, from a file, and on paper.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { deflateSync, inflateSync } from "node:zlib";
import { assertAccessible } from "../support/accessibility.mjs";
import { choose } from "../support/files.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { atRest, overflowing, partNumber, press, pressUntilPart } from "../support/lecture.mjs";
import { SIMULATOR, WITH_COPY, waitUntilSaved } from "../support/offline.mjs";
import { dist, root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { RAFT, button, link, node, part, says, settled } from "../support/session.mjs";

const XGA = { viewport: { width: 1024, height: 768 } };
const FULL_HD = { viewport: { width: 1920, height: 1080 } };
const LIST = "#/lecture?items=raft-log:2-3,lost-booking,big-sale";
const [, EXAMPLE] = readFileSync(`${root}docs/lectures.md`, "utf8").match(/````markdown\n([^]*?)````/);

const fileIn = (address) => inflateSync(Buffer.from(address.match(/slides=1([\w-]+)/)[1], "base64url")).toString();
const partCount = async (page) => Number((await part(page, "lecture-place").innerText()).split("/")[1]);

async function giveWhole(page) {
  await atRest(page);
  await pressUntilPart(page, "PageDown", await partCount(page), async () => {
    await expect(page.locator(".lecture .notice")).toHaveCount(0);
    await expect.poll(() => overflowing(page), { message: page.url() }).toEqual([]);
  });
  await says(page, "slide", "Build it yourself");
}

async function openFile({ page, open }, content) {
  await open("#/lecture");
  await choose(page, "Open a lecture's file", join(temporaryFolder({ "talk.md": content }), "talk.md"));
}

for (const name of ["replication", "consensus"]) {
  test(`two keys lead through the lecture on ${name} and back, at 1920x1080`, async ({ page, open }) => {
    await open(`#/lecture?name=${name}`);
    await giveWhole(page);
    await pressUntilPart(page, "PageUp", 1);
  }, FULL_HD);

  test(`after one look at its outline, the lecture on ${name} needs no server, at 1024x768`, async ({ page, serveSite, expectProblem }) => {
    // The copy has no recordings, so the simulator plays these runs.
    expectProblem(/ERR_FAILED.*embeds\.html/);
    const site = await serveSite();
    await page.goto(`${site.url}#/lecture?name=${name}&view=outline`);
    await waitUntilSaved(page, SIMULATOR);
    await site.close();
    await page.reload();
    await link(page, "Present").waitFor();
    await page.keyboard.press("PageDown");
    await giveWhole(page);
  }, { ...XGA, ...WITH_COPY });
}

test.always("a link presents steps, a puzzle and a challenge in turn, and a reload keeps the place", async ({ page, open }) => {
  await open(LIST);
  await says(page, "progress", "Step 2 of 3");
  await atRest(page);
  await press(page, "PageUp");
  while (/Step 2/.test(await part(page, "progress").innerText())) await press(page, "PageDown");
  await page.reload();
  await says(page, "progress", "Step 3 of");
  await pressUntilPart(page, "PageDown", 2);
  await expect(part(page, "puzzle-verdict")).toHaveAttribute("data-outcome", "holds");
  await press(page, "PageDown", "PageDown");
  const verdict = await part(page, "puzzle-verdict").innerText();
  await page.reload();
  await expect(part(page, "puzzle-verdict")).toHaveText(verdict, { useInnerText: true });
  await pressUntilPart(page, "PageDown", 3);
  for (const loss of ["wasn't served", "saw an old price", "This design wins."]) {
    await press(page, "PageDown");
    await says(page, "note", loss);
  }
  await assertAccessible(page);
  await press(page, "PageDown");
  expect(await partNumber(page)).toBe(3);
  await page.keyboard.press("Escape");
  await expect(part(page, "outline").locator("[aria-current]")).toHaveText("The big sale");
  await page.goBack();
  await expect(part(page, "challenge")).toBeVisible();
}, XGA);

test("the lecture's code loads only when one is opened, and the next item loads ahead", async ({ page, open, site }) => {
  await open(`${RAFT}?view=present`);
  await settled(page);
  const asked = (pattern) => site.requests.filter((path) => pattern.test(path));
  expect(asked(/lecture|session_join|puzzle\.css/)).toEqual([]);
  await open("#/lecture?items=raft-election,lost-booking");
  await atRest(page);
  await expect.poll(() => asked(/puzzle\.css/)).toHaveLength(1);
  expect(await partNumber(page)).toBe(1);
});

test("the keys work after a click, and full screen lasts from part to part", async ({ page, open }) => {
  await open("#/lecture?name=consensus&slide=3");
  await atRest(page);
  await page.keyboard.press("f");
  await expect.poll(() => page.evaluate(() => document.fullscreenElement?.tagName)).toBe("HTML");
  await button(page, "Next").click();
  await says(page, "progress", "Step 1 of");
  await atRest(page);
  await press(page, "PageUp");
  await says(page, "slide", "The faults that we expect");
  expect(await page.evaluate(() => document.fullscreenElement?.tagName)).toBe("HTML");
}, XGA);

test("J explains a local address, and draws the code of a public one", async ({ page, open, site, allowOrigin }) => {
  await open("#/lecture?items=lost-booking");
  await atRest(page);
  await page.keyboard.press("j");
  await says(page, "join", "Phones can't reach this page");
  const address = "https://course.example/";
  allowOrigin(address);
  await page.route(`${address}**`, async (route) => route.fulfill({ response: await route.fetch({ url: route.request().url().replace(address, site.url) }) }));
  await page.goto(`${address}#/lecture?items=lost-booking`);
  await atRest(page);
  await press(page, "PageDown", "j");
  await expect(part(page, "join").getByRole("img")).toBeInViewport();
  await expect(part(page, "join").locator("p")).toHaveText(/^https:\/\/course\.example\/(#\/)?demo\/lost-booking\/?$/);
  await press(page, "PageDown");
  await expect(part(page, "join")).toHaveCount(0);
}, XGA);

test("after the lecturer's crash, the caption tells what follows, and a request needs no JSON", async ({ page, open }) => {
  await open("#/lecture?items=raft-log:2");
  await atRest(page);
  await press(page, "a");
  await page.getByRole("menuitem", { name: /^Send a request/ }).click();
  const dialog = part(page, "action-dialog");
  await dialog.getByLabel("value", { exact: true }).fill("pear");
  await expect(dialog.getByLabel("Request, as JSON")).toHaveValue(/"value": ?"pear"/);
  await button(page, "Send").click();
  await atRest(page);
  await says(page, "caption", /pear.*Page Up returns/);
  const leader = await page.locator(".arena [data-role=leader]").first().getAttribute("data-process");
  await press(page, leader.slice(1));
  await node(page, leader, "[data-status=crashed]").waitFor();
  await says(page, "caption", /now shows|leader/);
  await press(page, "PageUp");
  await says(page, "progress", "Step 2 of");
}, XGA);

test("a file as people save it gives the same lecture, and its text stays text", async ({ page, open }) => {
  const text = `${EXAMPLE}\n## <img src=x onerror=alert(1)>\n\n<script>alert(1)</script> [a link](javascript:alert(1))\n`;
  const saved = Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le");
  await openFile({ page, open }, saved);
  const titles = part(page, "outline").getByRole("link");
  await expect(titles).toHaveText(["Why copies differ", "Replication lag", /./, "Read from the leader", /./, /^<img/]);
  await assertAccessible(page);
  await titles.last().click();
  await says(page, "slide", "<script>alert(1)</script>");
  await expect(part(page, "slide").locator("img, script, a[href^=javascript]")).toHaveCount(0);
  await assertAccessible(page);
});

for (const [mistake, content, message] of [
  ["an unknown item", "# A\n\nshow: raft-logg\n", /Line 3.*no demo, puzzle or challenge called raft-logg/],
  ["a step that is missing", "show: raft-log:1-50\n", /Line 1.*no step 50 in raft-log/],
  ["a misspelt task", "<!--\n\n-->\nshow: 01-messages/ecko?program=solution\n", /Line 4.*no task 01-messages\/ecko/],
  ["too many bytes", "# A\n".repeat(20_000), /80000 bytes, but the limit is/],
]) {
  test(`a file with ${mistake} is refused before the lecture begins`, async ({ page, open }) => {
    await openFile({ page, open }, content);
    await says(page, "bad-lecture", message);
  });
}

const WITH_NOTES = `## Why *copies* [differ][raft] <!-- secret -->

Two of three. <!-- secret

## secret

show: secret
-->

![A ring](ring.png)

## Long

${"word ".repeat(200)}

[raft]: https://raft.github.io
`;

test("comments reach no slide, handout or link, and the outline warns with the file's lines", async ({ page, open }) => {
  await openFile({ page, open }, WITH_NOTES);
  await expect(part(page, "outline").getByRole("link")).toHaveText(["Why copies differ", "Long"]);
  await expect(part(page, "lecture-warnings").locator("li")).toHaveText([/^Line 10 .*picture ring\.png/, /^Line 12 .*700 fit a screen/]);
  await assertAccessible(page);
  expect(fileIn(page.url())).toMatch(/^## Why/);
  expect(fileIn(page.url())).not.toContain("secret");
  await link(page, "Present").click();
  await expect(part(page, "slide")).toHaveText("Why copies differTwo of three.A ring");
  await expect(part(page, "slide").locator("h1").locator("em, a")).toHaveText(["copies", "differ"]);
  await page.keyboard.press("Escape");
  await link(page, "Handout").click();
  await says(page, "handout", "Two of three.");
  await expect(page.locator("main")).not.toContainText("secret");
});

test("a link of version 1.2 opens, and the links that its page makes lack its comments", async ({ page, open }) => {
  const file = "# Week 3\n\nIntro\n\n<!--\n## Exam\n\nThe answer is B.\n-->\n\n## Last\n";
  await open(`#/lecture?slides=1${deflateSync(file).toString("base64url")}&view=outline`);
  await expect(part(page, "outline").getByRole("link")).toHaveText(["Week 3", "Last"]);
  expect(fileIn(await link(page, "Present").getAttribute("href"))).toMatch(/^# Week 3\s+Intro\s+<!--\s+-->\s+## Last/);
  await link(page, "Present").click();
  await says(page, "slide", "Intro");
});

test("the handout has a picture and a sentence for each step", async ({ page, open }) => {
  await open(`${LIST}&view=outline`);
  await link(page, "Handout").click();
  await part(page, "handout").waitFor({ timeout: 120_000 });
  const figures = (item) => page.locator(".handout-item").nth(item).locator("[data-test=handout-step]");
  await expect(figures(0).filter({ has: page.locator("svg") })).toHaveText([/\w+\./, /\w+\./]);
  await expect(figures(1).locator(".puzzle-diagram")).toHaveCount(2);
  await expect(figures(2)).toHaveText([/missed/, /old price.*missed/, /The price/]);
  await page.emulateMedia({ media: "print" });
  await expect(button(page, "Print")).toBeHidden();
  await expect(figures(0).locator("svg").first()).toBeVisible();
});

test("every unit with something to show has Present, and a unit's runs are presented too", async ({ page, open }) => {
  await open("#/teach");
  const units = page.locator(".syllabus li:has(> h3)");
  await units.first().waitFor({ state: "attached" });
  await expect(units.filter({ hasNotText: "Present" }).filter({ hasNotText: "Not covered." })).toHaveCount(0);
  const address = await page.locator(".syllabus a[href*='lecture'][href*='program']").first().getAttribute("href");
  await open(address);
  await atRest(page);
  await pressUntilPart(page, "PageDown", await partCount(page));
  await expect(part(page, "arena").first()).toBeAttached();
  expect(page.url()).toContain("&program=");
}, XGA);

test("a single file gives a lecture without any request", async ({ page, allowOrigin }) => {
  const folder = temporaryFolder({ "talk.md": EXAMPLE });
  expect(netsplit(folder, "single", "talk.md", "--from", dist).status).toBe(0);
  const url = pathToFileURL(join(folder, "netsplit-talk.html")).href;
  allowOrigin(url);
  await page.goto(url);
  await says(page, "slide", "Why copies differ");
  await pressUntilPart(page, "PageDown", 5);
  await press(page, "PageDown", "PageDown");
  await page.reload();
  await expect(part(page, "puzzle-lesson")).toBeVisible();
}, { ...XGA, offline: true });
