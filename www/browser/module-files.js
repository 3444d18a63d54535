// Keeps the learner's WASI modules, which are too large for local storage. The database has the latest one of each project or sandbox.

// A story still needs the build that it tells about, so the tab also remembers this many. That works without a database, too.
const RECENT_MAX = 8;

const recent = new Map();

const settled = (target, success) =>
  new Promise((resolve, reject) => Object.assign(target, { [success]: () => resolve(target.result), onerror: reject, onabort: reject }));

async function inDatabase(mode, ask) {
  const opening = indexedDB.open("netsplit-modules");
  opening.onupgradeneeded = () => opening.result.createObjectStore("modules").createIndex("digest", "digest");
  const database = await settled(opening, "onsuccess");
  const transaction = database.transaction("modules", mode);
  const request = ask(transaction.objectStore("modules"));
  await settled(transaction, "oncomplete").finally(() => database.close());
  return request.result;
}

// `netsplit run --open` puts a module into the page that it writes.
async function findStored(digest) {
  if (document.querySelector(`script[data-file="${CSS.escape(digest)}"]`)) return new Uint8Array(await (await fetch(digest)).arrayBuffer());
  return (await inDatabase("readonly", (modules) => modules.index("digest").get(digest)))?.bytes;
}

/**
 * @param {string} digest
 * @param {Uint8Array} bytes
 */
function remember(digest, bytes) {
  recent.delete(digest);
  recent.set(digest, bytes);
  if (recent.size > RECENT_MAX) recent.delete(recent.keys().next().value);
}

globalThis.netsplitModuleFiles = {
  remember,
  async find(digest) {
    const bytes = recent.get(digest) ?? (await findStored(digest));
    if (bytes) remember(digest, bytes);
    return bytes;
  },
  // A browser that blocks the database has nothing in it.
  removeAll: () =>
    inDatabase("readwrite", (modules) => modules.clear()).catch((error) => {
      if (error.name !== "SecurityError") throw error;
    }),
  // Without a digest, it empties the slot.
  keep: (slot, digest) =>
    inDatabase("readwrite", (modules) => (digest ? modules.put({ digest, bytes: recent.get(digest) }, slot) : modules.delete(slot))),
};
