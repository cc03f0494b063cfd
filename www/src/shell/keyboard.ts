import type { Frame, Selection } from '../analysis/index.js';
import type { Sheet } from '../analysis/sandbox.js';
import type { Command, Commands } from '../store/commands/commands.js';
import type { Tab } from '../store/tabs.js';
import { hasModifier, isComposing } from '../util/key-event.js';
import { shortcutKey } from '../util/shortcut-key.js';

/** The state that determines what a key does. */
export interface KeyContext {
  frame: Frame;
  selection: Selection | null;
  tab: Tab;
  /** The toolbar's open form. The Lab does not show it. */
  sheet: Sheet | null;
  /** The servers picked for one side of a partition; `null` unless the user is picking. */
  picked: ReadonlySet<number> | null;
  /** True if the quorums of the last election and commit are shown. */
  quorums: boolean;
}

/** A key press that the playground may handle. */
export interface Press {
  /** In lower case. */
  key: string;
  isShifted: boolean;
  /** True if Ctrl or ⌘ was held. */
  isCommand: boolean;
  /** The id of the focused server, or 0 if there is none. */
  focused: number;
}

/** Returns `null` if the key belongs to the browser or to the focused control. */
export function readKeyPress(event: KeyboardEvent): Press | null {
  const isCommand = hasModifier(event);
  if (event.defaultPrevented || (isCommand && event.altKey)) return null;
  const target = event.composedPath()[0];
  const key = shortcutKey(event).toLowerCase();
  if (target instanceof HTMLElement && controlUsesKey(target, key)) return null;
  const focused = target instanceof SVGElement ? Number(target.dataset.server ?? 0) : 0;
  return { key, isShifted: event.shiftKey, isCommand, focused };
}

/** Stops a key that the playground or one of its controls has handled from reaching the page, where it might change slides. */
export function stopHandledKey(event: KeyboardEvent): void {
  const target = event.composedPath()[0];
  const key = event.key.toLowerCase();
  const isForPage = key === 'tab' || key === 'escape' || event.ctrlKey || event.metaKey;
  const isForControl =
    isComposing(event) || (!isForPage && target instanceof HTMLElement && controlUsesKey(target, key));
  // Only events from the shadow root have the element as their target. Those from the page's own children pass through.
  if (event.target === event.currentTarget && (event.defaultPrevented || isForControl)) event.stopPropagation();
}

/**
 * The commands for a key press, in order. `null` leaves the key to the browser.
 *
 * An empty list means that the key belongs to the playground, but does nothing at the moment.
 */
export function playbackCommands({ key, isShifted, isCommand }: Press, situation: KeyContext): Command[] | null {
  return isCommand ? null : plainKeyCommands(key, isShifted ? 10 : 1, situation);
}

export function command<K extends keyof Commands>(name: K, detail: Commands[K]): Command {
  return { name, detail } as Command;
}

/** The keys of the transport's buttons. */
function transportCommands(key: string, steps: number): Command[] | null {
  switch (key) {
    case ' ':
    case 'k':
      return [command('togglePlay', undefined)];
    case 'arrowleft':
      return [command('step', -steps)];
    case 'arrowright':
      return [command('step', steps)];
    case 'home':
      return [command('seekStep', 0)];
    case 'end':
      return [command('end', undefined)];
    default:
      return null;
  }
}

function plainKeyCommands(key: string, steps: number, { frame, quorums }: KeyContext): Command[] | null {
  switch (key) {
    case '.':
    case ',':
      return [command('mark', key === '.' ? 1 : -1)];
    case 'q':
      return [command('quorums', !quorums)];
    case '?':
      return [command('help', true)];
    default:
      return /^[1-9]$/.test(key) && Number(key) > frame.header.servers ? [] : transportCommands(key, steps);
  }
}

/** Whether the focused control uses this key itself. */
function controlUsesKey(target: HTMLElement, key: string): boolean {
  const moves = key.startsWith('arrow') || key === 'home' || key === 'end';
  if (target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement || target.isContentEditable)
    return true;
  if (target instanceof HTMLInputElement) {
    if (target.type === 'range') return moves || key.startsWith('page');
    return target.type === 'checkbox' ? key === ' ' : true;
  }
  if (target.closest('button, a, summary')) return key === ' ' || key === 'enter';
  return target.closest('.scroller') !== null && moves;
}
