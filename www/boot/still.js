// Shows the prerendered page of the address, the still, until ../browser/handover.js replaces it with the app.
// This file only knows where to look for stills. Each of them says which addresses it fits (fits.js).

import { build, fileUrl, folderOf, fragment, ownRoute, parameter, root, routeOf } from "./address.js";
import { fileSlug } from "./file-slug.js";
import { LEVELS, levelOf, removeOtherParts } from "./fits.js";
import { holderOf, partOf } from "./second-file.js";

var PANE_SIZES = ["lesson-width", "run-width"];
// After its own still, a page has those of its embeds. A still that is cut off doesn't match.
var STILLS = /<div id="still"[^]*?(?=<div id="still"|<\/?template|<\/body>)/g;
// A demo's second file has the stills of its small figures, and its recording.
var EMBEDS_FILE = "embeds.html";

var html = document.documentElement;
var downloads = {};

function setting(key) {
  try {
    return parameter("view") === "embed" ? null : localStorage.getItem("netsplit:1:" + key);
  } catch (blocked) { // oxlint-disable-line no-unused-vars -- ES5 needs the name.
    return null;
  }
}

// The app does the same later.
export function applyTheme() {
  var theme = parameter("theme") || setting("theme");
  var isDark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  html.setAttribute("data-theme", isDark ? "dark" : "light");
}

export function applySettings() {
  applyTheme();
  if (hasOwnStill()) reveal(levelOf(html));
}

// The root element has the conditions of the document's own still.
function hasOwnStill() {
  return !parameter("view") && levelOf(html) !== undefined;
}

export function isDemoEmbed() {
  return parameter("view") === "embed" && /^#\/demo\b/.test(fragment());
}

// Returns a promise of the route whose folder has the stills. A site lists the files that it has recorded, but a player
// can't know them.
function stillRoute() {
  var route = routeOf(fragment());
  if (route !== "demo" || !isDemoEmbed()) return Promise.resolve(ownRoute === null ? undefined : route);
  return fileSlug(parameter("file")).then(function (slug) {
    var isListed = (html.getAttribute("data-recorded") || "").split(" ").indexOf(slug) >= 0;
    return slug && (isListed || html.hasAttribute("data-player")) ? "demo/" + slug : undefined;
  });
}

// ../browser/waking.js marks a still as usable when its controls work.
function reveal(level) {
  if (level === "files") return;
  html.setAttribute("data-still", level === "picture" ? "picture" : "exact");
  // On a road, a demo has fewer controls.
  if (parameter("road")) html.setAttribute("data-on-road", "");
  PANE_SIZES.forEach(function (name) {
    if (setting(name)) html.style.setProperty("--" + name, setting(name) + "px");
  });
}

// Only the first tag is parsed, because a file can have many large stills.
function levelOfText(still) {
  var template = document.createElement("template");
  template.innerHTML = still.slice(0, still.indexOf(">") + 1);
  return template.content.firstChild ? levelOf(template.content.firstChild) : undefined;
}

function bestStillIn(page) {
  var stills = page.match(STILLS) || [];
  var levels = stills.map(levelOfText);
  var best = LEVELS.filter(function (level) { return levels.indexOf(level) >= 0; })[0];
  return best && stills[levels.indexOf(best)];
}

function insert(page) {
  var text = page.indexOf(build) >= 0 && bestStillIn(page);
  if (!text) return;
  document.body.insertAdjacentHTML("beforeend", text.replace(/(<(?:a|link) [^>]*href=")[./]+/g, function (_, start) { return start + root; }));
  var still = document.getElementById("still");
  removeOtherParts(still);
  still.setAttribute("data-level", levelOf(still));
  reveal(levelOf(still));
}

export function removeStill() {
  if (document.getElementById("still")) document.getElementById("still").remove();
}

// Returns a promise of the text. Without such a file, the app shows the same a little later.
function download(route, name) {
  if (route === undefined) return Promise.resolve("");
  var url = fileUrl(folderOf(route) + name);
  downloads[url] = downloads[url] || fetch(url).then(function (response) { return response.text(); }).catch(function () {
    delete downloads[url];
    return "";
  });
  return downloads[url];
}

function downloadPage(route) {
  return download(route, "index.html");
}

function downloadSecondFile(route) {
  if (route === undefined) return Promise.resolve("");
  return download(holderOf(route), EMBEDS_FILE).then(function (text) { return partOf(text, route); });
}

// ../start loads an embed's recording together with the app. The app asks for those of the home page and of puzzles.
window.netsplitRecording = function () {
  return isDemoEmbed() ? stillRoute().then(downloadSecondFile) : undefined;
};
window.netsplitSecondFile = function (slug) {
  return downloadSecondFile("demo/" + slug);
};

// Fetches the still if this document has another one. `parsed` and the result are promises.
export function loadStill(parsed) {
  if (hasOwnStill()) return parsed;
  var link = parameter("file");
  var isFigure = isDemoEmbed() && /^(play|loop|live|slider|host)$/.test(parameter("controls"));
  var file = stillRoute().then(isFigure ? downloadSecondFile : downloadPage);
  return parsed.then(function () {
    removeStill();
    return file;
  }).then(function (page) {
    if (!document.getElementById("boot-state") || link !== parameter("file")) return;
    insert(page);
    var section = document.getElementById("?at=" + parameter("at"));
    // In a frame, this would also scroll the page around it.
    if (section && parent === window) section.scrollIntoView();
    if (html.hasAttribute("data-still")) dispatchEvent(new Event("netsplit-still"));
  });
}
