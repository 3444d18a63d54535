// Tests that no link of an embed leaves the reader's program behind in the frame's own storage.

import { setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { demoFrame, element, frameOf } from "../support/host.mjs";
import { button, link, part, says } from "../support/session.mjs";
import { ECHO, openTab, waitForProgram } from "../support/work.mjs";

const PROJECT = "projects/broadcast";
const MINE = "# from the post: 学生 & <b>";

async function leave(context, frame, options) {
  const [tab] = await Promise.all([context.waitForEvent("page"), link(frame, "Open in Netsplit").click(options)]);
  return tab;
}

test("a project changes stages in its frame, and takes the program along to the site", async ({ page, context, site, openArticle }) => {
  await openArticle(element(site, `task=${PROJECT} theme=dark`));
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await setProgram(frame, MINE);
  const entries = await page.evaluate(() => history.length);
  await frame.locator("a[href$='stage=2']:visible").first().click();
  await says(frame, "stage-brief", "Stage 2");
  await expect(frame.locator("html.embed[data-theme=dark] [data-test=editor]")).toContainText(MINE);
  expect(await page.evaluate(() => history.length)).toBe(entries);

  const tab = await leave(context, frame);
  await waitForProgram(tab, MINE);
  await expect(tab).toHaveURL(`${site.url}#/${PROJECT}?stage=2`);
});

test("a program from a post never replaces the one on the site", async ({ page, context, site, openArticle }) => {
  const onSite = await openTab(context, site);
  await setProgram(onSite, "# from the site");
  await onSite.close();
  await openArticle(element(site, `task=${ECHO} controls=none`));
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await frame.locator(".cm-content").waitFor();
  await expect(part(frame, "editor"), "the frame has its own storage").not.toContainText("from the site");
  await setProgram(frame, MINE);
  const tab = await leave(context, frame, { button: "middle" });
  await waitForProgram(tab, "# from the site");
  await expect(tab.getByText("Another version is kept")).toBeVisible();
});

test("the edited code of a demo goes along too", async ({ page, context, site, openArticle }) => {
  await openArticle(element(site, "demo=raft-election controls=full"));
  const frame = await demoFrame(page);
  await button(frame, "Edit the code").click();
  await setProgram(frame, MINE);
  const tab = await leave(context, frame);
  await button(tab, "Edit the code").click();
  await waitForProgram(tab, MINE);
});
