import { isSpare, type MetricsReport } from '../../analysis/index.js';
import type { ClusterState } from '../../engine/cluster.js';
import type { BranchView, Cluster } from '../../engine.js';
import type { Notes, Resumable } from '../../store/panel-state.js';
import { windowOf } from './charts.js';
import type { MetricsState, Overlay } from './metrics.js';
import { type MetricsNotes, metricsNotes, type Pin } from './metrics-notes.js';

/** Measuring replays the run. During playback the next measurement waits this many times as long as the last one took. */
const BACKOFF = 20;
const MIN_INTERVAL_MS = 400;
const MAX_PINS = 4;
/** The automatic window gives a plot at most this many points. */
const WANTED_POINTS = 50;
const WINDOWS_MS = [5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000];

/** A report, and what it was computed from. */
interface Measured {
  branch: number;
  headStep: number;
  windowMs: number;
  report: MetricsReport;
}

/** Measures the current branch, and another branch or a pinned run to compare it with. */
export class Measurer implements Resumable {
  readonly #onChange: () => void;
  #pins: Pin[] = [];
  #pinned = 0;
  #cluster: Cluster | null = null;
  #own: Measured | null = null;
  #other: Measured | null = null;
  #present: Measured | null = null;
  #notBefore = 0;
  #presentNotBefore = 0;
  #overlay = '';
  #windowMs = 0;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  read(
    cluster: Cluster,
    branches: readonly BranchView[],
    playing: boolean,
  ): Omit<MetricsState, 'modified' | 'file' | 'only' | 'hidesFuture'> {
    const { branch, step, headStep, timeMs, endTimeMs } = cluster.frame().header;
    if (cluster !== this.#cluster) this.#reset(cluster);
    const pin = this.#pins.find(({ id }) => id === this.#overlay);
    // By default, the run takes the window of the chosen pin, because two runs are only comparable with the same window.
    const windowMs = this.#windowMs || pin?.report.windowMs || fitting(endTimeMs);
    const start = performance.now();
    const mayWait = playing && start < this.#notBefore;
    if (this.#own?.branch !== branch || !(mayWait || isCurrent(this.#own, headStep, windowMs))) {
      this.#own = {
        branch,
        headStep,
        windowMs,
        report: measure(step === headStep ? cluster : cluster.at(headStep), windowMs),
      };
      const end = performance.now();
      this.#notBefore = end + Math.max(MIN_INTERVAL_MS, (end - start) * BACKOFF);
    }
    const { report } = this.#own;
    const overlay = pin ?? this.#otherBranch(cluster, branches, this.#own.windowMs);
    return {
      report,
      windowMs: this.#windowMs,
      windows: WINDOWS_MS,
      timeMs,
      present: step === headStep ? null : () => this.#upToNow(cluster, report, playing),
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

  /** Chooses what the run is compared with: `branch:ID`, the id of a pin, or nothing. */
  overlay(id: string): void {
    this.#overlay = id;
    this.#notBefore = 0;
    this.#onChange();
  }

  /** Sets the length of a window; 0 is automatic. */
  window(windowMs: number): void {
    this.#windowMs = windowMs;
    this.#notBefore = 0;
    this.#onChange();
  }

  /** Keeps the current report for later comparison, and returns its name. */
  pin(title: string): string | null {
    const report = this.#own?.report;
    if (!report) return null;
    const name = `${title} #${++this.#pinned}`;
    this.#pins.push({ id: `pin:${this.#pinned}`, name, report, json: JSON.stringify(report) });
    if (this.#pins.length > MAX_PINS) this.#pins.shift();
    this.#onChange();
    return name;
  }

  notes(cluster: Cluster): Notes {
    const pins = this.#pins.map(({ id, name, json }) => ({ id, name, json }));
    const windowMs = this.#windowMs;
    const pinned = this.#pinned;
    const overlay = this.#overlay;
    const always = (overlay: string): MetricsNotes => ({ windowMs, pinned, pins, overlay });
    if (!overlay.startsWith('branch:')) return { always: always(overlay) };
    return { always: always(''), ofRun: cluster === this.#cluster ? overlay : undefined };
  }

  resume({ always, ofRun }: Notes, cluster: Cluster): void {
    const { windowMs, pinned, pins, overlay } = metricsNotes(always);
    this.#windowMs = windowMs;
    this.#pinned = pinned;
    this.#pins = pins;
    this.#overlay = typeof ofRun === 'string' ? ofRun : overlay;
    this.#cluster = cluster;
  }

  #reset(cluster: Cluster): void {
    this.#cluster = cluster;
    this.#own = null;
    this.#other = null;
    this.#present = null;
    if (this.#overlay.startsWith('branch:')) this.#overlay = '';
  }

  /** During playback, the result may end a little before the present, but not before the present window of `whole` begins. */
  #upToNow(cluster: Cluster, whole: MetricsReport, playing: boolean): MetricsReport {
    const { branch, step, timeMs } = cluster.frame().header;
    const { windowMs } = whole;
    const start = performance.now();
    const known = this.#present;
    if (known?.branch === branch && known.windowMs === windowMs) {
      if (known.headStep === step) return known.report;
      if (playing && known.headStep < step && start < this.#presentNotBefore) {
        const fromMs = windowOf(timeMs, windowMs, whole.spanMs);
        return known.report.spanMs >= fromMs ? known.report : before(whole, fromMs);
      }
    }
    this.#present = { branch, headStep: step, windowMs, report: measure(cluster, windowMs) };
    const end = performance.now();
    this.#presentNotBefore = end + (end - start) * BACKOFF;
    return this.#present.report;
  }

  #otherBranch(cluster: Cluster, branches: readonly BranchView[], windowMs: number): Overlay | null {
    const chosen = branches.find(({ id, current }) => !current && `branch:${id}` === this.#overlay);
    if (!chosen) return null;
    const { id: branch, name, headStep } = chosen;
    if (this.#other?.branch !== branch || !isCurrent(this.#other, headStep, windowMs)) {
      const report = measure(cluster.at(headStep, branch), windowMs);
      this.#other = { branch, headStep, windowMs, report };
    }
    return { name, report: this.#other.report };
  }
}

function isCurrent(measured: Measured, headStep: number, windowMs: number): boolean {
  return measured.headStep === headStep && measured.windowMs === windowMs;
}

/** The windows that end by this time. */
function before(report: MetricsReport, timeMs: number): MetricsReport {
  const series = report.series.map((one) => ({ ...one, points: one.points.filter(([time]) => time < timeMs) }));
  return { ...report, series };
}

/** The metrics up to a step, without the spare servers. */
function measure(state: ClusterState, windowMs: number): MetricsReport {
  const { servers } = state.frame();
  const spares = new Set(servers.filter(isSpare).map(({ id }) => id));
  const isShown = ({ server }: { server?: number }) => server === undefined || !spares.has(server);
  const report = state.metrics({ windowMs });
  return { ...report, series: report.series.filter(isShown), totals: report.totals.filter(isShown) };
}

/** The automatic window for a run of this length. */
export function fitting(endTimeMs: number): number {
  return WINDOWS_MS.find((windowMs) => endTimeMs / windowMs <= WANTED_POINTS) ?? (WINDOWS_MS.at(-1) as number);
}
