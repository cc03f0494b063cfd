import { COMMAND_EVENT, type Command } from '../../model/commands/commands.js';
import { dispatch } from '../../ui/view.js';

/** So much of a tab's panel counts as in view, in pixels. */
const ENOUGH = 240;

/** Scrolls the Sandbox to each tab that the user opens: in one column, the tabs lie below the logs. The page stays where it is. */
export function revealOpenedTabs(container: HTMLElement): void {
  container.addEventListener(COMMAND_EVENT, (event) => reveal((event as CustomEvent<Command>).detail, container));
}

function reveal({ name }: Command, container: HTMLElement): void {
  const workspace = container.querySelector('.workspace');
  const panels = container.querySelector('.panels');
  if (!workspace || !panels) return;
  const opensTab = name === 'showPanel' || name === 'why' || name === 'explain';
  if (opensTab || name === 'select') panels.scrollTop = 0;
  // A sheet that has taken the place of the tabs gives it back.
  if (opensTab && container.querySelector('.has-sheet') && getComputedStyle(panels).visibility === 'hidden')
    dispatch(container, 'sheet', null);
  if (name !== 'showPanel') return;
  const { top, height } = panels.getBoundingClientRect();
  const shown = workspace.getBoundingClientRect().bottom - top;
  if (shown < ENOUGH) workspace.scrollTop += Math.min(height, workspace.clientHeight * 0.7) - shown;
}
