// Starts the page. If that fails, this script shows the reason and what to do instead of a blank page. This folder
// becomes one ES5 script, because it must also run in browsers that are too old for the page.

import { build, fileUrl, followAddress, script } from "./address.js";
import { applySettings, loadStill } from "./still.js";

var SLOW_AFTER_MS = 10000;
// The still gets the connection and the processor for at most this long. A hidden tab never paints it.
var STILL_MS_MAX = 500;

var UPGRADE_ADVICE = "Use a newer browser: at least Firefox 121, Chrome or Edge 108, or Safari 16.4.";

var REASONS = {
  file: {
    title: "Netsplit can't run from a file",
    message: "Browsers don't let a page that you open as a file load its other parts.",
    advice: [
      "Open Netsplit from a web server: run netsplit serve, or any static file server in this folder.",
      "Or run netsplit single NAME, which writes Netsplit as one file that needs no server."
    ]
  },
  incomplete: {
    title: "This file is incomplete",
    message: "The end of the file is missing, probably because a download or a copy was interrupted.",
    advice: ["Download or copy the file again."]
  },
  wasm: {
    title: "This browser can't run WebAssembly",
    message: "Netsplit needs WebAssembly to simulate clusters in this page.",
    advice: [UPGRADE_ADVICE, "If WebAssembly is turned off, for example by Lockdown Mode or a company policy, allow it for this site."]
  },
  old: {
    title: "This browser can't start Netsplit",
    message: "The browser is too old, or it blocks WebAssembly.",
    advice: [UPGRADE_ADVICE, "If an extension or a policy blocks WebAssembly, allow it for this site."]
  },
  fetch: {
    title: "Couldn't load part of Netsplit",
    message: "The connection failed, something blocked the request, or the site was updated a moment ago.",
    advice: ["Check your connection and reload the page.", "If this happens again, turn off content blockers for this site."]
  },
  type: {
    title: "The web server sends scripts with the wrong type",
    message: "Browsers run Netsplit's .js files only if the server sends them as text/javascript.",
    advice: [
      "If this is your server, set the type of .js files to text/javascript. Otherwise, send its owner the text below.",
      "Python's http.server often has this problem on Windows. Use another server there, such as npx http-server."
    ]
  },
  bug: {
    title: "Netsplit couldn't start",
    message: "This is a bug in Netsplit. Your code is still saved in this browser.",
    advice: ["Reload the page.", "If it happens again, please report it with the text below."]
  }
};

// The file that `netsplit single` writes has all scripts inline, and names the route at which it opens.
var isSingleFile = !script.src;
var started = false;

function element(tag, text, children) {
  var node = document.createElement(tag);
  if (text) node.appendChild(document.createTextNode(text));
  for (var i = 0; children && i < children.length; i++) node.appendChild(children[i]);
  return node;
}

function listOf(lines) {
  var items = [];
  for (var i = 0; i < lines.length; i++) items.push(element("li", lines[i]));
  return element("ul", "", items);
}

function reloadButton() {
  var button = element("button", "Reload the page");
  button.type = "button";
  button.onclick = function () { location.reload(); };
  return button;
}

function whenParsed(action) {
  if (document.readyState === "loading" && !isSingleFile) document.addEventListener("DOMContentLoaded", action);
  else action();
}

function fail(kind, error) {
  started = true;
  var reason = REASONS[kind];
  var parts = [element("h1", reason.title), element("p", reason.message), listOf(reason.advice), reloadButton()];
  if (error) parts.push(element("pre", String(error) + "\nbuild " + build));
  var notice = element("main", "", parts);
  notice.className = "boot boot-failed";
  notice.setAttribute("role", "alert");
  var app = document.getElementById("app") || document.body;
  while (app.firstChild) app.removeChild(app.firstChild);
  app.appendChild(notice);
}

// After a WebAssembly trap the page no longer responds to anything, so tell the visitor.
function showCrashNotice(error) {
  if (document.getElementById("boot-stopped")) return;
  var message = "Netsplit has stopped because of a bug. Your code is still saved in this browser. Reload the page, and please report the text below. ";
  var notice = element("div", message, [reloadButton(), element("pre", String(error) + "\nbuild " + build)]);
  notice.id = "boot-stopped";
  notice.className = "boot-stopped";
  notice.setAttribute("role", "alert");
  document.body.insertBefore(notice, document.body.firstChild);
}

function isTrap(error) {
  return typeof WebAssembly === "object" && error instanceof WebAssembly.RuntimeError;
}

function watchForTraps() {
  window.addEventListener("error", function (event) {
    if (isTrap(event.error)) showCrashNotice(event.error);
  });
  window.addEventListener("unhandledrejection", function (event) {
    if (isTrap(event.reason)) showCrashNotice(event.reason);
  });
}

function scheduleSlowNotice() {
  setTimeout(function () {
    var status = document.getElementById("boot-status");
    if (started || !status) return;
    status.textContent = "Still loading. Your connection seems to be slow…";
    // A still hides the loading screen.
    if (document.documentElement.hasAttribute("data-still")) document.getElementById("still").appendChild(status);
  }, SLOW_AFTER_MS);
}

// The error event of a script gives no reason, so this function requests the script again.
function explainLoadError(url) {
  fetch(url, { cache: "reload" }).then(function (response) {
    var type = response.headers.get("Content-Type") || "no type";
    // HTML is a page that was sent instead of the script, such as the login page of a Wi-Fi network.
    if (response.ok && !/(java|ecma)script|html/i.test(type)) fail("type", url + ": " + type);
    else fail("fetch", url);
  }, function () { fail("fetch", url); });
}

// A browser enforces all policies of a page, so this copy narrows the one in index.html. That one can't say 'self':
// in a sandboxed frame WebKit matches nothing against it, and only the running page knows the site's origin.
function narrowPolicy() {
  var policy = document.querySelector("meta[http-equiv=Content-Security-Policy]").cloneNode();
  // Policies have no syntax for some origins, such as IPv6 addresses, so only a sandboxed frame names its own.
  var site = window.origin === "null" ? "'self' " + location.origin : "'self'";
  policy.content = policy.content.split("*").join(site);
  document.head.appendChild(policy);
}

function load() {
  var module = document.createElement("script");
  module.type = "module";
  module.src = fileUrl("generated/start.js");
  module.onerror = function () { explainLoadError(module.src); };
  document.head.appendChild(module);
}

window.addEventListener("netsplit-started", function () {
  started = true;
  watchForTraps();
});
window.addEventListener("netsplit-failed", function (event) {
  fail(event.detail.kind, event.detail.error);
});

function loadAfterStill() {
  var parsed = new Promise(whenParsed);
  var painted = new Promise(function (resolve) {
    loadStill(parsed).then(function () { requestAnimationFrame(function () { setTimeout(resolve); }); });
    parsed.then(function () { setTimeout(resolve, STILL_MS_MAX); });
  });
  painted.then(load);
}

function obstacle() {
  if (location.protocol === "file:" && !isSingleFile) return "file";
  if (typeof WebAssembly !== "object") return "wasm";
  return "noModule" in script ? null : "old";
}

applySettings();
if (obstacle()) whenParsed(function () { fail(obstacle()); });
else {
  followAddress();
  if (!isSingleFile) {
    narrowPolicy();
    scheduleSlowNotice();
    loadAfterStill();
  }
}
