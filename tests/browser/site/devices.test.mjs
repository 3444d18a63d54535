// Tests the page with a Mac's keyboard, a tablet's keyboard, and a pointer that can't drag.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, toggleMenu } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, button, keys, openSession, part } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

for (const [platform, command, option, control] of [["MacIntel", "Cmd", "Option", "Control"], ["Win32", "Ctrl", "Alt", "Ctrl"]]) {
  test(`shortcuts have the names of the keyboard on ${platform}`, async ({ page, open }) => {
    await page.addInitScript((value) => Object.defineProperty(Navigator.prototype, "platform", { value }), platform);
    await openTask(page, open, ECHO);
    await expect(part(page, "run-button")).toHaveAttribute("title", new RegExp(`${command}.Enter`));
    await expect(page.locator(".cm-corner")).toContainText(`Shift+${option}+F`);
    await fromMenu(page, "Help and shortcuts");
    for (const name of [`${command}+F`, `${command}+click`, `${control}+Space`]) await expect(part(page, "help")).toContainText(name);
  });
}

const REQUESTS = [
  ["{“type”: “read”, “key”: “x”}", "curly quote"],
  ["{‘type’: ‘read’}", "single quote"],
  ['{"type": "read”}', "curly quote"],
  ['{"type"："read"}', "full-width"],
  ['{"type":\u00a0"read"}', "space"],
  ['{"value": –1}', "dash"],
  ['{"value": "“fine” – here",}', "must be a JSON object"],
];

for (const route of ["#/demo/raft-log", "#/03-gossip/flood?program=solution"]) {
  test(`a request's characters that only look like JSON are named on ${route}`, async ({ page, open }) => {
    await openSession({ page, open }, route);
    await keys(page, "r");
    const send = (text) => page.getByLabel("Request, as JSON").fill(text).then(() => button(page, "Send").click());
    for (const [text, mistake] of REQUESTS) {
      await send(text);
      await expect(page.locator(".form-error")).toContainText(mistake);
    }
    await send('{"type": "read", "key": "“x”"}');
    await expect(part(page, "action-dialog")).toHaveCount(0);
  });
}

test("the menu resizes a column in view without dragging", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  const lesson = page.locator("[data-column=lesson]");
  const width = await lesson.evaluate((column) => column.clientWidth);
  await toggleMenu(page);
  await button(page, "Wider").click();
  await expect(lesson).toHaveJSProperty("clientWidth", width + 48);
  await assertAccessible(page, ".more");
  await button(page, "Narrower").click();
  await expect(lesson).toHaveJSProperty("clientWidth", width);
}, LAPTOP);
