// Tests an author's own course in the site that `netsplit serve`, `site` and `run --open` make of it.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { fileHash } from "../../../www/browser/file-hash.js";
import { fromMenu, run, setProgram } from "../support/course.mjs";
import { choose } from "../support/files.mjs";
import { fillIn, temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { dist, executable } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { OPEN_ISSUE, REPORT, buildFor } from "../support/report.mjs";
import { link, part, playStep, says, settled } from "../support/session.mjs";

const TASK = "tracks/01-mine/double";

function newCourse() {
  const folder = temporaryFolder();
  for (const name of ["01-mine/double", "demos/push-sum"]) netsplit(folder, "new", name);
  return folder;
}

test("serve shows an unfinished task beside ours, and a reload shows each change", async ({ page, allowOrigin }) => {
  const cwd = newCourse();
  const server = spawn(executable("NETSPLIT_BIN"), ["serve", "--port", "0", "--from", dist], { cwd });
  try {
    const [url] = String(await once(server.stdout, "data")).match(/http:\S+/);
    const build = () => page.locator("meta[name=netsplit-build]").getAttribute("content");
    allowOrigin(url);
    await buildFor(page, "https://example.org/netsplit");
    await page.goto(`${url}#/course`);
    await expect(page.locator("[data-track^='01-']")).toContainText(["Messages", "WRITE ME"]);
    const before = await build();
    fillIn(cwd);
    await page.reload();
    expect(await build(), "an offline copy must not hide the change").not.toBe(before);
    await page.goto(`${url}#/search`);
    await page.getByRole("searchbox").fill("zebra");
    await says(page, "search", "Found 2 results");
    await expect(part(page, "search")).not.toContainText("Third-party");
    await part(page, "search").locator('[data-task="01-mine/double"] a').click();
    await setProgram(page, readFileSync(join(cwd, TASK, "solution.py"), "utf8"));
    await run(page);
    await expect(part(page, "solved")).toBeVisible();
    await fromMenu(page, REPORT);
    await says(page, "report", "address #/01-mine/double");
    await expect(link(part(page, "report"), OPEN_ISSUE), "an author's course isn't named in the site's issues").toHaveCount(0);
    await page.keyboard.press("Escape");
    netsplit(cwd, "new", "01-mine/fresh");
    // The page gives the server 5 s to tell its build. On a busy machine, an unoptimised server reads the course for longer.
    await page.evaluate(() => (AbortSignal.timeout = () => new AbortController().signal));
    await page.goto(`${url}#/01-mine/fresh`);
    await says(page, "outdated", "Netsplit has been updated");
    await page.close();
  } finally {
    server.kill();
  }
});

test("serve shows a lesson's HTML, and a broken task's error in place of its page", async ({ page, allowOrigin }) => {
  const cwd = newCourse();
  const [lesson, settings] = ["lesson.md", "task.toml"].map((name) => join(cwd, TASK, name));
  const texts = ["2<sup>32</sup> keys go to <successor>.", '<div class="note">A note.</div>', "<details open><summary>Why?</summary>So.</details>"];
  writeFileSync(lesson, ["# Title", ...texts].join("\n\n"));
  const server = spawn(executable("NETSPLIT_BIN"), ["serve", "--port", "0", "--alone", "--from", dist], { cwd });
  try {
    const [url] = String(await once(server.stdout, "data")).match(/http:\S+/);
    allowOrigin(url);
    await page.goto(`${url}01-mine/double/`);
    await expect(part(page, "lesson").locator(".prose > *")).toHaveText(["232 keys go to <successor>.", "A note.", "Why?So."]);
    await expect(part(page, "lesson").locator("sup, details[open] > summary")).toHaveText(["32", "Why?"]);
    await page.close();
    writeFileSync(settings, "title = ");
    expect(await (await fetch(`${url}01-mine/double/`)).text()).toContain(`${TASK}/task.toml:1: `);
  } finally {
    server.kill();
  }
});

test("a course stands alone in place of an earlier site, and is graded there", async ({ page, serveSite }) => {
  const cwd = newCourse();
  const root = join(cwd, "public");
  expect(netsplit(cwd, "site", root).stderr).toContain("task.toml:1: ");
  fillIn(cwd);
  expect([netsplit(temporaryFolder(), "site", root).status, netsplit(cwd, "site", root, "--alone", "--url", "https://example.org/lab").status]).toEqual([0, 0]);
  expect(readdirSync(join(root, "generated/packs")).join()).not.toMatch(/01-messages|course\.pack\.br/);
  expect(existsSync(join(root, "01-messages/echo/index.html"))).toBe(false);
  expect(readFileSync(join(root, "01-mine/double/index.html"), "utf8")).toMatch(/<title>Zebra.*"https:\/\/example.org\/lab\/previews\/netsplit.png"/s);
  expect(readFileSync(join(root, "sitemap.xml"), "utf8")).toContain("<loc>https://example.org/lab/01-mine/double/</loc>");
  for (const [path, hash] of Object.entries(JSON.parse(readFileSync(join(root, "files.json"))).files)) {
    expect(await fileHash(new Blob([readFileSync(join(root, path))])), path).toBe(hash);
  }
  const { url } = await serveSite({ root });
  await page.goto(url);
  await settled(page);
  await expect(page.locator("[data-track]")).toHaveCount(1);
  await link(part(page, "library"), /^\d+ demos?$/).click();
  await link(page, "Push-sum").click();
  await playStep(page);
  await says(page, "step-result", "estimates 30");
  await page.goto(`${url}#/grade`);
  await page.getByRole("checkbox", { name: "Zebra" }).check();
  await choose(page, "Choose files", ["solution.py", "starter.py"].map((name) => join(cwd, TASK, name)));
  await expect(page.locator("[data-grade]")).toHaveText(["pass", "fail"]);
});

test("run --open shows a run of the author's own task", async ({ page, allowOrigin }) => {
  const cwd = newCourse();
  netsplit(cwd, "run", "double", `${TASK}/starter.py`, "--open");
  const url = pathToFileURL(join(cwd, "netsplit-run.html")).href;
  allowOrigin(url);
  await page.goto(url);
  await says(page, "story-reason", "expected: ");
});
