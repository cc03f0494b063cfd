// Every lesson, in every variant, with its rule and without it.

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readCurriculum } from '../../tools/scripts/site/course.mjs';
import { withLineNumbers } from '../../tools/scripts/site/lesson-anchors.mjs';
import { readLesson } from '../../tools/scripts/site/lesson-files.mjs';
import { appearance, countBits } from '../../www/src/analysis/index.js';
import { Cluster } from '../../www/src/engine.js';
import { en } from '../../www/src/i18n/en/index.js';
import { type LessonRun, type Step, versusOf } from '../../www/src/scenario/lessons/lesson.js';
import { moveTo } from '../../www/src/store/playback/pacing.js';
import { pacedRun } from '../../www/src/store/playback/run-ahead.js';
import { lessonFor } from '../../www/src/store/sources/lessons.js';
import { scenarioNames } from '../../www/src/store/sources/scenarios.js';
import type { Source } from '../../www/src/store/sources/source.js';
import { Workshop } from '../../www/src/workshop.js';
import { atLessonStep } from '../../www/testing/lesson-step.js';
import { openCluster } from '../../www/testing/open-cluster.js';
import { testSample } from '../../www/testing/sample.js';
import { scanFolder } from '../../www/testing/scan.js';
import { checkLesson, runsOf } from './check.js';
import { extensionsOf } from './extensions.js';

const at = (path: string) => new URL(`../../${path}`, import.meta.url);
const scenarioText = (id: string) => readFileSync(at(`scenarios/${id}.json`), 'utf8');
const namesIn = (folder: string, ending: string) =>
  scanFolder(at(folder), new RegExp(`\\${ending}$`))
    .map((name) => name.slice(0, -ending.length))
    .sort();
const IDS = readCurriculum().chapters.flatMap(({ lessons }) => lessons);
/** These have more than half of the steps of all lessons. */
const LONG = ['fsync-ceiling', 'replicas-are-not-throughput'];

type Run = Omit<LessonRun, 'steps'> & { steps: [Step, Step, Step, Step, Step] };

test('every row of the curriculum has one scenario and one lesson', () => {
  expect(IDS).toHaveLength(87);
  expect(namesIn('scenarios', '.json')).toEqual(IDS.toSorted());
  expect(namesIn('course/content/lessons', '.yaml')).toEqual(IDS.toSorted());
});

const HOLDS = '%s: each step is reached in order and in time, its claim holds, and a takeaway follows';
async function expectToHold(id: string) {
  expect(await checkLesson(scenarioText(id), readLesson(id))).toEqual([]);
}

// Raft and the other designs are checked by different code, so each has a sample of its own.
const isRaft = (id: string) => scenarioNames().includes(id);
testSample(IDS.filter((id) => isRaft(id) && !LONG.includes(id)))(HOLDS, expectToHold);
testSample(IDS.filter((id) => !isRaft(id)))(HOLDS, expectToHold);
test.each(LONG)(HOLDS, { tags: 'full' }, expectToHold);

testSample<[string, (runs: { main: Run; 'main/off'?: Run }) => unknown, string]>([
  ['a false claim', ({ main }) => (main.steps[0].claim = { type: 'leader', server: 3 }), 'main: the claim of step 1'],
  ['a missing translation', ({ main }) => (main.steps[1].zh = main.steps[1].en), 'step 2 needs English and Chinese'],
  ['a run without text', (runs) => delete runs['main/off'], 'main/off: the run has no text'],
  ['a step out of order', ({ main }) => (main.steps[3].at = { line: 1 }), 'step 4 is at the same moment as step 3'],
  ['a step that never comes', ({ main }) => (main.steps[4].at = { line: 99 }), 'step 5 of the lesson is never reached'],
  ['a highlight of nothing', ({ main }) => (main.steps[0].highlight = 'client:b'), 'step 1 highlights what is not'],
  ['an empty drawing', ({ main }) => (main.steps[0].highlight = 'copies:#99'), 'step 1 highlights what is not'],
  ['two drawings', ({ main }) => (main.steps[0].highlight = 'copies vote'), 'step 1 has more than one drawing'],
  ['a comparison with no run', ({ main }) => (main.versus = 'none'), 'versus names none, which is not a run'],
  ['a comparison with itself', ({ main }) => (main.versus = 'main'), 'versus cannot name main'],
  ['a sequel that is no run', ({ main }) => (main.sequel = 'none'), 'sequel must name another run'],
  ['a pair without a comparison', ({ main }) => delete main.compare, 'main: it is followed by main/off, so it needs'],
  ['equal sides', ({ main }) => (main.compare = { steps: [4, 4], facts: [{ of: 'leaders' }] }), 'end in the same fact'],
  ['a fact of nothing', ({ main }) => main.compare?.steps.fill(2), 'a fact cannot be measured at step 2'],
  ['a side without its step', ({ main }) => main.compare?.steps.fill(9), 'compare needs a step of main and one of'],
  ['a rule that does not apply', ({ main }) => (main.steps[1].rule = 'truncate'), 'step 2 names the rule truncate'],
  ['a rule at the wrong server', ({ main }) => (main.steps[1].server = 3), 'step 2 names the rule winElection'],
  ['no citation', ({ main }) => (main.takeaway.en = 'Check first.'), 'the takeaway cites no section'],
])('the check finds %s', async (_, damage, expected) => {
  const lesson = readLesson('stale-read');
  damage(lesson.runs);
  expect((await checkLesson(scenarioText('stale-read'), lesson)).join('\n')).toContain(expected);
});

testSample<[string, string, object, string]>([
  [
    'harm after the picture',
    'stale-snapshot',
    { steps: [4, 4], facts: [{ of: 'copies', command: 'y=2' }] },
    'main/off: safety is violated only after step 4',
  ],
  [
    'a stale read on both sides',
    'zookeeper-sessions',
    { view: 'history' },
    'both sides of the comparison show a stale read',
  ],
  ['a drawing on one side', 'two-servers', { highlight: undefined }, 'have different drawings'],
  [
    'an operation that is not shown',
    'ack-before-fsync',
    { facts: [{ of: 'operation', number: 1 }] },
    "only a client's latest operation",
  ],
  ['a drawing that hides the history', 'lease-and-clock', { highlight: undefined }, 'takes the place of the history'],
  ['a fact without its view', 'figure-8', { view: 'history' }, 'it needs the view logs'],
  ['values that are not shown', 'split-brain', { highlight: '#3' }, 'it needs the highlight "state"'],
  ['a highlight of nothing', 'figure-8', { highlight: '#9' }, 'the comparison highlights what is not there'],
])('the check of a comparison finds %s', async (_, id, change, expected) => {
  const lesson = readLesson(id);
  Object.assign(lesson.runs.main.compare, change);
  expect((await checkLesson(scenarioText(id), lesson)).join('\n')).toContain(expected);
});

testSample([
  ['figure-8', 'S1 has dropped the uncommitted x=2 and x=4 | S1 has lost the committed x=2'],
  ['read-index', 'Read of x failed | Stale read of x returned 1'],
  ['one-at-a-time-bug', 'S2 has dropped the uncommitted entry 3 | S2 has lost the committed entries 3–4'],
  ['fast-backup', 'S1 is repaired after 2 round trips | S1 is still not repaired after 10 round trips'],
])('the comparison of %s names what goes wrong', async (id, facts) => {
  const lines: string[] = [];
  await checkLesson(scenarioText(id), readLesson(id), (line) => lines.push(line));
  expect(lines.at(-1)).toContain(facts);
});

testSample(readCurriculum().core)("%s is on the core path, so every run is the paper's Raft", async (id) => {
  for (const scenario of (await runsOf(scenarioText(id))).values()) expect(extensionsOf(scenario)).toEqual([]);
});

test.each([
  ['stale-read', 'main', 'main/off'],
  ['stale-read', 'main/off', undefined],
  ['copy-on-write', 'deposed', 'deposed/off'],
  ['single-point-of-failure', 'main', 'three-servers'],
  ['figure-7', 'main', undefined],
])('%s: the run %s is followed by %s', (id, key, expected) => {
  expect(versusOf(readLesson(id), key)).toBe(expected);
});

testSample(['en', 'zh'])('the check finds an extension that the text does not name in %s', async (language) => {
  const lesson = readLesson('no-majority-no-progress');
  const step = lesson.runs.main.steps[2];
  step[language] = step[language].replace(/check-quorum/i, 'a rule');
  expect(await checkLesson(scenarioText('no-majority-no-progress'), lesson)).toEqual([
    expect.stringMatching(/^main: it depends on checkQuorum, .* the claim of step 3 does not hold$/),
  ]);
});

testSample([3, 4])(
  'split-vote: in step %i the candidates have counted the votes that the text gives them',
  async (step) => {
    const candidates = (await atLessonStep({ scenario: 'split-vote' }, step))
      .frame()
      .servers.filter((one) => appearance(one) === 'candidate');
    expect(Object.fromEntries(candidates.map(({ id, votesGranted }) => [id, countBits(votesGranted)]))).toEqual({
      2: 1,
      3: 2,
      5: 2,
    });
  },
);

test('figure-8: a blocked commit is worded with the copies that the leader knows of, since the logs show more', async () => {
  const cluster = await atLessonStep({ scenario: 'figure-8' }, 3);
  expect(cluster.frame().servers.filter(({ lastIndex }) => lastIndex >= 1)).toHaveLength(5);
  expect(en.hindrances(cluster.inspect(1))).toEqual([
    'S1 cannot commit entry 1 yet: it knows of 2 of the 3 copies needed; not acknowledged by S3, S4, S5',
  ]);
});

test('timeout-bounds: the good run has the order of magnitude that the lesson asks for', () => {
  const { options, network } = JSON.parse(scenarioText('timeout-bounds')).cluster;
  const meanRoundTrip = network.latencyMs[0] + network.latencyMs[1];
  expect(options.electionTimeoutMs[0]).toBeGreaterThanOrEqual(10 * meanRoundTrip);
});

test('a run gets the text of exactly that run, also from a link', async () => {
  const lastStep = async (source: Source) => {
    const cluster = await openCluster(source);
    const text = lessonFor(cluster)?.story.moments.at(-1)?.text.en;
    const link = await cluster.link();
    cluster.dispose();
    return { text, link };
  };
  const { runs } = readLesson('stale-read');
  const off = await lastStep({ scenario: 'stale-read', rule: 'off' });
  expect(off.text).toBe(runs['main/off'].steps.at(-1).en);
  expect((await lastStep({ src: off.link })).text).toBe(off.text);
  expect((await lastStep({ scenario: 'stale-read', rule: 'on' })).text).toBe(runs.main.steps.at(-1).en);
  expect((await lastStep({ scenario: 'stale-read', seed: 99 })).text).toBeUndefined();
});

testSample(scenarioNames())('%s: `end` opens a step with no script left to interfere', async (scenario) => {
  const step = Math.ceil(readLesson(scenario).runs.main.steps.length / 2);
  const states = [];
  for (const end of [undefined, String(step)]) {
    const cluster = await openCluster({ scenario, end });
    const moment = lessonFor(cluster)?.story.moments[step - 1];
    if (!moment) throw new Error(`there is no step ${step}`);
    moveTo(pacedRun(cluster), moment);
    const { timeMs, servers, messages } = cluster.view();
    states.push({ timeMs, servers, messages });
    if (end) expect(cluster.linesCarriedOut()).toBe(cluster.experiment.script?.length ?? 0);
    cluster.dispose();
  }
  expect(states[1]).toEqual(states[0]);
});

// The engine of a page has no consistency checkers, so a claim cannot state these.
testSample([
  ['consistency-ladder', 'sequential', ['linearizable']],
  ['consistency-ladder', undefined, []],
  ['consistency-ladder', 'backwards', ['linearizable', 'sequential', 'monotonic-reads', 'monotonic-writes']],
  ['consistency-ladder', 'own-write', ['linearizable', 'sequential', 'read-your-writes']],
  ['linearizable-or-not', undefined, []],
  ['linearizable-or-not', 'overlap', []],
  ['linearizable-or-not', 'none', ['linearizable']],
])('%s %s violates the levels that its text names', async (scenario, variant, violated) => {
  const cluster = await openCluster({ scenario, variant });
  const workshop = new Workshop({ worker: false });
  cluster.runScript();
  const { levels } = await workshop.checkRun(cluster.save());
  expect(levels.filter(({ verdict }) => verdict === 'violated').map(({ level }) => level)).toEqual(violated);
  workshop.dispose();
  cluster.dispose();
});

// The history's verdict is only about linearizability, so a green one would contradict the violation beside it.
testSample(IDS.filter((id) => isRaft(id) && JSON.stringify(readLesson(id)).includes('"view":"history"')))(
  '%s: no step shows a linearizable history while safety is violated',
  async (scenario) => {
    const workshop = new Workshop({ worker: false });
    onTestFinished(() => workshop.dispose());
    const misleading = [];
    for (const [key, run] of Object.entries<LessonRun>(readLesson(scenario).runs))
      for (const [i, { view = run.view }] of run.steps.entries()) {
        if (view !== 'history') continue;
        const [variant, rule] = key.split('/') as [string, Source['rule']];
        const source = { scenario, variant: variant === 'main' ? undefined : variant, rule };
        const cluster = await atLessonStep(source, i + 1);
        if (cluster.frame().header.violations === 0) continue;
        cluster.fork();
        const { levels } = await workshop.checkRun(cluster.save());
        if (levels[0]?.verdict === 'holds') misleading.push(`${key}, step ${i + 1}`);
      }
    expect(misleading).toEqual([]);
  },
);

test('a step finds its script step by name, in the script of its own run', () => {
  const lessonAt = (line: unknown) => ({
    runs: { main: { steps: [{ at: { line } }] }, 'late/off': { steps: [{ at: { line } }] } },
  });
  const scenario = {
    script: [{ name: 'crash' }, { name: 'twice' }, { name: 'twice' }],
    variants: [{ id: 'late', script: [{}, {}, { name: 'crash' }] }],
  };
  const { runs } = withLineNumbers(lessonAt('crash'), scenario);
  expect(Object.values(runs).map(({ steps }) => steps[0]?.at.line)).toEqual([1, 3]);
  expect(() => withLineNumbers(lessonAt('crush'), scenario)).toThrow(
    'main: step 1: no script step has the name "crush"; the names are: crash',
  );
  expect(() => withLineNumbers(lessonAt(1), scenario)).toThrow('no script step has the name 1');
  expect(() => withLineNumbers(lessonAt('twice'), scenario)).toThrow('several script steps have the name "twice"');
});

test.for<[scenario: string, variant: string | undefined, version: number]>([
  ['figure-8', undefined, 3],
  ['election-timer-reset', undefined, 4],
  ['timeout-bounds', 'too-short', 3],
  ['figure-7', undefined, 2],
])('a stored link to %s %s with scenario version %i keeps its captions', async ([scenario, variant, version]) => {
  const captionsOf = (run: Cluster) => lessonFor(run)?.story.moments.map(({ text }) => text.en);
  using current = await openCluster({ scenario, variant });
  using stored = await Cluster.fromScenario({ ...current.experiment, version });
  using opened = await openCluster({ text: (await stored.link()).replace(/^[^#]*/, '') });
  expect(opened.experiment.version).toBe(version);
  expect(captionsOf(current)).not.toHaveLength(0);
  expect(captionsOf(opened)).toEqual(captionsOf(current));
});
