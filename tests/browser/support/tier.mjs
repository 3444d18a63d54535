// Chooses the browser tests of the quick tier: those made with `test.always`, and those for the changes since the commit
// in NETSPLIT_SINCE, which `./dev test` sets. `./dev browser` and `./dev test --all` run all tests.

import { changesSince, selects } from "./changes.mjs";
import { root } from "./paths.mjs";
import { isQuick } from "./sample.mjs";

const QUICK_TAG = "@quick";

const base = process.env.NETSPLIT_SINCE;
const changes = isQuick && base ? changesSince(base, root) : undefined;
const seenTopics = new Set();

// Playwright doesn't tell which file it is loading.
const callingTopic = () => new Error().stack.match(/([\w-]+\/[\w-]+)\.test\.mjs/)[1];

function isChanged(body) {
  if (!changes) return false;
  const topic = callingTopic();
  const isFirst = !seenTopics.has(topic);
  seenTopics.add(topic);
  return selects(changes, { topic, code: String(body), isFirst });
}

/** Returns the tags of the test that the calling file registers next. */
export const tierTags = (body, isFixed) => (isChanged(body) || isFixed ? [QUICK_TAG] : []);

/** Returns the pattern that Playwright matches against each test's file, name and tags. */
export const tierPattern = () => (isQuick ? new RegExp(QUICK_TAG) : /./);

export function printChangedTopics() {
  if (changes?.wholeTopics.length) console.log(`All tests of these topics run: ${changes.wholeTopics.join(", ")}.`);
  if (changes?.furtherTopics.length) {
    console.log(`Of these, only the fixed, the first and the edited tests run: ${changes.furtherTopics.join(", ")}.`);
    console.log("./dev browser runs the rest.");
  }
}
