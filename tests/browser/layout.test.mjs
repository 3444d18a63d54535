// Tests that the run bar fits on laptops and phones.

import assert from "node:assert/strict";
import { openTask, run, tasks } from "./course.mjs";
import { test } from "./harness.mjs";

test("the editor stays in place when the run status changes", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  const editorTop = async () => (await page.locator(".editor-pane").boundingBox()).y;
  const before = await editorTop();
  await run(page);
  assert.equal(await editorTop(), before);
});

test("all controls of the run bar fit on a phone", async ({ page, open }) => {
  const width = 390;
  await openTask(page, open, tasks[0]);
  await page.setViewportSize({ width, height: 800 });
  await page.getByRole("button", { name: "Code", exact: true }).click();
  for (const control of ["select", "[data-test=run-button]", "[data-test=new-seed]"]) {
    const locator = page.locator(`[data-test=run-bar] ${control}`);
    await locator.waitFor();
    const box = await locator.boundingBox();
    assert.ok(box.x + box.width <= width, `${control} ends at ${box.x + box.width} px`);
  }
});
