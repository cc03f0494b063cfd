import type { MetricsReport } from '../../analysis/index.js';
import * as is from '../../engine/arguments.js';
import { amount, count, objectWith } from '../../store/session/stored-shapes.js';

/** Metrics of a run that were kept to be compared with. */
export interface Pin {
  id: string;
  name: string;
  report: MetricsReport;
  /** The same as JSON: it is written again and again, and a long text costs less than its hundred thousand numbers. */
  json: string;
}

/** What survives of the metrics when the page is loaded again. */
export interface MetricsNotes {
  windowMs: number;
  /** How many runs have been pinned so far. */
  pinned: number;
  pins: readonly Omit<Pin, 'report'>[];
  /** The id of the pin that is laid under the shown run, or nothing. */
  overlay: string;
}

/** More windows and series than any report has. */
const MAX_POINTS = 10_000;
const points = is.list(objectWith({ 0: amount, 1: amount }), MAX_POINTS);
const series = objectWith({ name: is.text, unit: is.text, server: count, points }, ['name', 'unit', 'points']);
const total = objectWith({ name: is.text, unit: is.text, server: count, value: amount }, ['name', 'unit', 'value']);
const report = objectWith<MetricsReport>({
  windowMs: amount,
  spanMs: amount,
  series: is.list(series, MAX_POINTS),
  totals: is.list(total, MAX_POINTS),
});
const pin = objectWith<Pin>({ id: is.text, name: is.text, json: is.longText(is.MAX_JSON) });
const notes = objectWith<MetricsNotes>({ windowMs: amount, pinned: count, pins: is.list(pin), overlay: is.text });

export function metricsNotes(value: unknown): Omit<MetricsNotes, 'pins'> & { pins: Pin[] } {
  const its = notes(value, 'notes');
  return { ...its, pins: its.pins.map((one) => ({ ...one, report: report(JSON.parse(one.json), 'report') })) };
}
