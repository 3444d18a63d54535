// Plants a fault in the page for each oracle of the walker, which must report it.

import { expect, test } from "../support/harness.mjs";
import { LAPTOP } from "../support/session.mjs";
import { ECHO, storeRecords } from "../support/work.mjs";
import { reset, restore, type } from "./program-moves.mjs";
import { Walker } from "./walker.mjs";

const inPage = (script) => (walker) => walker.step("plant a fault", () => walker.page.evaluate(script));
const store = (walker, records) => walker.step("plant a record", () => storeRecords(walker.page, records));

function addNotice() {
  document.body.insertAdjacentHTML("beforeend", "<p role=alert>Netsplit has stopped because of a bug.</p>");
}

function coverPage() {
  const note = Object.assign(document.createElement("p"), { className: "planted" });
  Object.assign(note.style, { position: "fixed", inset: 0, zIndex: 1000 });
  document.body.append(note);
}

function moveRunButtonOut() {
  Object.assign(document.querySelector("[data-test=run-button]").style, { position: "fixed", left: "-500px" });
}

function dropFocus() {
  HTMLElement.prototype.focus = () => {};
  document.activeElement.blur();
}

const ignoreWrites = ({ page }, piece) =>
  page.evaluate((piece) => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (!(key + value).includes(piece)) setItem.call(this, key, value);
    };
  }, piece);

async function ignoreClicksOnVersions(walker) {
  const ignore = () => addEventListener("click", (event) => event.target.closest(".version") && event.stopPropagation(), true);
  await walker.page.evaluate(ignore);
  await reset(walker);
  await restore(walker);
}

function creditFailingProgram(walker) {
  const program = walker.ledger.write({ text: "", stageMax: 0 });
  // The page would set an incomplete record aside.
  const pass = { program, passed: 1, survived: 0, survival: { runs: 0, crashes: 0, cuts: 0 } };
  return store(walker, { [`passes:${ECHO}`]: [pass] });
}

async function spinForever(walker) {
  walker.busyMs = walker.graceMs;
  await inPage(() => document.body.append(document.createElement("progress")))(walker);
}

const FAULTS = {
  "an uncaught error": [inPage(() => reportError(new Error("planted"))), /uncaught: Error: planted/],
  "a notice of a bug": [inPage(addNotice), /reports a bug/],
  "an endless spinner": [spinForever, /stays busy/],
  "typed text that isn't saved": [(walker) => ignoreWrites(walker, "netsplit").then(() => type(walker)), /walk 2\..* is lost/],
  "a reset that keeps no version": [(walker) => ignoreWrites(walker, "is_kept").then(() => reset(walker)), /walk 1\..* is lost/],
  "a version that doesn't come back": [ignoreClicksOnVersions, /doesn't give .*walk 1\./],
  "progress without a pass": [(walker) => store(walker, { [`progress:${ECHO}`]: { seeds: 3 } }), /counts as solved/],
  "a pass of a failing program": [creditFailingProgram, /stored as passed/],
  "a lost focus": [inPage(dropFocus), /focus fell/],
  "a covered control": [inPage(coverPage), /\.planted hides/],
  "a control outside the window": [inPage(moveRunButtonOut), /edge of the window hides/],
};

for (const [name, [plant, alarm]] of Object.entries(FAULTS)) {
  test(`the walker reports ${name}`, async ({ page, site, problems, allowProblem }) => {
    const walker = new Walker({ page, site, problems }, { place: "task", seed: 1, isSteady: true });
    await walker.start();
    await type(walker);
    // A planted fault never goes away, so a longer wait would change nothing.
    walker.graceMs = 500;
    await expect(plant(walker)).rejects.toThrow(alarm);
    allowProblem(/planted/);
  }, LAPTOP);
}
