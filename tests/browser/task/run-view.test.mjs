// Tests navigation from a failed check to its events in the diagram and the table, and the saving of drafts.

import { fromMenu, openTask, run, setProgram, showAllResults, showColumn, showTab, tasks } from "../support/course.mjs";
import { painted } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { PHONE } from "../support/session.mjs";

const task = tasks[0];

test("a click on a failed check leads to its witness in the diagram and in the table", async ({ page, open }) => {
  await openTask(page, open, task);
  await run(page);
  await showAllResults(page);
  await page.locator("[data-check][data-outcome=fail] button").first().click();
  await page.locator("[data-test=story]").waitFor();
  await showTab(page, "Timeline");
  await page.locator("[data-test=diagram] .is-witness-mark, [data-test=diagram] .is-witness").first().waitFor();
  await showTab(page, "Events");
  await page.locator("[data-test=events] [data-witness=true]").first().waitFor();
});

test("a click in the diagram selects the event under the pointer", async ({ page, open }) => {
  await openTask(page, open, task);
  await run(page);
  await showTab(page, "Timeline");
  const diagram = page.locator("[data-test=diagram]");
  await diagram.press("0");
  await painted(page);
  // The start of the last arrow is a send event. `position` is relative to the diagram, and `x` to its lanes.
  const { x, position } = await diagram.locator(".is-request").evaluate((arrows) => {
    const [x, y] = arrows.getAttribute("d").split("M").at(-1).split(/[ L]/).map(Number);
    return { x, position: { x: x + arrows.ownerSVGElement.x.baseVal.value, y } };
  });
  await diagram.click({ position });
  await expect.poll(async () => Math.abs((await diagram.locator(".cursor").getAttribute("x1")) - x)).toBeLessThan(12);
});

test("an event of the table shows its body and the node's variables just after it", async ({ page, open }) => {
  await openTask(page, open, task);
  await run(page);
  await showAllResults(page);
  await page.locator("[data-scenario] button").first().click();
  await showTab(page, "Events");
  await page.locator("[data-test=events] [data-event]").nth(4).click();
  await page.locator("[data-test=details]").first().waitFor();
  await page.locator("[data-test=variables-button]").first().click();
  const variables = page.locator("[data-test=variables]").first();
  await variables.waitFor();
  await expect(variables).toHaveText(/greetings/, { useInnerText: true });
});

test("a draft survives a reload, and reset restores the starter", async ({ page, open }) => {
  await openTask(page, open, task);
  await setProgram(page, "from sim import node\n# my own words\n");
  await page.reload();
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  await page.getByText("# my own words").first().waitFor();
  await fromMenu(page, "Reset code");
  await page.getByText("def receive").first().waitFor();
});

test("on a phone, the timeline's open legend leaves its button free beside a long description", async ({ page, open }) => {
  await open(`#/${task}`);
  await page.locator("[data-test=lesson]").waitFor();
  await run(page);
  await showColumn(page, "run");
  await showTab(page, "Timeline");
  const button = page.locator(".diagram-legend > summary");
  await button.tap();
  await page.locator(".timeline-tab .readout").evaluate((readout) => readout.append(" a long description".repeat(8)));
  await button.tap();
  await expect(page.locator(".diagram-legend .legend")).toBeHidden();
}, PHONE);
