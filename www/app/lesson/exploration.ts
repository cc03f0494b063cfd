import { driftOf, NORMAL_CLOCK_RATE, slowestRate } from '../../src/analysis/clients/clock-drift.js';
import { staleReads } from '../../src/analysis/clients/history-check.js';
import { isSafetyProperty } from '../../src/analysis/cluster/invariants.js';
import type { Failure, Scenario } from '../../src/analysis/index.js';
import type { ContrastCluster } from '../../src/engine/contrast.js';
import { withoutPlace } from '../../src/engine/failure.js';
import type { Cluster } from '../../src/engine.js';
import { decimal } from '../../src/i18n/numbers.js';
import type { Readout } from '../../src/scenario/lessons/lesson.js';
import { all, one, t } from './dom.js';
import type { Figure } from './figure.js';
import { setValue, valueAt } from './patch.js';

const pointersOf = (slider: HTMLInputElement): string[] => slider.dataset.set?.split(' ') ?? [];
const showsDrift = (slider: HTMLInputElement): boolean => 'asDrift' in slider.dataset;

/** Sliders that change a run's scenario, and what is measured at the end of the changed run. */
export class Exploration {
  readonly element: HTMLElement;
  /** The run that it changes. */
  readonly run: string;
  readonly #figure: Figure;
  readonly #sliders: HTMLInputElement[];
  readonly #refusal: HTMLElement;
  /** The scenario, with the values of the sliders. */
  readonly #scenario: Scenario;
  #isRunning = false;
  #isOutdated = false;

  constructor(element: HTMLElement, figure: Figure) {
    this.element = element;
    this.run = element.dataset.explores as string;
    this.#scenario = JSON.parse(element.dataset.scenario as string);
    this.#figure = figure;
    this.#sliders = all<HTMLInputElement>('input', element);
    this.#refusal = one('.refusal', element);
    for (const slider of this.#sliders)
      slider.addEventListener('input', () => {
        const value = showsDrift(slider) ? slowestRate(slider.valueAsNumber) : slider.valueAsNumber;
        for (const pointer of pointersOf(slider)) setValue(this.#scenario, pointer, value);
        void this.#rerun();
      });
  }

  /** Runs the current values, with the scenario's rule on or off. */
  start(ruleOn: boolean): void {
    const { rule, cluster } = this.#scenario;
    if (rule) cluster.rules = { ...cluster.rules, [rule]: ruleOn };
    void this.#rerun();
  }

  /** States why the engine has refused the values. */
  showRefusal(failure: Failure): void {
    const heartbeatMs = failure.reason === 'electionTimeoutTooShort' && failure.args?.heartbeat;
    this.#refusal.textContent = t.refused(heartbeatMs ? t.timeoutTooShort(heartbeatMs) : withoutPlace(failure).message);
    this.#refusal.hidden = false;
    for (const readout of all('dd', this.element)) readout.textContent = '–';
  }

  /** Runs the scenario again, one run at a time. If a slider moves meanwhile, its latest value is run next. */
  async #rerun(): Promise<void> {
    const scenario = this.#scenario;
    if (this.element.hidden) return;
    for (const slider of this.#sliders) showValue(slider, valueAt(scenario, pointersOf(slider)[0] as string));
    this.#isOutdated = this.#isRunning;
    if (this.#isRunning) return;
    this.#isRunning = true;
    const hasRun = await this.#figure.load(scenario, this.element.dataset.charts || null);
    this.#isRunning = false;
    if (hasRun) this.#showReadouts();
    if (this.#isOutdated) await this.#rerun();
  }

  #showReadouts(): void {
    this.#refusal.hidden = true;
    const cluster = this.#figure.element.cluster as Cluster | ContrastCluster;
    const { totals } = cluster.metrics();
    for (const readout of all('dd', this.element)) {
      const name = readout.dataset.readout as Readout;
      const harm = harmOf(cluster, name);
      // A metric of each server is given by its highest value.
      const [total] = totals.filter((one) => one.name === name).sort((a, b) => b.value - a.value);
      const measured = total ? t.quantity(decimal(total.value, total.value < 100 ? 1 : 0), total.unit) : '–';
      readout.textContent = harm === null ? measured : String(harm);
      readout.classList.toggle('harm', Boolean(harm));
    }
  }
}

function showValue(slider: HTMLInputElement, inScenario: number): void {
  const value = showsDrift(slider) ? driftOf([inScenario, NORMAL_CLOCK_RATE]) : inScenario;
  const { unit } = slider.dataset;
  const text = unit === '‰' ? `${decimal(value / 10)}%` : `${decimal(value)} ${unit}`.trim();
  slider.valueAsNumber = value;
  slider.ariaValueText = text;
  one('.value', slider.parentElement as HTMLElement).textContent = text;
}

/** The count for a readout of something that should not happen, or `null` for a metric. */
function harmOf(cluster: Cluster | ContrastCluster, name: Readout): number | null {
  const isRaft = 'frame' in cluster;
  switch (name) {
    case 'staleReads':
      return isRaft ? staleReads(cluster.history(), cluster).length : cluster.view().staleReads;
    case 'conflicts':
      return isRaft ? 0 : cluster.view().conflicts;
    case 'violations':
      return isRaft ? cluster.violations().filter(({ invariant }) => isSafetyProperty(invariant)).length : 0;
    default:
      return null;
  }
}
