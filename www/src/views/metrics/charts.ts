import { bisector, max, nice } from 'd3-array';
import type { MetricsReport } from '../../analysis/index.js';
import type { PanelStrings } from '../../i18n/index.js';
import type { ChartId } from '../../scenario/presentation/highlight.js';
import { stringsOf } from './strings.js';

export type Points = readonly (readonly [number, number])[];
type Series = MetricsReport['series'][number];

/** One line of a chart. */
export interface Line {
  /** Of the series, such as `latencyP99`. */
  name: string;
  server: number | null;
  unit: string;
  label: string;
  points: Points;
  /** The same series in the compared run. */
  other: Points | null;
  /** The window length of the compared run. */
  otherMs: number;
}

/** Series of one unit that are read together. */
export interface Chart {
  id: string;
  title: string;
  unit: string;
  lines: Line[];
  /** The top of the scale. */
  most: number;
}

/** The approximate number of ticks on a value axis. */
export const LEVELS = 3;

/** What is drawn together. `messages.` stands for every kind of message. */
const CHARTS: readonly (readonly [id: ChartId, ...series: string[]])[] = [
  ['throughput', 'throughput', 'writes', 'reads'],
  ['latency', 'latencyP50', 'latencyP90', 'latencyP99', 'latencyMax'],
  ['messages', 'messages', 'messages.'],
  ['perCommit', 'messagesPerCommit'],
  ['hops', 'maxHops'],
  ['commits', 'commits'],
  ['syncs', 'syncs'],
  ['batches', 'meanBatch', 'maxBatch', 'maxSyncBatch'],
  ['elections', 'elections', 'electionsWon', 'leaderChanges'],
  ['downtime', 'downtime'],
  ['retries', 'retries', 'redirects'],
  ['logEntries', 'logEntries'],
  ['logBytes', 'logBytes'],
  ['snapshotBytes', 'snapshotBytes'],
  ['stateBytes', 'stateBytes'],
  ['unapplied', 'maxUnapplied'],
  ['uncommitted', 'maxUncommitted'],
];

/** The charts of a report in which something happened, and the titles of those in which nothing did. */
export function charts(
  report: MetricsReport,
  other: MetricsReport | null,
  t: PanelStrings,
): { all: Chart[]; busy: Chart[]; idle: string[] } {
  const known = new Set(CHARTS.flatMap(([, ...series]) => series));
  const rest = [...new Set(report.series.map(({ name }) => name))].filter(
    (name) => !known.has(name) && !name.startsWith('messages.'),
  );
  const all = [...CHARTS, ...rest.map((name) => [name, name] as const)].map(([id, ...names]) =>
    chart(id, names, report, other, t),
  );
  const busy = all.filter(({ lines }) => lines.some(hasValue));
  return { all, busy, idle: all.filter((one) => !busy.includes(one)).map(({ title }) => title) };
}

function chart(
  id: string,
  names: readonly string[],
  report: MetricsReport,
  other: MetricsReport | null,
  t: PanelStrings,
): Chart {
  const isWanted = ({ name }: Series) =>
    names.some((wanted) => name === wanted || (wanted.endsWith('.') && name.startsWith(wanted)));
  const lines = report.series.filter(isWanted).map((series): Line => {
    const twin = other?.series.find(({ name, server }) => name === series.name && server === series.server);
    return {
      name: series.name,
      server: series.server ?? null,
      unit: stringsOf(t).unit(series.unit),
      label: labelOf(series, t),
      points: begun(series.points, report.spanMs),
      other: twin ? begun(twin.points, other?.spanMs ?? 0) : null,
      otherMs: other?.windowMs ?? report.windowMs,
    };
  });
  const shown = lines.some(hasValue) ? lines.filter((line) => line.server !== null || hasValue(line)) : lines;
  return {
    id,
    title: stringsOf(t).chart[id] ?? id,
    unit: lines[0]?.unit ?? '',
    lines: shown,
    most: topOf(lines),
  };
}

/**
 * A server's size is that at the end of its window, which may be after a later change. This gives the window that begins at `atMs`
 * the sizes of the present instead. `present` measures the run up to now, and is called only if the chart has such lines.
 */
export function withPresentSizes(chart: Chart, atMs: number, present: () => MetricsReport): Chart {
  if (chart.lines.every(({ server }) => server === null)) return chart;
  const { series } = present();
  const lines = chart.lines.map((line): Line => {
    const now =
      series.find(({ name, server }) => name === line.name && server === line.server)?.points.at(-1)?.[1] ?? 0;
    return { ...line, points: line.points.map(([time, value]) => [time, time === atMs ? now : value]) };
  });
  return { ...chart, lines, most: Math.max(chart.most, topOf(lines)) };
}

/** The top of a scale that holds the lines. */
function topOf(lines: readonly Line[]): number {
  const measured = lines.flatMap(({ points, other }) => [...points, ...(other ?? [])]);
  return nice(0, max(measured, ([, value]) => value) || 1, LEVELS)[1];
}

/** A window that begins where the run ends has measured nothing yet. */
function begun(points: Points, spanMs: number): Points {
  return points.filter(([time]) => time < spanMs || time === 0);
}

function labelOf({ name, server }: Series, t: PanelStrings): string {
  if (server !== undefined) return t.serverName(server);
  return stringsOf(t).series[name] ?? name.replace(/^messages\./, '');
}

function hasValue({ points, other }: Line): boolean {
  return [...points, ...(other ?? [])].some(([, value]) => value !== 0);
}

const byTime = bisector<Points[number], number>(([time]) => time);

/** The value of a window, given the moment at which it begins; null where nothing was measured. */
export function valueAt(points: Points, timeMs: number): number | null {
  const found = points[byTime.left(points, timeMs)];
  return found && found[0] === timeMs ? found[1] : null;
}

/** What was measured at the same time in the run that a line is compared with. */
export function otherAt({ other, otherMs }: Line, timeMs: number): number | null {
  return other && valueAt(other, Math.floor(timeMs / otherMs) * otherMs);
}

/** The moment at which the window begins that a moment lies in. */
export function windowOf(timeMs: number, windowMs: number, spanMs: number): number {
  const last = Math.max(0, Math.ceil(spanMs / windowMs) - 1);
  return Math.min(last, Math.max(0, Math.floor(timeMs / windowMs))) * windowMs;
}
