// Tests that the contact sheet of `./dev shots` forgets no kind of page.

import { expect, test } from "../support/harness.mjs";
import { PAGE_KINDS, kindsInSources } from "../tools/page-kinds.mjs";

test("every route, view and static page has a row in tools/page-kinds.mjs", () => {
  expect(new Set(PAGE_KINDS.map(({ shows }) => shows))).toEqual(new Set(kindsInSources()));
});
