// A button keeps the focus after a click, so Space would repeat it. In the Sandbox and the Lab, Space plays or pauses instead.

import { hasModifier, isComposing } from '../src/util/key-event.js';

const BUTTON = 'button, summary, a, [role="button"]';
/** After one of these, the user is working with the keyboard, and Space presses the focused button. */
const MOVES_FOCUS = ['Tab', 'ArrowUp', 'ArrowDown', 'Enter'];

/** `player` returns the element that is shown, if Space controls it. */
export function playOnSpace(player: () => { playing: boolean; play(): unknown; pause(): unknown } | null): void {
  let wasClicked = false;
  const onKey = (event: KeyboardEvent): void => {
    if (MOVES_FOCUS.includes(event.key)) wasClicked = false;
    if (isComposing(event) || hasModifier(event) || event.key !== ' ' || !wasClicked) return;
    const [element, [target]] = [player(), event.composedPath()];
    if (!element || !(target instanceof Element) || !target.matches(BUTTON) || target.closest('dialog')) return;
    event.preventDefault();
    event.stopPropagation();
    if (element.playing) element.pause();
    else element.play();
  };
  addEventListener('pointerdown', () => (wasClicked = true), { capture: true });
  addEventListener('keydown', onKey, { capture: true });
}
