// Waits for the page's rendering, and lets a test decide when animation frames happen.

export const MOVING = { reducedMotion: "no-preference" };

// After 16 ms of rendering, Yew continues in a timer, and on a busy machine it does so many times. Timers have consecutive
// IDs, so the page is up to date once it has set no timer between two of these. Browsers delay nested timers by 4 ms.
export const rendered = (page) =>
  page.evaluate(async () => {
    const nextTimer = () => new Promise((resolve) => {
      const id = setTimeout(() => resolve(id), 4);
    });
    for (let previous = await nextTimer(), id; (id = await nextTimer()) !== previous + 1; ) previous = id;
  });

/** Waits until the browser has laid out and painted the page, and the page has reacted. It needs the browser's own frames. */
export async function painted(page) {
  await rendered(page);
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await rendered(page);
}

/** An init script that replaces the browser's frames with those of `advance`, so that every machine plays the same. */
export function takeOverFrames() {
  const callbacks = new Map();
  let [now, lastId] = [0, 0];
  globalThis.requestAnimationFrame = (callback) => callbacks.set((lastId += 1), callback) && lastId;
  globalThis.cancelAnimationFrame = (id) => callbacks.delete(id);
  globalThis.nextFrame = (ms) => {
    now += ms;
    for (const [id, callback] of [...callbacks]) if (callbacks.delete(id)) callback(now);
  };
}

export const FRAME_MS = 80;

export async function advance(page, frames = 1) {
  for (let frame = 0; frame < frames; frame += 1) {
    await page.evaluate((ms) => globalThis.nextFrame(ms), FRAME_MS);
    await rendered(page);
  }
}
