import type { MenuOptions } from '../../../ui/controls/menu.js';

/** About the height of a server's menu, in pixels. */
const MENU_HEIGHT = 310;
/** The menu moves at most this far from its server to clear the others. */
const MAX_SHIFT = 90;
/** With less of the view than this on its right, the menu would hide the logs' names or the tabs. */
const MIN_ROOM = 140;

/** Where a server's menu opens outside the ring. `undefined` if there is no room. */
export function placeOutwards(area: Element, own: DOMRect): Pick<MenuOptions, 'beside' | 'side'> | undefined {
  const boxes = [...area.querySelectorAll('[data-server][aria-haspopup]')].map((one) => one.getBoundingClientRect());
  const middleOf = ({ x, width }: DOMRect) => x + width / 2;
  const center = boxes.reduce((sum, box) => sum + middleOf(box), 0) / boxes.length;
  const near = boxes.filter(({ top, bottom }) => bottom > own.top && top < own.top + MENU_HEIGHT);
  const left = Math.min(own.left, ...near.map((box) => box.left).filter((x) => x > own.left - MAX_SHIFT));
  const right = Math.max(own.right, ...near.map((box) => box.right).filter((x) => x < own.right + MAX_SHIFT));
  const side = middleOf(own) < center - 8 ? 'left' : 'right';
  if (side === 'right' && area.getBoundingClientRect().right - right < MIN_ROOM) return undefined;
  return { side, beside: new DOMRect(left, own.y, right - left, own.height) };
}
