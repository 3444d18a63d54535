// Measures how long the page takes to grade a class on the six tasks of one week of the term's syllabus.

import { mistakes, program, toml } from "../../tests/browser/support/course.mjs";
import { choose, zipOf } from "../../tests/browser/support/files.mjs";
import { link } from "../../tests/browser/support/session.mjs";

const TERM = toml("syllabi").syllabi.at(-1);

/**
 * Returns a zip file as Moodle names it. Every fourth program is a known mistake, and no two are the same text.
 * @param {string[]} tasks
 * @param {number} students
 * @returns {string}
 */
export function classOf(tasks, students) {
  const programs = tasks.map((task) => ({ task, right: program(task, "solution"), wrong: mistakes(task) }));
  function handIn(_, number) {
    const entries = programs.map(({ task, right, wrong }, index) => {
      const text = (number + index) % 4 === 0 ? wrong[(number >> 2) % wrong.length].text : right;
      return [task, { program: { current: `${text}\n# ${number}\n` } }];
    });
    const file = { format: "netsplit-backup", version: 1, student: `Student ${number + 10}`, tasks: Object.fromEntries(entries) };
    return [`${file.student}_${number}_assignsubmission_file/work.json`, JSON.stringify(file)];
  }
  return zipOf(Object.fromEntries(Array.from({ length: students }, handIn)));
}

/** @returns {Promise<number>} The seconds from choosing the file to the finished table. */
export async function gradingTime(page, open, week, students) {
  const { title, tasks } = TERM.units[week - 1];
  const zip = classOf(tasks, students);
  await open("#/teach");
  await page.getByText(TERM.title).click();
  await link(page, `Assign ${title}`).click();
  await link(page.locator("[data-test=assignment-link]"), "Grade hand-ins").click();
  const start = performance.now();
  await choose(page, "Choose files", zip);
  await page.locator("[data-test=grades][data-busy=false]").waitFor({ timeout: 0 });
  const passed = await page.locator("[data-grade=pass]").count();
  if (passed < students * tasks.length * 0.75) throw new Error(`only ${passed} programs have passed`);
  return (performance.now() - start) / 1000;
}
