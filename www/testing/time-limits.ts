// The time limits of all unit, browser and package tests. A limit only ends a hang: it is at least ten times what the
// slowest use takes on an idle machine. A test sets no shorter limit of its own.

const MINUTE_MS = 60_000;

/** One wait: a poll, or an action in a browser. `E2E_TIMEOUT` shortens it while failures are expected. */
export const WAIT_MS = Number(process.env.E2E_TIMEOUT ?? 5 * MINUTE_MS);

/** One test or hook. A wait that is most of its test's work has this limit too. */
export const TEST_MS = 30 * MINUTE_MS;

/** One test with the tag `nightly`. The longest builds a release from source. */
export const NIGHTLY_TEST_MS = 180 * MINUTE_MS;
