// Test helpers that read the course's tasks and programs, and operate the task page.

import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

const root = new URL("../../", import.meta.url);

export const tracks = readdirSync(new URL("tracks/", root)).filter((name) => /^\d\d-/.test(name)).sort();

export const tasks = tracks.flatMap((track) => {
  const slugs = readFileSync(new URL(`tracks/${track}/track.toml`, root), "utf8").match(/^tasks = \[([^\]]*)\]/m)[1];
  return slugs.match(/"[^"]+"/g).map((slug) => `${track}/${slug.slice(1, -1)}`);
});

const functionNames = (text) => [...text.matchAll(/^(?:async )?def (\w+)/gm)].map(([, name]) => name);

// Removes a top-level function and its decorators from Python source.
const removeFunction = (text, name) =>
  text.replace(new RegExp(`^(?:@.*\\n)*(?:async )?def ${name}\\b.*\\n(?:[ \\t)].*\\n|\\n(?=\\s*[ \\t]))*`, "m"), "");

// Returns the known mistakes of a task as complete programs: [{ slug, explanation, text }]. A mistake's file contains
// only the functions that differ from the solution.
export function mistakes(task) {
  const folder = new URL(`tracks/${task}/mistakes/`, root);
  const files = readdirSync(folder).filter((name) => name.endsWith(".py")).sort();
  const solution = program(task, "solution");
  return files.map((name) => {
    const text = readFileSync(new URL(name, folder), "utf8");
    const merged = functionNames(text).reduce(removeFunction, solution) + "\n\n" + text;
    return { slug: name.slice(0, -3), explanation: text.match(/^# why: (.*)$/m)[1], text: merged };
  });
}

export const program = (task, name) => readFileSync(new URL(`tracks/${task}/${name}.py`, root), "utf8");

// Runs the solutions natively, and returns [{ task, scenario, seed, digest }].
export function nativeDigests(count) {
  const dev = fileURLToPath(new URL("dev", root));
  const output = execFileSync(dev, ["digests", "--count", String(count), "--json"], { encoding: "utf8", cwd: root });
  return JSON.parse(output.slice(output.indexOf("[")));
}

// ---- the page of a task ----

export async function openTask(page, open, task) {
  await open(`#/${task}`);
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
}

export const setProgram = (page, text) =>
  page.locator("[data-test=editor]").evaluate((editor, text) => editor.netsplitSetText(text), text);

export const waitUntilIdle = (page) => page.locator("[data-test=run-bar][data-busy=false]").waitFor({ timeout: 120_000 });

export async function run(page) {
  await page.locator("[data-test=run-button]").click();
  await page.locator("[data-test=run-bar][data-busy=true]").waitFor({ timeout: 2_000 }).catch(() => {});
  await waitUntilIdle(page);
}

export const showTab = (page, name) =>
  page.locator("[data-test=run-view] .pane-head").getByRole("button", { name, exact: true }).click();

// Returns all checks on the page as [{ check, outcome, reason }].
export const checks = (page) =>
  page.locator("[data-test=results] [data-check]").evaluateAll((rows) =>
    rows.map((row) => ({
      check: row.dataset.check,
      outcome: row.dataset.outcome,
      reason: row.querySelector("[data-test=reason]")?.innerText ?? "",
    })),
  );
