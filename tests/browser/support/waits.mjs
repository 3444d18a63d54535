// How long tests wait. These limits only end a test that hangs, so they are far above what a passing test needs on a busy machine.

export const WAIT_MS_MAX = 120_000;

/** The options of a wait for a whole Run or hunt. A project's hunt takes ten minutes on a third of a slow core. */
export const LONG_WAIT = { timeout: 1_200_000 };

export const TEST_MS_MAX = Number(process.env.TEST_MS_MAX ?? 1_500_000);
