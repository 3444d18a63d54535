// Says where a problem has occurred, and opens the draft of an issue. Nothing here reads a learner's program.

import { build, fragment } from "./address.js";

// A long parameter can hold a learner's program, which doesn't belong in a public report.
var LONG_VALUE = /=[^&]{80,}/g;

export function addressLine() {
  return "address " + fragment().replace(LONG_VALUE, "=…");
}

function details() {
  return [addressLine(), "build " + build, "window " + innerWidth + "x" + innerHeight, "browser " + navigator.userAgent].join("\n");
}

// Returns false if the build knows no repository. `bundle.mjs` defines ISSUES_URL.
function openIssue(title, body) {
  if (!ISSUES_URL) return false;
  open(ISSUES_URL + "/new?title=" + encodeURIComponent(title) + "&body=" + encodeURIComponent(body), "_blank", "noopener,noreferrer");
  return true;
}

window.netsplitReport = { details: details, openIssue: openIssue };
