// Reads the site's files from the page itself, where `netsplit single` has put them as gzip in base64.
// A file is unpacked only when the app asks for it, so a demo doesn't wait for Python.

function decodeBase64(text) {
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let index = 0; index < bytes.length; index += 1) bytes[index] = characters.charCodeAt(index);
  return bytes;
}

// Stands in for `fetch`. `url` is relative to the root of the site.
export async function fetchFromPage(url) {
  const [path] = url.split("?");
  const element = document.querySelector(`script[data-file="${CSS.escape(path)}"]`);
  if (!element) return new Response(null, { status: 404, statusText: "Not Found" });
  const content = new Response(decodeBase64(element.text)).body.pipeThrough(new DecompressionStream("gzip"));
  return new Response(content, { headers: path.endsWith(".wasm") ? { "Content-Type": "application/wasm" } : {} });
}
