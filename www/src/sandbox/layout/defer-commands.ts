import type { Shell } from '../../shell/shell.js';
import { COMMAND_EVENT, type Command } from '../../store/commands/commands.js';
import type { Store } from '../../store/store.js';

const STEPPING: readonly Command['name'][] = [
  'act',
  'reconnect',
  'stagingMove',
  'stepOnce',
  'stepToChange',
  'addServer',
  'membership',
  'preset',
];

/**
 * If a step may pause the debugger, a control's command that executes steps gets a task of its own. Chromium may handle a click
 * inside an animation frame, and does not paint a page that is paused there.
 */
export function deferDebuggedCommands(store: Store, shell: Shell, container: HTMLElement): void {
  const defer = (event: Event): void => {
    const command = (event as CustomEvent<Command>).detail;
    if (!store.liveStore.breakpoints.pausesDebugger || !STEPPING.includes(command.name)) return;
    event.stopImmediatePropagation();
    const { run } = store;
    setTimeout(() => store.run === run && shell.dispatch(command));
  };
  container.addEventListener(COMMAND_EVENT, defer, { capture: true });
}
