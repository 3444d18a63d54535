// Changes the simulator's workers before they start.

// The page builds each worker from a Blob of JavaScript.
function prependToScripts(source) {
  globalThis.Blob = new Proxy(Blob, {
    construct: (Blob, [parts, options]) => new Blob(options?.type === "text/javascript" ? [source, ...parts] : parts, options),
  });
}

/** Runs `script(argument)` at the start of every worker. */
export const addWorkerScript = (context, script, argument) =>
  context.addInitScript(prependToScripts, `(${script})(${JSON.stringify(argument)});\n`);
