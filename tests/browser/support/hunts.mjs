// Shortens the hunt that follows every green Run. A whole one keeps a core busy for seconds in a task, and for minutes in a project.

export const SHORT_HUNT_EVENTS = 1000;

/** The option of a test that needs the budget that learners get. */
export const WHOLE_HUNT = { huntEvents: null };

/** This runs in the page, where `pages::task::hunt_jobs` reads the number. */
export function shortenHunts(events) {
  globalThis.netsplitHuntEvents = events;
}
