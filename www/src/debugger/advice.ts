// Advice for calls that are valid, but probably did not do what the user expected.

import type { Frame } from '../analysis/index.js';
import type { RecordedMove } from '../analysis/staging-move.js';
import type { Cluster } from '../engine.js';
import { en } from '../i18n/en/index.js';
import { describeStaging } from '../narration/staging/describe.js';
import { isManual } from './manual-delivery.js';
import type { DebugTarget } from './target.js';

/** The most that `step` executes, and that `Cluster.events` returns. */
const MAX_COUNT = 1_000_000;

/** Says why a staging move did not succeed, and which calls remove the obstacle. */
export function warnIfFailed(cluster: Cluster, recorded: RecordedMove): void {
  const { move, outcome } = recorded;
  if (outcome === 'done') return;
  const sentences = describeStaging(cluster, recorded, en);
  if (move.kind === 'splitVote' && outcome === 'leaderAlive')
    sentences.push("Call raft.crash('leader') or raft.isolate('leader') first.");
  else if (outcome === 'held' || (['gaveUp', 'noMajority'].includes(outcome) && isManual(cluster)))
    sentences.push('raft.deliverAll() delivers the held messages, and raft.manual(false) ends manual delivery.');
  console.warn('%s', sentences.join(' '));
}

export function warnOfOmittedEvents(since: number, returned: number, total: number): void {
  const call = `raft.cluster.events({ since: ${since}, limit: ${Math.min(total - returned, MAX_COUNT)} })`;
  console.warn('%s', `The result has only the last ${returned} of ${total} events. ${call} returns earlier ones.`);
}

/** Prints each kind of advice once. It never throws, and never changes the run. */
export class Advice {
  readonly #target: DebugTarget;
  readonly #given = new Set<string>();

  constructor(target: DebugTarget) {
    this.#target = target;
  }

  afterSeek(step: number): void {
    const header = this.#frame()?.header;
    if (!header || header.step !== header.headStep) return;
    const missing = step - header.step;
    // A huge number is a way to ask for the end.
    if (!Number.isInteger(missing) || missing <= 0 || missing > MAX_COUNT) return;
    this.#give(
      'afterSeek',
      `The run so far ends at step ${header.step}. raft.step(${missing}) goes on to step ${step}.`,
    );
  }

  afterReplay(cluster: Cluster): void {
    if (!isManual(cluster)) return;
    this.#give(
      'afterReplay',
      'This call replayed recorded steps, with their deliveries. To go on differently, call raft.cluster.fork() after raft.seek(): it starts a new branch.',
    );
  }

  nodeOutsideDebugger(id: number): void {
    this.#give(
      'nodeOutsideDebugger',
      `raft.node() works only while the debugger is paused in Rust. For the state of S${id}, call raft.inspect(${id}).`,
    );
  }

  beforeStepInto(step: number): void {
    const shown = this.#frame()?.header.step;
    if (shown === undefined || shown === step) return;
    this.#give(
      'beforeStepInto',
      `The debugger repeats step ${step}, but the run stays at step ${shown}. To show that step, resume and call raft.seek(${step}).`,
    );
  }

  #frame(): Frame | undefined {
    try {
      return this.#target.cluster()?.frame();
    } catch {
      // The engine has failed, or is paused inside another call. The call itself reports that.
      return undefined;
    }
  }

  #give(kind: string, text: string): void {
    if (this.#given.has(kind)) return;
    this.#given.add(kind);
    console.warn('%s', text);
  }
}
