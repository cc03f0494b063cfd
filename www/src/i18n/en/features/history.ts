import type { HistoryReport, Level, OperationView } from '../../../analysis/index.js';
import { serverList } from '../../../engine/wording/notation.js';
import type { OperationLocation } from '../../../workshop.js';
import { decimal, tenths } from '../../numbers.js';

const ms = (timeMs: number): string => `${tenths(timeMs)} ms`;
const count = (n: number, noun: string): string => `${decimal(n)} ${noun}${n === 1 ? '' : 's'}`;

/** The strings of the client history panel. */
export const history = {
  chartLabel:
    'Client operations over time. The arrow keys move between them, Enter jumps to the invocation, and plus and minus zoom.',
  none: 'There are no client operations yet. Send a write or a read in the Sandbox.',
  outcome: { ok: 'ok', fail: 'failed', unknown: 'outcome unknown', pending: 'pending' } as Record<
    NonNullable<OperationView['outcome']> | 'pending',
    string
  >,
  kind: { get: 'get', put: 'put', append: 'append', cas: 'compare-and-set', delete: 'delete', sync: 'sync' } as Record<
    OperationView['kind'],
    string
  >,
  mode: { readIndex: 'linearizable', lease: 'lease', local: 'local', session: 'session' } as Record<
    NonNullable<OperationView['mode']>,
    string
  >,
  operationLabel: (client: string, text: string, outcome: string, when: string): string =>
    `Client ${client}: ${text}, ${outcome}, ${when}`,
  clump: (operations: number, unsuccessful: number): string =>
    `${operations} operations${unsuccessful > 0 ? `, ${unsuccessful} failed or unknown` : ''}. Click to zoom in.`,
  called: (timeMs: number): string => `invoked at ${ms(timeMs)}`,
  returned: (timeMs: number): string => `returned at ${ms(timeMs)}`,
  gaveUp: (timeMs: number): string => `gave up at ${ms(timeMs)}`,
  took: (durationMs: number): string => `took ${ms(durationMs)}`,
  server: (id: number): string => `handled by S${id}`,
  point: (number: number, key: string | null): string =>
    `number ${number} in the ${key === null ? 'total order' : `order for ${key}`}`,
  pointAt: (timeMs: number): string => `takes effect at about ${ms(timeMs)}`,
  unplaced: 'fits no legal order',
  moment: (timeMs: number): string => `At ${ms(timeMs)}`,
  leader: (id: number, term: number): string => `S${id} leads term ${term}`,
  oldLeader: (id: number, term: number): string => `S${id} still believes it leads term ${term}`,
  noLeader: 'no leader',
  open: (operations: number): string => `${count(operations, 'operation')} in progress`,
  lastFault: (text: string, timeMs: number): string => `${text} at ${ms(timeMs)}`,
  held: {
    title: 'State machines:',
    at: (servers: readonly number[]): string => ` on ${serverList(servers)}`,
    more: (keys: number): string => `and ${count(keys, 'more key')}`,
    nothing: 'No key is set.',
    nobodyUp: 'No server is running.',
  },
  goToCall: 'Jump to invocation',
  goToReturn: 'Jump to response',
  hint: 'Point at an operation or use the arrow keys to see its details. Click to jump to that time.',

  check: 'Check consistency',
  checkAgain: 'Check again',
  cancel: 'Cancel',
  checking: (decided: number, all: number): string => `Checking… ${decided} of ${all} levels done`,
  summary: { holds: 'Linearizable.', violated: 'Not linearizable.', exhausted: 'Linearizability is undecided.' },
  checked: ({ operations, keys, failed, unknown }: HistoryReport): string =>
    `Checked ${count(operations, 'operation')} on ${count(keys, 'key')} (${decimal(failed)} failed, ${decimal(unknown)} unknown).`,
  dots: 'The dots show the longest legal order.',
  outdated: (step: number, wasLinearizable: boolean): string =>
    `The history has grown since the check at step ${decimal(step)}${wasLinearizable ? ', which found no violation up to there' : ''}.`,
  failed: (why: string): string => `The check failed: ${why}`,
  firstError: 'First error',
  noError: 'There is no error.',
  noFailure: 'No operation has failed. Check consistency to see whether the results are correct.',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  zoomAll: 'Show all',
  follow: 'Follow playback',

  levels: 'Consistency levels',
  verdict: { holds: 'holds', violated: 'violated', exhausted: 'undecided within the search budget' },
  level: {
    linearizable: 'Linearizable',
    sequential: 'Sequential',
    'monotonic-reads': 'Monotonic reads',
    'monotonic-writes': 'Monotonic writes',
    'read-your-writes': 'Read your writes',
    'writes-follow-reads': 'Writes follow reads',
  } as Record<Level, string>,
  guarantee: {
    linearizable: 'Each operation takes effect at one instant between its invocation and its response.',
    sequential: "All operations fit one order that keeps each client's own order.",
    'monotonic-reads': 'A client never reads an older value than it has read before.',
    'monotonic-writes': "A client's writes become visible in the order it issued them.",
    'read-your-writes': 'A client sees its own earlier writes.',
    'writes-follow-reads': 'A write is ordered after the writes that its client has read.',
  } as Record<Level, string>,
  /** The checker's explanation, which is in English. Other languages summarize it. */
  why: (_verdict: 'holds' | 'violated' | 'exhausted', text: string): string => text,
  showOrder: 'Show order',
  /** In that explanation, an operation of a run is named by its invocation. Numbers are left to the dots. */
  operationAt: (calledMs: number): string => `the operation at ${ms(calledMs)}`,

  file: {
    open: 'Open history file…',
    openHint:
      'A Jepsen or Maelstrom history (EDN, history.txt, log or JSON), or JSON Lines. You can also drop it on the page.',
    close: "Back to the run's history",
    initial: 'Initial value',
    initialHint: 'The value of every key before the first operation, such as 0, nil or "text"',
    nilMatchesAny: 'nil matches any value',
    nilHint:
      'Read a successful read of nil as Knossos does: its result is unknown. Otherwise it says that the key is unset.',
    tryInitial: (value: string): string =>
      `No write explains the value ${value}. If every key starts as ${value}, enter it as the initial value.`,
    tryNil:
      'A read of nil counts as “the key is unset” here. For the reading of Knossos, tick “nil matches any value”.',
    warnings: (warnings: number): string => count(warnings, 'warning'),
    chartLabel: 'Client operations in the file. The arrow keys move between them, and plus and minus zoom.',
    hint: 'Point at an operation or use the arrow keys to see its lines in the file.',
    event: (position: number): string => `event ${decimal(position)}`,
    location: ({ line, returnLine, index }: OperationLocation): string =>
      `${returnLine === null || returnLine === line ? `line ${line}` : `lines ${line} and ${returnLine}`}${index === null ? '' : `, :index ${index}`}`,
  },
};
