// Tests programs that loop forever, don't parse, raise an exception or exhaust memory. Each must get the right
// diagnostic, and the next run must work.

import { openTask, program, run, setProgram, showColumn, tasks, waitUntilAllPass } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { part } from "../support/session.mjs";
import { slowClocks } from "../support/workers.mjs";

const task = tasks[0];

const programWithHandler = (body) => `from sim import node, emit\n\n\n@node.raw\ndef receive(text):\n${body}\n`;

const HOSTILE_PROGRAMS = [
  ["loops forever", programWithHandler("    while True:\n        pass"), /didn't end/, "6"],
  ["does not parse", "from sim import node\n\ndef receive(text)\n    pass\n", /SyntaxError/, "3"],
  ["raises", programWithHandler("    return text.nope"), /AttributeError/, "6"],
  ["exhausts memory", programWithHandler("    items = [text]\n    while True:\n        items = items + items"), /ran out of memory/, null],
];

async function solve(page) {
  await setProgram(page, program(task, "solution"));
  await run(page);
  await waitUntilAllPass(page);
}

for (const [behaviour, text, message, line] of HOSTILE_PROGRAMS) {
  test(`a program that ${behaviour} gets a diagnostic, and the next run works`, async ({ page, open, context }) => {
    await slowClocks(context);
    await openTask(page, open, task);
    await setProgram(page, text);
    await run(page);
    await showColumn(page, "run");
    await part(page, "results").getByText(message).first().waitFor();
    if (line) await expect(page.locator(`[data-test=diagnostic][data-line="${line}"]`).first()).toBeAttached();
    await solve(page);
  });
}

// Each call of the simulator restarts the count of instructions, so this loop runs for hours.
test("the page responds during an endless loop, and Stop ends the loop's worker", async ({ page, open }) => {
  await openTask(page, open, task);
  await setProgram(page, programWithHandler("    from sim import now\n    while True:\n        sum(range(10**7), now())"));
  await part(page, "run-button").click();
  await expect(part(page, "run-progress").locator("progress")).not.toHaveAttribute("max", "1");
  const [worker] = page.workers();
  await part(page, "editor").locator(".cm-content").pressSequentially("# typed meanwhile");
  await expect(part(page, "editor")).toContainText("# typed meanwhile");
  await expect(part(page, "run-bar")).toHaveAttribute("data-busy", "true");
  await part(page, "stop-button").click();
  await expect(part(page, "results")).toContainText("You stopped the run.");
  await expect.poll(() => page.workers().includes(worker)).toBe(false);
  await solve(page);
});
