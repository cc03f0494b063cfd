/** The shell has each of these classes while the element is lower than so many pixels. */
const CLASSES = { 'height-s': 432, 'height-m': 512, 'height-l': 673 };
/** What the site's bar takes from the window. The limits above allow for it. */
const BAR_PX = 48;

/**
 * Tells the styles how tall the element is. A container query on the height would need size containment, which collapses
 * an element with `height: auto`. The height of such an element follows from the styles, so they get the window's instead.
 */
export function followHeight(container: HTMLElement): void {
  const { host } = container.getRootNode() as ShadowRoot;
  let isAuto: boolean | undefined;
  const measure = () => {
    if (!container.parentNode) {
      removeEventListener('resize', measure);
      return observer.disconnect();
    }
    if (host.clientHeight === 0) return;
    isAuto ??= growsWithContent(host, container);
    const height = isAuto ? innerHeight - BAR_PX : host.clientHeight;
    for (const [name, limit] of Object.entries(CLASSES)) container.classList.toggle(name, height < limit);
    container.classList.toggle('height-auto', isAuto);
    container.style.setProperty('--_element-height', `${height}px`);
  };
  // With `height: auto` the classes resize the element, which is an error inside the observer's callback.
  const observer = new ResizeObserver(() => requestAnimationFrame(measure));
  observer.observe(container);
  addEventListener('resize', measure);
  measure();
}

/** Tries taller content, because the computed style gives every height in pixels. */
function growsWithContent(host: Element, container: HTMLElement): boolean {
  const height = host.clientHeight;
  const spacer = document.createElement('div');
  spacer.style.blockSize = `${height + 1}px`;
  container.hidden = true;
  container.after(spacer);
  const grows = host.clientHeight > height;
  spacer.remove();
  container.hidden = false;
  return grows;
}
