// The moves that leave a place and return to it, each with its rule: the address holds the place.

import { recordsOf } from "./ledger.mjs";

const CLICKER_KEYS = ["PageDown", "PageDown", "PageDown", "PageDown", "PageUp", "PageUp", "Home", "Space", ". .", "j j", "1", "2", "q", "Escape"];
// The address takes a viewer's actions at most twice a second.
const AMENDING_MS = 600;

export const gameTicks = (view) => recordsOf(view, "progress").filter(({ id }) => id.startsWith("demo/")).map(({ id }) => id);

/** Returns what the page shows, or undefined if its address needn't hold that. */
async function restingPlace(walker) {
  await walker.step("wait until the page is idle", () => walker.settle().then(() => walker.page.waitForTimeout(AMENDING_MS)));
  return walker.view.isPlaceInAddress ? walker.view.place : undefined;
}

const differences = (deed, before, after) => (before && before !== after ? [`${deed} shows ${after} instead of ${before}.`] : []);

export async function reload(walker) {
  const before = await restingPlace(walker);
  await walker.load("reload", () => walker.page.reload());
  await walker.require(() => differences("A reload", before, walker.view.place));
}

export async function leaveAndGoBack(walker) {
  const before = await restingPlace(walker);
  await walker.load("open the glossary", () => walker.page.evaluate(() => void (location.hash = "#/glossary")));
  await walker.load("go back", () => walker.page.goBack());
  await walker.require(() => differences("Back", before, walker.view.place));
}

/** The second tab has the same storage, but none of the first one's moves. */
export async function openSecondTab(walker) {
  const before = await restingPlace(walker);
  const ticks = gameTicks(walker.view);
  await walker.inSecondTab(async () => {
    await walker.require(() => differences("A second tab", before, walker.view.place));
    const earned = gameTicks(walker.view).filter((id) => !ticks.includes(id));
    await walker.require(() => earned.map((id) => `A link has earned the tick of ${id}.`));
  });
}

export async function pressClicker(walker) {
  const ticks = gameTicks(walker.view);
  const keys = walker.random.pick(CLICKER_KEYS);
  const entry = walker.view.entry;
  await walker.press(keys, "on the clicker");
  if (keys === "Escape") return;
  await walker.require(() => (walker.view.entry === entry ? [] : [`${keys} has added an entry to the history.`]));
  await walker.require(() => gameTicks(walker.view).filter((id) => !ticks.includes(id)).map((id) => `A presentation has earned the tick of ${id}.`));
}
