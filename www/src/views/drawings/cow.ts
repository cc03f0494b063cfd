// The state that a snapshot in progress holds, beside the live state (§7).

import { html, nothing } from 'lit';
import { can, type Run } from '../../engine/run.js';
import { shownValue } from '../../util/shown-value.js';
import styles from './cow.css?inline';
import type { DrawingKind, Pointer } from './drawing.js';
import { chip, verdict } from './parts.js';

/** `null`: that side does not have the key. */
export interface KeyPair {
  key: string;
  held: string | null;
  live: string | null;
}

export interface CowFacts {
  server: number;
  /** The last entry that each side has applied. */
  heldIndex: number;
  liveIndex: number;
  changed: KeyPair[];
  shared: KeyPair[];
  /** Copy-on-write is off, so the server does nothing else. */
  isBlocking: boolean;
}

/** The engine lists at most this many keys of a state. */
const MAX_KEYS = 100;
const MAX_ROWS = 3;

/** Without a server, it is the first one that is writing a snapshot. */
export function cowFacts(run: Run, at: Pick<Pointer, 'server'>): CowFacts | null {
  if (!can(run, 'raft')) return null;
  const ids = run.frame().servers.map(({ id }) => id);
  const server = ids.find((id) => id === (at.server ?? id) && run.details(id).snapshotState);
  if (!server) return null;
  const { state, stateTruncated, snapshotBegun, lastApplied } = run.inspect(server);
  if (snapshotBegun === null) return null;
  const held = new Map(run.details(server).snapshotState);
  const live = new Map(Object.entries(state));
  const pairs = [...new Set([...held.keys(), ...live.keys()])]
    // A key that is missing from a truncated list may still be there.
    .filter((key) => (held.has(key) || held.size < MAX_KEYS) && (live.has(key) || !stateTruncated))
    .map((key) => ({ key, held: held.get(key) ?? null, live: live.get(key) ?? null }));
  return {
    server,
    heldIndex: snapshotBegun,
    liveIndex: lastApplied,
    changed: pairs.filter((pair) => pair.held !== pair.live),
    shared: pairs.filter((pair) => pair.held === pair.live),
    isBlocking: run.rules().some(({ name, on }) => name === 'copyOnWrite' && !on),
  };
}

const en = {
  title: (server: string) => `${server} writes a snapshot`,
  held: 'snapshot',
  live: 'live state',
  shared: 'shared',
  locked: 'locked',
  copy: 'copy',
  unset: (key: string) => `no ${key}`,
  more: (count: number) => `and ${count} more`,
  changed: (count: number) =>
    count === 0 ? 'Nothing has been copied' : `${count} changed ${count === 1 ? 'key' : 'keys'} copied`,
  blocked: 'Blocked until it is done',
  isBlocked: (server: string) => `${server} is blocked until it has written its snapshot`,
  holds: (server: string, held: string[], live: string[]) =>
    `${server} writes a snapshot${held.length > 0 ? ` with ${held.join(', ')}, while its live state has ${live.join(', ')}` : ', and no key has changed since it began'}`,
};

const zh: typeof en = {
  title: (server) => `${server} 正在写快照`,
  held: '快照',
  live: '当前状态',
  shared: '共享',
  locked: '锁定',
  copy: '副本',
  unset: (key) => `没有 ${key}`,
  more: (count) => `另有 ${count} 个键`,
  changed: (count) => (count === 0 ? '尚未复制任何数据' : `只复制了被修改的 ${count} 个键`),
  blocked: '写完之前一直阻塞',
  isBlocked: (server) => `${server} 在写完快照之前一直阻塞`,
  holds: (server, held, live) =>
    `${server} 正在写快照，${held.length > 0 ? `快照中 ${held.join('、')}，当前状态中 ${live.join('、')}` : '期间还没有键被修改'}`,
};

export const drawing: DrawingKind<CowFacts> = {
  facts: cowFacts,
  styles,
  pointer(_, focus) {
    if (focus.kind === 'event') return focus.event.kind === 'snapshotBegun' ? { server: focus.event.server } : null;
    return focus.kind === 'server' ? { server: focus.id } : null;
  },

  view({ server, heldIndex, liveIndex, changed, shared, isBlocking }, { t, language }) {
    const w = { en, zh }[language];
    // One shared key stays in view, however many have changed.
    const copies = changed.slice(0, MAX_ROWS - Math.min(1, shared.length));
    const rows = [...copies, ...shared.slice(0, MAX_ROWS - copies.length)];
    const hidden = changed.length + shared.length - rows.length;
    const text = (key: string, value: string | null) =>
      value === null ? w.unset(key) : `${key} = ${shownValue(value)}`;
    // Without copy-on-write nothing is shared: the server writes its one state, and keeps it from changing.
    const unchanged = isBlocking ? w.locked : w.shared;
    const row = ({ key, held, live }: KeyPair) =>
      held === live
        ? html`<div class="both">${chip(`${text(key, held)} · ${unchanged}`)}</div>`
        : html`<div>${chip(text(key, held))}</div><div>${chip(`${text(key, live)} · ${w.copy}`, 'warn')}</div>`;
    const sentence = ({ key, held, live }: KeyPair) =>
      held === live
        ? `${unchanged}: ${text(key, held)}`
        : `${w.held}: ${text(key, held)}, ${w.live}: ${text(key, live)}`;
    const outcome = isBlocking ? w.blocked : w.changed(changed.length);
    const name = t.serverName(server);
    const valuesIn = (side: 'held' | 'live') => copies.map((pair) => text(pair.key, pair[side]));
    return {
      title: w.title(name),
      text: [...rows.map(sentence), outcome].join('; '),
      remark: isBlocking ? w.isBlocked(name) : w.holds(name, valuesIn('held'), valuesIn('live')),
      body: html`
        <div class="sides">
          <span><b>${w.held}</b> #${heldIndex}</span><span><b>${w.live}</b> #${liveIndex}</span>
          ${rows.map(row)}
        </div>
        ${hidden > 0 ? html`<span class="note">${w.more(hidden)}</span>` : nothing}
        ${verdict(outcome, isBlocking ? 'bad' : 'plain')}`,
    };
  },
};
