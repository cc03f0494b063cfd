import type { Cluster } from '../../engine.js';
import type { Failure } from '../../model/index.js';
import { startWorker } from '../../trusted.js';
import type { Past, PastRequest } from './past.js';
import type { Holdings, Recalled } from './values.js';

interface Moment {
  cluster: Cluster;
  branch: number;
  step: number;
}

type Answer = { report: Holdings } | { error: Failure };

/** Tells what the servers held at any moment of the shown run, while the run stays where it is. */
export class Hindsight {
  readonly #onAnswer: () => void;
  #worker: Worker | null = null;
  #hasWorker = typeof Worker === 'function';
  /** Does the same in the page, where there is no worker. */
  #past: Past | null = null;
  /** The run that can be looked back at, up to this step. */
  #played: Moment | null = null;
  #isBusy = false;
  #known: (Moment & { holdings: Holdings }) | null = null;
  /** A run that could not be played again. */
  #lost: Cluster | null = null;

  /** `onAnswer`: something has become known, and more can be asked. */
  constructor(onAnswer: () => void) {
    this.#onAnswer = onAnswer;
  }

  /** What is known of a moment; what is missing is on its way. `null` for what has not happened yet. */
  at(cluster: Cluster, timeMs: number): Recalled | null {
    const { branch, endTimeMs } = cluster.frame().header;
    if (timeMs > endTimeMs || cluster === this.#lost) return null;
    const moment = { cluster, branch, step: cluster.stepAt(timeMs) };
    const known = isSameRun(this.#known, moment) ? this.#known : null;
    const isStale = known?.step !== moment.step;
    if (isStale && !this.#isBusy) void this.#ask(moment);
    return known && { holdings: known.holdings, isStale };
  }

  dispose(): void {
    this.#worker?.terminate();
    this.#past?.dispose();
    this.#worker = null;
    this.#past = null;
    this.#played = null;
  }

  async #ask(moment: Moment): Promise<void> {
    const { cluster, step } = moment;
    this.#isBusy = true;
    try {
      const isPlayed = isSameRun(this.#played, moment) && step <= (this.#played?.step ?? 0);
      const recording = isPlayed ? null : cluster.pack();
      if (!isPlayed) this.#played = { ...moment, step: cluster.frame().header.headStep };
      const answer = await this.#look({ recording, step });
      if (answer) this.#known = { ...moment, holdings: answer };
    } catch {
      // What it would have told is missing; all else goes on.
      this.#lost = cluster;
    }
    this.#isBusy = false;
    this.#onAnswer();
  }

  /** `null`: there is no worker after all, and it must be asked again. */
  async #look(request: PastRequest): Promise<Holdings | null> {
    const worker = this.#open();
    if (!worker) {
      this.#past ??= new (await import('./past.js')).Past();
      return this.#past.look(request);
    }
    return new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<Answer>) =>
        'report' in data ? resolve(data.report) : reject(data.error);
      worker.onerror = (event) => {
        // A page on another origin may not have a worker from here: then it is done in the page.
        event.preventDefault();
        this.dispose();
        this.#hasWorker = false;
        resolve(null);
      };
      worker.postMessage({ id: 0, request });
    });
  }

  #open(): Worker | null {
    if (this.#worker || !this.#hasWorker) return this.#worker;
    try {
      this.#worker = startWorker('measure');
    } catch {
      this.#hasWorker = false;
    }
    return this.#worker;
  }
}

function isSameRun(known: Moment | null, { cluster, branch }: Moment): boolean {
  return known?.cluster === cluster && known.branch === branch;
}
