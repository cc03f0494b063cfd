import { html, render, type TemplateResult } from 'lit';
import type { Frame, Marker, Scenario } from '../../analysis/index.js';
import { usualQuality } from '../../analysis/ring-facts.js';
import { View } from '../../ui/view.js';

export interface NetworkState {
  frame: Frame;
  scenario: Scenario;
  markers: readonly Marker[];
}

/** The engine's default. */
const ELECTION_TIMEOUT_MS = 150;

interface Slider {
  name: string;
  label: string;
  value: number;
  range: readonly [min: number, max: number, step: number];
  format(value: number): string;
  apply(value: number): void;
}

/** Latency and loss of all links, the election timeout, and partitions. */
export class NetworkView extends View {
  /** The slider that is being dragged. It takes effect when it is released. */
  #dragged: { name: string; value: number } | null = null;

  update(state: NetworkState): void {
    const { t } = this;
    const { frame, scenario, markers } = state;
    const words = t.toolbar;
    const usual = usualQuality(scenario.cluster.network);
    let [minMs, maxMs] = usual.latencyMs;
    let { lossPermille } = usual;
    for (const { event, data, step } of markers) {
      if (event !== 'acted' || step > frame.header.step || ('a' in data && data.a)) continue;
      if (data.type === 'setLatency') ({ minMs, maxMs } = data);
      if (data.type === 'setLoss') lossPermille = data.permille;
    }
    const [shortest = ELECTION_TIMEOUT_MS, longest = 2 * shortest] = scenario.cluster.options?.electionTimeoutMs ?? [];
    const sliders: Slider[] = [
      {
        name: 'latency',
        label: words.latency,
        value: minMs,
        range: [1, 200, 1],
        format: (ms) => words.range(ms, ms === minMs ? maxMs : 2 * ms),
        apply: (ms) => this.emit('act', { type: 'setLatency', minMs: ms, maxMs: 2 * ms }),
      },
      {
        name: 'loss',
        label: words.loss,
        value: lossPermille / 10,
        range: [0, 100, 1],
        format: (percent) => `${percent}%`,
        apply: (percent) => this.emit('act', { type: 'setLoss', permille: 10 * percent }),
      },
      {
        name: 'timeout',
        label: words.timeout,
        value: shortest,
        range: [60, 1_000, 10],
        format: (ms) => words.range(ms, ms === shortest ? longest : 2 * ms),
        apply: (ms) => this.emit('restartWith', { electionTimeoutMs: [ms, 2 * ms] }),
      },
    ];
    render(
      html`
        ${sliders.map((slider) => this.#slider(slider, state))}
        <p class="quiet">${words.timeoutHint}</p>
        <div class="buttons">
          <button type="button" data-act="partition" @click=${() => this.emit('pick', [])}>${t.partition}</button>
          <button type="button" data-act="heal" ?disabled=${!frame.hasBadLink} @click=${() => this.emit('act', { type: 'heal' })}>${t.heal}</button>
        </div>
      `,
      this.root,
    );
  }

  #slider({ name, label, value, range: [min, max, step], format, apply }: Slider, state: NetworkState): TemplateResult {
    const shown = this.#dragged?.name === name ? this.#dragged.value : value;
    const onInput = ({ target }: Event) => {
      this.#dragged = { name, value: (target as HTMLInputElement).valueAsNumber };
      this.update(state);
    };
    const onChange = ({ target }: Event) => {
      this.#dragged = null;
      apply((target as HTMLInputElement).valueAsNumber);
    };
    return html`
      <label class="slider"><span>${label}</span>
        <input type="range" name=${name} min=${min} max=${max} step=${step} .value=${String(shown)} aria-valuetext=${format(shown)} @input=${onInput} @change=${onChange} />
        <span aria-hidden="true">${format(shown)}</span>
      </label>
    `;
  }
}
