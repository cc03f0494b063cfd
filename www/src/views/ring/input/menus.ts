import { nextWrite, type TypedWrite } from '../../../analysis/clients/next-write.js';
import { type Action, type Frame, KIND_NAMES, type Selection } from '../../../analysis/index.js';
import type { DesignLabels } from '../../../analysis/ring-facts.js';
import { ROLE, STATUS } from '../../../engine/frame.js';
import type { Run } from '../../../engine/run.js';
import type { Strings } from '../../../i18n/index.js';
import { stagingLabels } from '../../../i18n/staging.js';
import { idleClient } from '../../../moves/idle-client.js';
import {
  labelOf,
  SERVER_ACTIONS,
  type ServerAction,
  type ServerActionName,
  type Subject,
  subjectOf,
} from '../../../moves/server-actions.js';
import { isOffered } from '../../../moves/staging/offer.js';
import type { Command } from '../../../store/commands/commands.js';
import type { MenuContent, MenuItem } from '../../../ui/controls/menu.js';
import { findPartitionGroups } from '../../shared/cluster/facts.js';

const DELAY_MS = 50;
const KEPT_ENTRIES = 2;
const SLOW_RESTORE_MS = 1_000;

type Words = Strings['cluster']['menu'];
type Name = { [K in keyof Words]: Words[K] extends string ? K : never }[keyof Words];

export interface MenuContext {
  run: Run;
  t: Strings;
  dispatch(command: Command): void;
  /** What the user has typed into the toolbar's request form. */
  typedWrite?: TypedWrite;
  /** Opens the inspector's list of other actions. */
  showMore(): void;
  /** True if the application's panels and keyboard shortcuts are available. A lesson has neither. */
  hasPanels: boolean;
  /** True if there is an Inspect tab, which the other designs have too. */
  hasInspector: boolean;
  /** True in the Sandbox, where a server's menu has the staging moves, and two pages. */
  hasStaging?: boolean;
  /** `null` for Raft. */
  design: DesignLabels | null;
}

/**
 * The menu of a server, a message or a link; `null` if that no longer exists. Items that do not apply are disabled.
 * Only the short first page of the Sandbox leaves them out.
 */
export function buildMenu(selection: Selection, context: MenuContext): MenuContent | null {
  const { run, t, dispatch, hasPanels, design } = context;
  const frame = run.frame();
  const words = t.cluster.menu;
  const item = (name: Name, run: () => void, more: Partial<MenuItem> = {}): MenuItem => ({
    name,
    label: words[name],
    run,
    ...more,
    ...(!hasPanels && { key: '' }),
  });
  // Inspect only shows the panel, because opening the menu has already selected its subject.
  const inspect = item('inspect', () => dispatch({ name: 'showPanel', detail: 'inspect' }));
  const inPanels = (...items: MenuItem[]) => (context.hasInspector ? [[inspect, ...(hasPanels ? items : [])]] : []);
  const send = (detail: Action) => dispatch({ name: 'act', detail });
  const act = (name: Name, action: Action, more?: Partial<MenuItem>) => item(name, () => send(action), more);
  const why = item('why', () => dispatch({ name: 'why', detail: selection }), { key: 'Y' });
  const more = item('more', context.showMore);

  function serverMenu(subject: Subject): MenuContent {
    const { id: server, status, role } = subject.server;
    /** The item for a row of the table. `value` is for its parameter. */
    const row = (name: ServerActionName, more: Partial<MenuItem> = {}, value = 0): MenuItem => {
      const { action, applies }: ServerAction = SERVER_ACTIONS[name];
      return {
        name,
        label: labelOf(name, t),
        run: () => send(action(subject, value, t)),
        disabled: !applies(subject),
        ...more,
        ...(!hasPanels && { key: '' }),
      };
    };
    /** Two actions that share a place: the first if it applies, and otherwise the second. */
    const either = (first: MenuItem, second: MenuItem): MenuItem => (first.disabled ? second : first);
    const down = { disabled: status !== STATUS.up };
    const groups = findPartitionGroups(frame);
    const isIsolated = groups.length > 1 && groups.some((group) => group.length === 1 && group[0] === server);
    const crash = either(row('restart', { key: 'C' }), row('crash', { key: 'C' }));
    const timeout = row('timeout', { key: 'T' });
    const isolate = isIsolated
      ? item('reconnect', () => dispatch({ name: 'reconnect', detail: server }))
      : row('isolate');
    const faults = [
      crash,
      either(row('resume'), row('pause')),
      ...(design
        ?.failover(server)
        .map(({ label, action }) => ({ name: action.type, label, run: () => send(action), ...down })) ?? [timeout]),
      isolate,
    ];
    const { key, value } = nextWrite(run, context.typedWrite);
    const requests = [
      item('write', () => send(buildRequest(context, 'clientWrite', server)), {
        ...down,
        hint: t.toolbar.writeHint(key, value),
      }),
      item('read', () => send(buildRequest(context, 'clientRead', server)), down),
      item('readLocal', () => send(buildRequest(context, 'clientRead', server, 'local')), down),
    ];
    if (design) return { title: t.serverName(server), groups: [faults, requests, ...inPanels()] };
    const membership = either(row('addLearner'), row('remove'));
    const operations = [row('snapshot'), row('transfer'), membership];
    const title = t.serverName(server);
    if (!context.hasStaging) return { title, groups: [faults, requests, operations, ...inPanels(why, more)] };
    const labels = stagingLabels(t);
    const { menu, electHint, replicateHint, wipeHint, forceHint } = labels;
    const stagingItem = (name: keyof typeof menu, kind: 'elect' | 'replicate', hint: string): MenuItem => ({
      name,
      label: menu[name],
      hint,
      run: () => dispatch({ name: 'stagingMove', detail: { kind, server } }),
      disabled: !isOffered(run, { kind, server }),
    });
    const first = [
      [crash, row('resume'), isolate, row('heartbeat'), timeout],
      requests,
      // These often do not apply, so they are last.
      [
        membership,
        stagingItem('elect', 'elect', electHint),
        stagingItem(role === ROLE.leader ? 'replicateNowhere' : 'replicate', 'replicate', replicateHint),
      ],
    ]
      .map((group) => group.filter(({ disabled }) => !disabled))
      .filter(({ length }) => length > 0);
    const keeping = { label: labels.snapshotKeeping(KEPT_ENTRIES), hint: labels.keepHint };
    const slowRestore = {
      name: 'slowRestore',
      label: labels.slowRestore,
      hint: labels.slowRestoreHint(SLOW_RESTORE_MS / 1_000),
    };
    const restore =
      run.inspect(server).restoreLatencyMs > 0
        ? row('setRestoreLatency', { name: 'instantRestore', label: labels.instantRestore }, 0)
        : row('setRestoreLatency', slowRestore, SLOW_RESTORE_MS);
    const rest = [
      status === STATUS.paused ? [] : [row('pause')],
      [row('propose')],
      [row('snapshot'), row('snapshotKeeping', keeping, KEPT_ENTRIES), restore],
      [row('wipe', { hint: wipeHint }), row('force', { hint: forceHint })],
      ...inPanels(why, more),
    ].filter(({ length }) => length > 0);
    return { title, groups: first, secondPage: { open: menu.nextPage, back: menu.firstPage, groups: rest } };
  }

  function messageMenu(message: number): MenuContent | null {
    const found = frame.messages.find(({ id }, i) => id === message && i < frame.header.messages);
    if (!found) return null;
    const isHeld = found.arrivesMs < 0;
    const items = [
      ...(['deliver', 'drop', 'duplicate'] as const).map((type) => act(type, { type, message })),
      {
        name: 'delay',
        label: words.delay(DELAY_MS),
        disabled: isHeld,
        run: () => send({ type: 'delay', message, ms: DELAY_MS }),
      },
      isHeld ? act('release', { type: 'release', message }) : act('hold', { type: 'hold', message }),
    ];
    return {
      title: `${design?.message(message) ?? KIND_NAMES[found.kind]} ${t.serverName(found.from)} → ${t.serverName(found.to)}`,
      groups: [items, ...inPanels(why)],
    };
  }

  function linkMenu(a: number, b: number): MenuContent {
    const oneWay = (from: number, to: number): MenuItem => {
      const type = frame.cut(from, to) ? 'mend' : 'cut';
      const label = type === 'mend' ? words.reconnectOneWay(from, to) : words.cutOneWay(from, to);
      return { name: `${type} ${from} ${to}`, label, run: () => send({ type, a: from, b: to, oneWay: true }) };
    };
    const both = isCutBothWays(frame, a, b)
      ? act('reconnect', { type: 'mend', a, b })
      : act('cut', { type: 'cut', a, b });
    const edit = item('edit', () => dispatch({ name: 'editLink', detail: { a, b } }), { key: 'L' });
    return {
      title: t.linkTitle(a, b),
      groups: [[both, oneWay(a, b), oneWay(b, a)], ...inPanels(edit, why, more)],
    };
  }

  if (selection.kind === 'message') return messageMenu(selection.id);
  if (selection.kind === 'link') return linkMenu(selection.a, selection.b);
  const subject = subjectOf(run, selection.id);
  return subject ? serverMenu(subject) : null;
}

const isCutBothWays = (frame: Frame, a: number, b: number): boolean => frame.cut(a, b) && frame.cut(b, a);

/** A client request for the key that the toolbar shows. */
function buildRequest(
  { run, typedWrite }: MenuContext,
  type: 'clientWrite' | 'clientRead',
  server: number,
  mode: 'readIndex' | 'local' = 'readIndex',
): Action {
  const { key, value } = nextWrite(run, typedWrite);
  const client = idleClient(run, type === 'clientWrite' ? 'put' : 'get');
  if (type === 'clientRead') return { type, client, key, server, mode };
  return { type, client, key, server, value };
}
