// Checks that what a step needs is on the screen. It reads the highlights as the lesson's file has them, by the tables of
// docs/reference/highlights.md, and shares no code with the page's choice of the main view.

export interface Needs {
  /** The step's text, or what takes its place, which must be whole. The first match that is displayed counts. */
  text: string;
  /** Before Start the text comes first, and the figure may go on below the screen. */
  isOpening?: boolean;
  /** The step's highlights, one word each. */
  targets: string[];
}

/** What is missing from the screen. It runs in the page. */
export function offScreen({ text, targets, isOpening }: Needs): string[] {
  const DRAWING = /^(cow|disk|overlap|sessions|zxid|lease|append|indexes|vote|copies)(?::|$)/;
  /** The least height of the picture in a comparison's main view. */
  const MIN_PICTURE_PX = 80;
  const figure = document.querySelector('main > [layout="lesson"]');
  const displayed = (root: ParentNode | null | undefined, selector: string) =>
    [...(root?.querySelectorAll(selector) ?? [])].filter((element) => element.checkVisibility());
  const inFigure = (selector: string) => displayed(figure?.shadowRoot, selector);

  /** Whether the top and the bottom of a box are in the viewport, and `owner` is neither clipped nor covered there. */
  const isSeen = (owner: Element | null | undefined, box = owner?.getBoundingClientRect()) =>
    box !== undefined &&
    [box.top + 2, box.bottom - 2].every((y) => owner?.contains(document.elementFromPoint(box.x + box.width / 2, y)));
  const hasOnScreen = (selector: string) => inFigure(selector).some((it) => isSeen(figure, it.getBoundingClientRect()));

  function viewsOf(target: string): string[] {
    if (DRAWING.test(target)) return [figure?.localName === 'raft-contrast' ? 'history' : 'logs'];
    if (target.startsWith('chart:')) return ['metrics'];
    if (/#|^(progress|durable|commit|snapshot|destroyed)$/.test(target)) return ['logs'];
    return /^S\d+$/.test(target) ? ['ring', 'logs'] : ['ring'];
  }

  function isReachable(target: string): boolean {
    const drawing = DRAWING.exec(target)?.[1];
    return viewsOf(target).some(
      (view) =>
        hasOnScreen(`.view[data-view="${view}"]${drawing ? `:has(.drawing[data-name="${drawing}"])` : ''}`) ||
        hasOnScreen(`[data-tab="${view}"][data-marked]`),
    );
  }

  const [paragraph] = displayed(document, text);
  const problems = targets.flatMap((target) =>
    isReachable(target) ? [] : `the highlight ${target} is neither on the screen nor behind a marked tab`,
  );
  if (!isOpening && figure?.checkVisibility() && !hasOnScreen('.view')) problems.push('no view is on the screen');
  for (const still of displayed(document, '.outcomes .still')) {
    const main = still.getAttribute('main-view');
    // A history's slot also has its verdict.
    const picture = still.shadowRoot?.querySelector(main === 'history' ? '.history-drawing' : `[data-slot="${main}"]`);
    const height = picture?.clientHeight ?? 0;
    if (height < MIN_PICTURE_PX) problems.push(`the ${main} view of a comparison is ${height} px high`);
  }
  if (!isSeen(paragraph)) problems.push('the text is not whole on the screen');
  if (isOpening && !isSeen(document.querySelector('main h1'))) problems.push('the title is not on the screen');
  for (const violation of displayed(document, 'main[data-phase="step"] [aria-current="step"] .violation'))
    if (!isSeen(violation)) problems.push('the violation is not whole on the screen');
  for (const option of displayed(document, '[data-state="predict"] .options button'))
    if (!isSeen(option)) problems.push(`the option "${option.textContent}" is not on the screen`);
  if (!isSeen(document.querySelector('.controls > .next'))) problems.push('the main button is not on the screen');
  return problems;
}
