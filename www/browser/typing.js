// Keeps a text in the address while it changes as fast as a visitor types or drags.

// Safari allows 100 changes of the address in 30 s, which a held key exceeds. These allow 20 + 30,000 / 500 = 80.
const CHANGES_AT_ONCE_MAX = 20;
const CHANGE_EVERY_MS = 500;

// The parameters that the address doesn't have yet, by their names.
const pending = new Map();
let timer;
// The time until which the changes so far would have taken, at one per `CHANGE_EVERY_MS`.
let busyUntil = 0;

// This also reads an address that was typed by hand, such as `?q=100%`.
const textParameter = (name) => new URLSearchParams(netsplitAddress.fragment().replace(/^[^?]*/, "")).get(name) ?? "";

function changeAddress() {
  for (const [name, text] of pending) {
    busyUntil = Math.max(busyUntil, performance.now()) + CHANGE_EVERY_MS;
    try {
      netsplitAddress.setParameter(name, String(new URLSearchParams({ [name]: text })).slice(`${name}=`.length));
      pending.delete(name);
    } catch {
      // The browser has refused the change. The next key or click tries again.
    }
  }
}

function setTextParameter(name, text) {
  if (text === textParameter(name)) pending.delete(name);
  else pending.set(name, text);
  clearTimeout(timer);
  const waitMs = busyUntil - performance.now() - CHANGES_AT_ONCE_MAX * CHANGE_EVERY_MS;
  if (waitMs > 0) timer = setTimeout(changeAddress, waitMs);
  else changeAddress();
}

// A click may leave this entry of the history, and the next entry must not get its text.
addEventListener("click", changeAddress, { capture: true });
addEventListener("popstate", () => pending.clear());

globalThis.netsplitTyping = { textParameter, setTextParameter };
