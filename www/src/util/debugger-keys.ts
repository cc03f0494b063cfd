// The shortcuts of the browser's debugger that differ by platform. macOS takes F11 and Shift+F11 for Show Desktop.

import { isApple } from './key-event.js';

export const stepIntoKey = (): string => (isApple() ? 'Cmd+;' : 'F11');

export const stepOutKey = (): string => (isApple() ? 'Cmd+Shift+;' : 'Shift+F11');
