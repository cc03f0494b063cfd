import { expect, test } from 'vitest';
import { travelOf } from './axis.js';
import { LogWindow } from './window.js';

test('the logs still follow the run after a picture has briefly made the scrollbar shorter', () => {
  const window = new LogWindow();
  const clientWidth = 400;
  const scroller = { scrollLeft: 0, scrollWidth: 0, clientWidth };
  function draw(visible: number, columnPx: number, hasOverviews: boolean): void {
    window.place({ axis: { first: 1, last: 31, visible }, followed: Infinity, hasOverviews }, undefined);
    window.columnPx = columnPx;
    const travel = travelOf(window.axis, columnPx);
    Object.assign(scroller, { scrollWidth: clientWidth + travel, scrollLeft: Math.min(scroller.scrollLeft, travel) });
    window.placeScrollbar(scroller as Element);
  }
  draw(7, 60, true);
  draw(15, 28, false);
  draw(7, 60, true);
  // The scroll event of the second drawing comes only now.
  expect(window.readScrollbar(scroller as Element)).toBe(false);
  expect(window.follows).toBe(true);
});
