import { nextWrite, type TypedWrite } from '../../../analysis/clients/next-write.js';
import {
  type Action,
  type Frame,
  type FrameServer,
  KIND_NAMES,
  leaderOf,
  type Selection,
} from '../../../analysis/index.js';
import type { DesignLabels } from '../../../analysis/ring-facts.js';
import { MEMBER, ROLE, STATUS } from '../../../engine/frame.js';
import type { Run } from '../../../engine/run.js';
import type { Strings } from '../../../i18n/index.js';
import { stagingLabels } from '../../../i18n/staging.js';
import { idleClient } from '../../../moves/idle-client.js';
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
  // Opening the menu has already selected its subject.
  const inspect = item('inspect', () => dispatch({ name: 'showPanel', detail: 'inspect' }));
  const inPanels = (...items: MenuItem[]) => (context.hasInspector ? [[inspect, ...(hasPanels ? items : [])]] : []);
  const send = (detail: Action) => dispatch({ name: 'act', detail });
  const act = (name: Name, action: Action, more?: Partial<MenuItem>) => item(name, () => send(action), more);
  const why = item('why', () => dispatch({ name: 'why', detail: selection }), { key: 'Y' });
  const more = item('more', context.showMore);

  function serverMenu(state: FrameServer): MenuContent {
    const { id: server, status, role, member, lastIndex, lastApplied, lastIncludedIndex } = state;
    const down = { disabled: status !== STATUS.up };
    const leader = leaderOf(frame);
    const others = frame.servers.map(({ id }) => id).filter((id) => id !== server);
    const groups = findPartitionGroups(frame);
    const isIsolated = groups.length > 1 && groups.some((group) => group.length === 1 && group[0] === server);
    const faults = [
      status === STATUS.crashed
        ? act('restart', { type: 'restart', server }, { key: 'C' })
        : act('crash', { type: 'crash', server }, { key: 'C' }),
      status === STATUS.paused
        ? act('resume', { type: 'resume', server })
        : act('pause', { type: 'pause', server }, down),
      ...(design
        ?.failover(server)
        .map(({ label, action }) => ({ name: action.type, label, run: () => send(action), ...down })) ?? [
        act(
          'timeout',
          { type: 'timeout', server },
          { key: 'T', disabled: status !== STATUS.up || role === ROLE.leader },
        ),
      ]),
      isIsolated
        ? item('reconnect', () => dispatch({ name: 'reconnect', detail: server }))
        : act('isolate', { type: 'partition', groups: [[server], others] }, { disabled: groups.flat().length < 2 }),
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
    const cannotCompact = { disabled: status !== STATUS.up || lastApplied <= lastIncludedIndex };
    const operations = [
      act('snapshot', { type: 'snapshot', server }, cannotCompact),
      act(
        'transfer',
        { type: 'transferLeadership', target: server },
        { disabled: !leader || leader.id === server || !(member & MEMBER.voter) },
      ),
      leader && member === 0
        ? act('addLearner', { type: 'changeMembership', addLearner: server })
        : act('remove', { type: 'changeMembership', remove: server }, { disabled: !leader }),
    ];
    const title = t.serverName(server);
    const all = [faults, requests, operations, ...inPanels(why, more)];
    if (!context.hasStaging) return { title, groups: all };
    const labels = stagingLabels(t);
    const { menu, electHint, replicateHint, wipeHint, forceHint } = labels;
    const stagingItem = (name: keyof typeof menu, kind: 'elect' | 'replicate', hint: string): MenuItem => ({
      name,
      label: menu[name],
      hint,
      run: () => dispatch({ name: 'stagingMove', detail: { kind, server } }),
      disabled: !isOffered(run, { kind, server }),
    });
    const named = (...names: Name[]): MenuItem[] =>
      names.flatMap((name) => all.flat().filter((one) => one.name === name));
    const first = [
      [
        ...named('crash', 'restart', 'resume', 'isolate', 'reconnect'),
        ...(role === ROLE.leader ? [act('heartbeat', { type: 'heartbeat', server }, down)] : named('timeout')),
      ],
      requests,
      // These often do not apply, so they are last.
      [
        ...named('remove', 'addLearner'),
        stagingItem('elect', 'elect', electHint),
        stagingItem(role === ROLE.leader ? 'replicateNowhere' : 'replicate', 'replicate', replicateHint),
      ],
    ]
      .map((group) => group.filter(({ disabled }) => !disabled))
      .filter(({ length }) => length > 0);
    const proposal: Action = { type: 'propose', server, command: t.proposal(lastIndex + 1) };
    const isDiskEmpty = state.term === 0 && lastIndex === 0;
    const diskItem = (action: Extract<Action, { type: 'wipe' | 'force' }>, hint: string): MenuItem => ({
      name: action.type,
      label: menu[action.type],
      hint,
      run: () => send(action),
      disabled: isDiskEmpty,
    });
    const snapshotKeeping: MenuItem = {
      name: 'snapshotKeeping',
      label: labels.snapshotKeeping(KEPT_ENTRIES),
      hint: labels.keepHint,
      run: () => send({ type: 'snapshot', server, keep: KEPT_ENTRIES }),
      ...cannotCompact,
    };
    const setRestoreTime = (ms: number) => () => send({ type: 'setRestoreLatency', server, ms });
    const restore: MenuItem =
      run.inspect(server).restoreLatencyMs > 0
        ? { name: 'instantRestore', label: labels.instantRestore, run: setRestoreTime(0) }
        : {
            name: 'slowRestore',
            label: labels.slowRestore,
            hint: labels.slowRestoreHint(SLOW_RESTORE_MS / 1_000),
            run: setRestoreTime(SLOW_RESTORE_MS),
          };
    const rest = [
      named('pause'),
      [act('propose', proposal, { disabled: down.disabled || role !== ROLE.leader })],
      [...named('snapshot'), snapshotKeeping, restore],
      [diskItem({ type: 'wipe', server }, wipeHint), diskItem({ type: 'force', servers: [server] }, forceHint)],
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
  const server = frame.servers[selection.id - 1];
  return server ? serverMenu(server) : null;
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
