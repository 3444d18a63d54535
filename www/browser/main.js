// These scripts are bundled into one file, because every request delays the start of the page.

import "./offline.js";
import "./print.js";
import "./translation.js";
