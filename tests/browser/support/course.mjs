// Test helpers that read the course's tasks and programs, and operate the task page.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { parse } from "smol-toml";
import { givenFiles } from "../../../xtask/lint/programs.mjs";
import { rendered } from "./frames.mjs";
import { executable } from "./paths.mjs";
import { sample } from "./sample.mjs";
import { LONG_WAIT } from "./waits.mjs";

const root = new URL("../../../", import.meta.url);

export const tracks = readdirSync(new URL("tracks/", root)).filter((name) => /^\d\d-/.test(name)).sort();

const read = (path) => readFileSync(new URL(path, root), "utf8");

// Parses a file of the course, such as `03-gossip/track`.
export const toml = (name) => parse(read(`tracks/${name}.toml`), { integersAsBigInt: "asNeeded" });

export const tasks = tracks.flatMap((track) => toml(`${track}/track`).tasks.map((slug) => `${track}/${slug}`));

export const sampledTasks = sample(tasks, 12);

const functionNames = (text) => [...text.matchAll(/^(?:async )?def (\w+)/gm)].map(([, name]) => name);

// Matches a top-level function and its decorators in Python source.
const functionPattern = (name) => new RegExp(`^(?:@.*\\n)*(?:async )?def ${name}\\b.*\\n(?:\\n*[ \\t)].*\\n)*`, "m");

const removeFunction = (text, name) => text.replace(functionPattern(name), "");

// Returns solution.py, if there is one, and the functions that the task cuts out of its given code.
function solutionOf(task) {
  const [given, file] = [givenFiles(task.split("/")[0], `tracks/${task}`).map(read), `tracks/${task}/solution.py`];
  const lastDefinition = (name) => given.flatMap((text) => text.match(functionPattern(name)) ?? []).slice(-1);
  const own = existsSync(new URL(file, root)) ? [read(file)] : [];
  return [...own, ...toml(`${task}/task`).functions.flatMap(lastDefinition)].join("\n\n");
}

// Returns the given files as the page has them, without the functions that the learner writes: [{ name, text }].
export function givenCode(task) {
  const { functions } = toml(`${task}/task`);
  const file = (path) => ({ name: path.split("/").at(-1), text: functions.reduce(removeFunction, read(path)) });
  return givenFiles(task.split("/")[0], `tracks/${task}`).map(file);
}

// Works like `join` in tracks/src/source.rs: a timer for a replaced function moves to the end, where that function exists.
function join(solution, changes) {
  const names = functionNames(changes);
  const lines = names.reduce(removeFunction, solution).split(/(?<=\n)/);
  const isMoved = (line) => names.includes(line.match(/^(?:every|after)\(.*,\s*(\w+)\)\s*$/)?.[1]);
  return [lines.filter((line) => !isMoved(line)).join(""), changes, ...lines.filter(isMoved)].join("\n\n");
}

// Returns the known mistakes of a task as complete programs: [{ slug, explanation, text }]. A mistake's file contains
// only the functions that differ from the solution.
export function mistakes(task) {
  const folder = new URL(`tracks/${task}/mistakes/`, root);
  const files = readdirSync(folder).filter((name) => name.endsWith(".py")).sort();
  const solution = program(task, "solution");
  return files.map((name) => {
    const text = readFileSync(new URL(name, folder), "utf8");
    return { slug: name.slice(0, -3), explanation: text.match(/^# why: (.*)$/m)[1], text: join(solution, text) };
  });
}

export const program = (task, name) => (name === "solution" ? solutionOf(task) : read(`tracks/${task}/${name}.py`));

// Runs a task's solution natively, and returns [{ task, scenario, seed, digest }].
export function nativeDigests(task, count) {
  const output = execFileSync(executable("NETSPLIT_DIGESTS"), [task, "--count", String(count), "--json"], { encoding: "utf8", cwd: root });
  return JSON.parse(output.slice(output.indexOf("[")));
}

// ---- the page of a task ----

export async function openTask(page, open, task) {
  await open(`#/${task}`);
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
}

// In parts, a guided task shows our first try before any Run, and judges only the open part. Other tasks have no such switch.
export async function readAsOnePage(page) {
  await page.locator("#app [data-test=lesson]").waitFor({ state: "attached" });
  const toOnePage = page.locator("#app [data-test=parts-switch]", { hasText: "Read as one page" });
  await toOnePage.evaluateAll((switches) => switches.forEach((one) => one.click()));
  await rendered(page);
}

export async function openAsOnePage(page, open, task) {
  await open(`#/${task}`);
  // A phone has the editor behind another tab.
  await page.locator("[data-test=editor][data-state=ready]").waitFor({ state: "attached" });
  await readAsOnePage(page);
}

export async function setProgram(page, text) {
  // The editor reports that it is ready just before it opens CodeMirror, and ignores a new text until then.
  await page.locator("[data-test=editor] .cm-content").waitFor({ state: "attached" });
  await page.locator("[data-test=editor]").evaluate((editor, text) => editor.netsplitSetText(text), text);
  await rendered(page);
}

export async function waitUntilIdle(page) {
  await rendered(page);
  await page.locator("[data-test=run-bar][data-busy=false]").waitFor(LONG_WAIT);
  await rendered(page);
}

export async function run(page) {
  await page.locator("[data-test=run-button]").click();
  await waitUntilIdle(page);
}

// Brings "lesson", "code" or "run" into view. A phone has a tab for each, and a laptop hides one only if the other is larger.
export async function showColumn(page, name) {
  await rendered(page);
  const control = page.locator(`[data-column=${name}].is-folded .larger-button, [data-tab=${name}]`).filter({ visible: true });
  if (await control.count()) await control.click();
  await rendered(page);
}

export async function showAllResults(page) {
  await showReading(page, "Results");
}

// Shows the run of a scenario. Without a name, it is the first one.
export async function showScenario(page, name) {
  await showAllResults(page);
  await page.locator(`[data-scenario${name ? `=${name}` : ""}] .scenario-head`).first().click();
  await showColumn(page, "run");
}

// Opens a tab of the left column, such as "Output" or "Story".
export async function showReading(page, name) {
  await showColumn(page, "lesson");
  await page.locator(".lesson-pane > .plain-group > .pane-head").getByRole("button", { name, exact: true }).click();
  await rendered(page);
}

// Opens the panel with the seed, the nodes' program and the functions. A run closes it.
export const showOptions = (page) => page.locator("[data-test=options-button]").click();

export async function chooseNodePrograms(page, option) {
  await showOptions(page);
  await page.locator("[data-test=node-programs]").selectOption(option);
}

// A page that is still loading has a header of its own, whose menu goes when the page arrives.
export const toggleMenu = (page) => page.locator("body:not(:has(.status-page > .quiet)) [data-test=more-button]").click();

export async function fromMenu(page, name) {
  await toggleMenu(page);
  // The menu listens for its commands only just after it has appeared.
  await rendered(page);
  await page.locator(".more-panel").getByRole("button", { name, exact: true }).click();
}

export async function openDebugger(page) {
  const button = page.locator("[data-test=debug-button]");
  await showColumn(page, "run");
  await button.waitFor({ state: "attached" });
  if (await button.isHidden()) await toggleMenu(page);
  await button.click();
}

// While the cluster is shown, the rare tabs are in the menu.
export async function showTab(page, name) {
  await showColumn(page, "run");
  if (await page.locator(".more-panel .pane-tab", { hasText: name }).count()) await fromMenu(page, name);
  else await page.locator("[data-test=run-view] .pane-head").getByRole("button", { name, exact: true }).click();
  await rendered(page);
}

export const checks = (page, state = "") => page.locator(`[data-test=results] [data-check]${state}`);

export const failureReason = (page) => checks(page, "[data-outcome=fail]").locator("[data-test=reason]").first().textContent();

export async function waitUntilAllPass(page) {
  await checks(page, "[data-outcome=pass]").first().waitFor({ state: "attached" });
  await checks(page, ":not([data-outcome=pass])").first().waitFor({ state: "detached" });
}
