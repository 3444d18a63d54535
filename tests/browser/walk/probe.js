// Runs in the page before its scripts. It tells the walker in one call what a user can see and reach, and judges nothing.

const CONTROLS = "a[href], button, input, select, summary";
const SURFACES = "[role=option], [role=row], .arena [data-process], .diagram svg:not(svg *)";
const UNUSABLE = ":disabled, [type=file], [inert], .visually-hidden, [class*=skip-]";
const MENUS = ".menu, .more-panel, .slot-menu";
// The user has opened these, so they may cover other controls.
const POPUPS = `${MENUS}, [class*=options], [class*=term], [class*=reference], [popover], .presenter-cover, .session-timelines`;
const REPEATED = ".story-step, .story-line, [role=option], [role=row], [class*=term], .debugger td *";
const NEARBY_LINKS = ":is([data-test=solved], [data-test=stages], .background-hunts, .run-choices) a";
const BUSY = `[data-busy=true], [data-settled=false], [aria-busy=true], [data-state=loading], progress:not([value]),
  .session-busy, [data-test=earlier-search]`;
const NOTICES = "#boot-stopped, .boot-failed, .notice, [data-test=debugger-line], [role=alert]";
const EDITOR = "[data-test=editor][data-state=ready] .editor-host";
const SIZE_PX_MIN = 3;
// A splitter reaches 4 px over the edge of its panes. A control that has scrolled under it can be scrolled back.
const EDGE_PX = 5;
const PHONE_PX_MAX = 820;

// The walker takes over the page's frames after this script has run.
const requestBrowserFrame = requestAnimationFrame.bind(globalThis);

// No oracle reads pixels, and drawing them without a GPU is slow. A transparent page has the same layout and takes the same input.
const transparency = new CSSStyleSheet();
transparency.replaceSync("html { opacity: 0 }");
document.adoptedStyleSheets.push(transparency);

let listed = [];
let lastFocused;

const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
const ancestorsOf = (element) => (element ? [element, ...ancestorsOf(element.parentElement)] : []);
const classOf = (element) => `.${element.closest("[class]")?.classList[0]}`;

function nameOf(element) {
  const name = element.ariaLabel || element.dataset.process || element.name || element.textContent || element.title;
  return (name || classOf(element)).replace(/\s+/g, " ").trim().slice(0, 50);
}

// Controls of one kind share their chance, so that a long table doesn't get all clicks.
function kindOf(element) {
  if (element.matches(REPEATED)) return classOf(element);
  if (element.matches("a") && !element.matches(NEARBY_LINKS)) return "link";
  return nameOf(element).replace(/\d+/g, "N");
}

function boxOf(element) {
  const box = element.getClientRects()[0];
  if (!box || Math.min(box.width, box.height) < SIZE_PX_MIN) return undefined;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2, width: box.width };
}

function isScrolledOutOf(frame, { x, y }) {
  const isRoot = frame === document.documentElement;
  const { left, top } = isRoot ? { left: 0, top: 0 } : frame.getBoundingClientRect();
  const { overflowX, overflowY } = getComputedStyle(frame);
  const scrolling = isRoot ? /visible|auto|scroll/ : /auto|scroll/;
  const scrollsAcross = scrolling.test(overflowX) && frame.scrollWidth > frame.clientWidth;
  const scrollsDown = scrolling.test(overflowY) && frame.scrollHeight > frame.clientHeight;
  const isOutside = (offset, length) => offset < EDGE_PX || offset > length - EDGE_PX;
  return (scrollsAcross && isOutside(x - left, frame.clientWidth)) || (scrollsDown && isOutside(y - top, frame.clientHeight));
}

function reachOf(element, box) {
  const top = document.elementFromPoint(box.x, box.y);
  if (element.contains(top) || top?.closest("label")?.contains(element)) return { reach: "direct" };
  if (ancestorsOf(element.parentElement).some((frame) => isScrolledOutOf(frame, box))) return { reach: "scroll" };
  // The shapes of a drawing may overlap, and may be larger than the window.
  const isControl = element.matches(CONTROLS);
  if (!top) return isControl ? { reach: "none", obstacle: "the edge of the window" } : { reach: "none" };
  const covers = ancestorsOf(top).filter((cover) => !cover.contains(element));
  if (covers.some((cover) => cover.matches(POPUPS))) return { reach: "none" };
  if (covers.some((cover) => getComputedStyle(cover).position === "sticky")) return { reach: "scroll" };
  return isControl ? { reach: "none", obstacle: classOf(top) } : { reach: "direct" };
}

function isUsable(element) {
  const leavesSite = element.matches("a") && (element.origin !== location.origin || element.target);
  return !leavesSite && isShown(element) && !element.closest(UNUSABLE) && boxOf(element);
}

const versionAt = (element) => element.closest("[data-test=version]")?.dataset.text;

function describe(element, index) {
  const box = boxOf(element);
  return {
    index,
    box,
    name: nameOf(element),
    kind: kindOf(element),
    type: element.type || element.localName,
    options: element.options && [...element.options].filter((option) => !option.disabled).map((option) => option.value),
    version: versionAt(element),
    isInMenu: Boolean(element.closest(MENUS)),
    ...reachOf(element, box),
  };
}

// Behind a still, the app is invisible.
const hasStarted = () => Boolean(document.querySelector("#app:not(:has(~ #still)) :is(main h1, [data-test=session]), #boot-stopped"));
// A part of the app that loads when it is first used shows only this note until then.
const loadingNotes = () => all("[role=status]").filter((note) => note.textContent === "Loading…");
// Such a note is invisible at first, so that a short wait doesn't flicker.
const isBusy = () => !hasStarted() || [...all(BUSY), ...loadingNotes()].some((note) => note.checkVisibility());

// A phone shares its height with the verdict, so only a larger screen has boxes that stand still.
function frameSizes() {
  const boxes = all("#app :is(.task-side, .task-work > .column)").filter(() => innerWidth > PHONE_PX_MAX);
  return boxes.map((box) => `${box.offsetWidth}x${box.offsetHeight}`).join(" ");
}

// These say where the viewer is. A step that plays is on its way from its start to its result.
function shownPlace() {
  const texts = (selector) => all(selector).map((element) => element.textContent).join("|");
  const phases = { running: "ready", playing: "idle", paused: "idle", waiting: "idle" };
  const phaseOf = (element) => element && (phases[element.dataset.phase] ?? element.dataset.phase);
  const guide = document.querySelector("#app .guide[data-step]");
  return {
    road: texts("#app .crumb-position"),
    next: document.querySelector("#app a.neighbour[aria-label^=Next]")?.ariaLabel,
    part: document.querySelector("#app .lecture")?.dataset.part,
    step: guide && `${guide.dataset.step} ${phaseOf(guide)}`,
    moves: all("#app .puzzle-message[aria-pressed=true]").map(nameOf).join("|") + texts("#app .puzzle-promise"),
    design: texts("#app [data-slot] > button"),
    day: phaseOf(document.querySelector("#app [data-test=challenge]")),
  };
}

function view() {
  const modal = all(":modal").at(-1);
  const shows = (selector) => all(selector, modal).some(isShown);
  listed = all(`${CONTROLS}, ${SURFACES}`, modal).filter(isUsable);
  return {
    controls: listed.map(describe),
    address: location.href,
    place: JSON.stringify(shownPlace()),
    // The address holds the moment only while the clock stands, and never holds an edited program.
    isPlaceInAddress: all("[data-playing=true], [data-test=edited-nodes]").length === 0,
    isPresenting: all(".presenter").length > 0,
    entry: navigation.currentEntry.key,
    size: `${innerWidth}x${innerHeight}`,
    frame: frameSizes(),
    splitters: all(".splitter", modal).filter(isShown).map((splitter) => ({ name: nameOf(splitter), box: boxOf(splitter) })),
    stored: { ...localStorage },
    program: document.querySelector(".printed-program")?.dataset.text,
    notices: all(NOTICES).map((notice) => notice.textContent),
    lostFocus: document.activeElement === document.body && lastFocused ? kindOf(lastFocused) : undefined,
    canGoBack: navigation.canGoBack,
    isBusy: isBusy(),
    isFullScreen: Boolean(document.fullscreenElement),
    isInField: document.activeElement.matches("input"),
    isUnrun: shows("[data-test=run-button]") && all(".run-view.is-empty").length > 0,
    hasModal: Boolean(modal),
    hasEditor: shows(EDITOR),
    hasArena: shows(".arena"),
  };
}

const RENDER_MS_MAX = 60_000;

// See `rendered` in support/frames.mjs. Calling that from the test would cost each step another round trip.
async function rendered() {
  const nextTimer = () => new Promise((resolve) => {
    const id = setTimeout(() => resolve(id), 4);
  });
  const deadline = performance.now() + RENDER_MS_MAX;
  for (let previous = await nextTimer(), id; (id = await nextTimer()) !== previous + 1; ) {
    if (performance.now() > deadline) throw new Error(`The page renders without end at ${location.hash}.`);
    previous = id;
  }
}

globalThis.walkProbe = {
  // Playwright transfers one string much faster than many small objects.
  async look(frameMs) {
    await rendered();
    globalThis.nextFrame(frameMs);
    await rendered();
    return JSON.stringify(view());
  },

  async isIdle() {
    globalThis.nextFrame(0);
    if (isBusy()) return false;
    await new Promise(requestBrowserFrame);
    await rendered();
    return !isBusy();
  },

  showPixels: () => transparency.replaceSync(""),

  leaveFullScreen: () => document.fullscreenElement && document.exitFullscreen(),

  scrollTo(index) {
    listed[index]?.scrollIntoView({ block: "center", inline: "nearest", behavior: "instant" });
    return listed[index] && boxOf(listed[index]);
  },

  // The open list of a <select> is no part of the page, so the mouse can't reach it.
  choose({ index, value }) {
    const list = listed[index];
    if (!list?.isConnected) return;
    list.focus();
    list.value = value;
    list.dispatchEvent(new Event("change", { bubbles: true }));
  },

  focus(part) {
    const editor = all(EDITOR).find(isShown)?.shadowRoot?.querySelector(".cm-content");
    const element = part === "editor" ? editor : all(".arena").findLast(isShown);
    element?.focus();
    return Boolean(element?.matches(":focus"));
  },
};

// A late result can move the controls just before a click, so the walker is told what it has really hit.
function reportClick({ target }) {
  const button = target.closest("dialog button");
  if (!button) return;
  const unpassed = all("[data-test=version]").filter((version) => !version.textContent.includes("It has passed"));
  globalThis.reportDialogClick({ name: nameOf(button), version: versionAt(button), unpassed: unpassed.map(versionAt) });
}

addEventListener("click", reportClick, true);
addEventListener("focusin", ({ target }) => (lastFocused = target), true);
// A click beside all controls gives the focus away on purpose.
addEventListener("pointerdown", ({ target }) => (lastFocused = target.closest(`:is(${CONTROLS}):not(:disabled)`)), true);
globalThis.print = () => {};
// The page starts a worker per core for a hunt.
Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 });
