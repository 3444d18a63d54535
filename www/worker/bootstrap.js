// Follows the glue script of each worker. The first message is the module, and all later ones are requests.
// It posts a status after each request. After a crash, the instance is never used again.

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
