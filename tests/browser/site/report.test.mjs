// Tests "Report a problem", in a site that knows its repository and in one that doesn't.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { OPEN_ISSUE, REPORT, buildFor, buildInWorkflow } from "../support/report.mjs";
import { CLIPBOARD, LAPTOP, RAFT, button, link, part } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const PLACES = [`#/${ECHO}`, RAFT, "#/demo/storm", "#/manual/hunt"];

async function openDraft(page, open, place) {
  await page.goto("about:blank");
  await open(place);
  await page.locator("h1:not(#still *)").first().waitFor({ state: "attached" });
  await fromMenu(page, REPORT);
  await expect(button(part(page, "report"), "Copy the draft")).toBeVisible();
}

const issueLink = (page) => link(part(page, "report"), OPEN_ISSUE);
const issueAddress = async (page) => new URL(await issueLink(page).getAttribute("href"));

test("a lesson, a demo, a challenge and the manual have a draft, and a link to an issue with it", async ({ page, open }) => {
  await buildInWorkflow(page, { hasIssues: true });
  for (const place of PLACES) {
    await openDraft(page, open, place);
    const issue = await issueAddress(page);
    expect(issue.origin + issue.pathname).toBe("https://github.com/fork/netsplit/issues/new");
    expect(issue.searchParams.get("title")).toBe(`Problem in ${place.slice(2)}`);
    expect(issue.searchParams.get("body")).toMatch(new RegExp(`What happened\\?.*address ${place}.*\\nbuild \\w+\\n.*browser Mozilla`, "s"));
  }
  await assertAccessible(page);
}, LAPTOP);

test("an issue on GitLab has the draft, also on a host with another name", async ({ page, open }) => {
  for (const [repository, path] of [["https://gitlab.example.org/a/b.git", "/a/b/-/issues/new"], ["https://example.org/a/b/", "/a/b/issues/new"]]) {
    await buildFor(page, repository);
    await openDraft(page, open, "#/manual/hunt");
    const { pathname, searchParams } = await issueAddress(page);
    expect(pathname).toBe(path);
    expect(searchParams.get("issue[title]")).toBe("Problem in manual/hunt");
    expect(searchParams.get("issue[description]")).toContain("address #/manual/hunt");
  }
}, LAPTOP);

test("in a fork without issues, neither the draft nor a crash links to them", async ({ page, open }) => {
  await buildInWorkflow(page, { hasIssues: false });
  await openDraft(page, open, "#/manual/hunt");
  await expect(issueLink(page)).toHaveCount(0);
  await page.evaluate(() => netsplitCrash("a test"));
  const notice = page.getByRole("alertdialog");
  await expect(button(notice, "Copy the details")).toBeVisible();
  await expect(notice.getByRole("link")).toHaveCount(0);
}, LAPTOP);

test("without a repository the draft can be copied, and it has none of the learner's code", async ({ page, open }) => {
  const secret = "my_secret".repeat(10);
  await buildFor(page, "");
  await openTask(page, open, `${ECHO}?note=${secret}`);
  await setProgram(page, `# ${secret}`);
  await fromMenu(page, REPORT);
  await button(part(page, "report"), "Copy the draft").click();
  const draft = await page.evaluate(() => navigator.clipboard.readText());
  expect(draft).toContain(`address #/${ECHO}?note=…\n`);
  expect(draft).not.toContain("my_secret");
  await expect(issueLink(page)).toHaveCount(0);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(part(page, "more-button")).toBeFocused();
}, { ...LAPTOP, ...CLIPBOARD });
