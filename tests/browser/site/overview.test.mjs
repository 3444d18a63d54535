// Tests the overview of the course: the tracks, the search, the path, achievements, and the way back to the last task.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { failureReason, openTask, program, readAsOnePage, run, sampledTasks, setProgram, tasks, toml, tracks } from "../support/course.mjs";
import { rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { searchField as field } from "../support/search.mjs";
import { PHONE, button, link, part, says } from "../support/session.mjs";
import { storeRecords } from "../support/work.mjs";

const SOLVED = { seeds: 3, tried: true };

const results = (page) => part(page, "search").locator("[data-task]");
const idsOf = (rows) => rows.evaluateAll((rows) => rows.map((row) => row.dataset.task));
const titleOf = (task) => toml(`${task}/task`).title;

test.always("all tracks are listed, and only a search loads its index", async ({ page, open, site }) => {
  const downloads = () => site.requests.filter((path) => /search\.(pack|js)|\d\d-.*\.pack/.test(path)).length;
  await open("#/course");
  await expect(page.locator("[data-track]")).toHaveCount(tracks.length);
  await page.locator(".bar-search").click();
  await expect(field(page)).toBeFocused();
  assert.equal(downloads(), 0);
  await field(page).pressSequentially("gossip rumor");
  await part(page, "search").getByRole("link", { name: "Gossip spreads a rumor" }).waitFor();
  await field(page).fill("zzyzx 🦀");
  await says(page, "search", "Nothing matches");
  assert.equal(downloads(), 2);
});

test("time and level select tasks, stay after a visit to one, and can be cleared", async ({ page, open }) => {
  const fits = ({ level, minutes }) => level === 2 && minutes <= 30;
  const [solved, ...expected] = tasks.filter((task) => fits(toml(`${task}/task`)));
  await open("#/demos");
  await storeRecords(page, { [`progress:${solved}`]: SOLVED });
  await open("#/search");
  await page.locator("[name=Time]").selectOption("30");
  await page.locator("[name=Level]").selectOption("2");
  await results(page).first().click();
  await part(page, "lesson").waitFor();
  await page.goBack();
  await says(page, "search", `Found ${expected.length + 1} tasks`);
  await expect(async () => {
    while (await button(page, "Show more").count()) await button(page, "Show more").click().then(() => rendered(page));
    expect(await idsOf(results(page))).toEqual([...expected, solved]);
  }).toPass();
  await field(page).fill("retry");
  await button(page, "Clear").click();
  await expect.poll(() => part(page, "search").locator(".field").evaluateAll((all) => all.map((one) => one.value))).toEqual(["", "0", "0"]);
  await expect(results(page)).toHaveCount(0);
});

test("the search knows stems, abbreviations and typing errors, and finds every kind of page", async ({ page, open }) => {
  await open("#/search");
  const firstFive = () => part(page, "search").locator(".task-link").evaluateAll((links) => links.slice(0, 5).map((link) => link.hash));
  for (const [query, address] of [
    ["rate limiting", "12-balancers/token-bucket"],
    ["load balancing", "12-balancers"],
    ["CAP theorem", "demo/cap"],
    ["2PC", "17-transactions/two-phase-commit"],
    ["2pc", "demo/two-phase-commit"],
    ["WAL", "14-logs/write-ahead-log"],
    ["consistant hashng", "09-sharding/consistent-hashing"],
    ["linearizability", "linearizable"],
    ["tombstone", "glossary?term=tombstone"],
    ["thundering herd", "10-caches/single-flight"],
    ["inside kafka", "course/kafka"],
    ["gradescope", "manual/grading?at=gradescope"],
  ]) {
    await field(page).fill(query);
    await expect.poll(firstFive, { message: query }).toContain(`#/${address}`);
  }
  await field(page).fill("gosspi rumor");
  await says(page, "search", "Searched for “gossip” instead of “gosspi”");
  await field(page).fill("celery");
  await says(page, "search", "Nothing matches");
  await field(page).fill("circuit breaker zzyzx");
  await says(page, "search", "These results come nearest");
  await expect.poll(firstFive).toContain("#/12-balancers/circuit-breaker");
});

test("a pasted failure message finds its task", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/resend");
  await run(page);
  const reason = await failureReason(page);
  await open("#/search");
  await field(page).fill(reason);
  await expect(results(page).first()).toHaveAttribute("data-task", "03-gossip/resend");
});

test("after a failed download and a retry, titles find their tasks", async ({ page, open, expectProblem }) => {
  expectProblem(/search\.(pack|js)/);
  await page.route("**/search.pack*", (route) => route.abort(), { times: 1 });
  await page.route("**/search.js*", (route) => route.abort(), { times: 1 });
  await open("#/search");
  await field(page).fill("retry");
  await Promise.all([page.waitForEvent("requestfailed", (request) => request.url().includes("search.js")), button(page, "Try again").click()]);
  await button(page, "Try again").click();
  for (const task of sampledTasks) {
    await field(page).fill(titleOf(task));
    await part(page, "search").locator(`[data-task="${task}"]`).waitFor();
  }
});

test("the home page continues with the last task, or after it once it is solved", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/flood");
  await open();
  await says(page, "start", `Continue: ${titleOf("03-gossip/flood")}`);
  await storeRecords(page, { "progress:03-gossip/flood": SOLVED });
  await page.reload();
  await says(page, "start", `Continue: ${titleOf("03-gossip/resend")}`);
});

test("search results fit a phone, and axe finds nothing", async ({ page, open }) => {
  await open("#/search");
  await field(page).fill("timeout");
  await results(page).first().waitFor();
  await expect(page.locator("html")).toHaveJSProperty("scrollWidth", PHONE.viewport.width);
  await assertAccessible(page);
}, PHONE);

test("every link to the next task stays on the list that the learner chose", async ({ page, open }) => {
  const path = toml("path").tasks;
  const skip = path.findIndex((task, index) => [task, path[index + 1]].every((id) => tasks.includes(id)) && tasks[tasks.indexOf(task) + 1] !== path[index + 1]);
  const targets = () => page.locator(".neighbour:last-child, .next-link, [data-test~=solved] a").evaluateAll((all) => all.map((link) => link.hash));
  await open("#/course");
  await expect.poll(() => idsOf(part(page, "path").locator("[data-task]"))).toEqual(path);
  await part(page, "path").locator(`[data-task="${path[skip]}"] a`).click();
  await part(page, "lesson").waitFor();
  await page.reload();
  await readAsOnePage(page);
  await setProgram(page, program(path[skip], "solution"));
  await run(page);
  await expect(page.locator(".crumb-task")).toContainText(`${skip + 1} of ${path.length}`);
  await expect.poll(targets).toEqual(Array(3).fill(`#/${path[skip + 1]}?road=short`));
  await open();
  await says(page, "start", `Continue: ${titleOf(path[skip + 1])}`);
  await open(`#/${path[skip].split("/")[0]}`);
  await page.locator(`[data-task="${path[skip]}"] a`).click();
  const following = tasks[tasks.indexOf(path[skip]) + 1];
  await expect.poll(targets).toEqual(Array(2).fill(`#/${following}`));
  await page.locator(".next-link").click();
  await page.locator("h1:focus", { hasText: titleOf(following) }).waitFor();
});

test("a further path keeps its own order, and a track marks its electives", async ({ page, open }) => {
  const { title, tasks: path } = toml("paths/cockroachdb");
  await open("#/course");
  await link(part(page, "more-roads"), title).click();
  await part(page, "path-cockroachdb").waitFor();
  await page.locator(`[data-task="${path[1]}"] a`).click();
  await expect(page.locator(".crumb-position")).toContainText(title);
  await expect(page.locator(".next-link")).toHaveAttribute("href", `#/${path[2]}?road=cockroachdb`);
  await open("#/04-wire");
  const marked = part(page, "track-tasks").locator("[data-task]", { hasText: "Elective" });
  await expect(marked).toHaveCount(toml("04-wire/track").electives.length);
});

test("an achievement is a goal on its track until the task has survived its hunt", async ({ page, open }) => {
  const task = tasks.find((task) => toml(`${task}/task`).achievement);
  const track = task.split("/")[0];
  await open(`#/${track}`);
  await page.locator("[data-earned=false]", { hasText: titleOf(task) }).waitFor();
  await storeRecords(page, { [`progress:${task}`]: SOLVED, [`hunts:${task}`]: { finds: [], survived: 1 } });
  for (const [route, parent] of [["course", ".course-page"], [track, ".track-page"], [task, ".lesson"]]) {
    await open(`#/${route}`);
    await page.locator(`${parent} [data-earned=true]`).waitFor();
  }
});
