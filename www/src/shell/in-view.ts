/** This much of a figure's width or height is always enough. A frame does not know how large the window around it is. */
const ENOUGH_PX = 240;
/** The observer reports each fiftieth, because a tall figure has enough in view at a small ratio. */
const STEPS = 50;
const THRESHOLDS = Array.from({ length: STEPS + 1 }, (_, i) => i / STEPS);

/** Calls `then` once, when half of the element is in view, or it fills half of the window. */
export function whenInView(element: Element, signal: AbortSignal, then: () => void): void {
  const isEnough = (shownPx: number, ownPx: number, windowPx: number): boolean =>
    shownPx > 0 && shownPx >= Math.min(ownPx / 2, windowPx / 2, ENOUGH_PX);
  const isInView = ({ intersectionRect: shown, boundingClientRect: own }: IntersectionObserverEntry): boolean =>
    isEnough(shown.height, own.height, innerHeight) && isEnough(shown.width, own.width, innerWidth);
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(isInView)) return;
      observer.disconnect();
      then();
    },
    { threshold: THRESHOLDS },
  );
  observer.observe(element);
  signal.addEventListener('abort', () => observer.disconnect());
}
