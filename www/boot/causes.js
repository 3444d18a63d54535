// Finds out why the page didn't start. The browser's errors can't tell: a login page, half a file and an old browser
// all give a syntax error. The kinds of causes are those of notice.js.

import { root } from "./address.js";

var EMPTY_MODULE = [0, 97, 115, 109, 1, 0, 0, 0];
var NEEDED_TYPES = { js: /(java|ecma)script/i, css: /css/i };
var WEB_PAGE = /^\s*</;

// Each of the oldest supported browsers brought one of these features.
export function isSupportedBrowser() {
  try {
    var compiles = new WebAssembly.Module(new Uint8Array(EMPTY_MODULE)) instanceof WebAssembly.Module;
    return compiles && CSS.supports("selector(:has(a))") && CSS.supports("height", "1dvh") && "adoptedStyleSheets" in document;
  } catch (blocked) { // oxlint-disable-line no-unused-vars -- ES5 needs the name.
    return false;
  }
}

function causeIn(response, url, firstError) {
  var type = response.headers.get("Content-Type") || "no type";
  var needed = NEEDED_TYPES[url.split("?")[0].split(".").pop()];
  if (!response.ok) return { kind: "fetch", error: url + ": status " + response.status };
  return response.text().then(function (content) {
    if (WEB_PAGE.test(content)) return { kind: "page", error: url };
    if (needed && !needed.test(type)) return { kind: "type", error: url + ": " + type };
    return { kind: isSupportedBrowser() ? "damaged" : "old", error: url + ": " + (firstError || type) };
  });
}

// Returns a promise of the cause. The new request also replaces a bad copy in the browser's cache, so a reload can help.
export function examineFile(url, firstError) {
  return fetch(url, { cache: "reload" })
    .then(function (response) { return causeIn(response, url, firstError); })
    .catch(function (error) { return { kind: "fetch", error: url + ": " + error }; });
}

// Hosts and extensions add scripts of their own, which the page doesn't need. Neither does it need its service worker.
function blocksPage(violation) {
  var blocked = violation.effectiveDirective + " " + violation.blockedURI;
  if (/^(script-src\S* wasm-eval|(worker|child)-src blob)/.test(blocked)) return true;
  // If the policy allows this site, it has blocked a redirect, such as one to a login page.
  var allowsSite = /(connect|default)-src[^;]*'self'/.test(violation.originalPolicy);
  return root && blocked.indexOf("connect-src " + root) === 0 && !allowsSite;
}

export function watchPolicy(onBlocked) {
  document.addEventListener("securitypolicyviolation", function (event) {
    if (event.disposition === "enforce" && blocksPage(event)) onBlocked(event.blockedURI + " is blocked by: " + event.originalPolicy);
  });
}
