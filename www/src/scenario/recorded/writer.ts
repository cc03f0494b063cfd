import '../../engine/wording/catalog.js';
import type { HistoryCheck, Scenario } from '../../analysis/index.js';
import type { Display } from '../presentation/display.js';
import { highlightText } from '../presentation/highlight-text.js';
import type { Moment } from '../presentation/story.js';
import type { FigureData } from './figure-file.js';
import { checking, FORMAT, type GivenEvent, type GivenState, MAX_LENGTH, tooLarge, VERSION } from './format.js';
import { Steps } from './steps.js';

/** What a run is like after one step, and what happened in it. */
export interface GivenStep {
  timeMs: number;
  /** A field or an item of an array that is `undefined` is as it was before. The writer keeps no reference to it. */
  state?: GivenState;
  events?: readonly GivenEvent[];
}

/** What a file has besides its scenario and its steps. */
export interface Head {
  endMs?: number;
  /** Captions other than those of the script, such as a lesson's. */
  moments?: readonly Moment[];
  display?: Display;
  figure?: FigureData;
  check?: HistoryCheck | undefined;
}

/** Writes a recorded run step by step, without an engine. Each step is validated as the reader validates it. */
export class RunWriter {
  readonly #steps: Steps;
  readonly #lines: string[] = [];
  #length = 0;

  /** `allEvents` says that no event will be left out, so that the run can show its events, their causes and the diagram. */
  constructor(scenario: Pick<Scenario, 'id' | 'title' | 'cluster'>, { allEvents = true } = {}) {
    this.#steps = checking(() => new Steps(scenario, allEvents));
  }

  /** The first call gives step 0, the initial state. After an error, the writer must not be used. */
  add({ timeMs, state = {}, events = [] }: GivenStep): void {
    const steps = this.#steps;
    const { shapes, hasAllEvents } = steps;
    const line = JSON.stringify({
      timeMs,
      state: shapes.state.diff(steps.stateAt(this.#lines.length - 1), state),
      events:
        events.length === 0
          ? undefined
          : events.map((event) => shapes.event.diff(undefined, hasAllEvents ? { ...event, id: null } : event)),
    });
    this.#length += line.length;
    if (this.#length > MAX_LENGTH) throw tooLarge();
    checking(() => steps.add(JSON.parse(line)));
    this.#lines.push(line);
  }

  /** The file so far, with one step on each line. `endMs` is the time of the last step by default. */
  text({ endMs, moments = [], display = {}, figure, check }: Head = {}): string {
    const head = JSON.stringify({
      format: FORMAT,
      version: VERSION,
      scenario: this.#steps.scenario,
      allEvents: this.#steps.hasAllEvents,
      endMs,
      moments: moments.map(({ step, timeMs, text, highlight = [] }) => ({
        step,
        timeMs,
        text,
        highlight: highlightText(highlight) || undefined,
      })),
      display: Object.keys(display).length > 0 ? display : undefined,
      figure,
      check,
    });
    const text = `${head.slice(0, -1)},"steps":[\n${this.#lines.join(',\n')}\n]}\n`;
    if (text.length > MAX_LENGTH) throw tooLarge();
    return text;
  }
}
