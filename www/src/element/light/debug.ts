// Replaces shell/debug.ts in the light script, which has no engine to debug.

export const debug = (): void => {};
