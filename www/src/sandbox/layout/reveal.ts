import { COMMAND_EVENT, type Command } from '../../store/commands/commands.js';
import { dispatch } from '../../ui/view.js';

/** So much of a tab's panel counts as in view, in pixels. */
const ENOUGH = 240;
/** A margin that leaves out what lies behind the tabs while they stick to the lower edge. */
const ABOVE_TABS = '0px 0px -40px';
/** The logs are measured again whenever a further 2% of them is hidden or shown, which is less than a row. */
const LOGS_THRESHOLDS = Array.from({ length: 51 }, (_, i) => i / 50);

/**
 * In one column, the tabs lie below the logs. This scrolls the Sandbox to each tab that the user opens, and back to the
 * cluster for an action from the toolbar or a button with `data-shows-cluster`. The page stays where it is.
 */
export function revealOpenedTabs(container: HTMLElement): void {
  const [workspace, ring, strip, panels] = ['.workspace', '.ring-slot', '.tab-strip', '.panels'].map((selector) =>
    container.querySelector(selector),
  );
  if (!workspace || !ring || !strip || !panels) return;
  let isTabInView = true;
  const onChange = (entries: IntersectionObserverEntry[]): void => {
    isTabInView = entries.at(-1)?.isIntersecting ?? true;
    strip.classList.toggle('is-closed', !isTabInView);
  };
  new IntersectionObserver(onChange, { root: workspace, rootMargin: ABOVE_TABS }).observe(panels);
  // Inside another page, the user can scroll the column only after something in it was revealed, and until it is back at the top.
  workspace.addEventListener('scroll', () => workspace.classList.toggle('is-scrolled', workspace.scrollTop > 0));
  // It can also be scrolled while a server's log is behind the tabs. The lines below the logs do not count.
  const logs = container.querySelector('.logs');
  const onLogs = (): void => {
    const bottom = logs?.querySelector('table')?.getBoundingClientRect().bottom ?? -Infinity;
    workspace.classList.toggle('cuts-logs', bottom > strip.getBoundingClientRect().top + 1);
  };
  if (logs)
    new IntersectionObserver(onLogs, { root: workspace, rootMargin: ABOVE_TABS, threshold: LOGS_THRESHOLDS }).observe(
      logs,
    );
  container.addEventListener(COMMAND_EVENT, (event) => {
    const isAction = (event.target as Element).closest('.tools, [data-shows-cluster]') !== null;
    if (isAction && isTabInView && workspace.scrollTop > ring.clientHeight / 2) workspace.scrollTop = 0;
    reveal((event as CustomEvent<Command>).detail, container, panels);
  });
}

function reveal({ name }: Command, container: HTMLElement, panels: Element): void {
  const opensTab = name === 'showPanel' || name === 'why' || name === 'explain';
  if (opensTab || name === 'select') panels.scrollTop = 0;
  // A sheet that has taken the place of the tabs gives it back.
  if (opensTab && container.querySelector('.has-sheet') && getComputedStyle(panels).visibility === 'hidden')
    dispatch(container, 'sheet', null);
  if (name === 'showPanel') revealPanels(container);
}

/** Scrolls the column until enough of the open tab's panel is in view. */
export function revealPanels(container: HTMLElement): void {
  const [workspace, panels] = ['.workspace', '.panels'].map((selector) => container.querySelector(selector));
  if (!workspace || !panels) return;
  const { top, height } = panels.getBoundingClientRect();
  const shown = workspace.getBoundingClientRect().bottom - top;
  if (shown < ENOUGH) workspace.scrollTop += Math.min(height, workspace.clientHeight * 0.7) - shown;
}
