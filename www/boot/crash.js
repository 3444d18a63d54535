// Covers the page after the app has crashed. The app then neither responds nor saves, so the notice is modal and can't be
// closed. A modal dialog also stands above presenter mode and above the app's own dialogs.

import { bugReport, element, reloadButton } from "./notice.js";
import { addressLine } from "./report.js";

var TITLE = "Netsplit has stopped because of a bug";
var ADVICE = "This page can no longer run or save anything. Copy the details below for a bug report, and then reload the page.";
var RESCUE = "Copy your code first, in case your last changes are missing";
var STACK_LINES = 6;

var hasCrashed = false;

function programField(text, index) {
  var field = element("textarea", text);
  field.readOnly = true;
  field.setAttribute("aria-label", "Your code in editor " + (index + 1));
  return field;
}

// If the storage is full or blocked, the editors have the only copy.
function rescuedPrograms() {
  var texts = window.netsplitEditor ? netsplitEditor.texts() : [];
  document.querySelectorAll(".editor-plain:not([hidden], [readonly])").forEach(function (area) { texts.push(area.value); });
  var rescue = element("details", "", [element("summary", RESCUE)].concat(texts.map(programField)));
  rescue.hidden = !texts.length;
  return rescue;
}

// The notice itself takes the focus, so that the next key of a typist presses no button. In a frame that the reader
// isn't using, it is inert while it opens, and leaves the focus to the article.
function open(notice) {
  notice.inert = !netsplitGuest.mayTakeFocus();
  notice.showModal();
  notice.focus();
  notice.inert = false;
}

function reportWithAddress(cause) {
  return bugReport(cause + "\n" + addressLine());
}

function showCrash(cause) {
  if (hasCrashed) return;
  hasCrashed = true;
  var report = reportWithAddress(cause);
  var notice = element("dialog", "", [element("h1", TITLE), element("p", ADVICE), rescuedPrograms(), report, reloadButton()]);
  notice.id = "boot-stopped";
  notice.className = "boot-stopped";
  notice.tabIndex = -1;
  notice.setAttribute("role", "alertdialog");
  notice.setAttribute("aria-label", TITLE);
  // A browser lets a page refuse only the first Escape.
  notice.oncancel = function (event) { event.preventDefault(); };
  notice.onclose = function () { open(notice); };
  var banner = document.getElementById(notice.id);
  if (banner) banner.remove();
  document.body.appendChild(notice);
  open(notice);
  if (document.fullscreenElement) document.exitFullscreen();
}

// Browsers report a full stack as a RangeError, or Firefox as an InternalError.
function isTrap(error) {
  if (error instanceof WebAssembly.RuntimeError) return true;
  return error instanceof Error && /^(Range|Internal)Error$/.test(error.name) && /wasm-function/.test(error.stack);
}

function showTrap(error) {
  if (!isTrap(error)) return;
  var frames = String(error.stack).split("\n").filter(function (line) { return line !== String(error); });
  showCrash([error].concat(frames.slice(0, STACK_LINES)).join("\n"));
}

export function watchForCrashes() {
  // The app calls this with the message and the place of a panic, just before its trap.
  window.netsplitCrash = showCrash;
  // The app survives a crash of the simulator, and shows this in a notice of its own.
  window.netsplitBugReport = reportWithAddress;
  addEventListener("error", function (event) { showTrap(event.error); });
  addEventListener("unhandledrejection", function (event) { showTrap(event.reason); });
  // The app's shortcuts would swallow the keys that the notice needs, and F5.
  addEventListener("keydown", function (event) { if (hasCrashed) event.stopImmediatePropagation(); }, true);
}
