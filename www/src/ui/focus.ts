const CONTROLS = 'button:not([tabindex="-1"]), input, select, textarea, summary, [tabindex="0"]';

const canBeUsed = (element: Element): boolean =>
  element.isConnected && !element.matches(':disabled') && element.checkVisibility({ visibilityProperty: true });

/**
 * To be called before something that may take away the control that the user is at. What is returned is called after it: whoever
 * was there goes on beside it.
 */
export function holdFocus(root: ShadowRoot): () => void {
  const used = root.activeElement;
  const around: Element[] = [];
  for (let at = used?.parentElement; at; at = at.parentElement) around.push(at);
  return () => {
    const now = root.activeElement;
    if (!used || canBeUsed(used) || (now && now !== used)) return;
    const place = around.find((element) => canBeUsed(element) && beside(element));
    if (place) beside(place)?.focus({ preventScroll: true });
  };
}

const beside = (place: Element): HTMLElement | undefined =>
  [...place.querySelectorAll<HTMLElement>(CONTROLS)].find(canBeUsed);
