// The scripts of this folder adapt the page to the browser, and the page starts without them.
// They are bundled into one file, because every request delays the start of the page.

import "./embedded.js";
import "./handover.js";
import "./module-files.js";
import "./offline.js";
import "./picture.js";
import "./print.js";
import "./translation.js";
