// Keeps the still of an embed on screen until its app is complete, whatever happens to the downloads. The reader hears of
// a wait or a failure only after a press, in one line that moves nothing. The next press, or a network that returns, tries again.

import { isEmbed } from "./embedded.js";

const LOADING = "Loading…";
const FAILED = "Couldn't load the player. Press to try again.";
const LINE_PLACES = ".session-notes, .puzzle-verdict";

const app = document.getElementById("app");
const build = document.querySelector("meta[name=netsplit-build]").content;
const line = Object.assign(document.createElement("span"), { className: "still-line" });

let still;
let wasPressed = false;
// While no attempt is under way, this has the `text` for the reader, and the function `retry`.
let failure;
// The app shows other errors in the same way, such as a scenario that its task lacks. Those take the place of the still.
let hasLostDownload = false;

/** Returns whether a still hides the app, which is then neither heard nor reached by Tab. */
export const isKept = () => app.inert;

const errorNotices = () => [...app.querySelectorAll(".notice:has([data-retry])")];

function setFailure(next) {
  failure = next;
  still.toggleAttribute("data-failed", Boolean(failure));
  if (wasPressed) line.textContent = failure?.text ?? LOADING;
  // The keyboard needs something to press.
  if (failure && !still.querySelector("button:not([inert])")) still.tabIndex = 0;
}

// This also renews the page in the browser's cache. It is rejected if the site can't be reached.
async function isSiteUpdated() {
  const page = await (await fetch(location.href, { cache: "reload" })).text();
  return page.includes('name="netsplit-build"') && !page.includes(build);
}

async function tryAgain() {
  const earlier = failure;
  setFailure(undefined);
  const isUpdated = await isSiteUpdated().catch(() => undefined);
  if (!isKept()) return;
  // The files of this build are gone. A reload drops the still for a moment, so it waits for a press.
  if (isUpdated && wasPressed) {
    dispatchEvent(new Event("netsplit-reloading"));
    return location.reload();
  }
  if (isUpdated !== false) return setFailure(earlier);
  hasLostDownload = false;
  dispatchEvent(new Event("netsplit-retry"));
  earlier.retry?.();
}

function notePress(event) {
  const isOtherKey = event.type === "keydown" && (event.target !== still || !["Enter", " "].includes(event.key));
  if (isOtherKey || event.target.closest("a, summary")) return;
  wasPressed = true;
  if (failure) tryAgain();
  else if (line.textContent !== LOADING) line.textContent = LOADING;
}

// Ends when the app has taken its notices away, or has failed again.
async function retryInApp() {
  const notices = errorNotices();
  for (const notice of notices) notice.querySelector("[data-retry]").click();
  const isWaiting = () => !hasLostDownload && notices.some((notice) => notice.isConnected);
  do await new Promise(requestAnimationFrame);
  while (isWaiting());
}

/**
 * Returns whether the hidden app has a notice about a download.
 * @param {() => void} onRetry Runs when the app tries again.
 */
export function awaitsRetry(onRetry) {
  if (!isKept() || !hasLostDownload || errorNotices().length === 0) return false;
  setFailure({ text: failure?.text ?? FAILED, retry: () => retryInApp().then(onRetry) });
  return true;
}

export function stopKeeping() {
  app.inert = false;
  failure = undefined;
  line.remove();
}

function keep() {
  still = document.getElementById("still");
  app.inert = true;
  line.setAttribute("role", "status");
  (still.querySelector(LINE_PLACES) ?? still).append(" ", line);
  for (const type of ["click", "input", "keydown"]) still.addEventListener(type, notePress);
}

// ../boot/main.js shows its own notice unless this event is cancelled. It names the cause if trying again can't help.
function takeFailure(event) {
  if (!isKept()) return;
  event.preventDefault();
  console.warn(`Netsplit: ${event.detail.report}`);
  setFailure({ ...failure, text: event.detail.obstacle ?? FAILED });
}

if (isEmbed()) {
  addEventListener("netsplit-still", keep);
  addEventListener("netsplit-start-failed", takeFailure);
  addEventListener("netsplit-download-failed", () => (hasLostDownload = true));
  addEventListener("online", () => failure && tryAgain());
}
