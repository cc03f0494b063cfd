// The state of a run as a few lines of text, for authors of lessons.

import type { OperationView } from '../../www/src/analysis/index.js';
import type { ContrastCluster } from '../../www/src/engine/contrast.js';
import type { Cluster } from '../../www/src/engine.js';

const SHOWN = 14;

export function raftState(cluster: Cluster): string {
  const { timeMs, servers, messages } = cluster.view();
  const lines = servers.map((server) => {
    const { id, status, role, currentTerm, votedFor, commitIndex, durable, configuration, state } = server;
    const { lastIndex, lastIncludedIndex } = cluster.log(id, 1, 0);
    const first = Math.max(lastIncludedIndex + 1, lastIndex - SHOWN + 1);
    const entries = cluster.log(id, first, SHOWN).entries.map(({ term, text, kind }) => `${term}:${text || kind}`);
    const snapshot = lastIncludedIndex > 0 ? ` snapshot=${lastIncludedIndex}` : '';
    const isFixed = !cluster.experiment.script?.some((line) => line.do?.type === 'changeMembership');
    const details = `${JSON.stringify(state).slice(0, 50)}${isFixed ? '' : ` ${JSON.stringify(configuration)}`}`;
    const indexes = `commit=${commitIndex} durable=${durable.lastIndex}${snapshot}`;
    return `S${id} ${status === 'up' ? role : status} T${currentTerm} vote=${votedFor ?? '-'} ${indexes} log@${first}[${entries.join(' ')}] ${details}`;
  });
  const violated = [...new Set(cluster.violations().map(({ invariant, name }) => `${invariant} ${name}`))];
  return section(`${timeMs} ms, line ${cluster.linesCarriedOut()}`, lines, {
    'in flight': messages.map(({ kind, from, to }) => `${kind} ${from}>${to}`),
    clients: operations(cluster.history()),
    violated,
  });
}

export function baselineState(cluster: ContrastCluster): string {
  const { timeMs, linesCarriedOut, servers, messages, staleReads, conflicts } = cluster.view();
  const lines = servers.map(
    ({ id, status, isPrimary, state }) => `S${id} ${status}${isPrimary ? ' primary' : ''} ${JSON.stringify(state)}`,
  );
  return section(`${timeMs} ms, line ${linesCarriedOut}, ${staleReads} stale reads, ${conflicts} conflicts`, lines, {
    'in flight': messages.map(({ kind, from, to }) => `${kind} ${from}>${to}`),
    clients: operations(cluster.history()),
  });
}

function operations(all: readonly OperationView[]): string[] {
  const counts =
    all.length > SHOWN ? [`${all.filter(({ outcome }) => outcome === 'ok').length} of ${all.length} ok`] : [];
  const latest = all.slice(all.length > SHOWN ? -3 : 0);
  return [
    ...counts,
    ...latest.map((one) => `${one.client} ${one.kind} ${one.key}=${one.value ?? ''} ${one.outcome ?? 'pending'}`),
  ];
}

function section(head: string, servers: string[], lists: Record<string, string[]>): string {
  const rest = Object.entries(lists).flatMap(([name, items]) =>
    items.length > 0 ? [`${name}: ${items.slice(0, SHOWN).join(', ')}${items.length > SHOWN ? ', …' : ''}`] : [],
  );
  return [head, ...servers, ...rest].map((line) => `    ${line}`).join('\n');
}
