// Talks to the page around a frame before any other script has loaded. ../browser/embedded.js has the later messages.

import { setParameter } from "./address.js";
import { applyTheme } from "./still.js";

export function tellHost(message) {
  if (parent !== window) parent.postMessage(message, "*");
}

// An app that starts later finds the theme in the address.
function receiveTheme(event) {
  if (event.source !== parent || !event.data || event.data.type !== "netsplit:theme") return;
  var theme = /^(light|dark)$/.test(event.data.theme) ? event.data.theme : "auto";
  setParameter("theme", theme);
  applyTheme();
  dispatchEvent(new MessageEvent("netsplit-theme", { data: theme }));
}

export function greetHost() {
  if (parent === window) return;
  document.documentElement.classList.add("framed");
  addEventListener("message", receiveTheme);
  tellHost({ type: "netsplit:listening" });
}
