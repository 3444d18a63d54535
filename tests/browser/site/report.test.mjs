// Tests "Report a problem", in a site that knows its repository and in one that doesn't.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { REPORT, buildFor, noteNewTabs } from "../support/report.mjs";
import { CLIPBOARD, LAPTOP, RAFT, button, part } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const PLACES = [`#/${ECHO}`, RAFT, "#/demo/storm", "#/manual/hunt"];

test("a lesson, a demo, a challenge and the manual open the draft of an issue", async ({ page, open }) => {
  await buildFor(page, "https://example.org/netsplit.git");
  const newTabs = await noteNewTabs(page);
  for (const place of PLACES) {
    await open(place);
    await page.locator("h1:not(#still *)").first().waitFor({ state: "attached" });
    await fromMenu(page, REPORT);
    await expect.poll(() => newTabs.length).toBe(1);
    const issue = new URL(newTabs.pop());
    expect(issue.origin + issue.pathname).toBe("https://example.org/netsplit/issues/new");
    expect(issue.searchParams.get("title")).toBe(`Problem in ${place.slice(2)}`);
    expect(issue.searchParams.get("body")).toMatch(new RegExp(`What happened\\?.*address ${place}.*\\nbuild \\w+\\n.*browser Mozilla`, "s"));
  }
}, LAPTOP);

test("without a repository the draft can be copied, and it has none of the learner's code", async ({ page, open }) => {
  const secret = "my_secret".repeat(10);
  await buildFor(page, "");
  const newTabs = await noteNewTabs(page);
  await openTask(page, open, `${ECHO}?note=${secret}`);
  await setProgram(page, `# ${secret}`);
  await fromMenu(page, REPORT);
  await button(part(page, "report"), "Copy the draft").click();
  const draft = await page.evaluate(() => navigator.clipboard.readText());
  expect(draft).toContain(`address #/${ECHO}?note=…\n`);
  expect(draft).not.toContain("my_secret");
  expect(newTabs).toEqual([]);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(part(page, "more-button")).toBeFocused();
}, { ...LAPTOP, ...CLIPBOARD });
