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

function slowDown() {
  for (const clock of [Date, performance]) {
    const read = clock.now.bind(clock);
    const start = read();
    clock.now = () => start + Math.floor((read() - start) / 10);
  }
}

/** Lets the count of instructions end an endless loop before a limit on wall time does, however busy the machine is. */
export async function slowClocks(context) {
  await context.addInitScript(slowDown);
  await addWorkerScript(context, slowDown);
}
