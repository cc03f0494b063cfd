// The formats that 0.4.0 added, and the runs that scenario version 6 has changed since.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { parseAnnotations } from '../../app/embed-builder/annotation-address.js';
import { checkOf } from '../../src/analysis/clients/history-check.js';
import { subjectOf } from '../../src/debugger/panel/moment.js';
import { Cluster, type Scenario } from '../../src/engine.js';
import { compile } from '../../src/publish/markdown/recorder.js';
import { parseSubject } from '../../src/scenario/presentation/caption-subject.js';
import { RecordedRun } from '../../src/scenario/recorded/recorded-run.js';
import { captionMoments } from '../../src/store/playback/run-ahead.js';
import { fixture, rows } from '../examples.js';

const RELEASE = 'ba33e847';

test.for(rows(RELEASE, 'version-5-texts.jsonl'))(
  'with `version 5`, $name gives its stored run',
  async ({ name, text }) => {
    using cluster = await Cluster.fromScenario((await compile(`version 5\n${text}`)) as Scenario);
    cluster.runScript();
    expect(cluster.traceHash()).toBe(rows(RELEASE, 'runs.jsonl').find((run) => run.name === name).traceHash);
  },
);

test('a recorded `history` has its verdict: the last read makes it not linearizable', () => {
  const [path] = /raft\/recordings\/\w+\.json\.gz/.exec(fixture(RELEASE, 'baked-history/index.html')) ?? [];
  const file = readFileSync(new URL(`../../fixtures/${RELEASE}/baked-history/${path}`, import.meta.url));
  const run = RecordedRun.parse(String(gunzipSync(file)));
  const check = checkOf(run);
  expect(check).toMatchObject({ orders: [[0, 1, 2]], breaks: [{ operation: 3, kind: 'stale' }] });
  run.seek((check?.linearizableUntil ?? 0) + 1);
  expect(run.history()[3]).toMatchObject({ kind: 'get', mode: 'local', outcome: 'ok' });
});

test('the captions of an address and of a scenario keep their subjects', async () => {
  const { address, moments, scenario } = JSON.parse(fixture(RELEASE, 'caption-subjects.json'));
  const { captions } = parseAnnotations(address.slice(address.indexOf('#')));
  expect(captions.map(({ text }) => text)).toEqual(moments.map(([, text]: [number, string]) => text));
  const stored = captions.map(({ subject }) => parseSubject(subject));
  expect(stored).not.toContain(undefined);

  using cluster = await Cluster.fromScenario(scenario);
  const stops = captionMoments(cluster).map((moment, at, all) => subjectOf(cluster, moment, all[at - 1]));
  expect(stops.map(({ rule, explanation }) => rule && [explanation.server, rule])).toEqual(
    stored.map((subject) => subject && [subject.server, subject.rule]),
  );
});
