// Scales, windows, lines and files of the metrics.

import { scaleLinear } from 'd3-scale';
import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { MetricsReport } from '../../analysis/index.js';
import { loadStrings, withPanelWords } from '../../i18n/index.js';
import { toSvg } from '../../ui/graphics/write.js';
import { charts, valueAt, windowOf, withPresentSizes } from './charts.js';
import { csv } from './csv.js';
import { figure } from './figure.js';
import { Measurer } from './measurer.js';
import { stringsOf } from './strings.js';
import { trace } from './trace.js';

const en = await withPanelWords(await loadStrings('en'));

const REPORT: MetricsReport = {
  windowMs: 100,
  spanMs: 350,
  series: [
    {
      name: 'throughput',
      unit: 'operations/s',
      points: [
        [0, 0],
        [100, 40],
        [200, 70],
        [300, 20],
      ],
    },
    {
      name: 'latencyP50',
      unit: 'ms',
      points: [
        [100, 12.5],
        [300, 14],
      ],
    },
    { name: 'messages', unit: 'messages/s', points: [[0, 5]] },
    { name: 'messages.PreVote', unit: 'messages/s', points: [[0, 5]] },
    { name: 'syncs', unit: 'syncs/s', points: [[0, 0]] },
    { name: 'logEntries', unit: 'entries', server: 2, points: [[0, 3]] },
    { name: 'brandNew', unit: 'things', points: [[0, 1]] },
  ],
  totals: [],
};

test('a window without anything to measure interrupts the line, and one alone can be seen', () => {
  const points = [100, 200, 400].map((time) => [time, time / 100] as const);
  const scale = scaleLinear([0, 1], [0, 1]);
  expect(trace(points, 100, scale, scale)).toBe('M100,1L200,2M399,4h2');
  const latency = REPORT.series[1]?.points ?? [];
  expect([valueAt(latency, 200), valueAt(latency, 300)]).toEqual([null, 14]);
});

test('a window that begins where the run ends is not drawn: it would look like a fall to nothing', () => {
  const ended = { ...REPORT, spanMs: 300 };
  expect(charts(ended, null, en).busy[0]?.lines[0]?.points.at(-1)).toEqual([200, 70]);
  expect(windowOf(300, 100, 300)).toBe(200);
});

test("the present window has a server's present size, and a chart without sizes measures nothing", () => {
  const sizes = (...values: number[]): MetricsReport => ({
    ...REPORT,
    series: [{ name: 'logEntries', unit: 'entries', server: 2, points: values.map((value, i) => [100 * i, value]) }],
  });
  const [log] = charts(sizes(3, 0, 5), null, en).busy.map((chart) => withPresentSizes(chart, 100, () => sizes(3, 50)));
  expect(log?.lines[0]?.points.map(([, value]) => value)).toEqual([3, 50, 5]);
  expect(log?.most).toBeGreaterThanOrEqual(50);
  const rates = charts(REPORT, null, en).busy.filter(({ id }) => id === 'throughput');
  expect(rates.map((chart) => withPresentSizes(chart, 100, expect.unreachable))).toEqual(rates);
});

test('during playback, a size is not taken from later in its window', async () => {
  using run = await openCluster({ servers: 3, seed: 1 });
  run.advance(1_000);
  const { step } = run.frame().header;
  run.client('a').put('x', '1');
  run.advance(4_000);
  const measurer = new Measurer(() => {});
  measurer.window(2_000);
  const entriesIn = (report?: MetricsReport) =>
    report?.series.find(({ name }) => name === 'logEntries')?.points.at(-1)?.[1];
  const playedAt = (at: number) => {
    run.seek(at);
    return entriesIn(measurer.read(run, [], true).present?.());
  };
  expect([step, run.stepAt(3_000), step].map(playedAt)).toEqual([1, 2, 1]);
});

test('every moment belongs to a window, the last one too', () => {
  expect([0, 99, 100, 349, 9_999].map((time) => windowOf(time, 100, 350))).toEqual([0, 0, 100, 300, 300]);
});

test('every series is drawn somewhere, also one that nobody has placed; charts in which nothing happened are only named', () => {
  const { busy, idle } = charts(REPORT, null, en);
  const drawn = busy.flatMap(({ lines }) => lines.map(({ name }) => name));
  expect(drawn.toSorted()).toEqual([
    'brandNew',
    'latencyP50',
    'logEntries',
    'messages',
    'messages.PreVote',
    'throughput',
  ]);
  expect(idle).toContain('Disk syncs');
});

test('another run lies under the lines of the same name and server', () => {
  const other = {
    ...REPORT,
    series: [{ name: 'logEntries', unit: 'entries', server: 2, points: [[0, 900]] as [number, number][] }],
  };
  const log = charts(REPORT, other, en).busy.find(({ id }) => id === 'logEntries');
  expect(log?.lines[0]?.other).toEqual([[0, 900]]);
  expect(log?.most).toBe(1_000);
});

test('a count of one uses the singular', () => {
  const said = ['writes', 'entries', 'messages/entry', 'ms'].map((unit) => stringsOf(en).unit(unit, 1));
  expect(said).toEqual(['write', 'entry', 'message/entry', 'ms']);
  expect(stringsOf(en).unit('retries', 2)).toBe('retries');
});

test('a CSV file has a line for each point; a name can be no formula and breaks no line', () => {
  const lines = csv([{ name: '=HYPERLINK("x"),\n', report: REPORT }]).trimEnd();
  expect(lines.split('\n')[0]).toBe('run,name,unit,server,time_ms,value');
  expect(lines).toContain(`"'=HYPERLINK(""x""),\n",logEntries,entries,2,0,3`);
});

test('a figure holds every chart, and foreign words in it stay words', () => {
  const palette = { font: 'Inter', ink: '#000', muted: '#555', grid: '#ddd', lines: ['#00f'] };
  const evil = '</text><script>alert(1)</script>';
  const options = { windowMs: 100, endMs: 350, other: evil };
  const picture = figure(charts(REPORT, null, en).busy, palette, options, en);
  expect(picture.about).toContain(evil);
  const document = toSvg({ ...picture, background: '#fff' }, picture.about ?? '');
  expect(document).not.toContain('<script');
  expect(document).toContain('operations/s');
  expect(document).not.toContain('NaN');
});

test('the legend of a figure names every line, in as many rows as it takes', () => {
  const kinds = [
    'PreVote',
    'RequestVote',
    'AppendEntries',
    'InstallSnapshot',
    'TimeoutNow',
    'ReadIndex',
    'ClientReply',
  ];
  const series = kinds.map((kind) => ({
    name: `messages.${kind}`,
    unit: 'messages/s',
    points: [[0, 5]] as [number, number][],
  }));
  const palette = { font: 'Inter', ink: '#000', muted: '#555', grid: '#ddd', lines: ['#00f'] };
  const options = { windowMs: 100, endMs: 350, other: null };
  const { busy } = charts({ ...REPORT, series }, null, en);
  const { marks, height } = figure(busy, palette, options, en);
  const names = marks.filter((mark) => mark.kind === 'text').filter(({ text }) => kinds.includes(text));
  expect(names.map(({ text }) => text)).toEqual(kinds);
  expect(new Set(names.map(({ y }) => y)).size).toBe(3);
  expect(Math.max(...names.map(({ y }) => y))).toBeLessThan(height);
});
