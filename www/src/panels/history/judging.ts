import type { Packed } from '../../engine/transcript.js';
import type { Cluster } from '../../engine.js';
import { failureOf } from '../../state/failure.js';
import { atHead } from '../../state/history-feed.js';
import { judge } from '../../state/judge.js';
import type { Judgement } from './history.js';

/** Lets the workshop judge what clients saw, and keeps what it says until the branch is left. */
export class Judging {
  readonly #onChange: () => void;
  #abort: AbortController | null = null;
  #judgement: Judgement = { status: 'none' };
  /** What they had said before they were asked again. */
  #before: Judgement = { status: 'none' };
  /** What was judged. */
  #cluster: Cluster | null = null;
  #branch = -1;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** What is known of the branch that is shown. */
  of(cluster: Cluster): Judgement {
    const isOther = cluster !== this.#cluster || cluster.frame().header.branch !== this.#branch;
    return isOther ? { status: 'none' } : this.#judgement;
  }

  start(cluster: Cluster): void {
    this.cancel();
    const known = this.of(cluster);
    this.#before = known.status === 'judged' ? known : { status: 'none' };
    const abort = new AbortController();
    this.#abort = abort;
    this.#cluster = cluster;
    const { branch, endTimeMs } = cluster.frame().header;
    this.#branch = branch;
    this.#set({ status: 'judging', decided: 0 });
    const recording = atHead(cluster, () => cluster.pack());
    this.#judge(recording, endTimeMs, abort.signal).then(
      (judgement) => this.#abort === abort && this.#end(judgement),
      (error: unknown) => this.#abort === abort && this.#end({ status: 'failed', failure: failureOf(error) }),
    );
  }

  cancel(): void {
    if (!this.#abort) return;
    this.#abort.abort();
    this.#end(this.#before);
  }

  async #judge(recording: Packed, untilMs: number, signal: AbortSignal): Promise<Judgement> {
    const onProgress = ({ decided }: { decided: number }) => this.#set({ status: 'judging', decided });
    return { status: 'judged', untilMs, report: await judge(recording, { signal, onProgress }) };
  }

  #end(judgement: Judgement): void {
    this.#abort = null;
    this.#set(judgement);
  }

  #set(judgement: Judgement): void {
    this.#judgement = judgement;
    this.#onChange();
  }
}
