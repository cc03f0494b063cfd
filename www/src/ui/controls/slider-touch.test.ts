import { expect, onTestFinished, test, vi } from 'vitest';
import { ignoreScrollingTouch } from './slider-touch.js';

test('a swipe does not seek if `input` follows `touchend`, as in Firefox, and a later key does', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const slider = Object.assign(new EventTarget(), { value: '10' });
  const fire = (type: string, fields = {}) => slider.dispatchEvent(Object.assign(new Event(type), fields));
  const moveTo = (value: string) => {
    slider.value = value;
    fire('input');
  };
  slider.addEventListener('pointerdown', (down) => ignoreScrollingTouch(down as PointerEvent));
  fire('pointerdown', { pointerType: 'touch', clientX: 0, clientY: 0 });
  const seeks: string[] = [];
  slider.addEventListener('input', () => seeks.push(slider.value));

  fire('touchmove', { changedTouches: [{ clientX: 4, clientY: 150 }] });
  fire('touchend');
  // Microtasks run between a listener and the browser's own handling.
  await Promise.resolve();
  moveTo('70');
  expect([seeks, slider.value]).toEqual([[], '10']);

  vi.runAllTimers();
  moveTo('11');
  expect(seeks).toEqual(['11']);
});
