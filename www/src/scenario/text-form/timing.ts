// The times that every compiled text shares, in milliseconds.

export const LATENCY_MS = 20;
export const ROUND_TRIP_MS = 2 * LATENCY_MS;
export const HEARTBEAT_MS = 100;
export const CLIENT_TIMEOUT_MS = 400;
/** The time before an action, and between two captions, so that each is a moment of its own. */
export const GAP_MS = 30;
/** The same after a line that stops at an exact point, which the next line must not miss. */
export const INSTANT_MS = 1;
/** How long applying an entry takes in a text that waits for it. In other texts it takes no time. */
export const APPLY_MS = 30;
/** Long enough for a heartbeat to bring every follower the leader's commit index. */
export const SETTLE_MS = HEARTBEAT_MS + LATENCY_MS + 10;
/** Long enough for the leader to find and repair a follower's log. */
export const CATCH_UP_MS = SETTLE_MS + 3 * ROUND_TRIP_MS;
export const END_MS = 100;
export const TIMEOUTS_MS: [number, number] = [1_000, 2_000];
/** For a text that chooses its leaders: no timer fires between its lines. */
export const LONG_TIMEOUTS_MS: [number, number] = [3_000, 6_000];
/** How many election timeouts a `wait for` sits through. */
export const MAX_ELECTIONS = 5;
