// A browser's console shows a result as `[RaftEvent, RaftEvent, …]`, so one printed line says what happened.

import { isMoveAction } from '../analysis/move-notes.js';
import { FAULT_EVENTS } from '../engine/catalog/names.js';
import type { EventData } from '../engine/catalog/types.js';
import type { Action, Cluster } from '../engine.js';
import { en } from '../i18n/en/index.js';
import { describeElection } from '../narration/steps/elections.js';
import { Step } from '../narration/steps/step.js';
import { describeEvent, type RaftEvent } from './values.js';

/** Calls that follow each other within this time share a line. */
const QUIET_MS = 50;
const MAX_QUOTED = 2;

/** The kinds of event to quote, the least important first. All other kinds rank at the empty list. */
const RANKS: readonly (readonly RaftEvent['kind'][])[] = [
  ['electionTimeoutDrawn', 'writeStarted', 'expected'],
  ['sent'],
  ['acted', 'delivered'],
  [],
  ['becomePreCandidate', 'becomeCandidate', 'voteGranted', 'voteDenied', 'entriesAppended', 'commitAdvanced'],
  ['becomeLeader', ...FAULT_EVENTS, 'entriesTruncated', 'snapshotInstalled', 'returned'],
  ['violated'],
];

function rankOf({ kind }: RaftEvent): number {
  const rank = RANKS.findIndex((kinds) => kinds.includes(kind));
  return rank < 0 ? RANKS.findIndex((kinds) => kinds.length === 0) : rank;
}

const isQuotable = ({ kind, data }: RaftEvent): boolean => kind !== 'acted' || !isMoveAction(data as Action);

/** A `voteDenied` event gives the same reason for a leader and for its followers. The page's sentence tells them apart. */
function sentenceOf(cluster: Cluster, event: RaftEvent): string {
  const denial = event.kind === 'voteDenied' ? (event.data as EventData['voteDenied']) : undefined;
  const sentence = denial?.reason.type === 'leaderAlive' && describeElection(new Step(cluster, event.step, en));
  return sentence ? sentence.en.replace(/\.$/, '') : describeEvent(event);
}

export class CallSummary {
  #calls = 0;
  #total = 0;
  /** The latest events of the highest rank. */
  #quoted: RaftEvent[] = [];
  /** Written at once, because the run may change before the line is printed. */
  #sentences = new WeakMap<RaftEvent, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Adds a call that ended at `step`, and returned `events` out of `total`. */
  add(cluster: Cluster, step: number, events: readonly RaftEvent[], total: number): void {
    // In Node, the standard output belongs to the program.
    if (!('document' in globalThis)) return;
    const all = [...this.#quoted, ...events.filter(isQuotable)];
    const highest = all.reduce((rank, event) => Math.max(rank, rankOf(event)), 0);
    this.#quoted = all.filter((event) => rankOf(event) === highest).slice(-MAX_QUOTED);
    for (const event of this.#quoted)
      if (!this.#sentences.has(event)) this.#sentences.set(event, sentenceOf(cluster, event));
    this.#calls++;
    this.#total += total;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#print(step), QUIET_MS);
  }

  #print(step: number): void {
    const text = [...new Set(this.#quoted.map((event) => this.#sentences.get(event)))].join('; ') || 'Nothing changed';
    const events = this.#total === 1 ? '1 event' : `${this.#total} events`;
    console.info('%s', `${text} (${this.#calls > 1 ? `${this.#calls} calls, ` : ''}${events}, now at step ${step})`);
    this.#calls = 0;
    this.#total = 0;
    this.#quoted = [];
  }
}
