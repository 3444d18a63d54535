// A run of 25 nodes with as much traffic as a test or a benchmark asks for, and the measurements on it.

import { openTask, program, run, setProgram, showTab } from "./course.mjs";
import { longestTask } from "./main-thread.mjs";

const TASK = "03-gossip/tree-repair";

// Each node keeps `balls` messages under way. Only the scenario with 25 nodes fails, so the page opens that one.
const rally = (balls) => `from sim import after
${program(TASK, "solution")}
def serve():
    for ball in range(${balls}):
        send(node.peers[(ball * 7 + int(node.id[1:])) % 24], {"type": "ball"})

if len(node.ids) == 25:
    node.on("ball")(lambda msg: None)
    node.on("read")(lambda msg: reply(msg, {"type": "read_ok", "messages": []}))
    after(int(node.id[1:]) * 2, lambda: every(50, serve))
`;

export async function prepareRally(page, open, balls) {
  await openTask(page, open, TASK);
  await setProgram(page, rally(balls));
}

async function playFromMiddle(page) {
  await page.locator(".stage-note", { hasText: "values" }).waitFor({ timeout: 120_000 });
  await page.getByLabel("Stop at key moments").uncheck();
  await page.getByRole("slider").fill("550");
  await page.locator("[data-test=stage]").press("Space");
}

// Returns the frames per second with 100 messages under way.
export async function frameRate(page, open) {
  await prepareRally(page, open, 4);
  await run(page);
  await playFromMiddle(page);
  return framesPerSecond(page);
}

export function framesPerSecond(page) {
  return page.evaluate(async (frames) => {
    const nextFrame = () => new Promise(requestAnimationFrame);
    const start = await nextFrame();
    for (let frame = 1; frame < frames; frame += 1) await nextFrame();
    return (frames * 1000) / ((await nextFrame()) - start);
  }, 300);
}

// Returns the longest task while a run of over 200,000 events arrives, opens and plays.
export async function longestTaskOfLongRun(page, open) {
  // The first run of a visit also compiles code and saves the site for offline use. It has a row of its own.
  await prepareRally(page, open, 0);
  await run(page);
  await page.waitForTimeout(8_000);
  await setProgram(page, rally(56));
  const longest = await longestTask(page, async () => {
    await run(page);
    await playFromMiddle(page);
    await page.waitForTimeout(2_000);
  });
  const events = await eventCount(page);
  if (events < 200_000) throw new Error(`the run has only ${events} events`);
  return longest;
}

export async function eventCount(page) {
  await showTab(page, "Events");
  return parseInt(await page.locator(".events-head .numeric").innerText(), 10);
}
