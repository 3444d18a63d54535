// Says where a problem has occurred, and where the draft of an issue opens. Nothing here reads a learner's program.

import { build, fragment } from "./address.js";

// A long parameter can hold a learner's program, which doesn't belong in a public report.
var LONG_VALUE = /=[^&]{80,}/g;

export function addressLine() {
  return "address " + fragment().replace(LONG_VALUE, "=…");
}

function details() {
  return [addressLine(), "build " + build, "window " + innerWidth + "x" + innerHeight, "browser " + navigator.userAgent].join("\n");
}

// Returns nothing if the build knows no place for reports. `bundle.mjs` defines ISSUES_URL.
function issueAddress(title, body) {
  if (!ISSUES_URL) return undefined;
  var fields = { title: title, body: body };
  // GitLab has its own names for the fields, and it can run on any host.
  if (ISSUES_URL.indexOf("https://github.com/") !== 0) {
    fields["issue[title]"] = title;
    fields["issue[description]"] = body;
  }
  var query = Object.keys(fields).map(function (name) { return encodeURIComponent(name) + "=" + encodeURIComponent(fields[name]); });
  return ISSUES_URL + "/new?" + query.join("&");
}

window.netsplitReport = { details: details, issueAddress: issueAddress };
