// Tests programs that loop forever, don't parse, raise an exception or exhaust memory. Each must get the right
// diagnostic, the page must stay responsive, and the next run must work.

import assert from "node:assert/strict";
import { checks, waitUntilIdle, openTask, program, run, setProgram, tasks } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { longestTask } from "../../../benches/browser/main-thread.mjs";

const RESPONSE_MS_MAX = 250;
const task = tasks[0];

const programWithHandler = (body) => `from sim import node, emit\n\n\n@node.raw\ndef receive(text):\n${body}\n`;

const HOSTILE_PROGRAMS = [
  ["loops forever", programWithHandler("    while True:\n        pass"), /didn't end/, "6"],
  ["does not parse", "from sim import node\n\ndef receive(text)\n    pass\n", /SyntaxError/, "3"],
  ["raises", programWithHandler("    return text.nope"), /AttributeError/, "6"],
  ["exhausts memory", programWithHandler("    items = [text]\n    while True:\n        items = items + items"), /ran out of memory/, null],
];

for (const [behaviour, text, message, line] of HOSTILE_PROGRAMS) {
  test(`a program that ${behaviour} gets a diagnostic, and the next run works`, async ({ page, open }) => {
    await openTask(page, open, task);
    await setProgram(page, text);
    const { cpuMs } = await longestTask(page, () => run(page));
    const results = page.locator("[data-test=results]");
    await results.getByText(message).first().waitFor();
    if (line) assert.ok(await page.locator(`[data-test=diagnostic][data-line="${line}"]`).count(), `expected line ${line}`);
    assert.ok(cpuMs <= RESPONSE_MS_MAX, `the page computed for ${cpuMs.toFixed(0)} ms without handling input`);

    await setProgram(page, program(task, "solution"));
    await run(page);
    const rows = await checks(page);
    assert.notEqual(rows.length, 0);
    assert.deepEqual(rows.filter((row) => row.outcome !== "pass"), []);
  });
}

test("Stop ends an endless loop immediately", async ({ page, open }) => {
  await openTask(page, open, task);
  await setProgram(page, HOSTILE_PROGRAMS[0][1]);
  await page.locator("[data-test=run-button]").click();
  await page.locator("[data-test=run-bar][data-busy=true]").waitFor();
  const elapsedMs = await page.locator("[data-test=stop-button]").evaluate(async (stop) => {
    const bar = document.querySelector("[data-test=run-bar]");
    const start = performance.now();
    stop.click();
    while (bar.dataset.busy === "true") await new Promise((resolve) => setTimeout(resolve, 5));
    return performance.now() - start;
  });
  assert.ok(elapsedMs <= RESPONSE_MS_MAX, `stopping took ${elapsedMs.toFixed(0)} ms`);
  await waitUntilIdle(page);
});
