/** Scrolls to a part of the page, which on a narrow screen may be far away. */
export function reveal(selector: string, takesFocus = true): void {
  const element = document.querySelector<HTMLElement>(selector);
  element?.scrollIntoView({ block: 'nearest' });
  if (takesFocus) element?.focus({ preventScroll: true });
}
