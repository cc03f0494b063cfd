import { TAP_PX } from '../fling.js';

/**
 * A slider's listener for `pointerdown`. A browser moves a slider as soon as a finger lands on it, even if that finger goes on to
 * scroll the page. This keeps the `input` event back until the touch turns out to be a tap or a sideways drag.
 */
export function ignoreScrollingTouch(down: PointerEvent): void {
  if (down.pointerType !== 'touch') return;
  const slider = down.currentTarget as HTMLInputElement;
  const valueBefore = slider.value;
  const touch = new AbortController();
  const options = { capture: true, passive: true, signal: touch.signal };
  let touchedValue: string | undefined;
  let isScrolling = false;

  const keepBack = (input: Event): void => {
    input.stopImmediatePropagation();
    touchedValue = slider.value;
    slider.value = valueBefore;
  };
  const accept = (): void => {
    if (isScrolling) return;
    touch.abort();
    if (touchedValue === undefined) return;
    slider.value = touchedValue;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  };
  const onMove = ({ changedTouches }: TouchEvent): void => {
    const { clientX, clientY } = changedTouches[0] ?? down;
    const [x, y] = [Math.abs(clientX - down.clientX), Math.abs(clientY - down.clientY)];
    if (Math.hypot(x, y) < TAP_PX) return;
    if (x > y) accept();
    else isScrolling = true;
  };
  slider.addEventListener('input', keepBack, options);
  slider.addEventListener('touchmove', onMove, options);
  // A touch that scrolls ends without `pointerup`.
  slider.addEventListener('pointerup', accept, options);
  // After the listeners of `touchend`, Firefox moves the slider to the finger and fires `input`, in the same task.
  const endLater = (): void => void setTimeout(() => touch.abort());
  for (const type of ['touchend', 'touchcancel']) slider.addEventListener(type, endLater, options);
}
