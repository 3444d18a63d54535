// The hash of a file in files.json. Both the build and the page compute it.

// Browsers can hash on the main thread, so hashing the simulator in one piece would stall the page.
const CHUNK_BYTES = 500_000;

const sha256 = async (blob) => crypto.subtle.digest("SHA-256", await blob.arrayBuffer());

export async function fileHash(blob) {
  const digests = [];
  for (let start = 0; start < blob.size; start += CHUNK_BYTES) {
    digests.push(await sha256(blob.slice(start, start + CHUNK_BYTES)));
  }
  return btoa(String.fromCharCode(...new Uint8Array(await sha256(new Blob(digests)))));
}
