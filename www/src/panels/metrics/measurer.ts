import type { BranchView, Cluster } from '../../engine.js';
import type { Failure, MetricsReport } from '../../model/index.js';
import { failureOf } from '../../state/failure.js';
import type { Notes, Resumable } from '../../state/panel-state.js';
import { startWorker } from '../../trusted.js';
import type { MeasureRequest } from './measure.js';
import type { MetricsState, Overlay } from './metrics.js';
import { type MetricsNotes, metricsNotes, type Pin } from './metrics-notes.js';

/** At most this share of the time is spent on measuring a run that goes on: one part in so many. */
const SHARE = 3;
const MIN_PAUSE_MS = 400;
const MAX_PINS = 4;
/** Points of a plot that are worth having. */
const WANTED_POINTS = 50;
const WINDOWS_MS = [5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000];

interface Job {
  request: MeasureRequest;
  done: (report: MetricsReport) => void;
}

/** Measures the shown run, and another one to compare it with, in a worker. */
export class Measurer implements Resumable {
  readonly #onChange: () => void;
  #pins: Pin[] = [];
  #pinned = 0;
  #worker: Worker | null = null;
  #hasWorker = typeof Worker === 'function';
  #jobs: Job[] = [];
  #running: { id: number; job: Job; since: number } | null = null;
  #lastId = 0;
  #quietUntil = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #cluster: Cluster | null = null;
  #branch = -1;
  #wanted = '';
  #report: MetricsReport | null = null;
  /** The last step that it tells of. */
  #reportedTo = -1;
  #otherWanted = '';
  #other: MetricsReport | null = null;
  #overlay = '';
  #error: Failure | null = null;
  #windowMs = 0;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** What is known of the shown run; what is missing is on its way. */
  read(cluster: Cluster, branches: readonly BranchView[], playing: boolean): Omit<MetricsState, 'modified' | 'file'> {
    const { branch, headStep, timeMs, endTimeMs } = cluster.frame().header;
    if (cluster !== this.#cluster) this.#meet(cluster);
    if (branch !== this.#branch) this.#turn(branch);
    const pin = this.#pins.find(({ id }) => id === this.#overlay);
    // Two runs can only be compared in windows of one length.
    const windowMs = this.#windowMs || pin?.report.windowMs || fitting(endTimeMs);
    const wanted = `${branch} ${headStep} ${windowMs}`;
    if (wanted !== this.#wanted && this.#mayAsk(playing)) {
      this.#wanted = wanted;
      this.#ask({ recording: cluster.pack(), branch: null, windowMs }, (report) => {
        if (wanted === this.#wanted) [this.#report, this.#reportedTo] = [report, headStep];
      });
    }
    const overlay = this.#overlayOf(cluster, branches, windowMs);
    return {
      report: this.#report,
      isOutdated: !playing && this.#reportedTo !== headStep,
      windowMs: this.#windowMs,
      windows: WINDOWS_MS,
      timeMs,
      endTimeMs,
      error: this.#error,
      overlay,
      chosen: overlay ? this.#overlay : '',
      sources: [
        ...branches
          .filter(({ current }) => !current)
          .map(({ id, name }) => ({ id: `branch:${id}`, kind: 'branch' as const, name })),
        ...this.#pins.map(({ id, name }) => ({ id, kind: 'pin' as const, name })),
      ],
    };
  }

  /** Chooses what is laid under the shown run: `branch:ID`, the id of a pin, or nothing. */
  overlay(id: string): void {
    this.#overlay = id;
    this.#other = null;
    this.#otherWanted = '';
    this.#onChange();
  }

  /** How long a window is; 0: whatever fits. */
  window(windowMs: number): void {
    this.#windowMs = windowMs;
    this.#quietUntil = 0;
    this.#onChange();
  }

  /** Keeps what was measured of the shown run. Returns the name that it is kept under. */
  pin(title: string): string | null {
    if (!this.#report) return null;
    const name = `${title} #${++this.#pinned}`;
    this.#pins.push({ id: `pin:${this.#pinned}`, name, report: this.#report, json: JSON.stringify(this.#report) });
    if (this.#pins.length > MAX_PINS) this.#pins.shift();
    this.#onChange();
    return name;
  }

  notes(cluster: Cluster): Notes {
    const pins = this.#pins.map(({ id, name, json }) => ({ id, name, json }));
    const [windowMs, pinned, overlay] = [this.#windowMs, this.#pinned, this.#overlay];
    const always = (overlay: string): MetricsNotes => ({ windowMs, pinned, pins, overlay });
    if (!overlay.startsWith('branch:')) return { always: always(overlay) };
    return { always: always(''), ofRun: cluster === this.#cluster ? overlay : undefined };
  }

  resume({ always, ofRun }: Notes, cluster: Cluster): void {
    const { windowMs, pinned, pins, overlay } = metricsNotes(always);
    [this.#windowMs, this.#pinned, this.#pins] = [windowMs, pinned, pins];
    this.#overlay = typeof ofRun === 'string' ? ofRun : overlay;
    this.#cluster = cluster;
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#jobs = [];
    this.#running = null;
    this.#worker?.terminate();
    this.#worker = null;
  }

  #meet(cluster: Cluster): void {
    this.dispose();
    this.#cluster = cluster;
    this.#report = null;
    this.#other = null;
    this.#wanted = '';
    this.#otherWanted = '';
    this.#error = null;
    this.#quietUntil = 0;
    if (this.#overlay.startsWith('branch:')) this.#overlay = '';
  }

  /** What was measured is of another branch. */
  #turn(branch: number): void {
    this.#branch = branch;
    this.#report = null;
    this.#wanted = '';
    this.#quietUntil = 0;
  }

  #overlayOf(cluster: Cluster, branches: readonly BranchView[], windowMs: number): Overlay | null {
    const pin = this.#pins.find(({ id }) => id === this.#overlay);
    if (pin) return { name: pin.name, report: pin.report };
    const branch = branches.find(({ id, current }) => !current && `branch:${id}` === this.#overlay);
    if (!branch) return null;
    const wanted = `${branch.id} ${branch.headStep} ${windowMs}`;
    if (wanted !== this.#otherWanted) {
      this.#otherWanted = wanted;
      this.#ask({ recording: cluster.pack(), branch: branch.id, windowMs }, (report) => {
        if (wanted === this.#otherWanted) this.#other = report;
      });
    }
    return { name: branch.name, report: this.#other };
  }

  /** Not while it is at work, and not too often while the run plays; then it says itself when it may be asked again. */
  #mayAsk(playing: boolean): boolean {
    if (this.#running) return false;
    const wait = this.#quietUntil - performance.now();
    if (wait <= 0 || !playing) return true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#onChange(), wait);
    return false;
  }

  #ask(request: MeasureRequest, done: Job['done']): void {
    this.#jobs.push({ request, done });
    this.#next();
  }

  #next(): void {
    const job = this.#running ? undefined : this.#jobs.shift();
    if (!job) return;
    const id = ++this.#lastId;
    this.#running = { id, job, since: performance.now() };
    const worker = this.#open();
    if (worker) {
      worker.postMessage({ id, request: job.request });
      return;
    }
    void import('./measure.js')
      .then(({ measure }) => measure(job.request))
      .then(
        (report) => this.#receive({ id, report }),
        (error: unknown) => this.#receive({ id, error: failureOf(error) }),
      );
  }

  #open(): Worker | null {
    if (this.#worker || !this.#hasWorker) return this.#worker;
    try {
      this.#worker = startWorker('measure');
    } catch {
      this.#hasWorker = false;
      return null;
    }
    this.#worker.onmessage = ({ data }: MessageEvent<Answer>) => this.#receive(data);
    this.#worker.onerror = (event) => {
      // A page on another origin may not have a worker from here: then it is done in the page.
      event.preventDefault();
      this.#worker?.terminate();
      this.#worker = null;
      this.#hasWorker = false;
      const job = this.#running?.job;
      this.#running = null;
      if (job) this.#jobs.unshift(job);
      this.#next();
    };
    return this.#worker;
  }

  #receive({ id, report, error }: Answer): void {
    const running = this.#running;
    if (running?.id !== id) return;
    const now = performance.now();
    this.#quietUntil = now + Math.max(MIN_PAUSE_MS, (now - running.since) * SHARE);
    this.#running = null;
    this.#error = error ?? null;
    if (report) running.job.done(report);
    this.#next();
    this.#onChange();
  }
}

interface Answer {
  id: number;
  report?: MetricsReport;
  error?: Failure;
}

/** The window with which a run of this length has neither too many points nor too few. */
export function fitting(endTimeMs: number): number {
  return WINDOWS_MS.find((windowMs) => endTimeMs / windowMs <= WANTED_POINTS) ?? (WINDOWS_MS.at(-1) as number);
}
