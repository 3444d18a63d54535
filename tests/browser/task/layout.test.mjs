// Tests that the run bar fits on laptops and phones.

import { openTask, run, setProgram, tasks } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";

test("the editor stays in place when the run status changes", async ({ page, open }) => {
  // At this width, a short status fits on one line beside the controls, and a long one barely does.
  await page.setViewportSize({ width: 1440, height: 900 });
  await openTask(page, open, tasks[0]);
  const editorTop = async () => (await page.locator(".editor-pane").boundingBox()).y;
  await page.evaluate(() => document.fonts.ready);
  const before = await editorTop();
  await run(page);
  await setProgram(page, "# changed\n");
  await page.getByText("Press Run to test your changes").waitFor();
  await expect.poll(editorTop).toBe(before);
});

test("all controls of the run bar fit on a phone", async ({ page, open }) => {
  const width = 390;
  await openTask(page, open, tasks[0]);
  await page.setViewportSize({ width, height: 800 });
  await page.getByRole("button", { name: "Code", exact: true }).click();
  for (const control of ["select", "[data-test=run-button]", "[data-test=seed-input]", "[data-test=new-seed]"]) {
    const locator = page.locator(`[data-test=run-bar] ${control}`);
    await locator.waitFor();
    await expect.poll(() => locator.boundingBox().then((box) => box.x + box.width), control).toBeLessThanOrEqual(width);
  }
});

test("a wrapped line keeps its indentation", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await setProgram(page, `def f():\n    # ${"many words ".repeat(30)}\n`);
  const comment = page.locator("[data-test=editor] .cm-line span", { hasText: "many words" });
  await expect(async () => {
    const starts = await comment.evaluate((span) => [...span.getClientRects()].map((row) => row.left));
    expect(starts.length).toBeGreaterThan(1);
    expect(Math.min(...starts)).toBeGreaterThan(starts[0] - 3);
  }).toPass();
});
