// Takes steps on the page, and asks the oracles after each one. The moves decide which steps to take.

import { fileURLToPath } from "node:url";
import { FRAME_MS, takeOverFrames } from "../support/frames.mjs";
import { expect } from "../support/harness.mjs";
import { Ledger } from "./ledger.mjs";
import { violations } from "./oracles.mjs";
import { PLACES } from "./places.mjs";
import { Random } from "./random.mjs";

const INTERVALS_MS = [20, 50, 100, 250, 250, 500, 1000];

export class Walker {
  ledger = new Ledger();
  /** The descriptions of the steps so far. */
  steps = [];
  /** How often the walker has used each kind of control. */
  useCounts = new Map();
  /** The result of the last look at the page. See `view` in probe.js. */
  view;

  /**
   * With `isSteady`, the walker waits for the page's workers after every step. A violation may last for `graceMs`,
   * because the page renders in slices, and the page may be busy for `busyMs`. Both default to the limit of all tests.
   */
  constructor({ page, site, problems }, { place, seed, isSteady, graceMs, busyMs }) {
    if (!PLACES[place]) throw new Error(`There is no place "${place}". Choose one of: ${Object.keys(PLACES).join(", ")}.`);
    Object.assign(this, { page, site, problems, isSteady, graceMs, busyMs });
    this.place = PLACES[place];
    this.random = new Random(`${place} ${seed}`);
  }

  async start() {
    await this.#prepare(this.page);
    await this.load("open the place", () => this.page.goto(this.address));
  }

  /** Opens the present address in another tab, in which `look` runs. */
  async inSecondTab(look) {
    const first = this.page;
    this.page = await first.context().newPage();
    await this.page.setViewportSize(first.viewportSize());
    await this.#prepare(this.page);
    await this.load("open a second tab", () => this.page.goto(first.url()));
    await look();
    await this.page.close();
    this.page = first;
    await this.#look(0);
  }

  async #prepare(page) {
    page.on("dialog", (dialog) => dialog.accept());
    // With a listener, the browser opens no window to choose a file.
    page.on("filechooser", () => {});
    await page.exposeFunction("reportDialogClick", (click) => this.ledger.noteDialogClick(click));
    await page.addInitScript({ path: fileURLToPath(new URL("probe.js", import.meta.url)) });
    // A run then plays one frame per step on every machine.
    await page.addInitScript(takeOverFrames);
  }

  get address() {
    return `${this.site.url}#/${this.place.route}`;
  }

  /** Calls a function of probe.js. If a step has started to load another document, the call goes to that one. */
  async probe(name, argument) {
    try {
      return await this.page.evaluate(([name, argument]) => globalThis.walkProbe[name](argument), [name, argument]);
    } catch (error) {
      // Playwright has no type for this error.
      if (!error.message.includes("Execution context was destroyed")) throw error;
      await this.page.waitForLoadState();
      return this.probe(name, argument);
    }
  }

  async step(description, act) {
    this.steps.push(description);
    await act();
    if (this.isSteady) await this.settle();
    await this.#look(FRAME_MS);
    await this.require(() => violations(this));
    if (this.view.program) this.ledger.owe(this.view.program);
  }

  /** Takes a step after which a user has to wait for the page. */
  async load(description, act) {
    await this.step(description, () => act().then(() => this.settle()));
  }

  async settle() {
    const options = { message: "The page stays busy.", intervals: INTERVALS_MS, timeout: this.busyMs };
    const hasEnded = async () => (await this.probe("isIdle")) || this.problems.unexpected().length > 0;
    await expect.poll(hasEnded, options).toBe(true);
  }

  /** Looks at the page until `complaints` returns an empty list, and fails if it never does. */
  async require(complaints) {
    if (complaints().length === 0) return;
    const lookAgain = () => this.#look(0).then(complaints);
    await expect.poll(lookAgain, { message: complaints().join(" "), intervals: INTERVALS_MS, timeout: this.graceMs }).toEqual([]);
  }

  async #look(frameMs) {
    this.view = JSON.parse(await this.probe("look", frameMs));
  }

  get reachable() {
    return this.view.controls.filter((control) => control.reach !== "none");
  }

  find(pattern) {
    return this.reachable.find((control) => pattern.test(control.name));
  }

  /** `share` is the place of the click between the control's left and right edge. */
  async click(control, { share = 0.5, clickCount = 1 } = {}) {
    const box = control.reach === "scroll" ? await this.probe("scrollTo", control.index) : control.box;
    if (!box) return this.#look(0);
    const verb = clickCount === 1 ? "click" : "double-click";
    const x = box.x + box.width * (share - 0.5);
    await this.step(`${verb} "${control.name}"`, async () => {
      const restart = control.name === "Remove everything" && this.page.waitForEvent("load").then(() => this.settle());
      await Promise.all([this.page.mouse.click(x, box.y, { clickCount }), restart]);
    });
  }

  /** Clicks on those of the named controls that the page offers, in their order. */
  async follow(...patterns) {
    for (const pattern of patterns) {
      const control = this.find(pattern);
      if (control) await this.click(control);
    }
  }

  /** Focuses the "editor" or the "arena". Returns false if that has gone since the last look. */
  async focus(part) {
    const hasFocus = await this.probe("focus", part);
    if (!hasFocus) await this.#look(0);
    return hasFocus;
  }

  /** Spaces separate the keys. */
  async press(keys, where = "") {
    await this.step(`press ${keys} ${where}`.trim(), async () => {
      for (const key of keys.split(" ")) await this.page.keyboard.press(key);
    });
  }
}
