// Tests what students see after their teacher has changed a course and published it again.

import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, run, setProgram } from "../support/course.mjs";
import { choose, download } from "../support/files.mjs";
import { fillIn, temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { netsplit } from "../support/program.mjs";
import { button, link, part, says, settled } from "../support/session.mjs";
import { expectPassed, openAssignment, press, waitForProgram } from "../support/work.mjs";

const TASK = "01-mine/double";

// Publishes a course with one task. `open` always loads the page afresh.
async function publishedCourse({ page, serveSite }, options) {
  const cwd = temporaryFolder();
  const path = (name) => join(cwd, "tracks", name);
  const course = {
    add(task) {
      netsplit(cwd, "new", task);
      fillIn(join(cwd, "tracks"));
    },
    edit: (name, from, to) => writeFileSync(path(name), readFileSync(path(name), "utf8").replace(from, to)),
    rename: (from, to) => renameSync(path(from), path(to)),
    publish: () => expect(netsplit(cwd, "site", "public", "--alone", "--uncompressed")).toMatchObject({ status: 0 }),
    grade: (...words) => netsplit(cwd, "grade", ...words, "--csv", "-").stdout,
    open: (route) => page.goto("about:blank").then(() => page.goto(url + route)),
  };
  course.add(TASK);
  course.publish();
  const { url } = await serveSite({ root: join(cwd, "public"), ...options });
  return { ...course, solution: readFileSync(path(`${TASK}/solution.py`), "utf8") };
}

async function runProgram(page, course, program) {
  await openTask(page, course.open, TASK);
  await setProgram(page, program);
  await run(page);
}

test("a pass survives a new lesson, but not a stricter scenario, and the course keeps its tick", async ({ page, serveSite }) => {
  const course = await publishedCourse({ page, serveSite });
  await runProgram(page, course, course.solution.replace('2 * msg["body"]["value"]', '2 * abs(msg["body"]["value"])'));
  course.edit(`${TASK}/lesson.md`, /$/, "\nA zebra.\n");
  course.publish();
  const assignment = await openAssignment(page, course.open, TASK);
  await says(page, "hand-in-task", "This program has passed");
  course.edit(`${TASK}/scenarios.py`, '"n3", 11', '"n3", -11');
  course.publish();
  await page.evaluate(() => dispatchEvent(new Event("focus")));
  await says(page, "hand-in-task", "Reload the page to see");
  await press(page, "Reload the page");
  await says(page, "hand-in-task", "The task has changed since this program passed");
  await expectPassed(page, 0);
  await openTask(page, course.open, TASK);
  await run(page);
  await course.open(assignment);
  await says(page, "hand-in-task", "This program has failed a Run");
  await course.open("#/course");
  await expect(page.locator('[data-track="01-mine"] [data-solved-count="1"]')).toBeVisible();
});

test("programs, passes, addresses, assignments and hand-ins follow a renumbered track", async ({ page, serveSite, allowProblem }) => {
  allowProblem(/status of 404/);
  const course = await publishedCourse({ page, serveSite });
  await runProgram(page, course, `# first\n${course.solution}`);
  const assignment = await openAssignment(page, course.open, TASK);
  const handIn = await download(page, "Save the hand-in");
  course.rename("01-mine", "02-mine");
  course.publish();
  await course.open(assignment);
  await says(page, "hand-in-task", "This program has passed");
  await link(page, "Grade hand-ins").click();
  await choose(page, "Choose files", handIn);
  await expect(page.locator("[data-grade]")).toHaveText(["pass"]);
  expect(course.grade(handIn, "--assignment", assignment)).toContain("student,pass,1");
  await course.open("#/01-mine");
  await page.waitForURL(/#\/02-mine$/);
  await course.open(`#/${TASK}?seed=7`);
  await page.waitForURL(/#\/02-mine\/double\?seed=7$/);
  await waitForProgram(page, "# first");

  await setProgram(page, "# second");
  course.rename("02-mine", "01-mine");
  course.publish();
  await openTask(page, course.open, TASK);
  await waitForProgram(page, "# second");
});

test("the old address of a renamed task offers its program", async ({ page, serveSite }) => {
  const course = await publishedCourse({ page, serveSite });
  await runProgram(page, course, "# mine");
  const assignment = await openAssignment(page, course.open, TASK);
  course.rename("01-mine", "01-basics");
  course.publish();
  await course.open(assignment);
  await expect(part(page, "unknown-tasks").getByRole("link")).toHaveText(TASK);
  await course.open("#/course");
  await fromMenu(page, "Save or load your work");
  await part(page, "lost-tasks").getByRole("link").click();
  await says(page, "saved-program", "# mine");
  await assertAccessible(page);
  await link(page, "01-basics/double").click();
  await expect(part(page, "editor")).toContainText("def ");
});

const CACHED = { change: (content) => ({ ...content, moreHeaders: { "Cache-Control": "max-age=600" } }) };

test("a page that is older than its site asks for a reload, and calls nothing unknown", async ({ page, serveSite, browser, allowProblem }) => {
  allowProblem(/status of 404/);
  const course = await publishedCourse({ page, serveSite }, CACHED);
  await openTask(page, course.open, TASK);
  // The first task has a pack of its own. Its run brings the whole track into the cache.
  await course.open(`#/${TASK}?program=solution`);
  await settled(page);
  course.add("01-mine/fresh");
  course.publish();
  const teacher = await browser.newPage();
  const assignment = await openAssignment(teacher, (route) => teacher.goto(page.url().split("#")[0] + route), "01-mine/fresh");
  await teacher.close();
  const routes = ["#/01-mine/fresh?program=solution", "#/02-new", "#/demo/new", "#/sandbox?project=new", assignment, "#/01-mine/fresh"];
  for (const route of routes) {
    await course.open(route);
    await says(page, "outdated", "Netsplit has been updated");
    await expect(part(page, "missing").or(part(page, "unknown-tasks")).or(button(page, "Save the hand-in"))).toHaveCount(0);
  }
  await press(page, "Reload the page");
  await part(page, "editor").waitFor();
});
