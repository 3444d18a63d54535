// The browser test harness. `test(name, fn)` registers a test, and `fn` receives a fresh page. Any console error fails
// the test, unless the test has declared it with `expectProblem`.

import { serve } from "./serve.mjs";

const TEST_MS_MAX = Number(process.env.TEST_MS_MAX ?? 180_000);
const ACTION_MS_MAX = 30_000;

export const tests = [];

// `options` configures the browser context, such as `{ colorScheme: "dark" }` or `{ javaScriptEnabled: false }`.
export function test(name, fn, options = {}) {
  tests.push({ name, fn, options });
}

// Runs in every frame before the page's scripts, because the console does not show every kind of CSP violation.
function reportViolations() {
  document.addEventListener("securitypolicyviolation", (event) => {
    globalThis.reportViolation(`${event.violatedDirective} forbids ${event.blockedURI || event.sample || "inline code"}`);
  });
}

// A worker can't use exposed bindings, so it reports violations through its console.
function reportWorkerViolations() {
  self.addEventListener("securitypolicyviolation", (event) => {
    console.error(`policy: ${event.violatedDirective} forbids ${event.blockedURI || event.sample} in a worker`);
  });
}

function isCrossOrigin(url, origins) {
  const { protocol, origin } = new URL(url);
  return !["data:", "about:", "blob:"].includes(protocol) && !origins.has(origin);
}

async function collectProblems(context, origins, problems) {
  context.on("console", (message) => {
    if (message.type() === "error") problems.push(`console: ${message.text()} (${message.location().url})`);
  });
  context.on("weberror", (event) => problems.push(`uncaught: ${event.error().stack ?? event.error()}`));
  context.on("request", (request) => {
    if (isCrossOrigin(request.url(), origins)) problems.push(`request to another origin: ${request.url()}`);
  });
  context.on("page", (page) => {
    page.on("crash", () => problems.push("the page crashed"));
    page.on("worker", (worker) => worker.evaluate(reportWorkerViolations).catch(() => {}));
  });
  await context.exposeBinding("reportViolation", (_, text) => problems.push(`policy: ${text}`));
  await context.addInitScript(reportViolations);
}

// Returns the problems that were not expected, and the expected ones that did not occur.
function unexpectedProblems(problems, expected) {
  const missing = expected.filter((pattern) => !pattern.isOptional && !problems.some((problem) => pattern.test(problem)));
  const rest = problems.filter((problem) => !expected.some((pattern) => pattern.test(problem)));
  return [...rest, ...missing.map((pattern) => `expected but not seen: ${pattern}`)];
}

function withTimeout(milliseconds, promise) {
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`timed out after ${milliseconds / 1000} s`)), milliseconds);
  });
  return Promise.race([promise, timeout]).finally(() => clearTimeout(timer));
}

// Creates the server, browser context and page for one test. `close` releases all of them.
async function createEnvironment(browser, dist, options) {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(ACTION_MS_MAX);
  const [problems, expected, sites, origins] = [[], [], [], new Set()];
  await collectProblems(context, origins, problems);
  const page = await context.newPage();

  async function serveSite({ root = dist, ...serveOptions } = {}) {
    const site = await serve(root, serveOptions);
    sites.push(site);
    origins.add(site.origin);
    return site;
  }
  const site = await serveSite();
  return {
    problems,
    expected,
    fixtures: {
      page,
      context,
      site,
      dist,
      serveSite,
      // Opens a hash route, "#/" when none is given.
      open: (route = "#/") => page.goto(site.url + route),
      // Allows requests to the origin of `url`, for a server or file that the test has set up itself.
      allowOrigin: (url) => origins.add(new URL(url).origin),
      // Declares that the test causes a problem whose text matches `pattern`.
      expectProblem: (pattern) => expected.push(pattern),
      allowProblem: (pattern) => expected.push(Object.assign(pattern, { isOptional: true })),
    },
    async close() {
      await context.close();
      await Promise.all(sites.map((server) => server.close()));
    },
  };
}

// Runs one test and returns its problems. An empty list means that it passed.
export async function run({ fn, options }, browser, dist) {
  const environment = await createEnvironment(browser, dist, options);
  try {
    await withTimeout(TEST_MS_MAX, fn(environment.fixtures));
  } catch (error) {
    environment.problems.push(error.stack ?? String(error));
  } finally {
    await environment.close();
  }
  return unexpectedProblems(environment.problems, environment.expected);
}
