import { afterEach, expect, test, vi } from 'vitest';
import { Announcer } from './announcer.js';

afterEach(() => void vi.useRealTimers());

test.for(['S2 is down.', 'S2 已宕机。'])('each repetition of “%s” changes the live region', (text) => {
  vi.useFakeTimers();
  const region = { textContent: '' };
  const announcer = new Announcer(region as HTMLElement);
  for (let i = 0; i < 4; i++) {
    const before = region.textContent;
    announcer.say('move', text);
    vi.runAllTimers();
    expect(region.textContent).not.toBe(before);
    expect(region.textContent.trim()).toBe(text);
  }
});
