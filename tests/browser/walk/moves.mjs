// Chooses the walker's next move. A move is one step or a few, such as opening the menu and pressing Reset code.

import { leaveAndGoBack, openSecondTab, pressClicker, reload } from "./place-moves.mjs";
import { loadBackup, openLink, paste, pressEditorKey, reset, restore, run, takeSolution, type } from "./program-moves.mjs";

const PAGE_KEYS = ["Escape", "F2", "F6"];
const ARENA_KEYS = [
  "1 c", "2 c", "3 p", "1 k Enter", "1 l 2", "s Enter", "h", "m 1 d", "m 1 l", "r Enter", "f", "t", "u", "u u", "e", "y", "n", "a", "?",
  "v", "q", "Space", "ArrowLeft", "ArrowRight", "PageDown", "PageDown PageDown", "PageUp", "Home", "End",
];
const SIZES = [[1366, 768], [1366, 650], [1920, 1080], [1024, 768], [800, 600], [390, 844], [390, 664]];
const DRAG_PX_MAX = 400;
const LARGER = /^(Larger|Smaller|Show the (code|run))/;
const WORDS = ["2", "7", "5", "log", "len(seen) > 1"];
const FIELD_TEXTS = { number: ["0", "1", "2", "7"], text: WORDS, search: WORDS };
// These open further controls.
const OPENERS = /^(Debug|Explain|Give me a|Tell me the fix|Why|Present|Replay|Timeline|Menu)/;
// These lead away from the place, or take long.
const DETOURS = /^(link$|Embed|Save as|Remove my work)/;
const STOP_LONG_JOB = /^(Stop the hunt|Use the shortest run so far)$/;

// The walker prefers controls that it has rarely used.
function pickControl({ reachable, random, useCounts }) {
  function weightOf({ kind, isInMenu }) {
    const interest = (isInMenu || OPENERS.test(kind) ? 4 : 1) * (DETOURS.test(kind) ? 0.1 : 1);
    const sameKindCount = reachable.filter((other) => other.kind === kind).length;
    return interest / sameKindCount / (1 + (useCounts.get(kind) ?? 0));
  }
  const control = random.pick(reachable, weightOf);
  useCounts.set(control.kind, (useCounts.get(control.kind) ?? 0) + 1);
  return control;
}

async function choose(walker, { index, name, options }) {
  const value = walker.random.pick(options);
  await walker.step(`choose "${value}" in "${name}"`, () => walker.probe("choose", { index, value }));
}

async function fill(walker, text) {
  const { keyboard } = walker.page;
  await walker.step(`enter "${text}"`, async () => {
    await keyboard.press("ControlOrMeta+a");
    await keyboard.insertText(text);
    await keyboard.press("Enter");
  });
}

async function useControl(walker) {
  const { random } = walker;
  const control = pickControl(walker);
  if (control.options?.length) return choose(walker, control);
  const share = ["range", "svg"].includes(control.type) ? random.share() : 0.5;
  const clickCount = random.share() < 0.08 ? 2 : 1;
  await walker.click(control, { share, clickCount });
  const texts = FIELD_TEXTS[control.type];
  if (texts && walker.view.isInField) await fill(walker, random.pick(texts));
}

async function pressArenaKeys(walker) {
  if (await walker.focus("arena")) await walker.press(walker.random.pick(ARENA_KEYS), "on the cluster");
}

async function resize(walker) {
  // A window that fills the screen can't be resized.
  if (walker.view.isFullScreen) return walker.step("leave full screen", () => walker.probe("leaveFullScreen"));
  const [width, height] = walker.random.pick(SIZES);
  await walker.step(`resize to ${width}x${height}`, () => walker.page.setViewportSize({ width, height }));
}

async function dragSplitter(walker) {
  const { random, page } = walker;
  const { name, box } = random.pick(walker.view.splitters);
  const distance = Math.round((random.share() - 0.5) * DRAG_PX_MAX * 2);
  await walker.step(`drag "${name}" by ${distance} px`, async () => {
    await page.mouse.move(box.x, box.y);
    await page.mouse.down();
    await page.mouse.move(box.x + distance, box.y + distance);
    await page.mouse.up();
  });
}

/** Results arrive while the walker waits, and none of them may change the frame of a task. */
export async function wait(walker) {
  const before = walker.view.frame;
  await walker.step("wait until the page is idle", () => walker.settle());
  const after = walker.view.frame;
  await walker.require(() => (before && after && before !== after ? [`The frame changed from ${before} to ${after}.`] : []));
}

const pressPageKey = (walker) => walker.press(walker.random.pick(PAGE_KEYS));
const pressLarger = (walker) => walker.click(walker.random.pick(walker.reachable.filter(({ name }) => LARGER.test(name))));
const goBack = (walker) => walker.load("go back", () => walker.page.goBack());
const stopLongJob = (walker) => walker.follow(STOP_LONG_JOB);

function returnToPlace(walker) {
  const setRoute = (route) => void (location.hash = `#/${route}`);
  return walker.load("return to the place", () => walker.page.evaluate(setRoute, walker.place.route));
}

// Returns [move, weight, whether it is possible now].
function weightedMoves(walker) {
  const { view, place } = walker;
  const isAtPlace = view.address.includes(place.route.split("?")[0]);
  // "Break it by hand" takes a project's program to the sandbox.
  if (!isAtPlace && !view.address.includes("sandbox")) return [[returnToPlace, 1, true]];
  const canEdit = isAtPlace && !view.hasModal && place.programs.length > 0;
  const hasProgram = canEdit && view.program !== undefined;
  return [
    [useControl, 600, walker.reachable.length > 0],
    [pressArenaKeys, 200, view.hasArena],
    [pressPageKey, 40, true],
    [run, view.isUnrun ? 200 : 5, hasProgram],
    [wait, 60, view.isBusy],
    [stopLongJob, 400, Boolean(walker.find(STOP_LONG_JOB))],
    [resize, 20, true],
    [pressLarger, 20, Boolean(walker.find(LARGER))],
    [dragSplitter, 20, view.splitters.length > 0],
    [goBack, 5, view.canGoBack],
    [reload, 6, true],
    [leaveAndGoBack, 8, !view.isFullScreen],
    [openSecondTab, 4, true],
    [pressClicker, 800, view.isPresenting],
    [returnToPlace, isAtPlace ? 2 : 100, true],
    [paste, 18, canEdit],
    [type, 15, hasProgram],
    [pressEditorKey, 15, hasProgram],
    [reset, 8, hasProgram],
    [takeSolution, 3, hasProgram],
    [loadBackup, 5, canEdit],
    [openLink, 1, canEdit],
    [restore, 15, hasProgram],
  ];
}

export async function moveAtRandom(walker) {
  const possible = weightedMoves(walker).filter(([, , isPossible]) => isPossible);
  const [move] = walker.random.pick(possible, ([, weight]) => weight);
  await move(walker);
}

/** Replaces a program in each way. No choice here depends on the page, so the steps are the same on every machine. */
export const TOUR = [paste, reset, loadBackup, type, takeSolution, paste, openLink, resize, restore];
