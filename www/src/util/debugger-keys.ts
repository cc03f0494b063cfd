// The shortcuts of the browser's debugger that differ by platform. macOS takes F11 and Shift+F11 for Show Desktop.

// `key-event.ts` cannot share this: its chunk needs a document, and the console API also runs in Node.
const isApple = (): boolean => /Mac|iP/.test(globalThis.navigator?.platform);

export const stepIntoKey = (): string => (isApple() ? 'Cmd+;' : 'F11');

export const stepOutKey = (): string => (isApple() ? 'Cmd+Shift+;' : 'Shift+F11');
