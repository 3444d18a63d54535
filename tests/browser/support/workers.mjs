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

// A worker stops a Python handler after one second on its clock, and a busy machine can suspend a worker for that long.
// The interpreter reads the clock many times per millisecond, so a longer gap is time in which it didn't compute.
export function limitClockSteps(stepMsMax) {
  const realTime = performance.now.bind(performance);
  let [time, lastReading] = [0, 0];
  performance.now = () => {
    const reading = realTime();
    time += Math.min(reading - lastReading, stepMsMax);
    lastReading = reading;
    return time;
  };
}
