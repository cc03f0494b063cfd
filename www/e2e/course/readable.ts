// Measures whether a page can be read, as it is rendered. The diagram's canvas has no text nodes, so it is exempt.

/** What cannot be read, or `null` while a view is empty or still changing. It runs in the page. */
export async function unreadable(): Promise<string[] | null> {
  const MIN_SERVER_DISTANCE = 56;
  const MIN_FONT_SIZE = 11;
  /** Boxes that share no more than this only touch. */
  const SLACK = 1;
  /** A panel draws at most ten times a second, so a change that is due shows within this time. */
  const REDRAW_MS = 110;

  interface Box {
    left: number;
    right: number;
    top: number;
    bottom: number;
  }
  /** What an element passes on to its content. */
  interface Context {
    /** The innermost custom element with a shadow root. */
    figure: Element | null;
    /** The sticky or fixed bar. Other text may scroll beneath it. */
    bar: Element | null;
    /** What can be seen on the screen, and what once the figure is scrolled into view. */
    screen: Box;
    inFigure: Box;
  }
  interface Line extends Context {
    element: Element;
    text: string;
    size: number;
    box: Box;
  }

  const ALL: Box = { left: -1e6, right: 1e6, top: -1e6, bottom: 1e6 };
  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = ({ left, right, top, bottom }: Box) => right - left > SLACK && bottom - top > SLACK;
  const isShown = (element: Element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

  function scaleOf(element: Element): number {
    if (element instanceof SVGGraphicsElement) {
      const { a = 1, b = 0 } = element.getScreenCTM() ?? {};
      return Math.hypot(a, b);
    }
    // A wide ancestor, because `offsetWidth` is rounded.
    let wide = element as HTMLElement;
    while (wide.offsetWidth < 100 && wide.parentElement && wide.currentCSSZoom === wide.parentElement.currentCSSZoom)
      wide = wide.parentElement;
    return wide.offsetWidth ? wide.getBoundingClientRect().width / wide.offsetWidth : element.currentCSSZoom;
  }

  function linesOf(node: Text, element: Element, context: Context): Line[] {
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element);
    const range = new Range();
    range.selectNodeContents(node);
    // A line that ends in `text-overflow: ellipsis` has a second box at the same place.
    const rects = [...range.getClientRects()].filter((it, i, all) => it.x !== all[i - 1]?.x || it.y !== all[i - 1]?.y);
    return rects.flatMap(({ left, right, top, bottom }) => {
      // The height of the letters, without the space between lines.
      const middle = (top + bottom) / 2;
      const box = { left, right, top: middle - 0.42 * size, bottom: middle + 0.42 * size };
      return hasArea(common(box, context.inFigure)) ? { ...context, element, text: node.data.trim(), size, box } : [];
    });
  }

  function read() {
    const lines: Line[] = [];
    const figures: Element[] = [];
    const visit = (element: Element, outer: Context): void => {
      const style = getComputedStyle(element);
      const hasBox = style.display !== 'contents';
      if (style.display === 'none' || style.opacity === '0' || (hasBox && !element.checkVisibility())) return;
      const context = { ...outer };
      if (element.shadowRoot) {
        figures.push(element);
        context.figure = element;
        context.inFigure = ALL;
      }
      if (style.position === 'sticky' || style.position === 'fixed') context.bar = element;
      if (hasBox && element !== document.body && (style.overflow !== 'visible' || style.clipPath !== 'none')) {
        const box = element.getBoundingClientRect();
        context.screen = common(context.screen, box);
        context.inFigure = common(context.inFigure, box);
      }
      const isClosed = element instanceof HTMLDetailsElement && !element.open;
      const children =
        element instanceof HTMLSlotElement
          ? element.assignedNodes({ flatten: true })
          : (element.shadowRoot ?? element).childNodes;
      for (const child of children) {
        if (child instanceof Element) visit(child, context);
        else if (child instanceof Text && child.data.trim() && style.visibility === 'visible' && !isClosed)
          lines.push(...linesOf(child, element, context));
      }
    };
    visit(document.body, { figure: null, bar: null, screen: ALL, inFigure: ALL });
    return { lines, figures };
  }

  function covers(a: Line, b: Line): boolean {
    if (a.bar !== b.bar) return false;
    const clip = a.figure === b.figure ? common(a.inFigure, b.inFigure) : common(a.screen, b.screen);
    return hasArea(common(clip, common(a.box, b.box)));
  }

  function textProblems(lines: Line[]): string[] {
    return lines.flatMap((line, i) => {
      const { element, text, size, box, inFigure } = line;
      const problems = lines.flatMap((other, k) =>
        k > i && covers(line, other) ? `"${text}" covers "${other.text}"` : [],
      );
      if (size < MIN_FONT_SIZE - 0.1) problems.push(`"${text}" has ${size.toFixed(1)} px`);
      const isClipped = box.left < inFigure.left - SLACK || box.right > inFigure.right + SLACK;
      if (element.closest('.highlighted') && (isClipped || text.includes('…')))
        problems.push(`the highlighted "${text}" is cut short`);
      return problems;
    });
  }

  function serverProblems(stage: Element, lines: Line[]): string[] {
    const servers = [...stage.querySelectorAll<SVGGElement>('[part~="node"]')].filter(isShown).map((node) => {
      const { e: x, f: y } = node.getScreenCTM() as DOMMatrix;
      const { width, height } = (node.querySelector('.shape') as Element).getBoundingClientRect();
      const labels = stage.querySelector(`.labels[transform="${node.getAttribute('transform')}"]`);
      return { name: `S${node.dataset.server}`, x, y, radius: Math.min(width, height) / 2, labels };
    });
    const onStage = lines.filter(({ element }) => stage.contains(element));
    return servers.flatMap(({ name, x, y, radius, labels }, i) => {
      const problems: string[] = [];
      for (const other of servers.slice(i + 1)) {
        const distance = Math.hypot(other.x - x, other.y - y);
        if (distance < MIN_SERVER_DISTANCE)
          problems.push(`${name} and ${other.name} are ${Math.floor(distance)} px apart`);
      }
      for (const { element, text, box } of onStage) {
        const distance = Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
        if (distance < radius - SLACK && !labels?.contains(element)) problems.push(`"${text}" covers ${name}`);
      }
      const shows = (selector: string) =>
        onStage.some(({ element }) => labels?.contains(element) && element.matches(selector));
      if (!shows('.name')) problems.push(`${name} shows no name`);
      if (!shows('.word:not(.revealed)')) problems.push(`${name} shows no role`);
      return problems;
    });
  }

  /** The logs and the drawings leave out what does not fit, so there is no text to measure. */
  function omissions(figures: Element[]): string[] {
    const nameless = partsOf(figures, '.log-cell.highlighted .entry:not(.blank)')
      .filter((entry) => !entry.querySelector('.entry-text')?.textContent)
      .map((entry) => `the highlighted entry ${entry.closest<HTMLElement>('.log-cell')?.dataset.at} shows no name`);
    const cut = partsOf(figures, '.highlight-cut').map(() => 'a highlighted entry is scrolled out of view');
    const scrolling = partsOf(figures, '.drawing, .view:has(.drawing, .log-cell.highlighted), .view > :has(> .plots)')
      .filter((box) => box.scrollHeight > box.clientHeight + SLACK || box.scrollWidth > box.clientWidth + SLACK)
      .map((box) => `a part of the ${Object.values((box as HTMLElement).dataset)[0]} view is scrolled out of sight`);
    const errors = partsOf(figures, '.notice.problem').flatMap(({ textContent }) =>
      textContent ? `the figure reports "${textContent}"` : [],
    );
    return [...nameless, ...cut, ...scrolling, ...errors];
  }

  const partsOf = (figures: Element[], selector: string) =>
    figures.flatMap((figure) => [...(figure.shadowRoot as ShadowRoot).querySelectorAll(selector)]).filter(isShown);
  const layoutOf = (lines: Line[]) => JSON.stringify(lines.map(({ text, box }) => [text, box]));
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  await document.fonts.ready;
  await nextFrame();
  const before = layoutOf(read().lines);
  await new Promise((resolve) => setTimeout(resolve, REDRAW_MS));
  await nextFrame();
  const { lines, figures } = read();
  const isLoading = partsOf(figures, '.view [data-slot], .ring-slot').some((slot) => slot.childElementCount === 0);
  if (isLoading || partsOf(figures, '.playground.waiting').length > 0 || layoutOf(lines) !== before) return null;
  const stages = partsOf(figures, '.ring-slot');
  return [
    ...new Set([
      ...stages.flatMap((stage) => serverProblems(stage, lines)),
      ...textProblems(lines),
      ...omissions(figures),
    ]),
  ];
}
