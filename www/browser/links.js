// Follows the links of an embed. Another stage opens in the frame, and every other page in a new tab. That tab has
// another storage than the frame, so its address brings the reader's program along.

import { isEmbed } from "./embedded.js";

const { root, fragment, goTo, withParameter } = netsplitAddress;

const routeOf = (target) => target.split("?")[0];

// The links of a prerendered page lead to folders.
function targetOf(link) {
  return link.hash.startsWith("#/") ? link.hash : `#/${link.href.slice(root.length).replace(/\/(#|$)/, "")}`;
}

function linkOf(event) {
  return isEmbed() && event.target.closest?.("a[href^='#/'], #still a[href]:not([target])");
}

function stageOf(link) {
  const staysHere = routeOf(targetOf(link)) === routeOf(fragment()) && !link.matches(".bar-home");
  return staysHere && /\?stage=(\d+)/.exec(targetOf(link))?.[1];
}

// The app responds to the event (`use_carried_program`). The link itself changes, so that it works however it is opened.
function addProgram(link) {
  const parameters = { draft: "" };
  dispatchEvent(new MessageEvent("netsplit-leaving", { data: parameters }));
  link.setAttribute("href", withParameter(targetOf(link), "draft", parameters.draft));
}

function follow(event) {
  const link = linkOf(event);
  if (!link) return;
  event.stopPropagation();
  const stage = stageOf(link);
  if (stage && !(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    return goTo(withParameter(withParameter(fragment(), "failure", ""), "stage", stage), true);
  }
  addProgram(link);
  // If the sandbox forbids a new tab, the link opens in the frame.
  if (open(link.href)) event.preventDefault();
}

addEventListener("click", follow, { capture: true });
for (const name of ["auxclick", "contextmenu", "dragstart"]) addEventListener(name, (event) => linkOf(event) && addProgram(linkOf(event)));
