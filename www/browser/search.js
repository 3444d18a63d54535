// The part of the search that every page has. It loads the rest when that is first needed.

import { countKeywords, hasKeywords } from "../search/words.js";

let attempts = 0;

// A single file has the script inside.
async function loadRanker(entries) {
  // A browser remembers a failed import, so each attempt has its own address.
  attempts += 1;
  if (!globalThis.netsplitRanker) await import(`${netsplitAddress.fileUrl("generated/search.js")}&attempt=${attempts}`);
  return netsplitRanker(entries);
}

globalThis.netsplitSearch = { loadRanker, countKeywords, hasKeywords };
