// Checks that a control keeps its place and its meaning until the user opens, closes or resizes something.

import type { Page } from 'playwright-core';

export interface ControlProbe {
  /** One sentence for each fault since `watchControls` or `reset`. Should stay empty. */
  faults(): Promise<string[]>;
  /** Starts again from the present layout, after the user has opened, closed or resized something. It drops the faults. */
  reset(): Promise<void>;
  /** Runs `change`, in which the user opens, closes or resizes something, and accepts the layout after it. It keeps the faults. */
  allow(change: () => Promise<unknown>): Promise<void>;
}

export interface ProbeOptions {
  /** Selects controls that may come, go and move, or their ancestors: for example, a list of messages. */
  ignore?: string;
}

/**
 * Samples the visible controls on every frame, also in shadow roots, until the page navigates. It reports a control that
 * moves by more than 4 px, and a control whose middle comes to lie over another one. A control may change its own label,
 * and scrolling is not a move.
 */
export async function watchControls(page: Page, { ignore = ':not(*)' }: ProbeOptions = {}): Promise<ControlProbe> {
  const sampler = await page.evaluateHandle(startSampler, ignore);
  return {
    faults: () => sampler.evaluate((own) => own.faults()),
    reset: () => sampler.evaluate((own) => own.restart().then(own.clear)),
    async allow(change) {
      await sampler.evaluate((own) => own.pause());
      await change();
      await sampler.evaluate((own) => own.restart());
    },
  };
}

/** Runs in the page, so it uses nothing else of this module. */
function startSampler(ignore: string) {
  const TOLERANCE_PX = 4;
  const CONTROLS = `button, a[href], input, select, textarea, summary, [aria-haspopup],
    [role="button"], [role="tab"], [role="slider"], [role^="menuitem"]`;

  interface Place {
    element: Element;
    name: string;
    box: DOMRect;
    /** Nothing covered or clipped its middle. */
    isExposed: boolean;
    hasScrolled(): boolean;
  }

  const faults = new Set<string>();
  let places: Place[] = [];
  let isPaused = false;

  const parentOf = (element: Element): Element | null =>
    element.assignedSlot ?? element.parentElement ?? (element.getRootNode() as ShadowRoot).host ?? null;
  const lineage = (element: Element | null): Element[] => (element ? [element, ...lineage(parentOf(element))] : []);
  const descendants = (root: ParentNode): Element[] =>
    [...root.querySelectorAll('*')].flatMap((one) => (one.shadowRoot ? [one, ...descendants(one.shadowRoot)] : one));
  const isWatched = (element: Element) =>
    element.matches(CONTROLS) &&
    element.checkVisibility({ visibilityProperty: true }) &&
    element.getBoundingClientRect().width > 1 &&
    !lineage(element).some((one) => one.matches(ignore));

  function nameOf(element: Element): string {
    const label = (element as HTMLInputElement).labels?.[0] ?? element;
    const name = element.getAttribute('aria-label') || label.textContent?.trim() || element.getAttribute('title');
    return (name || element.localName).replace(/\s+/g, ' ');
  }

  function controlAt({ x, y, width, height }: DOMRect): Element | undefined {
    const hitIn = (root: DocumentOrShadowRoot) => root.elementFromPoint(x + width / 2, y + height / 2);
    let hit = hitIn(document);
    while (hit?.shadowRoot && hitIn(hit.shadowRoot)?.getRootNode() === hit.shadowRoot) hit = hitIn(hit.shadowRoot);
    return lineage(hit).find((one) => one.matches(CONTROLS));
  }

  function placeOf(element: Element): Place {
    const box = element.getBoundingClientRect();
    const ancestors = lineage(parentOf(element));
    const offsets = () => ancestors.map((one) => `${one.scrollLeft},${one.scrollTop}`).join();
    const first = offsets();
    const isExposed = controlAt(box) === element;
    return { element, name: nameOf(element), box, isExposed, hasScrolled: () => offsets() !== first };
  }

  /** A control that only grows or shrinks keeps one edge, or its middle. */
  function distance(from: DOMRect, to: DOMRect): number {
    const along = (start: number, end: number) => (start * end > 0 ? Math.min(Math.abs(start), Math.abs(end)) : 0);
    return Math.max(
      along(to.left - from.left, to.right - from.right),
      along(to.top - from.top, to.bottom - from.bottom),
    );
  }

  function sample(): void {
    if (isPaused) return;
    const names = new Map(
      descendants(document)
        .filter(isWatched)
        .map((element) => [element, nameOf(element)]),
    );
    places = places.filter((place) => !place.hasScrolled());
    const unplaced = new Set(names.keys());
    const claim = (place: Place, element: Element | undefined) => {
      if (!element || !unplaced.delete(element)) return false;
      const moved = distance(place.box, element.getBoundingClientRect());
      place.element = element;
      place.name = nameOf(element);
      if (moved <= TOLERANCE_PX) return true;
      faults.add(`"${place.name}" moved by ${Math.round(moved)} px`);
      Object.assign(place, placeOf(element));
      return true;
    };
    // A control is the same element with the same name; or else its name, drawn anew; or else its element, relabelled.
    const absent = places
      .filter((place) => !(names.get(place.element) === place.name && claim(place, place.element)))
      .filter((place) => {
        const namesake = [...unplaced].find((element) => names.get(element) === place.name);
        return !claim(place, namesake);
      })
      .filter((place) => !claim(place, place.element));
    for (const place of places) {
      const other = place.isExposed ? controlAt(place.box) : undefined;
      if (other && names.has(other) && (other !== place.element || absent.includes(place)))
        faults.add(`"${names.get(other)}" took the place of "${place.name}"`);
    }
    places.push(...[...unplaced].map(placeOf));
  }

  function onFrame(): void {
    sample();
    requestAnimationFrame(onFrame);
  }
  onFrame();

  /** The page draws a change in the next frame. */
  const drawn = () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  return {
    faults: () => drawn().then(() => [...faults]),
    async pause() {
      await drawn();
      isPaused = true;
    },
    clear: () => faults.clear(),
    async restart() {
      isPaused = true;
      await drawn();
      places = [];
      isPaused = false;
      sample();
    },
  };
}
