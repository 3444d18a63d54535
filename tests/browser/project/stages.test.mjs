// Tests a project from its empty editor to its figures, and the pages that lead to it.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { chooseNodePrograms, fromMenu, openTask, run, setProgram, showAllResults, showColumn, tasks, toml } from "../support/course.mjs";
import { download, unzip } from "../support/files.mjs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";
import { explainAtOnce, project, projectSolution, projects } from "../support/projects.mjs";
import { LAPTOP, PHONE, button, part, says } from "../support/session.mjs";
import { LONG_WAIT } from "../support/waits.mjs";
import { loadBackup, saveBackup, storeRecords } from "../support/work.mjs";

const BROADCAST = "projects/broadcast";
const PASSED = { seeds: 3, tried: true };

const ONE_NODE = `from sim import node, reply
values = set()

@node.on("topology")
def topology(msg):
    reply(msg, {"type": "topology_ok"})

@node.on("broadcast")
def broadcast(msg):
    values.add(msg["body"]["message"])
    reply(msg, {"type": "broadcast_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "messages": list(values)})
`;

const link = (page, name) => page.getByRole("link", { name });
const stageResults = (page, number) => page.locator(`.stage-results[data-stage="${number}"]`);
const expectStage = (page, number) => says(page, "stage-brief", `Stage ${number}:`);

test.always("a program passes one stage, fails the next, and the progress survives a backup", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await expectStage(page, 1);
  await expect(part(page, "required-checks").locator("li > code")).toHaveText(["answered", "delivered", "exact"]);
  await expect(part(page, "empty-program")).toBeVisible();
  await assertAccessible(page);
  await setProgram(page, ONE_NODE);
  await expect(part(page, "empty-program")).toHaveCount(0);
  await run(page);
  await says(page, "verdict", "Stage 1 passed");
  await expect(part(page, "achievement")).toHaveCount(0);

  await part(page, "solved").getByRole("link", { name: "Next stage" }).click();
  await expect(part(page, "stage-brief")).toBeInViewport();
  await expectStage(page, 2);
  await says(page, "stage-brief", "Stage 2:");
  await expect(part(page, "verdict")).toContainText("Press Run to test your program");
  await run(page);
  await showAllResults(page);
  await expect(stageResults(page, 2).locator("[data-scenario][data-outcome=fail]").first()).toBeVisible();
  await expect(stageResults(page, 1).locator("summary")).toContainText("1 of 1 passed");
  await expect(stageResults(page, 1).locator("[data-scenario]")).toBeHidden();
  await assertAccessible(page);
  await showColumn(page, "lesson");
  await button(page, "Hints").click();
  await part(page, "hint-button").click();
  await says(page, "hint", project("broadcast").stages[1].hints[0].slice(0, 20));

  const backup = await saveBackup(page);
  await open("#/projects");
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(page.locator("[data-project=broadcast]")).toContainText("5 stages");
  expect(await loadBackup(page, JSON.stringify(backup))).toContain("1 task");
  await expect(page.locator("[data-project=broadcast][data-solved=false]")).toContainText("1 of 5 stages passed");
  await page.locator("[data-project=broadcast]").click({ position: { x: 10, y: 10 } });
  await expectStage(page, 2);
}, LAPTOP);

test("a link to a failure and an embed open at their stage", async ({ page, open, context }) => {
  await openTask(page, open, `${BROADCAST}?stage=2`);
  await setProgram(page, ONE_NODE);
  await run(page);
  await explainAtOnce(page);
  const address = await part(page, "story-link").locator("code").textContent();
  const [reason, visitor] = [await part(page, "story-reason").textContent(), await context.newPage()];
  await visitor.goto(address);
  await says(visitor, "story-reason", reason);
  await expect(visitor.locator(".crumb-task")).toContainText("2 of 5");
  await fromMenu(page, "Embed");
  await visitor.goto("about:blank");
  await visitor.goto(await link(page, /preview/i).getAttribute("href"));
  await expectStage(visitor, 2);
  await expect(link(visitor, /Netsplit/)).toHaveAttribute("href", `#/${BROADCAST}?stage=2`);
}, LAPTOP);

test("another stage ends the run, and keeps the editor with its undo", async ({ page, open }) => {
  await openTask(page, open, `${BROADCAST}?stage=99`);
  await expectStage(page, 5);
  // Each call of the simulator restarts the count of instructions, so this runs for hours.
  await part(page, "editor").locator(".cm-content").fill("from sim import now; [sum(range(10**7)) + now() for _ in range(10**5)]");
  await part(page, "run-button").click();
  await expect(part(page, "verdict")).toContainText("Running");
  await link(page, /^Previous/).click();
  await expectStage(page, 4);
  await says(page, "stage-brief", "Stage 4:");
  await expect(part(page, "verdict")).toContainText("Press Run to test your program");
  await part(page, "editor").locator(".cm-content").press("Control+z");
  await expect(part(page, "empty-program")).toBeVisible();
}, LAPTOP);

test("our solution runs on all nodes or on none, and passes no stage for the learner", async ({ page, open }) => {
  await openTask(page, open, `${BROADCAST}?stage=2`);
  await chooseNodePrograms(page, { index: 1 });
  await run(page);
  await says(page, "verdict", "All checks passed, but");
  await expect(part(page, "node-programs").locator("option")).toHaveCount(2);
  await expect(part(page, "stages").locator("[data-passed=true]")).toHaveCount(0);
}, LAPTOP);

test("the last stage earns the achievement, and compares the figures with the reference", async ({ page, open }) => {
  await openTask(page, open, `${BROADCAST}?stage=5`);
  await setProgram(page, projectSolution("broadcast").replace("BATCH_MS = 80", "BATCH_MS = 90"));
  await run(page);
  await expect(page.locator("[data-earned=true]"), "the claim waits for the hunt").toHaveCount(0);
  await showAllResults(page);
  await expect(part(page, "passed-box").locator("[data-earned=true]")).toBeVisible(LONG_WAIT);
  const row = page.locator("[data-test=figure-table][aria-busy=false] [data-figures=fast] tr", { hasText: "messages per operation" });
  await expect(row.locator("td")).toHaveText([/\d/, /\d/, /\d/]);
  const [own, best, reference] = (await row.locator("td").allInnerTexts()).map(Number);
  expect(best).toBe(own);
  expect(own, "longer batches need fewer messages").toBeLessThan(reference);
  await assertAccessible(page);
  await button(page, "Read our solution").click();
  await says(page, "solution", "BATCH_MS = 80");
  await expect(part(page, "solution-diff")).toHaveCount(0);
  await open("#/course");
  await says(page, "achievement", project("broadcast").achievement.split("** ")[1]);
  await open("#/projects");
  await expect(page.locator("[data-project=broadcast]")).toContainText("5 of 5 stages passed");
}, { ...LAPTOP, huntEvents: 50_000 });

test("the home page, a track and its last task lead to projects, which the course doesn't count", async ({ page, open }) => {
  await open("#/");
  await expect(page.locator(".offers").first()).toContainText(`${tasks.length} tasks check your code`);
  await link(page, "See all tasks").click();
  await part(page, "library").waitFor();
  await storeRecords(page, { [`progress:${BROADCAST}?stage=3`]: PASSED });
  await link(page, `${projects.length} projects`).click();
  await expect(page.locator("[data-project]")).toHaveCount(projects.length);
  await expect(page.locator(".project-card[data-project=broadcast]")).toContainText("3 of 5 stages passed");
  await assertAccessible(page);
  await open("#/03-gossip");
  await expect(part(page, "track-projects").getByRole("link", { name: "Broadcast", exact: true })).toBeVisible();
  await open(`#/03-gossip/${toml("03-gossip/track").tasks.at(-1)}`);
  await link(page, /^Project\s*Broadcast$/).click();
  await expectStage(page, 4);
  await expect(button(page, "Add a file"), "the buttons for files belong to the code").toBeHidden();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.viewport.width);
  await open("#/");
  await says(page, "start", "Continue: Broadcast");
}, PHONE);

test("a Run on four cores gives the same results as on one", async ({ page, open }) => {
  await openTask(page, open, `${BROADCAST}?stage=4`);
  await setProgram(page, projectSolution("broadcast"));
  await page.locator("[data-scenario]").first().waitFor({ state: "attached" });
  async function runOn(cores) {
    const started = [];
    page.on("worker", (worker) => started.push(worker));
    await page.evaluate((value) => void Object.defineProperty(navigator, "hardwareConcurrency", { value, configurable: true }), cores);
    await run(page);
    await says(page, "verdict", "Stage 4 passed");
    const digests = await page.locator("[data-scenario]").evaluateAll((rows) => rows.map((row) => row.dataset.digest));
    return { digests, workers: started.length };
  }
  const [four, one] = [await runOn(4), await runOn(1)];
  expect(four.digests).toEqual(one.digests);
  expect(four.workers).toBeGreaterThanOrEqual(3);
});

test("a project's empty editor begins with the Python of its brief", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await button(page, "Start in Python").click();
  const code = part(page, "editor").locator(".cm-content");
  await expect(code).toContainText('reply(msg, {"type": "topology_ok"})');
  await expect(code).toBeFocused();
  await expect(part(page, "empty-program")).toHaveCount(0);
});

test("a project's empty editor offers the starts in Go and Rust, with their commands", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await button(page, "Start in Go or Rust").click();
  await says(page, "starts", "GOOS=wasip1 GOARCH=wasm go build -o node.wasm");
  await says(page, "starts", "cargo build --release --target wasm32-wasip1");
  await assertAccessible(page);
  for (const [language, file] of [["Go", "go/main.go"], ["Rust", "rust/src/main.rs"]]) {
    const folder = unzip(await download(page, `Download the start in ${language}`));
    expect(readFileSync(`${folder}/node-${file}`)).toEqual(readFileSync(`${root}teaching/publish/starts/${file}`));
  }
}, { ...LAPTOP, needs: "python" });
