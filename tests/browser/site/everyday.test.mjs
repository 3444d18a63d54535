// Tests what people do with any web page: type an address, select, copy and print.

import assert from "node:assert/strict";
import { openTask, program, run, setProgram, showAllResults } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { RAFT, keys, openSession, playStep } from "../support/session.mjs";
import { ECHO, press } from "../support/work.mjs";

const selectedText = (page) => page.evaluate(() => getSelection().toString().trim());

test("an address without its slash works in a new page and in an open one", async ({ page, open }) => {
  for (const [address, selector] of [
    [`#${ECHO}`, "[data-test=lesson]"],
    ["#03-gossip", ".track-page"],
    ["#", "[data-test=start]"],
    ["#//01-messages", ".track-page"],
  ]) {
    await open(address);
    await page.locator(selector).waitFor();
  }
  await page.goBack();
  await page.locator("[data-test=start]").waitFor();
});

test("the reason of a failed check can be selected", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await run(page);
  await showAllResults(page);
  const reason = page.locator("[data-check][data-outcome=fail]:has(button) [data-test=reason]").first();
  await reason.click({ clickCount: 3, position: { x: 5, y: 5 } });
  await expect.poll(() => selectedText(page)).toContain(await reason.innerText());
});

test("copying works without the APIs that plain HTTP lacks", async ({ page, open }) => {
  await page.addInitScript(() => {
    for (const name of ["clipboard", "serviceWorker"]) delete Navigator.prototype[name];
    delete globalThis.caches;
  });
  await openTask(page, open, ECHO);
  await press(page, "Hints");
  await page.locator("[data-test=solution-button]").click();
  await page.locator("[data-test=solution-yes]").click();
  await press(page.locator("[data-test=solution]"), "Copy");
  await page.getByText("Copied", { exact: true }).waitFor();
  await expect.poll(() => selectedText(page)).toBe(program(ECHO, "solution").trim());
});

test("portrait paper gets the lesson, the results and the whole program, in light colours", async ({ page, open }) => {
  const lines = 300;
  await openTask(page, open, ECHO);
  await setProgram(page, program(ECHO, "starter") + "# more\n".repeat(lines));
  for (const name of ["Hints", "Show a hint"]) await press(page, name);
  await run(page);
  await page.setViewportSize({ width: 720, height: 1000 });
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("[data-test=hint]")).toBeVisible();
  const parts = ["[data-test=lesson]", ".printed-program", "[data-test=results]", "[data-test=run-view]"];
  await expect(async () => {
    const [lesson, code, results, view] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
    assert.ok(lesson.y + lesson.height <= results.y && results.y + results.height <= view.y && view.y + view.height <= code.y);
    assert.ok(code.height > lines * 12, `the program is ${code.height} px high`);
  }).toPass();
  await page.evaluate(() => addEventListener("beforeprint", () => (window.printed = document.documentElement.dataset.theme)));
  await page.pdf();
  await expect.poll(() => page.evaluate(() => [window.printed, document.documentElement.dataset.theme])).toEqual(["light", "dark"]);
}, { colorScheme: "dark" });

test("a printed demo has the whole step, or the whole program", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await playStep(page);
  await page.emulateMedia({ media: "print" });
  const texts = page.locator(".guide-text, .guide-choice, .guide-result");
  await expect(texts.first()).toBeVisible();
  await expect(texts.filter({ visible: false })).toHaveCount(0);
  await page.setViewportSize({ width: 1000, height: 720 });
  await keys(page, "2", "e");
  await expect(async () => {
    const [code, panel] = await Promise.all([".printed-program", ".session-code"].map((part) => page.locator(part).boundingBox()));
    assert.ok(code.height > 720 && panel.height >= code.height, `${panel.height} of ${code.height} px are printed`);
  }).toPass();
}, { viewport: { width: 720, height: 1000 } });

test("the editor's help says that disk.append adds data, not a line", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, "");
  await page.locator("[data-test=editor] .cm-content").pressSequentially("disk.app");
  await page.getByText("Adds data at the end of a file").waitFor();
});
