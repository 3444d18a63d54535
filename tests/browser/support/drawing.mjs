// Test helpers that read a picture of data as the browser has laid it out.

import { painted } from "./frames.mjs";
import { part } from "./session.mjs";

export const runPicture = (page) => part(page, "run-picture").locator("svg");

/** Returns a sentence for each label that overlaps another one or leaves its picture, with the page's real font. */
export async function labelProblems(page, pictures) {
  await page.evaluate(() => document.fonts.ready).then(() => painted(page));
  return pictures.evaluateAll((all) => all.flatMap((svg) => {
    const labels = [...svg.querySelectorAll("text")].map((text) => {
      const [{ x, y, width, height }, { e, f }] = [text.getBBox(), svg.getScreenCTM().inverse().multiply(text.getScreenCTM())];
      // The box of Plex Sans is 1.3 em high, and its letters take the middle 0.9 em.
      const slack = (height * 0.2) / 1.3;
      return { text: text.textContent, left: x + e, right: x + e + width, top: y + f + slack, bottom: y + f + height - slack };
    });
    const { width, height } = svg.viewBox.baseVal;
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return labels.flatMap((label, index) => [
      ...(label.left < 0 || label.top < 0 || label.right > width || label.bottom > height ? [`"${label.text}" leaves the picture`] : []),
      ...labels.slice(0, index).filter((other) => overlap(label, other)).map((other) => `"${other.text}" overlaps "${label.text}"`),
    ]);
  }));
}
