// A button keeps the focus after a click, so Space would repeat it. In the Sandbox and the Lab, Space plays or pauses instead.

import { hasModifier, isComposing } from '../util/key-event.js';

const BUTTON = 'button, summary, a, [role="button"]';
/** After one of these, the user is working with the keyboard, and Space presses the focused button. */
const MOVES_FOCUS = ['Tab', 'ArrowUp', 'ArrowDown', 'Enter'];

/** Applies to the buttons inside `area`. `togglePlay` returns `false` to leave the key to the button. */
export function playOnSpace(area: HTMLElement, togglePlay: () => boolean): void {
  let wasClicked = false;
  const onKey = (event: KeyboardEvent): void => {
    if (MOVES_FOCUS.includes(event.key)) wasClicked = false;
    if (event.type !== 'keydown' || isComposing(event) || hasModifier(event) || event.key !== ' ' || !wasClicked)
      return;
    const [target] = event.composedPath();
    if (!(target instanceof Element) || !target.matches(BUTTON) || target.closest('dialog') || !togglePlay()) return;
    event.preventDefault();
    event.stopPropagation();
  };
  area.addEventListener('pointerdown', () => (wasClicked = true), { capture: true });
  // Of a Tab that enters the area, only the release is seen here.
  for (const type of ['keydown', 'keyup'] as const) area.addEventListener(type, onKey, { capture: true });
}
