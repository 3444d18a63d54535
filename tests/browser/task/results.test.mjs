// Tests what the page shows after an exception, after printing and after success.

import { assertAccessible } from "../support/accessibility.mjs";
import { openAsOnePage, openTask, program, run, setProgram, showAllResults, showColumn, showReading } from "../support/course.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, PHONE, WHOLE, button, clock, part, says } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const handler = (...lines) => `import json\nfrom sim import node\n\n@node.raw\ndef receive(text):\n${lines.map((line) => `    ${line}\n`).join("")}`;
const RAISES = handler('json.loads(text)["type"]', "pass");
const activeLine = (page, editor) => part(page, editor).locator(".cm-focused .cm-activeLine");

async function runProgram(page, open, text, task = ECHO) {
  await openAsOnePage(page, open, task);
  await setProgram(page, text);
  await run(page);
}

for (const [name, device] of [["laptop", { ...LAPTOP, ...MOVING, colorScheme: "dark" }], ["phone", PHONE]]) {
  test(`on a ${name}, an exception leads the results, and a click goes to its line`, async ({ page, open }) => {
    await runProgram(page, open, RAISES);
    await says(page, "verdict", /Error in line 6\. KeyError/);
    await expect(part(page, "verdict")).toBeInViewport(WHOLE);
    await expect(part(page, "diagnostic").filter({ hasText: "KeyError" }), "no scenario repeats it").toHaveCount(1);
    await part(page, "arena").scrollIntoViewIfNeeded();
    await says(page, "caption", "KeyError");
    await assertAccessible(page);
    await showAllResults(page);
    await part(page, "line-link").press("Enter");
    await expect(activeLine(page, "editor")).toContainText('["type"]');
  }, device);
}

test("a line of given code in an exception opens that file", async ({ page, open }) => {
  // The given code of this task calls a function that the program lacks.
  await runProgram(page, open, "# nothing yet\n", "01-messages/retry");
  await showAllResults(page);
  const link = part(page, "given-line").first();
  await expect(link).toHaveText(/\.py, line \d+/);
  await link.click();
  await expect(activeLine(page, "given-code")).toContainText(await link.locator("code").textContent());
});

test("the output has whole lines in pages, and each line leads to its moment", async ({ page, open }) => {
  const long = "word ".repeat(100).trim();
  await runProgram(page, open, handler(`print("${long}")`, "for number in range(1000):", '    print("line", number)'));
  await showReading(page, "Output");
  const lines = part(page, "output").getByRole("listbox").getByRole("option");
  await expect(lines).toHaveCount(200);
  await expect(lines.first().locator("code")).toHaveText(long);
  await lines.first().click();
  await expect.poll(() => clock(page)).toBe(parseFloat(await lines.first().innerText()));
  await button(page, "Show later lines").click();
  await expect(lines.first()).toContainText("line 199");
  await part(page, "output").getByRole("listbox").press("End");
  await says(page, "output", "1801–2000 of 2000");
  await expect(lines.last()).toBeInViewport();
  await expect(part(page, "caption")).toContainText(await lines.last().locator("code").innerText());
  await page.getByLabel("Search the output").fill("WORD");
  await expect(lines).toHaveCount(2);
  await assertAccessible(page);
}, LAPTOP);

test("the output can be limited to one node", async ({ page, open }) => {
  await runProgram(page, open, 'from sim import log, node\nlog("I am " + node.id)\n', "03-gossip/flood");
  await showReading(page, "Output");
  await page.getByLabel("Show the output of this node").selectOption("n2");
  await expect(part(page, "output").locator("code", { hasText: "I am" })).toHaveText(["I am n2"]);
});

test("on a tall screen, Explain keeps the cluster in view, and success replaces it with a comparison", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await run(page);
  await button(page, "Explain").first().click();
  await expect(page.locator(".story-step").first()).toBeInViewport(WHOLE);
  await expect(part(page, "arena")).toBeInViewport(WHOLE);
  await setProgram(page, `# My own words.\n${program(ECHO, "solution")}`);
  await run(page);
  await expect(part(page, "solved")).toBeInViewport(WHOLE);
  await expect(part(page, "focus-pane")).toHaveCount(0);
  await expect(part(page, "solved").getByRole("link")).toHaveCount(1);
  await showAllResults(page);
  await button(page, "Compare with our solution").press("Enter");
  await part(page, "solution").getByText("# My own words.").waitFor();
  expect((await part(page, "solution").boundingBox()).width).toBeGreaterThan(1300);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(button(page, "Compare with our solution")).toBeFocused();
  await showColumn(page, "lesson");
  await button(page, "Hints").click();
  await part(page, "solution-button").click();
  await expect(part(page, "solution"), "a solved task needs no warning").toBeVisible();
}, { viewport: { width: 1366, height: 1000 } });
