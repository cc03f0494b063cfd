import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { progressLines } from './progress.js';
import { compile, markup, messageOf, record, warningsIn } from './recorder.js';

const TEXT = 'servers 3\nelect S1\n> S1 leads.\ncrash S1\n> S1 is down.';

test('a figure has its option lines as attributes, and rests unless it has a start', async () => {
  const { attributes, recording } = await record(`id a\nloop\n${TEXT}`);
  expect(attributes).toMatchObject({ id: 'a', loop: '', show: 'ring logs caption', rest: '' });
  expect(RecordedRun.parse(recording).moments).toHaveLength(2);
  expect((await record(`rest 1\n${TEXT}`)).attributes.rest).toBe('1');
  expect((await record(`start 2\n${TEXT}`)).attributes).not.toHaveProperty('rest');
});

test.each([
  [`${TEXT}\nrestrat S1`, /^a\.raft:6: there is no command "restrat"; did you mean "restart"/],
  [`${TEXT}\nshow rnig`, /^a\.raft:6: there is no view "rnig"; did you mean "ring"/],
  [`start 1\nend 9\n${TEXT}`, /^a\.raft:2: there is no moment "9"; did you mean "2"/],
  [`${TEXT}\nrest 3`, /^a\.raft:6: there is no moment "3"/],
  [`start 2\nend 1\n${TEXT}`, /^a\.raft:2: end "1" is before start "2"/],
  [`${TEXT}\ncontrols nnoe`, /^a\.raft:6: unexpected "nnoe".*did you mean "none"/],
  [`${TEXT}\nheight tall`, /^a\.raft:6: unexpected "tall" \(example: height 300\)$/],
  ['\nscenario figure8', /^a\.raft:2: there is no scenario "figure8"; did you mean "figure-8"/],
  ['scenario figure-8\nvariant x', /^a\.raft:2: figure-8 has no variant "x"/],
  ['{ "cluster": ', /^a\.raft: this is not JSON/],
])('the mistake in %j is placed', async (text, message) => {
  expect(await record(text).catch((error) => messageOf(error, 'a.raft'))).toMatch(message);
});

test.each([TEXT, 'scenario split-brain', '{ "cluster": { "servers": 3 } }'])('%j compiles', async (text) => {
  const cluster = await Cluster.fromScenario(JSON.stringify(await compile(text)));
  expect(cluster.runScript()).toBe(true);
  expect(cluster.failures()).toEqual([]);
  cluster.dispose();
});

// www/consumers/record.spec.ts records this run to its end.
test('the recording of 25 servers for 90 s begins', async () => {
  const stop = (line: string) => {
    throw new Error(line);
  };
  await expect(record('servers 25\nelect S1\nwait 60s\nwait 30s', stop)).rejects.toThrow(
    /^recording 44,\d+ steps: 0%$/,
  );
});

test('a long run reports each tenth once, and a short run nothing', async () => {
  const lines: string[] = [];
  await record(TEXT, (line) => lines.push(line));
  expect(lines).toEqual([]);
  const report = progressLines((line) => lines.push(line));
  for (let step = 0; step <= 4_321; step++) report({ step, steps: 4_321, servers: 25 });
  expect(lines).toEqual(Array.from({ length: 11 }, (_, tenths) => `recording 4,321 steps: ${10 * tenths}%`));
});

test('a warning names the file and the line', async () => {
  expect(await warningsIn('elect S1\n\ntimeout S1', 'a.raft')).toEqual([
    expect.stringMatching(/^a.raft:3: warning: this timeout/),
  ]);
  expect(await warningsIn('{ "cluster": { "servers": 3 } }', 'a.json')).toEqual([]);
});

test('the markup has nothing that Markdown or a template would read', () => {
  const text = '> "<b>" & {{ x }}\n\n';
  const escaped = '&gt; &quot;&lt;b&gt;&quot; &amp; &#123;&#123; x &#125;&#125;&#10;&#10;';
  expect(markup({ loop: '', source: text }, text).split('\n')).toEqual([
    `<raft-playground loop source="${escaped}">`,
    `<pre><code>${escaped}</code></pre>`,
    '</raft-playground>',
  ]);
});
