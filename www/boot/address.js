// Translates between the app's fragments, such as `#/demo/gossip?step=2`, and the addresses of the prerendered pages,
// such as `demo/gossip/#?step=2`. Parameters stay behind the `#`, because they can hold a learner's program.

export var script = document.getElementById("boot");
export var root = script.src.replace(/generated\/boot\.js.*/, "");
export var build = document.querySelector("meta[name=netsplit-build]").getAttribute("content");
// The route that this document was written for. It is null in a site without prerendered pages.
export var ownRoute = document.documentElement.getAttribute("data-page");

var attempt = 1;
var firstAddress = location.href.split(/[?#]/)[0];
var hasRouteInHash = /^#[^?]/.test(hashOf(location));
// Only a visitor who has reached a folder knows that the host serves folders. An address with `#/` stays as it is.
var usesPaths = ownRoute !== null && parent === window && firstAddress === root + folderOf(ownRoute) && !(hasRouteInHash && !ownRoute);

export function folderOf(route) {
  return route && route + "/";
}

// Returns undefined if no page can have this route.
export function routeOf(fragment) {
  return (/^#\/((?:[\w-]+(?:\/[\w-]+)?)?)\/?(?:\?|$)/.exec(fragment) || [])[1];
}

// Chat programs and trackers encode the separators of a fragment. In a parameter's value, such an escape is meant.
function hashOf(url) {
  var isEncoded = /^#[\w/-]*(%2F|%3F|\?\w+%3D)/i.test(url.hash);
  var hash = isEncoded ? url.hash.replace(/%(2F|3F|3D|3A|26|25)/gi, decodeURIComponent) : url.hash;
  return hash.replace(/&amp;/g, "&");
}

function fragmentOf(url) {
  var route = usesPaths ? url.href.split(/[?#]/)[0].slice(root.length, -1) : ownRoute || "";
  var hash = hashOf(url);
  if (hash.indexOf("#/") === 0 || (!route && hash)) return hash.replace(/^#[/\\]*/, "#/");
  return script.getAttribute("data-route") || "#/" + route + (hash.indexOf("#?") === 0 ? hash.slice(1) : route && url.search);
}

export function fragment() {
  return fragmentOf(location);
}

export function parameter(name) {
  return (new RegExp("[?&]" + name + "=([^&]*)").exec(fragment()) || [])[1];
}

function startPage() {
  return ownRoute ? root + (usesPaths ? "" : "index.html") : firstAddress;
}

function addressOf(fragment) {
  var route = routeOf(fragment);
  if (!usesPaths || route === undefined) return startPage() + fragment;
  return root + folderOf(route) + fragment.replace(/^[^?]*/, "").replace("?", "#?");
}

// A browser remembers a module that has failed, and may keep a damaged file. So each attempt to start has its own URLs.
function forAttempt(url) {
  return attempt === 1 ? url : url + (url.indexOf("?") < 0 ? "?" : "&") + "attempt=" + attempt;
}

export function beginNextAttempt() {
  attempt += 1;
}

// Every URL names its build, so that files of different releases are not mixed unnoticed.
export function fileUrl(name) {
  return forAttempt(root + name + "?v=" + build);
}

// A frame adds nothing to the history of the page around it.
function goTo(target, replaces) {
  if (target === fragment()) return;
  if (replaces || parent !== window) location.replace(location.href.split("#")[0] + target);
  else location.hash = target;
}

function showAddress(fragment) {
  var address = usesPaths ? addressOf(fragment) : location.href.split("#")[0] + fragment;
  if (address !== location.href) history.replaceState(history.state, "", address);
}

function normalize() {
  showAddress(fragment());
}

// An empty value removes the parameter.
function withParameter(fragment, name, value) {
  var parts = fragment.split(/[?&]/);
  var pairs = parts.slice(1).filter(function (pair) { return pair.indexOf(name + "=") !== 0; });
  if (value) pairs.push(name + "=" + value);
  return parts[0] + (pairs.length ? "?" : "") + pairs.join("&");
}

// Changes what a reload or Back will open. The running app stays on its page.
export function setParameter(name, value) {
  if ((parameter(name) || "") === value) return;
  showAddress(withParameter(fragment(), name, value));
  dispatchEvent(new Event("netsplit-amended"));
}

// A link gets its page's address before the visitor can see or copy it.
function completeLink(event) {
  var link = event.target.closest && event.target.closest("#app a[href^='#/']");
  if (link) link.href = link.pageAddress = addressOf(link.getAttribute("href"));
}

function followLink(event) {
  var link = event.target.closest && event.target.closest("a:not([target])");
  var isPlain = !(event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
  if (!link || !isPlain || link.pageAddress !== link.getAttribute("href")) return;
  event.preventDefault();
  goTo(fragmentOf(link));
}

export function followAddress() {
  normalize();
  // This listener is added before the app's, so it runs first.
  addEventListener("popstate", normalize);
  if (!usesPaths) return;
  // A browser resolves the icon again for each new address.
  var icon = document.querySelector("link[rel=icon]");
  icon.href = root + icon.getAttribute("href").replace(/^[./]+/, "");
  addEventListener("pointerover", completeLink);
  addEventListener("focusin", completeLink);
  addEventListener("click", followLink);
}

window.netsplitAddress = {
  root: root, fragment: fragment, startPage: startPage, addressOf: addressOf, fileUrl: fileUrl, forAttempt: forAttempt, goTo: goTo,
  openedAt: location.href, withParameter: withParameter, setParameter: setParameter
};
