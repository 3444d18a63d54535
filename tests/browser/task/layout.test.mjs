// Tests that the run bar fits on laptops and phones.

import assert from "node:assert/strict";
import { openTask, run, setProgram, tasks } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

test("the editor stays in place when the run status changes", async ({ page, open }) => {
  // At this width, a short status fits on one line beside the controls, and a long one barely does.
  await page.setViewportSize({ width: 1440, height: 900 });
  await openTask(page, open, tasks[0]);
  const editorTop = async () => (await page.locator(".editor-pane").boundingBox()).y;
  const before = await editorTop();
  await run(page);
  await setProgram(page, "# changed\n");
  await page.getByText("Press Run to test your changes").waitFor();
  assert.equal(await editorTop(), before);
});

test("all controls of the run bar fit on a phone", async ({ page, open }) => {
  const width = 390;
  await openTask(page, open, tasks[0]);
  await page.setViewportSize({ width, height: 800 });
  await page.getByRole("button", { name: "Code", exact: true }).click();
  for (const control of ["select", "[data-test=run-button]", "[data-test=seed-input]", "[data-test=new-seed]"]) {
    const locator = page.locator(`[data-test=run-bar] ${control}`);
    await locator.waitFor();
    const box = await locator.boundingBox();
    assert.ok(box.x + box.width <= width, `${control} ends at ${box.x + box.width} px`);
  }
});

test("a wrapped line keeps its indentation", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await setProgram(page, `def f():\n    # ${"many words ".repeat(30)}\n`);
  const comment = page.locator("[data-test=editor] .cm-line span", { hasText: "many words" });
  const starts = await comment.evaluate((span) => [...span.getClientRects()].map((row) => row.left));
  assert.ok(starts.length > 1);
  assert.ok(Math.min(...starts) > starts[0] - 3, `the rows start at ${starts} px`);
});
