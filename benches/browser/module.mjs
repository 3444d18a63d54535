// `node module.mjs REQUEST MODULE TEXT` times one request with a WASI module in a new worker. It prints the seconds and the encoded report.

import { readFileSync } from "node:fs";
import { launch } from "../../tests/browser/support/chromium.mjs";
import { dist } from "../../tests/browser/support/paths.mjs";
import { serve } from "../../tests/browser/support/serve.mjs";

async function timeRequest([request, module, text]) {
  const compile = (name) => WebAssembly.compileStreaming(fetch(`netsplit-${name}_bg.wasm`));
  const [simulator, runtime] = [await compile("worker"), await compile("runtime")];
  const boot = `onmessage = ({ data: [module, message] }) =>
    netsplitModules.handleRequest(wasm_bindgen.initSync({ module }), message).then(() => postMessage("done"), reportError);`;
  const worker = new Worker(URL.createObjectURL(new Blob([await (await fetch("netsplit-worker.js")).text(), boot])));
  const [responses, start] = [[], performance.now()];
  worker.postMessage([simulator, [Uint8Array.fromBase64(request), runtime, [text, Uint8Array.fromBase64(module)]]]);
  await new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => (data === "done" ? resolve() : responses.push(data));
    worker.onerror = ({ message }) => reject(new Error(message));
  });
  // The verdict follows the report.
  return JSON.stringify([(performance.now() - start) / 1000, [...responses.at(-2)]]);
}

const [request, module, text] = process.argv.slice(2);
const [browser, site] = [await launch(), await serve(dist, { pages: new Map([["/empty", "<!doctype html>"]]) })];
try {
  const page = await browser.newPage();
  await page.goto(`${site.url}empty`);
  console.log(await page.evaluate(timeRequest, [readFileSync(request, "base64"), readFileSync(module, "base64"), text]));
} finally {
  await Promise.all([browser.close(), site.close()]);
}
