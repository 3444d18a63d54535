// Collects what must not happen in any test: console errors, crashes, policy violations and requests to other origins.

// Runs in every frame before the page's scripts, because the console does not show every kind of CSP violation.
function reportViolations() {
  document.addEventListener("securitypolicyviolation", (event) => {
    globalThis.reportViolation(`${event.violatedDirective} forbids ${event.blockedURI || event.sample || "inline code"}`);
  });
}

// A worker can't use exposed bindings, so it reports violations through its console.
export function reportWorkerViolations() {
  self.addEventListener("securitypolicyviolation", (event) => {
    console.error(`policy: ${event.violatedDirective} forbids ${event.blockedURI || event.sample} in a worker`);
  });
}

export class Problems {
  /** The origins that the page may send requests to. */
  origins = new Set();
  /** Patterns of problems that must occur. */
  expected = [];
  /** Patterns of problems that may occur. An address with `#/` has no prerendered page if it is mistyped, or offline. */
  allowed = [/Failed to load resource.*\/index\.html\?v=/];
  #seen = [];

  async watch(context) {
    const report = (text) => this.#seen.push(text);
    context.on("console", (message) => message.type() === "error" && report(`console: ${message.text()} (${message.location().url})`));
    context.on("weberror", (event) => report(`uncaught: ${event.error().stack ?? event.error()}`));
    context.on("request", (request) => this.#isCrossOrigin(request.url()) && report(`request to another origin: ${request.url()}`));
    context.on("page", (page) => page.on("crash", () => report("the page crashed")));
    await context.exposeBinding("reportViolation", (_, text) => report(`policy: ${text}`));
    await context.addInitScript(reportViolations);
  }

  /** Returns the problems that were not expected, and the expected ones that did not occur. */
  unexpected() {
    const missing = this.expected.filter((pattern) => !this.#seen.some((problem) => pattern.test(problem)));
    const rest = this.#seen.filter((problem) => ![...this.expected, ...this.allowed].some((pattern) => pattern.test(problem)));
    return [...rest, ...missing.map((pattern) => `expected but not seen: ${pattern}`)];
  }

  #isCrossOrigin(url) {
    const { protocol, origin } = new URL(url);
    return !["data:", "about:", "blob:"].includes(protocol) && !this.origins.has(origin);
  }
}
