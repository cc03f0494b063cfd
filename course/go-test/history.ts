// Reduces a trace to each server's last state, and the requests with what became of them.

import type { Line } from './trace.js';

export interface Request extends Line<'send'> {
  deliveredAt?: number;
  reply?: Line<'reply'>;
  /** When the reply reached the sender. */
  returnedAt?: number;
}

export interface Server {
  id: number;
  /** Its last start or crash. */
  since: number;
  isRunning: boolean;
  hasRestarted: boolean;
  term: number;
  role: string;
  commitIndex: number;
  lastIndex: number;
  /** By index. The terms of entries that came in a snapshot are unknown. */
  terms: Map<number, number>;
}

export interface History {
  servers: Server[];
  requests: Request[];
  /** The largest set of running servers that all reach one of them. */
  group: Server[];
  /** Since when no server or link of the group has changed. */
  groupSince: number;
  hasLog: boolean;
  hasRole: boolean;
}

export function historyOf(lines: Line[]): History {
  const byId = new Map<number, Server>();
  const requests = new Map<number, Request>();
  const links = new Map<string, Line<'link'>>();
  for (const line of lines) {
    const server = 'server' in line ? byId.get(line.server ?? -1) : undefined;
    const request = 'id' in line ? requests.get(line.id) : undefined;
    if (line.type === 'start') byId.set(line.server, started(line, !!server));
    if (line.type === 'crash' && server) Object.assign(server, { isRunning: false, since: line.time });
    if (line.type === 'state' && server) update(server, line);
    if (line.type === 'link') links.set(`${line.from} ${line.to}`, line);
    if (line.type === 'send') requests.set(line.id, { ...line });
    if (line.type === 'deliver' && request) request.deliveredAt = line.time;
    if (line.type === 'reply' && request) request.reply = line;
    if (line.type === 'return' && request && line.ok) request.returnedAt = line.time;
  }
  const servers = [...byId.values()].sort((a, b) => a.id - b.id);
  const running = servers.filter(({ isRunning }) => isRunning);
  const link = (from: Server, to: Server) => links.get(`${from.id} ${to.id}`) ?? { up: true, time: 0 };
  const [group = []] = running
    .map((a) => running.filter((b) => link(a, b).up && link(b, a).up))
    .sort((a, b) => b.length - a.length);
  const reading = lines.findLast((line) => line.type === 'reading');
  return {
    servers,
    requests: [...requests.values()],
    group,
    groupSince: Math.max(0, ...group.flatMap((a) => [a.since, ...group.map((b) => link(a, b).time)])),
    hasLog: !!reading?.log,
    hasRole: !!reading?.fields?.role,
  };
}

const started = ({ server, time }: Line<'start'>, hasRestarted: boolean): Server => ({
  id: server,
  since: time,
  isRunning: true,
  hasRestarted,
  term: 0,
  role: 'follower',
  commitIndex: 0,
  lastIndex: 0,
  terms: new Map([[0, 0]]),
});

function update(server: Server, { term, role, commitIndex, snapshotIndex, log }: Line<'state'>): void {
  server.term = term ?? server.term;
  server.role = role ?? server.role;
  server.commitIndex = commitIndex ?? server.commitIndex;
  if (log) {
    const entries = log.entries ?? [];
    for (const [i, entry] of entries.entries()) server.terms.set(log.from + i, entry.term);
    server.lastIndex = log.from + entries.length - 1;
  }
  if (snapshotIndex) {
    server.terms.delete(snapshotIndex);
    server.lastIndex = Math.max(server.lastIndex, snapshotIndex);
  }
}
