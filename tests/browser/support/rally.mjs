// A run of 25 nodes with as much traffic as a test or a benchmark asks for.

import { openTask, program, setProgram, showTab } from "./course.mjs";

const TASK = "03-gossip/tree-repair";

// Each node keeps `balls` messages under way. Only the scenario with 25 nodes fails, so the page opens that one.
export const rally = (balls) => `from sim import after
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

export async function eventCount(page) {
  await showTab(page, "Events");
  return parseInt(await page.locator(".events-head .numeric").innerText(), 10);
}
