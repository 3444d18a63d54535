// Makes one sheet each of all demos, of all puzzles, and of a task from every track. An embed is shown after its first step.

import { toml, tracks } from "../support/course.mjs";
import { painted } from "../support/frames.mjs";
import { openEmbed } from "../support/host.mjs";
import { root } from "../support/paths.mjs";
import { demos, puzzles } from "../support/sample.mjs";
import { SMALL_LAPTOP, playStep } from "../support/session.mjs";
import { saveGroups } from "./contact-sheet.mjs";

const EMBED = { width: 680, height: 600 };
const SHEET = { width: 2400, height: 600 };
const COLUMNS = 6;

function middleTask(track) {
  const { tasks } = toml(`${track}/track`);
  return `${track}/${tasks[tasks.length >> 1]}`;
}

const demoRun = (slug) => ({ title: slug, route: `#/demo/${slug}?view=embed` });
const taskRun = (task) => ({ title: task, route: `#/${task}?view=embed&program=solution` });

async function embedSheet({ page, open }, name, runs) {
  await page.setViewportSize(EMBED);
  const groups = [];
  for (const { title, route } of runs) {
    await openEmbed({ page, open }, route);
    await playStep(page);
    await page.getByText("Drawing the picture").first().waitFor({ state: "hidden" });
    await page.mouse.move(0, 0);
    await painted(page);
    groups.push({ title, shots: [{ buffer: await page.screenshot(), width: EMBED.width }] });
  }
  await page.setViewportSize(SHEET);
  await saveGroups(page, groups, COLUMNS, `${root}benches/pictures/${name}.jpg`);
}

async function puzzleSheet({ page, open }) {
  await page.setViewportSize(SMALL_LAPTOP.viewport);
  const groups = [];
  for (const slug of puzzles) {
    await open(`#/demo/${slug}`);
    await page.locator("#app [data-number]").first().waitFor();
    await painted(page);
    groups.push({ title: slug, shots: [{ buffer: await page.screenshot(), width: SMALL_LAPTOP.viewport.width }] });
  }
  await page.setViewportSize(SHEET);
  await saveGroups(page, groups, COLUMNS / 2, `${root}benches/pictures/puzzles.jpg`);
}

export async function overviews(fixtures) {
  await fixtures.page.emulateMedia({ reducedMotion: "reduce" });
  await puzzleSheet(fixtures);
  await embedSheet(fixtures, "tasks", tracks.map(middleTask).map(taskRun));
  await embedSheet(fixtures, "demos", demos.map(demoRun));
}
