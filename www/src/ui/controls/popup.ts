import { isComposing } from '../../util/key-event.js';

const closers = new WeakMap<Element, () => void>();

/**
 * The click handler of a button that is followed by a `.popup`, which controls.css shows while the button is expanded. The popup
 * closes on Escape, when one of its buttons is pressed, and when the pointer or the focus goes elsewhere.
 */
export function togglePopup({ currentTarget }: Event): void {
  const button = currentTarget as HTMLElement;
  if (button.ariaExpanded === 'true') closers.get(button)?.();
  else open(button, button.nextElementSibling as HTMLElement);
}

function open(button: HTMLElement, popup: HTMLElement): void {
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const bar = button.closest('.tool-row, .transport');
  const expand = (isOpen: boolean) => {
    button.ariaExpanded = String(isOpen);
    // For base.css. Another popup of this bar may be open too.
    bar?.toggleAttribute('data-popup', bar.querySelector('[aria-expanded="true"] + .popup') !== null);
    // For application.css.
    const main = button.closest('.main');
    main?.toggleAttribute('data-open-popup', main.querySelector('[data-popup]') !== null);
  };
  const close = () => {
    expand(false);
    listeners.abort();
  };
  const returnToButton = () => {
    close();
    button.focus({ preventScroll: true });
  };
  const closeFromOutside = (event: Event) => {
    if (!event.composedPath().some((node) => node === button || node === popup)) close();
  };
  const closeOnEscape = (event: KeyboardEvent) => {
    if (isComposing(event) || event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    returnToButton();
  };
  expand(true);
  closers.set(button, close);
  addEventListener('pointerdown', closeFromOutside, options);
  addEventListener('keydown', closeOnEscape, options);
  // A move of the focus inside a shadow root does not reach the window.
  for (const root of [window, button.getRootNode()]) root.addEventListener('focusin', closeFromOutside, options);
  popup.addEventListener('click', ({ target }) => (target as Element).closest('button') && returnToButton(), options);
}
