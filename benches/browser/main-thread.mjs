// Measures the longest task of the page's main thread, which is how long a click could have to wait.

// Returns the longest task during `action` in milliseconds, as CPU time and as wall time. Only the CPU time depends on the
// page alone. On two cores, the wall time is several times longer while the browser optimises the worker's WebAssembly.
export async function longestTask(page, action) {
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline", "blink.user_timing"] });
  let events;
  try {
    await page.evaluate(() => void performance.mark("main-thread"));
    await action();
  } finally {
    events = JSON.parse(await browser.stopTracing()).traceEvents;
  }
  const { pid, tid } = events.find((event) => event.name === "main-thread");
  const tasks = events.filter((event) => event.name === "RunTask" && event.pid === pid && event.tid === tid && event.tdur);
  if (tasks.length === 0) throw new Error("the browser's trace has no CPU times of the main thread");
  const longestMs = (field) => tasks.reduce((longest, task) => Math.max(longest, task[field]), 0) / 1000;
  return { cpuMs: longestMs("tdur"), wallMs: longestMs("dur") };
}
