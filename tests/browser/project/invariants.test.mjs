// Tests invariants in a Run, in a hunt and in a live session.

import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, run, setProgram, showAllResults, showColumn, showReading } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { idProgram } from "../support/projects.mjs";
import { LAPTOP, SANDBOX, button, keys, openSession, part, replayWith, says } from "../support/session.mjs";

const withInvariant = (condition) => `from sim import node, reply
count = 0

@node.on("generate")
def generate(msg):
    global count
    count += 1
    reply(msg, {"type": "generate_ok", "id": f"{node.id}-{count}"})
# file: invariants.py
from sim import invariant

@invariant
def mine(node, crashed):
    assert ${condition}
`;

const stages = (page, state) => part(page, "stages").locator(state);

async function runWith(page, condition) {
  await setProgram(page, withInvariant(condition));
  await run(page);
}

test("a broken invariant opens at its step, and is an open bug of a stage that passes", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids?stage=1");
  await runWith(page, "node.count < 2");
  await says(page, "verdict", "an invariant broke");
  await showReading(page, "Story");
  await says(page, "value-table", "1 → 2");
  await expect(part(page, "value-table")).toBeInViewport();
  await expect(page.locator(".story-step[aria-current]")).toContainText("This step breaks the invariant.");
  await expect(stages(page, "[data-passed=true]")).toHaveCount(1);
  await expect(stages(page, "[data-standing=open-bug]").first()).toBeAttached();
  await assertAccessible(page);

  await runWith(page, "node.cuont < 2");
  await says(page, "verdict", "AttributeError");
  await expect(stages(page, "[data-standing=open-bug]").first()).toBeAttached();
  await runWith(page, "node.count >= 0");
  await expect(stages(page, "[data-standing=open-bug]")).toHaveCount(0);
}, LAPTOP);

test("the results say only what was tested", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids?stage=1");
  await runWith(page, "node.count >= 0");
  await showAllResults(page);
  await says(page, "held-invariants", "1 invariant held in the runs below: mine");
  await runWith(page, "(False, 'text')");
  await says(page, "verdict", "a tuple is always true");
  await expect(part(page, "held-invariants")).toHaveCount(0);

  await setProgram(page, withInvariant("True").replace("from sim import invariant\n\n@invariant", "count = {}"));
  await run(page);
  await says(page, "verdict", "invariants.py has no invariant");

  await setProgram(page, withInvariant("True").replace("count += 1", "try: import fractions\n    except ImportError: return"));
  await run(page);
  await says(page, "verdict", "No verdict");
  await showAllResults(page);
  await says(page, "results", "met a limit of Netsplit");
  await expect(page.locator("[data-outcome=fail]")).toHaveCount(0);
}, LAPTOP);

test("an invariant that a hunt has broken is repeated, and the Run still passes", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids?stage=2");
  await runWith(page, "node.count < 90");
  await says(page, "verdict", "of the hunt");
  await showReading(page, "Story");
  await says(page, "value-table", "89 → 90");
  await run(page);
  await says(page, "verdict", "earlier hunt");
  await expect(part(page, "solved")).toBeAttached();
}, { ...LAPTOP, ...WHOLE_HUNT });

test("a live session shows a broken invariant from its step on", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await button(page, "Edit the code").click();
  await replayWith(page, withInvariant("node.restarts == 0"));
  await keys(page, "End");
  await expect(part(page, "broken-invariant")).toHaveCount(0);
  await keys(page, "2", "c", "2", "c", "End");
  await says(page, "broken-invariant", "A step of n2");
  await assertAccessible(page);
  await part(page, "broken-invariant").getByRole("button", { name: "Close" }).click();
  await expect(part(page, "broken-invariant")).toHaveCount(0);
}, LAPTOP);

test("a brief adds an example over the learner's variables, which holds and which the editor completes", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids?stage=1");
  await setProgram(page, idProgram("len(sent)"));
  await button(page, "Add an invariant").click();
  await expect(part(page, "editor")).toContainText("after = node.sent");
  await run(page);
  await showAllResults(page);
  await says(page, "held-invariants", "my_rule");
  await showColumn(page, "code");
  await part(page, "editor").locator(".cm-content").press("End");
  await page.keyboard.type(" + node.");
  await expect(part(page, "editor").getByRole("option")).toHaveText(["has_sent", "id", "restarts", "sent"]);
}, LAPTOP);
