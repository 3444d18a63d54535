// The moves that write a program, replace it in each way that the page has, and get it back.

import { deflateSync } from "node:zlib";
import { holds, marksOf, recordsOf } from "./ledger.mjs";

const MENU = /^Menu$/;
const END_OF_TEXT = process.platform === "darwin" ? "Meta+ArrowDown" : "Control+End";
const EDITOR_KEYS = ["F1", "F2", "F6", "F8", "F9", "F12", "Escape", "Control+Space Escape"];

function nextProgram({ random, place, ledger }) {
  const program = random.pick(place.programs);
  const text = ledger.write(program);
  return { text, title: `${program.name} as "${marksOf(text)}"` };
}

async function showEditor(walker) {
  if (!walker.view.hasEditor) await walker.follow(/^(Show the code ?F2|Code|Edit the code)$/);
}

async function enterEditor(walker) {
  await showEditor(walker);
  return walker.focus("editor");
}

export const run = (walker) => walker.press("ControlOrMeta+Enter");

export async function paste(walker) {
  const { page, ledger, random } = walker;
  if (!(await enterEditor(walker))) return;
  const { text, title } = nextProgram(walker);
  await walker.step(`select all and paste ${title}`, async () => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), text);
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.press("ControlOrMeta+v");
    ledger.owe(text);
  });
  await run(walker);
  const regret = random.pick(["ControlOrMeta+z", "ControlOrMeta+a Backspace"]);
  if (random.share() < 0.2 && (await enterEditor(walker))) await walker.press(regret, "in the editor");
}

export async function type(walker) {
  const { page, ledger } = walker;
  if (!(await enterEditor(walker))) return;
  const mark = ledger.nextMark();
  await walker.step(`type "${mark}"`, async () => {
    await page.keyboard.press(END_OF_TEXT);
    await page.keyboard.insertText(`\n${mark}\n`);
    ledger.owe(mark);
  });
}

export async function pressEditorKey(walker) {
  const keys = `${END_OF_TEXT} ArrowUp ArrowUp ${walker.random.pick(EDITOR_KEYS)}`;
  if (await enterEditor(walker)) await walker.press(keys, "in the editor");
}

async function fromMenu(walker, pattern) {
  if (!walker.find(pattern)) await walker.follow(MENU);
  await walker.follow(walker.find(pattern) ? pattern : MENU);
}

export const reset = (walker) => fromMenu(walker, /^Reset code$/);

export async function takeSolution(walker) {
  await walker.follow(/^(Read|Lesson)$/, /^Hints/, /^(Show the solution|(Compare with|Read) the reference)/);
  await walker.follow(/^Show the solution/, /^Replace my code/);
}

export async function loadBackup(walker) {
  const { page, place, ledger } = walker;
  await fromMenu(walker, /^Save or load your work$/);
  if (!walker.find(/^Load from a file$/)) return;
  const { text, title } = nextProgram(walker);
  const backup = { format: "netsplit-backup", version: 1, tasks: { [place.slot]: { program: { current: text } } } };
  const file = { name: "work.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(backup)) };
  await walker.step(`load a backup with ${title}`, async () => {
    await page.locator("[data-test=backup] [type=file]").setInputFiles(file);
    ledger.owe(text);
  });
  await walker.follow(/^Close$/);
}

// Such a link leads from an embed to the site, so it always loads a new document.
export async function openLink(walker) {
  const { page, place, ledger } = walker;
  const { text, title } = nextProgram(walker);
  const parameter = `draft=${place.slot}:1${deflateSync(text).toString("base64url")}`;
  const separator = place.route.includes("?") ? "&" : "?";
  await walker.load(`open a link with ${title}`, async () => {
    await page.goto("about:blank");
    await page.goto(walker.address + separator + parameter);
    ledger.owe(text);
  });
}

function replacedPrograms({ view, place }) {
  const entries = recordsOf(view, "draft").filter(({ id }) => id === place.slot).map(({ value }) => value);
  const current = entries.findLast((entry) => !entry.is_kept)?.text;
  // The sandbox can also show the program of a project.
  const showsSlot = view.hasEditor && current === view.program;
  return showsSlot ? entries.map(({ text }) => text).filter((text) => text !== current && marksOf(text)) : [];
}

/** A program in the storage is of no use unless the page gives it back. */
export async function restore(walker) {
  await showEditor(walker);
  const programs = replacedPrograms(walker);
  if (programs.length === 0 || walker.reachable.length < walker.view.controls.length) return;
  const program = walker.random.pick(programs);
  const need = (find) => walker.require(() => (find() ? [] : [`The page doesn't give "${marksOf(program)}" back.`]));
  const showButton = () => walker.find(/^Show$/);
  const useButton = () => walker.reachable.find(({ name, version }) => name === "Use this version" && holds(version, program));
  const pathOf = ({ address }) => address.split("?")[0];
  const path = pathOf(walker.view);
  for (const button of [showButton, useButton]) {
    await need(button);
    await walker.click(button());
    // If the page scrolls just before the click, that can hit a link.
    if (pathOf(walker.view) !== path) return;
  }
  await need(() => holds(walker.view.program, program));
}
