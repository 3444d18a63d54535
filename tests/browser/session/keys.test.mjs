// Tests presenter mode with other keyboard layouts, and with the start button of a remote control.

import { expect, test } from "../support/harness.mjs";
import { RAFT, digest, node, openSession, part, type } from "../support/session.mjs";

const PRESENTED = `${RAFT}?view=present&step=2&speed=2000`;

test("keys work under Russian and French layouts", async ({ page, open }) => {
  await openSession({ page, open }, PRESENTED);
  const devtools = await page.context().newCDPSession(page);
  const press = (key, code) => devtools.send("Input.dispatchKeyEvent", { type: "keyDown", key, code });
  const cases = [["и", "KeyB", ".is-black", "b"], ["ф", "KeyA", "[role=menu]", "Escape"], [":", "Period", ".is-black", "."]];
  for (const [key, code, effect, undo] of cases) {
    await press(key, code);
    await expect(page.locator(effect)).toBeVisible();
    await type(page, undo);
  }
  await press("é", "Digit2");
  await expect(node(page, "n2")).toHaveAttribute("data-status", "crashed");
});

test("after Escape, F5 presents again at the same moment", async ({ page, open }) => {
  await openSession({ page, open }, PRESENTED);
  await type(page, "Shift+ArrowRight", "Escape");
  await expect(part(page, "presenter")).toHaveCount(0);
  const before = await digest(page);
  await type(page, "F5");
  await expect(part(page, "presenter")).toBeVisible();
  expect(await digest(page)).toBe(before);
});
