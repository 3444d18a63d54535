// Tests the page under a stand-in for a browser's translator, which replaces text nodes with <font> elements.

import assert from "node:assert/strict";
import { openTask, program, run, setProgram } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { ECHO, waitForSolved } from "../support/work.mjs";

// Puts all translatable text between « and ».
function translate() {
  const app = document.getElementById("app");
  app.normalize();
  for (const element of app.querySelectorAll(":not(font, option)")) {
    for (const text of [...element.childNodes].filter((node) => element.translate && node instanceof Text)) {
      element.insertBefore(Object.assign(document.createElement("font"), { textContent: `«${text.data}»` }), text);
      element.removeChild(text);
    }
  }
}

async function translateInIsolation(page) {
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send("Page.getFrameTree");
  const world = await session.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id });
  await session.send("Runtime.evaluate", { expression: `(${translate})()`, contextId: world.executionContextId });
}

const STEPS = [
  run,
  (page) => page.locator("[data-check][data-outcome=fail] button").first().click(),
  (page) => page.locator("[data-test=hint-button]").click(),
  (page) => setProgram(page, program(ECHO, "solution")),
  run,
];

// Returns the page's words after each step.
async function wordsAfterSteps(page, site, beforeStep) {
  await openTask(page, (route) => page.goto(site.url + route), ECHO);
  const parts = page.locator("[data-test=lesson], [data-test=run-bar], [data-test=results], [data-test=statistics]");
  const words = [];
  for (const step of STEPS) {
    await beforeStep(page);
    await step(page);
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
    words.push((await parts.allTextContents()).map((text) => text.replace(/[«»]/g, "")));
  }
  return words;
}

test("a translated page shows the same as the original, and code is left alone", async ({ page, serveSite }) => {
  const expected = await wordsAfterSteps(page, await serveSite(), () => {});
  for (const translator of [translateInIsolation, (page) => page.evaluate(translate)]) {
    assert.deepEqual(await wordsAfterSteps(page, await serveSite(), translator), expected);
    assert.match(await page.locator(".prose p").first().innerText(), /^«/);
    assert.equal(await page.locator("code font, pre font, kbd font").count(), 0);
    assert.equal(await page.locator("[data-test=editor] .cm-content").getAttribute("translate"), "no");
    await page.locator(".bar-home").click();
    await waitForSolved(page, 1);
  }
});
