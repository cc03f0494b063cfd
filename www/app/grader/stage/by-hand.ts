// The user's own actions in the grader. A run is a function of its trial, so an action is added to the trial, which is then recorded again.

import type { Action, Stage, Trial } from '../../../../course/grader/types.js';
import type { Action as EngineAction, Frame, Selection } from '../../../src/analysis/index.js';
import type { Strings } from '../../../src/i18n/index.js';
import { labelOf } from '../../../src/moves/server-actions.js';
import type { MenuContent, MenuItem } from '../../../src/ui/controls/menu.js';

/** How far a run is recorded beyond the time that is shown. */
export const AHEAD_MS = 3_000;
export const MAX_MS = 60_000;

export const recordedPast = (trial: Trial, timeMs: number): Trial => ({
  ...trial,
  endMs: Math.min(MAX_MS, Math.ceil(timeMs) + AHEAD_MS),
});

/** The trial with `actions` at `atMs`, and without the actions that came later. */
export function withActions(trial: Trial, actions: Action[], atMs: number): Trial {
  const earlier = trial.actions.filter((action) => action.atMs <= atMs);
  return { ...recordedPast(trial, atMs), actions: [...earlier, ...actions.map((action) => ({ ...action, atMs }))] };
}

export function nextWrite({ actions }: Trial, server: number): Action {
  const used = new Set(actions.map((action) => action.type === 'propose' && action.command));
  let number = 1;
  while (used.has(`c${number}`)) number++;
  return { type: 'propose', server, command: `c${number}` };
}

/** What the ring's gestures and keys ask for, if a trial can do it. */
export function fromEngine(action: EngineAction, frame: Frame): Action | null {
  const { type } = action;
  if (type === 'heal') return { type };
  if (type === 'partition') return { type, servers: (action.groups[0] ?? []).map(Number) };
  if (type !== 'crash' && type !== 'restart' && type !== 'timeout') return null;
  const server = Number(action.server);
  // Before stage 3, a server that is down is only paused.
  return type === 'timeout' ? { type, server } : { type: isUp(frame, server) ? 'crash' : 'restart', server };
}

const isUp = (frame: Frame, server: number): boolean => frame.servers[server - 1]?.status === 0;

export interface MenuContext {
  t: Strings;
  frame: Frame;
  trial: Trial;
  act(...actions: Action[]): void;
  why(): void;
}

/** The menu of a server or a link. A message has none. */
export function menuOf(selection: Selection, context: MenuContext): MenuContent | null {
  const { t, frame, trial, act } = context;
  const words = t.cluster.menu;
  const item = (name: string, label: string, actions: Action[], more: Partial<MenuItem> = {}): MenuItem => ({
    name,
    label,
    run: () => act(...actions),
    ...more,
  });
  const heal = item('heal', t.heal, [{ type: 'heal' }], { key: 'H', disabled: !frame.hasBadLink });
  const why: MenuItem = { name: 'why', label: words.why, key: 'Y', run: context.why };
  if (selection.kind === 'message') return null;
  if (selection.kind === 'link') {
    const { a, b } = selection;
    const cut = (from: number, to: number): Action => ({ type: 'cut', from, to });
    const oneWay = (from: number, to: number) =>
      item(`cut ${from} ${to}`, words.cutOneWay(from, to), [cut(from, to)], { disabled: frame.cut(from, to) });
    const both = item('cut', words.cut, [cut(a, b), cut(b, a)], { disabled: frame.cut(a, b) && frame.cut(b, a) });
    return { title: t.linkTitle(a, b), groups: [[both, oneWay(a, b), oneWay(b, a), heal], [why]] };
  }

  const server = selection.id;
  const { role, lastApplied = 0, lastIncludedIndex = 0 } = frame.servers[server - 1] ?? {};
  const isDown = !isUp(frame, server);
  const from = (stage: Stage, ...items: MenuItem[]) => (trial.stage >= stage ? items : []);
  const [stop, start] =
    trial.stage >= 3 ? [labelOf('crash', t), labelOf('restart', t)] : [labelOf('pause', t), labelOf('resume', t)];
  const items = [
    isDown
      ? item('restart', start, [{ type: 'restart', server }], { key: 'C' })
      : item('crash', stop, [{ type: 'crash', server }], { key: 'C' }),
    item('timeout', labelOf('timeout', t), [{ type: 'timeout', server }], { key: 'T', disabled: isDown || role === 3 }),
    item('isolate', labelOf('isolate', t), [{ type: 'partition', servers: [server] }]),
    heal,
    ...from(2, item('write', words.write, [nextWrite(trial, server)], { disabled: isDown })),
    ...from(
      4,
      item('snapshot', labelOf('snapshot', t), [{ type: 'compact', server }], {
        disabled: isDown || lastApplied <= lastIncludedIndex,
      }),
    ),
  ];
  return { title: t.serverName(server), groups: [items, [why]] };
}
