// Tests that a page that can't start shows the reason and what to do.

import { expect, test } from "../support/harness.mjs";
import { settled } from "../support/session.mjs";

async function assertFailure(page, title) {
  const notice = page.getByRole("alert");
  await notice.waitFor({ state: "visible" });
  await expect(notice.locator("h1")).toHaveText(title);
  await expect(notice.locator("li").first(), "the notice says what to do").toBeVisible();
  await notice.getByRole("button", { name: "Reload the page" }).waitFor();
}

test("a browser without WebAssembly gets an explanation", async ({ page, open }) => {
  await page.addInitScript(() => delete globalThis.WebAssembly);
  await open();
  await assertFailure(page, "This browser can't run WebAssembly");
});

test("a browser without modules gets an explanation", async ({ page, open }) => {
  await page.addInitScript(() => delete HTMLScriptElement.prototype.noModule);
  await open();
  await assertFailure(page, "This browser can't start Netsplit");
  await page.getByText("Firefox 121").waitFor();
});

test("in a browser that lacks newer features, a compile error is reported as an unsupported browser", async ({ page, open }) => {
  await page.addInitScript(() => (CSS.supports = () => false));
  await page.route(/playground-ui.*\.wasm$/, (route) =>
    route.fulfill({ contentType: "application/wasm", body: Buffer.from("0061736d02000000", "hex") }));
  await open();
  await assertFailure(page, "This browser can't start Netsplit");
});

const WITH_WASM = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'";

test("a server's policy is named as the cause, and the advice is enough", async ({ page, serveSite, allowProblem }) => {
  allowProblem(/policy/i);
  let policy;
  const site = await serveSite({ change: (content) => ({ ...content, moreHeaders: { "Content-Security-Policy": policy } }) });
  for (policy of ["default-src 'self'", WITH_WASM, "connect-src 'none'"]) {
    await page.goto(`${site.url}demo/raft-election/`);
    await assertFailure(page, "A security policy blocks Netsplit");
  }
  const [, advised] = (await page.locator(".boot-failed li").first().innerText()).match(/allow (.*)\./);
  policy = `default-src 'self'; ${advised.replace(/,| and/g, ";")}`;
  await page.getByRole("button", { name: "Reload the page" }).click();
  await settled(page);
});

test("a redirect to a login page on another site isn't blamed on a policy", async ({ page, serveSite, allowProblem }) => {
  allowProblem(/policy/i);
  const login = await serveSite({ host: "localhost" });
  const redirect = { status: 302, type: "text/plain", moreHeaders: { Location: login.url } };
  const site = await serveSite({ change: (content, path) => (path.endsWith(".wasm") ? redirect : content) });
  await page.goto(site.url);
  await assertFailure(page, "Couldn't load part of Netsplit");
});

test("a lost connection is reported as a loading error", async ({ page, open, expectProblem }) => {
  expectProblem(/Failed to load resource/);
  await page.route(/start\.js/, (route) => route.abort());
  await open();
  await assertFailure(page, "Couldn't load part of Netsplit");
});

test("a server that sends scripts as plain text is named as the cause", async ({ page, open, expectProblem }) => {
  expectProblem(/MIME type/);
  await page.route(/\.js\b/, async (route) => route.fulfill({ response: await route.fetch(), contentType: "text/plain" }));
  await open();
  await assertFailure(page, "The web server sends files with the wrong type");
  await expect(page.locator("pre")).toHaveText(/start\.js.*text\/plain/);
});

test("a browser without JavaScript shows what the page needs", async ({ page, open }) => {
  await open();
  await page.locator("noscript p").waitFor({ state: "visible" });
  await expect(page.locator("#boot-missing")).toBeHidden();
}, { javaScriptEnabled: false });
