// Tests the tools that find and explain failures, as a learner uses them.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openAsOnePage, program, run, setProgram, showAllResults, showColumn, showReading, showTab } from "../support/course.mjs";
import { rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, SMALL_LAPTOP, button, part, says } from "../support/session.mjs";

const VOTE = "06-elections/persistent-vote";
const COUNTER = "05-counters/lost-update";

const mistake = (task, slug) => mistakes(task).find((found) => found.slug === slug).text;

async function runProgram(page, open, task, text) {
  await openAsOnePage(page, open, task);
  await setProgram(page, text);
  await run(page);
}

async function explainFirstFailure(page) {
  await button(part(page, "verdict"), "Explain").click();
  await part(page, "story").waitFor();
}

async function repeatWith(page, text, verdict) {
  await setProgram(page, text);
  await button(page, "Run the same faults with the new code").click();
  await says(page, "replay-verdict", verdict);
  await expect(part(page, "replay-verdict")).toBeInViewport();
}

test("a failure becomes a story, and the same faults judge each edit", async ({ page, open }) => {
  const wrong = mistake(VOTE, "responds-before-sync");
  await runProgram(page, open, VOTE, wrong);
  await explainFirstFailure(page);
  await expect(part(page, "shrink-status")).toContainText("found no shorter one");
  await says(page, "story", "crashes");
  await expect(page.locator(".is-suspect > .story-step")).toBeFocused();
  await expect(part(page, "first-lines").getByRole("button")).toHaveCount(3);
  await page.locator(".story-step").first().click();
  await repeatWith(page, `${wrong}\n# Only a comment.\n`, "Still fails");
  await says(page, "comparison", "your edit changed nothing");
  await repeatWith(page, program(VOTE, "solution"), "This run passes");
  await says(page, "comparison", "First difference");
  await assertAccessible(page);
}, LAPTOP);

test("a story opens at its marked step, and the arrow keys lead the debugger through it", async ({ page, open }) => {
  await runProgram(page, open, VOTE, mistake(VOTE, "responds-before-sync"));
  await explainFirstFailure(page);
  const [marked, current] = [page.locator(".is-suspect > .story-step"), page.locator(".story-step[aria-current]")];
  await expect(marked).toBeFocused();
  for (const shown of [marked, part(page, "arena"), part(page, "verdict")]) await expect(shown).toBeInViewport({ ratio: 0.99 });
  await button(page, "Debug this step").click();
  await showReading(page, "Story");
  await marked.press("ArrowDown");
  await expect(current).toContainText("crashes");
  await expect(current).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await showColumn(page, "code");
  await expect(page.locator(".cm-traced-current")).toContainText("disk.sync");
}, SMALL_LAPTOP);

test("a failure has one way into its story, and Why? then opens in the learner's code", async ({ page, open }) => {
  await openAsOnePage(page, open, "06-elections/request-vote");
  await run(page);
  await expect(page.locator(".verdict-buttons > *, .check-reason button:visible, .debug-button:visible")).toHaveText(["Give me a nudge", "Explain", "Copy as text"]);
  await explainFirstFailure(page);
  const blamed = (await part(page, "story-reason").innerText()).match(/n\d/)[0];
  await button(page, "Why?").click();
  await says(page, "why-status", "was your last one on this node");
  await says(page, "debugger-title", `${blamed} handles`);
  await expect(part(page, "editor").locator(".cm-traced-current")).toBeVisible();
}, SMALL_LAPTOP);

test("a link opens the same story and leaves the visitor's program alone", async ({ page, open, context }) => {
  await runProgram(page, open, COUNTER, mistake(COUNTER, "acknowledges-failed-cas"));
  await explainFirstFailure(page);
  const link = await part(page, "story-link").locator("code").textContent();
  const story = await page.locator(".story-step, .story-note, .story-gap").allTextContents();
  assert.ok(link.length < 800, link);
  await setProgram(page, "# My own program.\n");
  await page.close({ runBeforeUnload: true });
  const visitor = await context.newPage();
  await visitor.goto(link);
  await expect(visitor.locator(".story-step, .story-note, .story-gap")).toHaveText(story);
  await part(visitor, "editor").getByText("# My own program.").waitFor({ state: "attached" });
  await visitor.goto(link.slice(0, -4));
  await says(visitor, "bad-link", "incomplete or damaged");
}, LAPTOP);

test("all orders prove the solution, and find the shortest run that breaks a mistake", async ({ page, open }) => {
  await runProgram(page, open, VOTE, program(VOTE, "solution"));
  await showAllResults(page);
  await expect(button(part(page, "passed-box"), "Try all orders")).toBeInViewport();
  await button(part(page, "passed-box"), "Try all orders").click();
  await expect(part(page, "search-meter")).toBeInViewport();
  await part(page, "search-meter").getByText(/Checked all [\d,]+ states/).waitFor();
  await setProgram(page, mistake(VOTE, "responds-before-sync"));
  await says(page, "search-meter", "You have changed the program");
  await button(page, "Try all orders").first().click();
  await showReading(page, "Story");
  await part(page, "story").waitFor();
  await expect(part(page, "search-meter").first()).toContainText("not all");
  await says(page, "story", "crashes");
  await repeatWith(page, program(VOTE, "solution"), "This run passes");
  await assertAccessible(page);
}, LAPTOP);

test("the verdict takes back a pass if an order of events fails", async ({ page, open }) => {
  const task = "06-elections/request-vote";
  // Only a search delivers a vote before any time has passed.
  const hasty = program(task, "solution").replace("if len(votes) >", "if now() == 0 or len(votes) >");
  await runProgram(page, open, task, `from sim import now\n${hasty}`);
  await says(page, "verdict-label", "Passed");
  await showAllResults(page);
  await button(page, "Try all orders").last().click();
  await says(page, "verdict", "An order of events fails");
}, LAPTOP);

test("a player who follows the suggestions breaks the program", async ({ page, open }) => {
  await runProgram(page, open, VOTE, mistake(VOTE, "responds-before-sync"));
  await showAllResults(page);
  await button(page, "Play the network").first().click();
  const isReady = () => rendered(page).then(() => expect(part(page, "moves")).toHaveAttribute("aria-busy", "false"));
  await part(page, "moves").getByRole("button", { name: "Crash" }).first().click();
  await says(page, "moves-made", "1 move so far");
  await assertAccessible(page);
  await button(page, "Undo").click();
  for (let left = Infinity; left > 1; ) {
    await isReady();
    await button(page, "Suggest a move").click();
    await isReady();
    const steps = Number((await part(page, "play-status").getByText(/within/).innerText()).match(/within (\d+)/)[1]);
    assert.ok(steps < left, `${steps} steps after ${left}`);
    left = steps;
    await page.locator("[data-test=moves] .is-primary").press("Enter");
  }
  await says(page, "play-status", "You broke");
  await part(page, "focus-pane").getByRole("button", { name: "Explain" }).click();
  await says(page, "story", "crashes");
}, LAPTOP);

// A read returns only the latest value. The program shares no message or variable with the reference solution.
const FORGETFUL_BROADCAST = `from sim import node, reply


class Memory:
    def __init__(self):
        self.kept = []


memory = Memory()
node.on("topology")(lambda msg: reply(msg, {"type": "topology_ok"}))
node.on("read")(lambda msg: reply(msg, {"type": "read_ok", "messages": memory.kept}))


@node.on("broadcast")
def keep(msg):
    memory.kept = [msg["body"]["message"]]
    reply(msg, {"type": "broadcast_ok"})
`;

test("a project's failure is drawn as bars, told without the reference, and repeated", async ({ page, open }) => {
  await runProgram(page, open, "projects/broadcast", FORGETFUL_BROADCAST);
  await showAllResults(page);
  const chart = page.locator("[data-check=delivered] [data-test=operations]");
  const [broadcast, read] = [/^c\d+ to n1: broadcast \d+ → ok/, /^c\d+ to n1: read → \[\d+\]/].map((name) => chart.getByRole("button", { name }));
  const [earlier, later] = await Promise.all([broadcast, read].map((bar) => bar.locator(".operations-shape").boundingBox()));
  assert.ok(earlier.x + earlier.width < later.x, "the broadcast ends before the read starts");
  await showTab(page, "Details");
  await showAllResults(page);
  await broadcast.press("Enter");
  await says(page, "details", "broadcast_ok");
  await showAllResults(page);
  await read.click();
  await says(page, "details", "read_ok");
  await assertAccessible(page);

  await explainFirstFailure(page);
  await expect(part(page, "shrink-status")).toContainText("shorter one with 1 node and 12 requests");
  await says(page, "verdict-label", "Failed in a shorter run too");
  await says(page, "story", "memory");
  await expect(part(page, "story-cause")).not.toContainText("reference solution");
  const gap = part(page, "story-gap").first();
  const count = Number.parseInt(await gap.innerText(), 10);
  await gap.getByRole("button", { expanded: false }).click();
  await expect(gap.locator(".story-step")).toHaveCount(count);
  await expect(part(page, "focus-pane").locator(".operations-bar")).toHaveCount(2);
  await repeatWith(page, FORGETFUL_BROADCAST.replace("memory.kept = [msg", "memory.kept += [msg"), "This run passes");
}, LAPTOP);

const OVERWRITING_COUNTER = `from sim import every, node, reply, send
counts = {}

@node.on("add")
def add(msg):
    counts[node.id] = counts.get(node.id, 0) + msg["body"]["delta"]
    reply(msg, {"type": "add_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "value": sum(counts.values())})

@node.on("gossip")
def on_gossip(msg):
    counts.update(msg["body"]["counts"])

def gossip():
    for peer in node.peers:
        send(peer, {"type": "gossip", "counts": counts})

every(200, gossip)
`;

test("a story tells the step that lowers a count, and offers an invariant because it knows no cause", async ({ page, open }) => {
  await runProgram(page, open, "projects/counter?stage=2", OVERWRITING_COUNTER);
  await explainFirstFailure(page);
  const details = [];
  for (const step of await page.locator(".story-step").all()) {
    await step.click();
    await expect(step).toHaveAttribute("aria-current", "step");
    details.push(await step.textContent());
  }
  expect(details.join(" ")).toMatch(/from 4 to 7.*from 7 to 4/);
  await button(part(page, "focus-pane"), "Add an invariant").click();
  await expect(part(page, "editor")).toContainText("after = node.counts");
}, SMALL_LAPTOP);
