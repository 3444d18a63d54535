// Performs every action of a live session by mouse, touch, buttons and keys, and checks its effect on the run.

import assert from "node:assert/strict";
import { MOVING, painted } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, PHONE, RAFT, SANDBOX, button, centre, clock, configure, digest, keys, node, wall } from "../support/session.mjs";
import { confirmDialog, openSession, part, says, settled, type } from "../support/session.mjs";

const menuItem = (page, name) => page.getByRole("menuitem", { name }).first();
const between = (one, other) => ({ x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 });

// Each way of input has the same methods. `choose` picks an item of the open menu, by its label or by its key.
function byButtons(page, press = (target) => target.click()) {
  const choose = (label) => press(menuItem(page, label));
  const submit = () => press(page.locator("dialog[open] .is-primary"));
  async function main(...labels) {
    await press(button(page, "All actions"));
    for (const label of labels) await choose(label);
  }
  return {
    choose,
    submit,
    main: (label) => main(label),
    node: (name) => main("Choose a node", name),
    message: () => main("Choose a message", "c1 → n1"),
    link: (label) => main("Choose a node", "n1", "Cut or heal", `${label} to n2`),
    split: () => main("Split").then(submit),
    undo: () => press(button(page, "Undo")),
  };
}

function byKeys(page) {
  return {
    choose: (_, key) => type(page, key),
    main: (_, key) => type(page, key),
    submit: () => confirmDialog(page),
    node: (name) => type(page, name.slice(1)),
    message: () => type(page, "m", "1"),
    link: () => type(page, "1", "l", "2"),
    split: () => type(page, "s").then(() => confirmDialog(page)),
    undo: () => type(page, "u"),
  };
}

// A client glides to the node that it asks, and takes its message along.
async function boxAtRest(page, target) {
  const boxes = [];
  do boxes.unshift(await painted(page).then(() => target.boundingBox()));
  while (boxes.length < 3 || JSON.stringify(boxes[0]) !== JSON.stringify(boxes[2]));
  return boxes[0];
}

function byPointer(page, { press, point, drag }) {
  const buttons = byButtons(page, press);
  // On a phone, the way to the buttons below the picture scrolls the cluster out of view.
  const showCluster = () => page.evaluate(() => scrollTo(0, 0));
  return {
    ...buttons,
    async node(name) {
      await showCluster();
      await point(await centre(page, name));
    },
    async message() {
      await showCluster();
      const { x, y, width, height } = await boxAtRest(page, page.locator(".arena .dot-request"));
      await point({ x: x + width / 2, y: y + height / 2 });
    },
    async link(label) {
      await point(between(await centre(page, "n1"), await centre(page, "n2")));
      await buttons.choose(label);
    },
    async split() {
      await showCluster();
      const { x, y } = between(await centre(page, "n2"), await centre(page, "n3"));
      await drag({ x, y }, { x: x - 150, y });
    },
  };
}

function byMouse(page) {
  async function drag(from, to) {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 3 });
    await page.mouse.up();
  }
  return byPointer(page, { point: ({ x, y }) => page.mouse.click(x, y), drag });
}

function byTouch(page) {
  async function drag(from, to) {
    const devtools = await page.context().newCDPSession(page);
    // By the timestamps, the finger rests before it lifts. After a flick, Chromium would swallow the next tap.
    const touches = [["touchStart", 360, from], ["touchMove", 330, between(from, to)], ["touchMove", 300, to], ["touchEnd", 0]];
    const now = Date.now();
    await Promise.all(touches.map(([type, msAgo, ...touchPoints]) =>
      devtools.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp: (now - msAgo) / 1000 })));
  }
  return byPointer(page, { press: (target) => target.tap(), point: ({ x, y }) => page.touchscreen.tap(x, y), drag });
}

async function checkNodesAndLinks(page, input) {
  const changes = [["Crash", "c", "crashed"], ["Restart", "c", "running"], ["Pause", "p", "paused"], ["Resume", "p", "running"]];
  for (const [label, key, status] of changes) {
    await input.node("n3");
    await input.choose(label, key);
    await node(page, "n3", `[data-status=${status}]`).waitFor();
  }
  await input.link("Cut the link");
  await page.locator(".arena .arena-cut-sign").waitFor();
  await input.link("Heal the link");
  await page.locator(".arena .arena-cut-sign").waitFor({ state: "detached" });
}

async function checkSettings(page, input) {
  await input.node("n2");
  await input.choose("clock skew", "k");
  await page.getByLabel("Clock skew (ms)").fill("-300");
  await input.submit();
  await says(page, "caption", /n2.*300/);
  await input.main("loss and latency", "f");
  for (const [label, value] of [["Loss between", "30"], ["Lowest", "40"], ["Highest", "40"]]) {
    await part(page, "action-dialog").getByLabel(label).fill(value);
  }
  await input.submit();
  await page.locator(".arena-faults", { hasText: "30" }).waitFor();
}

// The cluster is silent, so the next event is the end of the request's journey.
async function expectNextEventAt(page, ms) {
  await settled(page);
  await keys(page, "ArrowRight");
  await expect.poll(() => clock(page)).toBe(ms);
}

async function checkMessages(page, input) {
  await input.node("n1");
  await input.choose("Send a request", "r");
  await page.getByLabel("Request, as JSON").fill('{"type": "read"}');
  await input.submit();
  await node(page, "c1").filter({ hasText: "read" }).waitFor();
  await expectNextEventAt(page, 40);
  await page.getByRole("slider", { name: "Simulated time" }).fill("12");
  await settled(page);
  await input.message();
  await input.choose("Delay by 50 ms", "w");
  await expectNextEventAt(page, 90);
  await input.undo();
  await settled(page);
  await input.message();
  await input.choose("Drop", "d");
  await settled(page);
  await keys(page, "End");
  await node(page, "c1").filter({ hasText: "no response" }).waitFor();
}

const INPUTS = [["mouse", byMouse, LAPTOP], ["touch", byTouch, PHONE], ["buttons", byButtons, LAPTOP], ["keys", byKeys, LAPTOP]];
for (const [name, createInput, options] of INPUTS) {
  test(`every action works by ${name}`, async ({ page, open }) => {
    await openSession({ page, open }, SANDBOX);
    await configure(page, { "Program on the nodes": "push-gossip" });
    await page.evaluate(() => scrollTo(0, 0));
    await keys(page);
    const input = createInput(page);
    await checkNodesAndLinks(page, input);
    await checkSettings(page, input);
    await checkMessages(page, input);
    await input.split();
    await wall(page).waitFor();
    await input.main("Heal the network", "h");
    await wall(page).waitFor({ state: "detached" });
  }, { ...options, ...MOVING });
}

test("an action in the past replaces the later events, and undo brings them back", async ({ page, open }) => {
  await openSession({ page, open }, RAFT);
  const digestAt = (ms) => settled(page).then(() => page.getByRole("slider", { name: "Simulated time" }).fill(ms)).then(() => digest(page));
  await digestAt("400");
  await keys(page, "1", "c");
  const original = await digestAt("600");
  await digestAt("200");
  await says(page, "session-status", "An action here replaces the later events");
  await keys(page, "2", "c");
  await says(page, "session-status", "You crashed n2. The later events were replaced");
  assert.notEqual(await digestAt("600"), original);
  await node(page, "n1", "[data-status=running]").waitFor();
  await keys(page, "u");
  assert.equal(await digestAt("600"), original);
});

test("an action replaces one that the viewer has just stepped back over", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await keys(page, "ArrowRight", "1", "c");
  await settled(page);
  await node(page, "n1", ":not([data-status=running])").waitFor();
  while (await node(page, "n1", ":not([data-status=running])").count()) await keys(page, "ArrowLeft");
  await keys(page, "3", "c");
  await node(page, "n3", ":not([data-status=running])").waitFor();
  await expect(node(page, "n1")).toHaveAttribute("data-status", "running");
});

test("several cuts before the start stay faults, and none is announced as healed", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await configure(page, { Nodes: 4 });
  for (const link of ["1l3", "1l4", "2l4"]) await keys(page, ...link).then(() => settled(page));
  await expect(part(page, "session")).not.toHaveText(/healed/, { useInnerText: true });
  await keys(page, "h");
  await says(page, "session-status", "You healed");
});

test("a menu holds the clock, and forms explain bad input", async ({ page, open }) => {
  await openSession({ page, open }, RAFT);
  await keys(page, "Space", "a", "ArrowDown", "ArrowDown", "Enter");
  await page.locator("[data-playing=false]").waitFor();
  await page.getByLabel("Request, as JSON").fill("[1]");
  await page.keyboard.press("Enter");
  await says(page, "action-dialog", "must be a JSON object");
  await page.keyboard.press("Escape");
  await page.locator("[data-playing=true] .arena:focus").waitFor();
  await keys(page, "s", "Space", "Tab", "Space", "Enter");
  await says(page, "action-dialog", "Choose at least one node");
  await page.keyboard.press("Escape");
  await part(page, "action-dialog").waitFor({ state: "detached" });
  await keys(page, "?");
  await says(page, "action-dialog", "Play or pause");
});

test("an open menu stays in view when the window shrinks", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await button(page, "All actions").click();
  await page.setViewportSize({ width: 1024, height: 650 });
  await expect(part(page, "menu")).toBeInViewport({ ratio: 0.99 });
}, { viewport: { width: 1920, height: 1080 } });
