// Tests the way from a syllabus to an assignment, a hand-in and its grade.

import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openTask, program, run, setProgram, showOptions } from "../support/course.mjs";
import { choose, download, zipOf } from "../support/files.mjs";
import { dropFiles } from "../support/guests.mjs";
import { expect, test } from "../support/harness.mjs";
import { netsplit } from "../support/program.mjs";
import { LAPTOP, button, link, part } from "../support/session.mjs";
import { ECHO, loadBackup, saveBackup, storedEntries } from "../support/work.mjs";

const tick = (page, id) => page.locator(`input[value="${id}"]`).check();
const rowOf = (page, student) => page.getByRole("row").filter({ has: page.getByText(student, { exact: true }) });
const graded = (page, count) => page.getByRole("heading", { name: `Graded ${count} hand-in` }).waitFor();
const storage = (page) => page.evaluate(() => ({ ...localStorage }));

// Returns the link.
async function makeAssignment(page, open) {
  await open("#/assign");
  await page.getByLabel("Title").fill("<b>Lab</b> 1");
  await tick(page, ECHO);
  await page.getByLabel("Note for").fill("x".repeat(4001));
  await expect(part(page, "assignment-link")).toContainText("the limit is 4000");
  await page.getByLabel("Note for").fill("<img src=x> by Friday");
  await page.getByLabel("Offer hints").uncheck();
  await page.getByLabel("Or search all").fill("projects broadcast");
  await tick(page, "projects/broadcast?stage=2");
  await assertAccessible(page);
  const address = await part(page, "snippet").innerText();
  await page.reload();
  await expect(part(page, "snippet")).toHaveText(address);
  await expect(page.getByLabel("Note for")).toHaveValue(/by Friday/);
  return address;
}

// The hand-in names its tasks and stages.
async function gradeWithoutLink(page, open, handIn) {
  await open("#/grade");
  await page.getByText("To grade: 0 tasks").waitFor();
  await choose(page, "Choose files", handIn);
  await page.locator('th[title="projects/broadcast?stage=2"]').waitFor();
  await expect(rowOf(page, "学生 <1>").getByRole("cell")).toHaveText(["pass", "missing", "1 of 2"]);
}

test.always("an assignment is made, solved without help, handed in and graded", async ({ page, open }) => {
  const address = await makeAssignment(page, open);
  await page.goto(address.slice(0, -9));
  await expect(part(page, "bad-link")).toContainText("incomplete or damaged");
  await page.goto(`${address}.`);
  await expect(page.locator("h1, blockquote")).toHaveText(["<b>Lab</b> 1", "<img src=x> by Friday"]);
  await page.locator(".task-link").first().click();
  await button(page, "Hints").click();
  await page.getByText("offers no hints").waitFor();
  await showOptions(page);
  await expect(page.getByRole("button", { name: /solution|a hint/ }).or(page.locator("option", { hasText: "solution" }))).toHaveCount(0);
  await setProgram(page, mistakes(ECHO)[0].text);
  await run(page);
  await expect(page.locator(".verdict-buttons > *"), "there is no nudge").toHaveText([/Explain|Debug/, "Copy as text"]);
  await setProgram(page, program(ECHO, "solution"));
  await run(page);
  await expect(part(page, "solved").getByRole("link")).toHaveAttribute("href", "#/projects/broadcast?stage=2&road=assignment");
  await expect(part(page, "solved").locator("button", { hasText: "solution" })).toHaveCount(0);
  await part(page, "steps-button").click();
  await link(page, "Lab</b> 1").click();
  await page.locator('[data-solved-count="1"]').waitFor();
  await page.getByLabel("Your name").fill("学生 <1>");
  const handIn = await download(page, "Save the hand-in");
  await expect(part(page, "hand-in")).toContainText("programs for 1 of 2 tasks");
  await assertAccessible(page);
  expect(await loadBackup(page, readFileSync(handIn))).toContain("already has everything");

  await link(page, "Grade hand-ins").click();
  await choose(page, "Choose files", handIn);
  await expect(rowOf(page, "学生 <1>").getByRole("cell")).toHaveText(["pass", "missing", "1 of 2"]);
  await gradeWithoutLink(page, open, handIn);
  expect(netsplit(".", "grade", handIn, "--assignment", address, "--csv", "-").stdout).toContain("学生 <1>,pass,missing,1");

  await open("#/course");
  await part(page, "current-assignment").getByRole("link").click();
  await link(page, "Leave this assignment").click();
  await openTask(page, open, ECHO);
  await button(page, "Hints").click();
  await expect(part(page, "solution-button")).toBeVisible();
}, LAPTOP);

// Waits for the teacher's own hunt, which would otherwise store its result during the grading.
async function solveAsTeacher(page, open) {
  await openTask(page, open, ECHO);
  await setProgram(page, `# the teacher's own\n${program(ECHO, "solution")}`);
  await run(page);
  await expect.poll(() => storedEntries(page, "hunts", ECHO)).toHaveLength(1);
}

test("a class gets the command line's grades, and the teacher's work stays untouched", async ({ page, open, context }) => {
  await solveAsTeacher(page, open);
  const backup = await saveBackup(page);
  const forged = structuredClone(backup);
  forged.tasks[ECHO].program.current = "pass  # forged";
  const zip = zipOf({
    "honest_1_101_netsplit-2026-03-14.json": JSON.stringify(backup),
    "forger_2_102_netsplit-2026-03-14.json": JSON.stringify(forged),
    "cut_3_103_work.json": JSON.stringify(backup).slice(0, 60),
    "=wrong_4_104_echo-1.py": mistakes(ECHO)[0].text,
    "syntax_5_105_echo.py": "def broken(:",
  });
  await open("#/grade");
  await tick(page, ECHO);
  const before = await storage(page);
  await page.getByLabel("First seed").fill("4711");
  await choose(page, "Choose files", zip);
  await graded(page, 5);
  await expect(page.locator("[data-grade]")).toHaveText(["fail", "missing", "fail", "pass", "fail"]);
  await expect(part(page, "common-failures")).toContainText("2 of 5");
  const { stdout } = netsplit(dirname(zip), ..."grade class.zip --task echo --seed 4711 --csv -".split(" "));
  expect(readFileSync(await download(page, "Save as CSV"), "utf8")).toBe(stdout);
  await assertAccessible(page);

  await rowOf(page, "forger (2)").getByRole("button").click();
  const [tab] = await Promise.all([context.waitForEvent("page"), link(page, "Open this run").click()]);
  await expect(part(tab, "story-reason")).toContainText("expected: echo_ok");
  await expect(part(tab, "editor").locator(".cm-content")).toContainText("# forged");
  await tab.close();
  await page.keyboard.press("Escape");
  expect(await storage(page)).toEqual(before);

  const hostile = { "endless.py": "while True:\n    pass", "greedy.py": "x = ['a' * 10**7 + str(i) for i in range(10**6)]" };
  await page.evaluate(dropFiles, Object.entries(hostile).map(([name, text]) => ({ name, base64: btoa(text) })));
  await graded(page, 7);
  await expect(page.locator("[data-grade]")).toHaveText(["fail", "missing", "fail", "fail", "undecided", "pass", "fail"]);
}, { ...LAPTOP, needs: "python" });

test("a download and an export of the class give the file that Canvas imports", async ({ page, open }) => {
  const right = program(ECHO, "solution");
  const zip = zipOf({ "a_1_101_echo.py": right, "a_1_201_echo-1.py": "pass", "b_2_102_main.py": right, "b_2_103_test_echo.py": "pass" });
  await open("#/grade");
  await choose(page, "Choose files", zip);
  await page.evaluate(dropFiles, [{ name: "export.csv", base64: btoa("Student,ID,Section\nA,1,S\nB,2,S\nC,3,S\n") }]);
  await graded(page, 3);
  await expect(page.locator("[data-grade]")).toHaveText(["fail", "pass", "missing"]);
  await expect(rowOf(page, "B (2)")).toContainText("Skipped: class.zip/b_2_103_test_echo.py");
  expect(readFileSync(await download(page, "Save for Canvas"), "utf8")).toMatch(/Possible,,,1\r\nB,2,S,1\r\n$/);
  await expect(rowOf(page, "A (1)")).toContainText("Left out of the import. Several files fit");
  await assertAccessible(page);
}, { ...LAPTOP, needs: "python" });

test("the teacher chooses the column, and sees its points and who is left out", async ({ page, open }) => {
  const zip = zipOf({ "a_1_101_echo.py": program(ECHO, "solution"), "b_2_102_echo.py": "pass", "c_3_103_work.7z": "7z" });
  const gradebook = "Student,ID,Section,Quiz (4),<b>Lab</b> (5)\nPoints Possible,,,0,10\nA,1,S\nB,2,S\nC,3,S\n";
  const [card, column] = [part(page, "import"), page.getByLabel("Column of export.csv")];
  await open("#/grade");
  await choose(page, "Choose files", zip);
  await page.evaluate(dropFiles, [{ name: "export.csv", base64: btoa(gradebook) }]);
  await expect(card).toContainText('2 grades in a new column "Netsplit", out of 1 point.');
  await expect(column).toHaveValue("New column: Netsplit");
  await expect(card).toContainText("Left out: C (3).");
  await column.selectOption("Quiz (4)");
  await expect(card).toContainText("has 0 points");
  await expect(button(page, "Save for Canvas")).toBeDisabled();
  await column.selectOption("<b>Lab</b> (5)");
  await expect(card).toContainText('2 grades in the column "<b>Lab</b> (5)", out of 10 points.');
  expect(readFileSync(await download(page, "Save for Canvas"), "utf8")).toMatch(/,10\r\nA,1,S,10\r\nB,2,S,0\r\n$/);
  await assertAccessible(page);
}, { ...LAPTOP, needs: "python" });

test("an import leaves out an excused student, and names the grade that it changes", async ({ page, open }) => {
  const zip = zipOf({ "a_1_101_echo.py": program(ECHO, "solution"), "b_2_102_echo.py": "pass" });
  const gradebook = "Student,ID,Section,Lab (5)\nPoints Possible,,,10\nA,1,S,7.50\nB,2,S,EX\n";
  await open("#/grade");
  await choose(page, "Choose files", zip);
  await page.evaluate(dropFiles, [{ name: "export.csv", base64: btoa(gradebook) }]);
  await page.getByLabel("Column of export.csv").selectOption("Lab (5)");
  await expect(part(page, "import")).toContainText(/changes 1 existing grade.*A \(1\).*from 7.50 to 10.*B \(2\).*is excused/);
  expect(readFileSync(await download(page, "Save for Canvas"), "utf8")).toMatch(/,10\r\nA,1,S,10\r\n$/);
}, { ...LAPTOP, needs: "python" });

test("the damaged archive of a class is named before a task is ticked", async ({ page, open }) => {
  await open("#/grade");
  await choose(page, "Choose files", { name: "class.zip", mimeType: "application/zip", buffer: Buffer.from("PK") });
  await expect(page.getByText("class.zip: this archive is damaged")).toBeVisible();
});

test("a simulator that doesn't load fails no student", async ({ page, open, expectProblem }) => {
  expectProblem(/ERR_FAILED/);
  await page.route(/netsplit-worker_bg/, (route) => route.abort());
  await open("#/grade");
  await tick(page, ECHO);
  await choose(page, "Choose files", zipOf({ "one.py": program(ECHO, "solution") }));
  await part(page, "load-failed").waitFor();
  await expect(button(page, "Save as CSV")).toBeDisabled();
  await page.unrouteAll();
  await button(page, "Try again").click();
  await expect(page.locator("[data-grade]")).toHaveText("pass");
}, { needs: "python" });

test("each unit of the three syllabi is a ready assignment", async ({ page, open }) => {
  await open("#/course");
  await link(page, "For teachers").click();
  await expect(page.locator("[data-test=syllabus] a[href*='?assignment=1']")).toHaveCount(1 + 4 + 14);
  await assertAccessible(page);
  await page.getByText("A term of 14 weeks").click();
  await link(page, "Assign Week 4").click();
  await page.goto(await part(page, "snippet").innerText());
  await expect(page.locator(".task")).toHaveCount(7);
  await expect(page.locator("blockquote")).toContainText("Epidemic Algorithms");
  await expect(link(page, "Gossip spreads")).toBeVisible();
});

test("an invalid seed gets its range, and no grades for other seeds", async ({ page, open }) => {
  await open("#/grade");
  await tick(page, ECHO);
  await page.evaluate(dropFiles, [{ name: "echo.py", base64: btoa(mistakes(ECHO)[0].text) }]);
  await graded(page, 1);
  for (const [label, wrong, right, range] of [
    ["Seeds per scenario", ["500", "0", "1.5", ""], "2", "1 to 100"],
    ["First seed", ["-1", "4294967296"], "4711", "0 to 4294967295"],
  ]) {
    for (const value of wrong) {
      await page.getByLabel(label).fill(value);
      await expect(part(page, "rules-error")).toContainText(`${label} must be a whole number from ${range}.`);
      await expect(part(page, "grades")).toHaveCount(0);
    }
    await page.getByLabel(label).fill(right);
    await graded(page, 1);
  }
  await part(page, "grades").locator("[data-grade] button").click();
  await expect(part(page, "grade-details")).toContainText("4711");
}, LAPTOP);
