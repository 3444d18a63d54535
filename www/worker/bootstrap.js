// Follows the glue script of each worker. The first message is the module, and all later ones are requests.
// It posts a status after each request. After a crash, the instance is never used again.

// The interpreter limits a handler's wall time, and reads this clock many times per second. After a long gap between two
// readings, the computer has probably slept. So one gap counts for less than that limit.
// The page ends a worker that computes in silence for a minute. So a much longer gap was certainly sleep, and counts nothing.
{
  const GAP_MS_MAX = 10_000;
  const SLEEP_MS_MIN = 300_000;
  const realNow = performance.now.bind(performance);
  let readAtMs = 0;
  let awakeMs = 0;
  performance.now = () => {
    const nowMs = realNow();
    const gapMs = nowMs - readAtMs;
    if (gapMs < SLEEP_MS_MIN) awakeMs += Math.min(gapMs, GAP_MS_MAX);
    readAtMs = nowMs;
    return awakeMs;
  };
}

self.onmessage = async ({ data: module }) => {
  const reportCrash = (error) => self.postMessage({ crashed: String(error) });
  try {
    const exports = await wasm_bindgen({ module_or_path: module });
    self.onmessage = async ({ data }) => {
      try {
        if (Array.isArray(data)) await netsplitModules.handleRequest(exports, data);
        else wasm_bindgen.handleRequest(data);
        self.postMessage({ finished: exports.memory.buffer.byteLength });
      } catch (error) {
        reportCrash(error);
      }
    };
  } catch (error) {
    reportCrash(error);
  }
};
