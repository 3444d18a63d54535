// A minimal static file server for dist/, on an ephemeral loopback port. It can serve under a sub-path, and can serve
// extra pages from memory. As on a plain static host, a missing file is a 404.

import { createServer } from "node:http";
import { readFile, stat } from "node:fs/promises";
import { extname, join, normalize, sep } from "node:path";

const MIME = {
  ".bin": "application/octet-stream",
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};

// A sandboxed iframe has an opaque origin, to which every file is cross-origin; public hosts send this header too.
const HEADERS = { "Access-Control-Allow-Origin": "*", "Cache-Control": "no-cache" };

function mimeType(path) {
  return MIME[extname(path)] ?? "application/octet-stream";
}

// Returns the file for a URL path, or null if the path is outside the base path or the root.
function resolveFile(root, base, path) {
  if (!path.startsWith(base)) return null;
  const relative = decodeURIComponent(path.slice(base.length));
  const file = normalize(join(root, relative === "" || relative.endsWith("/") ? `${relative}index.html` : relative));
  return file.startsWith(root + sep) ? file : null;
}

async function responseFor({ root, base, pages, errorPage, compresses }, path) {
  if (pages.has(path)) return { status: 200, type: MIME[".html"], body: pages.get(path) };
  const file = resolveFile(root, base, path);
  const body = file && (await readFile(file).catch(() => null));
  if (!body && errorPage) return { status: 404, type: MIME[".html"], body: await readFile(join(root, errorPage)) };
  if (!body) return { status: 404, type: MIME[".txt"], body: `${path} was not found\n` };
  const etag = `"${body.length}-${(await stat(file)).mtimeMs}"`;
  return { status: 200, type: mimeType(file), body, etag, ...(compresses && (await compressedCopy(file))) };
}

function compressedCopy(file) {
  const read = async (suffix, encoding) => ({ body: await readFile(file + suffix), encoding });
  return read(".br", "br").catch(() => read(".gz", "gzip")).catch(() => undefined);
}

// Without an ETag, a browser would download and compile everything again on each visit.
function respond(request, response, { status, type, body, etag, encoding, moreHeaders, breaksOff }) {
  const headers = { ...HEADERS, ...moreHeaders, "Content-Type": type, ...(etag && { ETag: etag }), ...(encoding && { "Content-Encoding": encoding }) };
  if (breaksOff) response.writeHead(status, headers).write(body, () => response.destroy());
  else if (etag && request.headers["if-none-match"] === etag) response.writeHead(304, headers).end();
  else response.writeHead(status, headers).end(body);
}

// Serves `root` under `base` ("/" or "/some/sub/path/"). `pages` maps further paths to HTML. `errorPage` names the
// file to send with a 404. With `compresses`, the server sends the compressed copies. `change` gets each response
// and its path, and returns the one to send, or a promise of it. With the `host` "localhost", browsers take the server for another site.
export async function serve(root, { base = "/", pages = new Map(), errorPage, compresses, change = (content) => content, host = "127.0.0.1" } = {}) {
  const site = { root: normalize(root).replace(/[/\\]$/, ""), base, pages, errorPage, compresses };
  const requests = [];
  const server = createServer((request, response) => {
    const path = new URL(request.url, "http://localhost").pathname;
    requests.push(path);
    responseFor(site, path)
      .catch((error) => ({ status: 400, type: MIME[".txt"], body: `${error.message}\n` }))
      .then(async (content) => respond(request, response, await change(content, path)));
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const origin = `http://${host}:${server.address().port}`;
  return {
    origin,
    url: origin + base,
    requests,
    pages,
    close() {
      server.closeAllConnections();
      return new Promise((resolve) => server.close(resolve));
    },
  };
}
