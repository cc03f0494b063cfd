import { html, nothing } from 'lit';
import { type Appearance, appearance, type OperationView } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import type { Pointer } from '../../scenario/presentation/highlight.js';
import type { DrawingKind } from './drawing.js';
import { chip, serverDot, verdict } from './parts.js';
import styles from './zxid.css?inline';

/** `unchecked`: the server answered although it is behind the client. */
type Read = 'waits' | 'answered' | 'unchecked';

export interface ZxidFacts {
  server: number;
  look: Appearance;
  applied: number;
  /** `read` is `null` unless the client's latest operation is a session read that this server holds or has answered. */
  clients: { client: string; seen: number; read: Read | null }[];
}

const MAX_CLIENTS = 3;
const RECENT_OPERATIONS = 100;

/** The session reads that are their client's latest operation, oldest first. */
function sessionReads(run: Run): OperationView[] {
  const recent = run.history({ since: Math.max(0, run.frame().header.clients - RECENT_OPERATIONS) });
  const latest = new Map(recent.map((operation) => [operation.client, operation]));
  return recent.filter((operation) => operation.mode === 'session' && latest.get(operation.client) === operation);
}

/** What the clients have seen against what a server has applied. Without a server, it is that of the latest session read. */
export function zxidFacts(run: Run, at: Partial<Pointer>): ZxidFacts | null {
  if (!can(run, 'raft')) return null;
  const isMeant = ({ client }: { client: string }) => client === (at.word ?? client);
  const reads = sessionReads(run).filter(isMeant);
  const server = run.frame().servers[(at.server ?? reads.at(-1)?.server ?? 0) - 1];
  if (!server) return null;
  const { id, lastApplied: applied } = server;
  const isChecked = !run.rules().some(({ name, on }) => name === 'sessionGuarantee' && !on);
  const readOf = (client: string, seen: number): Read | null => {
    if (!reads.some((read) => read.client === client && read.server === id && read.outcome === 'ok')) return null;
    if (seen <= applied) return 'answered';
    // With the check, the server was far enough when it answered, and has restarted since.
    return isChecked ? null : 'unchecked';
  };
  const clients = run
    .clients()
    .filter(isMeant)
    .map(({ client, seen, waitsAt }) => ({ client, seen, read: waitsAt === id ? 'waits' : readOf(client, seen) }));
  if (clients.length === 0) return null;
  const kept = clients.toSorted((a, b) => Number(!a.read) - Number(!b.read)).slice(0, MAX_CLIENTS);
  return { server: id, look: appearance(server), applied, clients: clients.filter((one) => kept.includes(one)) };
}

const en = {
  title: 'zxid: session and server',
  seen: (client: string, zxid: number) => `${client}: seen ${zxid}`,
  applied: (zxid: number) => `applied ${zxid}`,
  read: { waits: 'read waits', answered: 'answered', unchecked: 'not checked' },
  remark: (server: string, zxid: number, clients: string[]) =>
    [`${server} has applied zxid ${zxid}`, ...clients].join('. '),
  hasSeen: (client: string, zxid: number, read: string) =>
    `Client ${client} has seen zxid ${zxid}${read && `, and ${read}`}`,
  itsRead: {
    waits: 'its read waits',
    answered: 'its read was answered',
    unchecked: 'its read was answered without that check',
  },
};

const zh: typeof en = {
  title: '会话的 zxid 与节点的 zxid',
  seen: (client, zxid) => `${client}：见过 ${zxid}`,
  applied: (zxid) => `已应用 ${zxid}`,
  read: { waits: '读请求等待', answered: '已响应', unchecked: '未检查' },
  remark: (server, zxid, clients) => [`${server} 已应用到 zxid ${zxid}`, ...clients].join('。'),
  hasSeen: (client, zxid, read) => `客户端 ${client} 见过 zxid ${zxid}${read && `，${read}`}`,
  itsRead: { waits: '其读请求正在等待', answered: '其读请求已响应', unchecked: '其读请求未经检查就已响应' },
};

const TONES = { waits: 'warn', answered: 'ok', unchecked: 'bad' } as const;

export const drawing: DrawingKind<ZxidFacts> = {
  facts: zxidFacts,
  styles,

  pointer(run, focus) {
    if (focus.kind !== 'server') return null;
    return sessionReads(run).some(({ server }) => server === focus.id) ? { server: focus.id } : null;
  },

  view({ server, look, applied, clients }, { t, language }) {
    const w = { en, zh }[language];
    const compared = (seen: number, read: Read) => `${applied} ${applied < seen ? '<' : '≥'} ${seen}: ${w.read[read]}`;
    const told = clients.map(({ client, seen, read }) => w.seen(client, seen) + (read ? `, ${w.read[read]}` : ''));
    const sessions = clients.map(({ client, seen, read }) => w.hasSeen(client, seen, read ? w.itsRead[read] : ''));
    return {
      title: w.title,
      remark: w.remark(t.serverName(server), applied, sessions),
      text: `${t.serverName(server)}: ${[w.applied(applied), ...told].join('; ')}`,
      body: html`<div class="line">
        <div class="clients">
          ${clients.map(
            ({ client, seen, read }) => html`<div class="session ${read ? 'reads' : ''}">
              <div>${chip(w.seen(client, seen))}</div>
              ${read ? verdict(compared(seen, read), TONES[read]) : nothing}
            </div>`,
          )}
        </div>
        <div class="stack">${serverDot(t, server, look)}<b>${w.applied(applied)}</b></div>
      </div>`,
    };
  },
};
