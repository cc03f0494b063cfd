// A server's disk against its memory, and what a crash has cost it (Figure 2).

import { html, nothing } from 'lit';
import { type Intervention, lastReset } from '../../analysis/cluster/disks.js';
import { latestEvents } from '../../analysis/events/latest-events.js';
import { can, type Run, type RunState } from '../../engine/run.js';
import { shownValue } from '../../util/shown-value.js';
import styles from './disk.css?inline';
import { type DrawingKind, isRecent, type Pointer } from './drawing.js';
import { type Tone, verdict } from './parts.js';

export interface Persistent {
  currentTerm: number;
  votedFor: number | null;
  lastIncludedIndex: number;
  lastIndex: number;
}

export interface Memory extends Persistent {
  commitIndex: number;
  state: [key: string, value: string][];
}

type Field = 'currentTerm' | 'votedFor' | 'snapshot' | 'log';

export interface DiskFacts {
  server: number;
  disk: Persistent;
  /** `null` while it is crashed. */
  memory: Memory | null;
  /** The persistent state that is only in memory. */
  unsaved: Field[];
  /** Its memory just before a recent crash, and the persistent state that did not survive. */
  crash: { memory: Memory; lost: Field[] } | null;
  /** What an operator has done to the disk since the server stopped. */
  reset?: Intervention;
}

const MAX_KEYS = 2;

function memoryOf(state: RunState, server: number): Memory {
  const { currentTerm, votedFor, commitIndex, snapshot, state: values } = state.inspect(server);
  const lastIndex = state.frame().servers[server - 1]?.lastIndex ?? 0;
  const lastIncludedIndex = snapshot?.lastIncludedIndex ?? 0;
  return { currentTerm, votedFor, lastIncludedIndex, lastIndex, commitIndex, state: Object.entries(values) };
}

function missingFrom(disk: Persistent, memory: Persistent): Field[] {
  const differs = {
    currentTerm: memory.currentTerm !== disk.currentTerm,
    votedFor: memory.votedFor !== null && memory.votedFor !== disk.votedFor,
    snapshot: memory.lastIncludedIndex > disk.lastIncludedIndex,
    log: memory.lastIndex > Math.max(disk.lastIndex, memory.lastIncludedIndex),
  };
  return (Object.keys(differs) as Field[]).filter((field) => differs[field]);
}

/** The step of the server's last crash, if it is still down or has just restarted. */
function recentCrash(run: Run, server: number): number | undefined {
  const [last, previous] = latestEvents(run, { server, kinds: ['crashed', 'restarted'], limit: 2 });
  if (last?.kind !== 'restarted') return last?.step;
  return isRecent(run, last) ? previous?.step : undefined;
}

/** Without a server, it is the one that last crashed or restarted. */
export function diskFacts(run: Run, at: Pick<Pointer, 'server'>): DiskFacts | null {
  if (!can(run, 'raft')) return null;
  const server = at.server ?? latestEvents(run, { kinds: ['crashed', 'restarted'] })[0]?.server;
  if (!server || server > run.frame().servers.length) return null;
  const disk = { ...run.details(server).onDisk };
  const memory = run.inspect(server).status === 'crashed' ? null : memoryOf(run, server);
  const facts = { server, disk, memory, unsaved: memory ? missingFrom(disk, memory) : [] };
  const step = recentCrash(run, server);
  if (!step) return { ...facts, crash: null };
  const before = memoryOf(run.at(step - 1), server);
  const reset = lastReset(run, { server });
  if (reset && reset.step >= step) return { ...facts, crash: { memory: before, lost: [] }, reset: reset.kind };
  return { ...facts, crash: { memory: before, lost: missingFrom(run.at(step).details(server).onDisk, before) } };
}

const en = {
  title: (server: string) => `${server}: disk and memory`,
  before: 'before crash',
  beforeStop: 'before stop',
  reset: { wiped: 'A wipe erased term, vote and log', forced: 'A forced recovery rewrote the disk' },
  disk: 'disk',
  memory: 'memory',
  labels: { currentTerm: 'currentTerm', votedFor: 'votedFor', log: 'log', commitIndex: 'commitIndex', state: 'state' },
  fields: { currentTerm: 'term', votedFor: 'vote', snapshot: 'snapshot', log: 'entries' },
  none: 'none',
  empty: 'empty',
  wiped: 'wiped',
  snapshot: (index: number) => `snapshot #${index}`,
  lost: (fields: string[]) => `Lost in the crash: ${fields.join(', ')}`,
  unsaved: (fields: string[]) => `Not on disk: ${fields.join(', ')}`,
  survived: 'Term, vote and log survived',
  voteCleared: (term: number) => `Survived; term ${term} then cleared the vote`,
  votedAgain: (term: number) => `Survived; it then voted in term ${term}`,
  saved: 'Term, vote and log are on disk',
  remark: (server: string, values: string[], outcome: string) =>
    `On the disk of ${server}: ${values.join(', ')}. ${outcome}`,
};

const zh: typeof en = {
  title: (server) => `${server} 的磁盘与内存`,
  before: '宕机前',
  beforeStop: '停止前',
  reset: { wiped: '任期、投票和日志已被清空', forced: '强制恢复改写了磁盘' },
  disk: '磁盘',
  memory: '内存',
  labels: { ...en.labels, log: '日志', state: '状态' },
  fields: { currentTerm: '任期', votedFor: '投票', snapshot: '快照', log: '条目' },
  none: '无',
  empty: '空',
  wiped: '已清空',
  snapshot: (index) => `快照 #${index}`,
  lost: (fields) => `宕机时丢失：${fields.join('、')}`,
  unsaved: (fields) => `未持久化：${fields.join('、')}`,
  survived: '任期、投票和日志都还在',
  voteCleared: (term) => `都没有丢失；进入任期 ${term} 后投票才清空`,
  votedAgain: (term) => `都没有丢失；之后在任期 ${term} 重新投票`,
  saved: '任期、投票和日志都已持久化',
  remark: (server, values, outcome) => `${server} 的磁盘上：${values.join('，')}。${outcome}`,
};

type Row = keyof typeof en.labels;
const ROWS = Object.keys(en.labels) as Row[];

function cellsOf(of: Persistent | Memory, w: typeof en, name: (id: number) => string): Record<Row, string> {
  const { currentTerm, votedFor, lastIncludedIndex, lastIndex } = of;
  const first = lastIncludedIndex + 1;
  const persistent = {
    currentTerm: String(currentTerm),
    votedFor: votedFor === null ? w.none : name(votedFor),
    log: lastIndex < first ? w.empty : lastIndex === first ? `#${first}` : `#${first}–${lastIndex}`,
  };
  if (!('state' in of))
    return { ...persistent, commitIndex: '–', state: lastIncludedIndex > 0 ? w.snapshot(lastIncludedIndex) : '–' };
  const keys = of.state.slice(0, MAX_KEYS).map(([key, value]) => `${key}=${shownValue(value)}`);
  const state = keys.join(' ') + (of.state.length > MAX_KEYS ? ' …' : '');
  return { ...persistent, commitIndex: String(of.commitIndex), state: state || w.empty };
}

function outcomeOf({ crash, disk, unsaved, reset }: DiskFacts, w: typeof en): [string, Tone] {
  const named = (fields: Field[]) => fields.map((field) => w.fields[field]);
  if (reset) return [w.reset[reset], 'warn'];
  if (crash?.lost.length) return [w.lost(named(crash.lost)), 'warn'];
  if (unsaved.length > 0) return [w.unsaved(named(unsaved)), 'warn'];
  if (crash?.memory.votedFor && crash.memory.votedFor !== disk.votedFor && disk.currentTerm > crash.memory.currentTerm)
    return [(disk.votedFor === null ? w.voteCleared : w.votedAgain)(disk.currentTerm), 'ok'];
  return [crash ? w.survived : w.saved, 'ok'];
}

export const drawing: DrawingKind<DiskFacts> = {
  facts: diskFacts,
  styles,
  pointer(run, focus) {
    if (!can(run, 'raft')) return null;
    if (focus.kind === 'event') {
      const { kind, server } = focus.event;
      return ['crashed', 'restarted', 'writeStarted', 'writeDurable'].includes(kind) ? { server } : null;
    }
    if (focus.kind !== 'server' || focus.id > run.frame().servers.length) return null;
    return recentCrash(run, focus.id) || run.inspect(focus.id).disk.lies ? { server: focus.id } : null;
  },

  view(facts, { t, language }) {
    const w = { en, zh }[language];
    const { server, crash, unsaved } = facts;
    const cells = (of: Persistent) => cellsOf(of, w, t.serverName);
    const before = crash && cells(crash.memory);
    const heading = facts.reset ? w.beforeStop : w.before;
    const disk = cells(facts.disk);
    const memory = facts.memory && cells(facts.memory);
    const [outcome, tone] = outcomeOf(facts, w);
    const mark = (fields: readonly string[] | undefined, row: Row) => (fields?.includes(row) ? 'unsaved' : '');
    const wiped = html`<td class="wiped" rowspan=${ROWS.length}>${w.wiped}</td>`;
    const line = (row: Row, i: number) => html`<tr>
      <th>${w.labels[row]}</th>
      ${before ? html`<td class="before ${mark(crash?.lost, row)}">${before[row]}</td>` : nothing}
      <td class="on-disk">${disk[row]}</td>
      ${memory ? html`<td class=${mark(unsaved, row)}>${memory[row]}</td>` : i === 0 ? wiped : nothing}
    </tr>`;
    const list = (values: Record<Row, string>) => ROWS.map((row) => `${w.labels[row]} ${values[row]}`).join(', ');
    const sides = [
      ...(before ? [`${heading}: ${list(before)}`] : []),
      `${w.disk}: ${list(disk)}`,
      `${w.memory}: ${memory ? list(memory) : w.wiped}`,
    ];
    const stored = (['currentTerm', 'votedFor', 'log'] as const).map((row) => `${w.labels[row]} ${disk[row]}`);
    if (facts.disk.lastIncludedIndex > 0) stored.push(disk.state);
    return {
      title: w.title(t.serverName(server)),
      text: [...sides, outcome].join('; '),
      remark: w.remark(t.serverName(server), stored, outcome),
      body: html`
        <table>
          <tr><td></td>${before ? html`<th>${heading}</th>` : nothing}<th class="on-disk">${w.disk}</th><th>${w.memory}</th></tr>
          ${ROWS.map(line)}
        </table>
        ${verdict(outcome, tone)}`,
    };
  },
};
