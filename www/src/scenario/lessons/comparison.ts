// The line of facts under each side of a lesson's comparison. A lesson names what to measure, and the run supplies the values.

import { findingOf, isStale } from '../../analysis/clients/history-check.js';
import type { LogEntryView, OperationView } from '../../analysis/index.js';
import { logHas } from '../../analysis/logs/log-has.js';
import { BaselineRun } from '../../engine/baseline-run.js';
import type { ContrastCluster } from '../../engine/contrast.js';
import type { Cluster } from '../../engine.js';
import { type ComparisonWords, WORDS } from './comparison-strings.js';
import type { Bilingual, Fact } from './lesson.js';

type Measure = (run: Cluster, fact: Fact, t: ComparisonWords) => string;

const MEASURES: Record<Fact['of'], Measure> = {
  operation(run, fact, t) {
    const operation = operationOf(run, fact);
    return operation.kind === 'get' ? t.read(operation, isStaleRead(operation, run)) : t.write(operation);
  },
  ownWrite(run, fact, t) {
    const read = operationOf(run, fact);
    const operations = operationsOf(run);
    const write = operations.findLast(
      ({ id, client, kind, key, outcome }) =>
        id < read.id && client === read.client && kind === 'put' && key === read.key && outcome === 'ok',
    );
    if (read.kind !== 'get' || !write) throw new Error(`the operation is no read after a write of ${read.client}`);
    const hasSeenWrite = operations.some(
      ({ id, kind, key, value }) => id >= write.id && kind === 'put' && key === read.key && value === read.value,
    );
    return t.ownWrite(write, read, isStaleRead(read, run) && !hasSeenWrite);
  },
  completed: (run, _, t) => t.completed(operationsOf(run).filter(({ outcome }) => outcome === 'ok').length),
  leaders(run, _, t) {
    const terms = grouped(
      running(run).flatMap(({ id, role, currentTerm }) => (role === 'leader' ? [[currentTerm, id]] : [])),
    );
    if (terms.length === 0) return t.noLeader(Math.max(...running(run).map(({ currentTerm }) => currentTerm)));
    return t.list(terms.map(([term, ids]) => t.leaders(ids, term)));
  },
  running: (run, _, t) => t.running(running(run).length, run.view().servers.length),
  state(run, { key = '' }, t) {
    const values = grouped(running(run).map(({ id, state }) => [state[key] ?? null, id]));
    return t.list(values.map(([value, ids]) => t.state(key, value, values.length > 1 ? ids : null)));
  },
  copies(run, { command = '' }, t) {
    const { servers } = run.view();
    return t.copies(
      command,
      servers.filter(({ id }) => indexOf(run, id, command) !== undefined).length,
      servers.length,
    );
  },
  overwritten(run, { server = 1 }, t) {
    const [event] = run.lastEvents({ server, kinds: ['entriesTruncated'] });
    if (event?.kind !== 'entriesTruncated') throw new Error(`S${server} has overwritten no entry`);
    const { first, last } = event.data;
    const { entries } = run.at(event.step - 1).log(server, first, last - first + 1);
    const committed = entries.filter((entry) => wasCommitted(run, entry));
    return t.overwritten(server, committed.length > 0 ? committed : entries, committed.length > 0);
  },
  entries(run, { server = 1 }, t) {
    const { lastIndex, lastIncludedIndex } = run.log(server, 1, 0);
    return t.entries(server, lastIndex - lastIncludedIndex);
  },
  unsynced: (run, { server = 1 }, t) =>
    t.unsynced(server, run.log(server, 1, 0).lastIndex - run.inspect(server).durable.lastIndex),
  uncommitted: (run, { server = 1 }, t) =>
    t.uncommitted(server, run.log(server, 1, 0).lastIndex - run.inspect(server).commitIndex),
  voters: (run, { server = 1 }, t) => t.voters(server, run.inspect(server).configuration.voters.length),
  latency(run, _, t) {
    const latest = operationsOf(run).findLast(({ outcome }) => outcome === 'ok');
    if (!latest?.returnedMs) throw new Error('no request has completed');
    return t.latency(Math.round(latest.returnedMs - latest.calledMs));
  },
  roundTrips(run, { server = 1 }, t) {
    const rejections = run
      .events()
      .filter(({ kind, data }) => kind === 'nextIndexMovedBack' && data.follower === server);
    const [truncation] = run.lastEvents({ server, kinds: ['entriesTruncated'] });
    const isRepaired = truncation !== undefined && rejections.every(({ id }) => id < truncation.id);
    // The last request of a repair is accepted.
    return t.roundTrips(server, rejections.length + Number(isRepaired), isRepaired);
  },
};

/** One fact about the step at which the run is. A design other than Raft has only the facts about operations. */
export const factOf = (run: Cluster | ContrastCluster, fact: Fact, language: keyof Bilingual): string =>
  MEASURES[fact.of](run as Cluster, fact, WORDS[language]);

export const factLine = (facts: readonly string[]): string => facts.join(' · ');

/** The operation that a fact is about. */
export function operationOf(run: Cluster | ContrastCluster, { client, number }: Fact): OperationView {
  const own = operationsOf(run).filter((one) => one.client === (client ?? one.client));
  const operation = own.at(number ? number - 1 : -1);
  if (!operation) throw new Error(`there is no such operation of ${client ?? 'any client'}`);
  return operation;
}

/** Whether any server has committed an entry. Its `commitIndex` does not tell, because a restart resets that. */
const wasCommitted = (run: Cluster, entry: LogEntryView): boolean =>
  run.events().some(({ kind, data, step, server }) => {
    if (kind !== 'commitAdvanced' || !server || entry.index <= data.from || data.to < entry.index) return false;
    return logHas(run.at(step), server, entry) === true;
  });

const running = (run: Cluster) => run.view().servers.filter(({ status }) => status !== 'crashed');

const isStaleRead = (read: OperationView, run: Cluster | ContrastCluster): boolean =>
  isStale(findingOf(read, operationsOf(run), 'frame' in run ? run : new BaselineRun(run)));

const operationsOf = (run: Cluster | ContrastCluster): OperationView[] => run.history();

/** Where a server's log has a command. */
const indexOf = (run: Cluster, server: number, command: string): number | undefined =>
  run.log(server).entries.find(({ text }) => text === command)?.index;

/** The servers that have each value. */
function grouped<T>(values: [T, number][]): [T, number[]][] {
  const distinct = [...new Set(values.map(([value]) => value))];
  return distinct.map((value) => [value, values.filter(([own]) => own === value).map(([, id]) => id)]);
}
