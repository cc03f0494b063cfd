import { quantile, sort } from 'd3-array';
import type { HistoryReport, OperationView } from '../../analysis/index.js';
import { measure } from '../../ui/graphics/text.js';
import type { HistoryOptions, OperationLocation, ParsedHistory } from '../../workshop.js';
import { SMALL_FONT } from './drawing/plan/layout.js';
import { brief } from './labels.js';

/** How many operations decide the scale. */
const SAMPLE = 2_000;
/** In pixels: the longest label that gets room, and the room for a bar's margins and its mark. */
const MAX_LABEL = 80;
const PADDING = 14;

/**
 * A history from a file, in the form that the view draws: operations are numbered in order of invocation, and times start at 0.
 * Those times are not milliseconds but positions of events, or the file's own clock.
 */
export class ImportedHistory {
  readonly parsed: ParsedHistory;
  readonly operations: readonly OperationView[];
  /** Where each operation is in the file. */
  readonly locations: readonly OperationLocation[];
  readonly end: number;
  /** The pixels per unit of time at which most bars have room for their labels. */
  readonly legibleScale: number;
  readonly #start: number;
  readonly #numbers: ReadonlyMap<number, number>;

  constructor(parsed: ParsedHistory) {
    const sorted = sort(parsed.operations, ({ call }) => call);
    const start = sorted[0]?.call ?? 0;
    this.parsed = parsed;
    this.#start = start;
    this.#numbers = new Map(sorted.map(({ id }, number) => [id, number]));
    this.locations = sorted.map(({ location }) => location);
    this.end = sorted.reduce((end, { call, returned }) => Math.max(end, returned ?? call), start) - start + 1;
    this.operations = sorted.map(({ client, kind, key, value, expected, matched, outcome, call, returned }, id) => ({
      id,
      client,
      kind,
      key,
      matched,
      outcome,
      mode: null,
      server: null,
      value: value === null ? null : String(value),
      expected: expected === null ? null : String(expected),
      calledMs: call - start,
      // An operation without a completion gets a short bar with an open end, so that it does not block its client's row.
      returnedMs: (returned ?? call + 1) - start,
    }));
    const scales = this.operations.slice(0, SAMPLE).map((op) => {
      const duration = Math.max(1, (op.returnedMs ?? 0) - op.calledMs);
      return (Math.min(measure(brief(op).replaceAll(' ', ''), SMALL_FONT), MAX_LABEL) + PADDING) / duration;
    });
    this.legibleScale = quantile(scales, 0.75) ?? 1;
  }

  /** Whether times are readings of a clock. Otherwise they count events. */
  get hasClock(): boolean {
    return this.parsed.format === 'history-jsonl';
  }

  /** A time of the view as the file has it. Events are counted from 1. */
  fileTime(time: number): number {
    return time + (this.hasClock ? this.#start : 1);
  }

  /** The report with the view's operation numbers in place of the file's ids. */
  renumber(report: HistoryReport): HistoryReport {
    const numbers = (ids: readonly number[]) => ids.flatMap((id) => this.#numbers.get(id) ?? []);
    const levels = report.levels.map((level) => ({
      ...level,
      operations: numbers(level.operations),
      prefix: numbers(level.prefix),
      witness: level.witness.map((order) => ({ ...order, operations: numbers(order.operations) })),
    }));
    return { ...report, levels };
  }
}

/** Reads the field for the initial value: nothing, `nil`, a boolean, an integer, or a string with or without quotes. */
export function initialOption(typed: string): HistoryOptions {
  const text = typed.trim();
  if (text === '') return {};
  if (text === 'nil' || text === 'null') return { initial: null };
  if (text === 'true' || text === 'false') return { initial: text === 'true' };
  if (/^-?\d+$/.test(text)) return { initial: Number(text) };
  // Strips quotes, or the colon of a keyword, which the file's parser reads as the string of its name.
  return { initial: /^"(.*)"$/.exec(text)?.[1] ?? text.replace(/^:/, '') };
}
