// Keeps the keyboard's place when the focused control is removed, hidden or disabled. The focus goes to the control that
// has replaced it, or else to the closest region around it. It never goes to another button, which a held key would press.

const REGION = "[tabindex], [role=group], section, article, form, nav, header, dialog, main";
const WATCHED = { subtree: true, childList: true, attributeFilter: ["hidden", "disabled", "open", "class"] };

const app = document.getElementById("app");

// The focused control and its ancestors, from the inside out. A removed element no longer knows them.
let trail = [];
// An element also loses the focus if the app only moves it.
let wasDetached = false;
let isCheckPending = false;
// The region that can take the focus only for now.
let borrowed;

const isUsable = (element) => element.getClientRects().length > 0 && !element.disabled && getComputedStyle(element).visibility === "visible";

function remember(event) {
  trail = event.composedPath().filter((node) => node instanceof Element);
  wasDetached = false;
  if (borrowed !== event.target) giveBack();
}

function giveBack() {
  borrowed?.removeAttribute("tabindex");
  borrowed = undefined;
}

function takesFocus(element) {
  if (!element || !isUsable(element)) return false;
  if (element.tabIndex < 0 && !element.hasAttribute("tabindex")) {
    giveBack();
    borrowed = element;
    element.tabIndex = -1;
  }
  element.focus({ preventScroll: true });
  // The app may pass the focus on to a better place inside.
  return element.contains(element.getRootNode().activeElement);
}

function successors([control, ...ancestors]) {
  const replacement = control.id && document.getElementById(control.id);
  const regions = ancestors.filter((element) => element.matches(REGION));
  const wholePage = ["dialog[open]", "#page-title", "main"].map((selector) => app.querySelector(selector));
  return [control, replacement, ...regions, ...wholePage];
}

// A modal dialog in a hidden column would block the whole page, unseen.
function closeHiddenDialogs() {
  for (const dialog of app.querySelectorAll("dialog[open]")) {
    if (dialog.getClientRects().length === 0) dialog.close();
  }
}

function check() {
  isCheckPending = false;
  closeHiddenDialogs();
  const active = document.activeElement;
  if (active !== document.body && isUsable(active)) return;
  const lost = trail;
  trail = [];
  // A click on an empty place also leaves the focus on the body.
  const wasLeft = isUsable(lost[0]) && !wasDetached;
  if (!wasLeft && netsplitGuest.mayTakeFocus()) successors(lost).some(takesFocus);
}

// After the next frame, the app has had its turn to move the focus, and measuring costs no layout.
function checkSoon() {
  if (isCheckPending || !trail.length) return;
  isCheckPending = true;
  requestAnimationFrame(() => setTimeout(check));
}

function noteChanges(records) {
  const removesTrail = (record) => [...record.removedNodes].some((node) => trail.includes(node));
  wasDetached ||= document.activeElement === document.body && records.some(removesTrail);
  checkSoon();
}

app.addEventListener("focusin", remember);
app.addEventListener("focusout", checkSoon);
addEventListener("resize", checkSoon);
new MutationObserver(noteChanges).observe(app, WATCHED);
