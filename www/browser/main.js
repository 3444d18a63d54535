// The scripts of this folder adapt the page to the browser.
// They are bundled into one file, because every request delays the start of the page.

import "./embedded.js";
import "./focus.js";
import "./forms.js";
import "./freshness.js";
import "./guest.js";
import "./handover.js";
import "./keeping.js";
import "./links.js";
import "./module-files.js";
import "./offline.js";
import "./picture.js";
import "./place.js";
import "./print.js";
import "./progress.js";
import "./quiet.js";
import "./search.js";
import "./translation.js";
import "./typing.js";
import "./waking.js";

// ../start sees from this that the whole file has arrived.
export default true;
