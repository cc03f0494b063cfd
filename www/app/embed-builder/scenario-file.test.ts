import { expect, test } from 'vitest';
import { Random } from '../../../course/challenges/exercises/random.js';
import type { RunState } from '../../src/engine/run.js';
import { Cluster, STATUS } from '../../src/engine.js';
import { withPlaced } from '../../src/publish/captions/annotations.js';
import { captionMoments } from '../../src/store/playback/run-ahead.js';
import { openCluster } from '../../testing/open-cluster.js';
import { seedsUpTo, sized } from '../../testing/sized.js';
import { addressOf, type Choices, choicesFor, withCaptions } from './choices.js';
import { type ScenarioFile, scenarioFile } from './scenario-file.js';

const SERVERS = [1, 2, 3];
const ACTIONS = 5;

/** With one latency, the messages of a broadcast arrive in one instant. */
const withEqualLatency = (seed: number) => Cluster.create({ servers: 3, seed, network: { latencyMs: [10, 10] } });

function isWithinInstant(run: Cluster): boolean {
  const { timeMs, nextTimeMs } = run.frame().header;
  return timeMs === nextTimeMs;
}

function stepIntoInstant(run: Cluster): void {
  while (run.step() && !isWithinInstant(run));
}

const post = async (run: Cluster): Promise<Choices> =>
  (await withCaptions(choicesFor({ search: '', hash: await run.link() }), 'en')).choices;

const save = (choices: Choices): Promise<ScenarioFile> => scenarioFile(addressOf(choices, '') ?? '');

function addCaption({ annotations }: Choices, run: Cluster, step: number): void {
  const { timeMs } = run.at(step).frame().header;
  annotations.captions = withPlaced(annotations.captions, { step, timeMs, text: `At step ${step}.` });
}

const shownIn = (run: RunState) => ({
  roles: run.frame().servers.map(({ status, role, term }) => [status, role, term]),
  logs: SERVERS.map((id) => run.log(id).entries.map(({ index, term, text }) => [index, term, text])),
  answers: run.history().map(({ client, kind, outcome, value }) => [client, kind, outcome, value]),
});

/** Some of its actions lie between two events of one instant. One server stays up, so that there are always events. */
async function randomRun(seed: number, random: Random): Promise<{ run: Cluster; actsWithinInstant: boolean }> {
  const run = await withEqualLatency(seed);
  let actsWithinInstant = false;
  run.advance(500);
  for (let count = 0; count < ACTIONS; count++) {
    if (random.chance(0.15)) run.runUntil({ type: 'message', kind: 'AppendEntries', atLeast: 2 }, { maxSteps: 50 });
    for (let steps = random.chance(0.3) ? random.between(1, 4) : 0; steps > 0; steps--) run.step();
    actsWithinInstant ||= isWithinInstant(run);
    const { id, status } = run.frame().servers[0] ?? expect.unreachable();
    random.pick([
      () => run.client(`c${count}`).put('x', `v${count}`),
      () => run.client(`c${count}`).get('x'),
      () => run.act({ type: status === STATUS.crashed ? 'restart' : 'crash', server: id }),
      () => run.partition([[1, 2], [3]]),
    ])();
    run.advance(random.between(5, 200) + 0.5);
  }
  return { run, actsWithinInstant };
}

test('a saved file plays the run that was shown, with the same logs, roles and answers at each caption', async () => {
  const seen = new Set<string>();
  for (const seed of seedsUpTo(sized({ ci: 16, full: 150 }))) {
    const random = new Random(seed);
    const made = await randomRun(seed, random);
    using run = made.run;
    const choices = await post(run);
    if (random.chance(0.5)) addCaption(choices, run, random.between(1, run.frame().header.step));
    const { kind, text } = await save(choices);
    seen.add(kind).add(made.actsWithinInstant ? 'an action within an instant' : kind);

    using replay = await openCluster({ text });
    if (kind === 'recording') expect(replay.traceHash(), `seed ${seed}`).toBe(run.traceHash());
    else
      expect(
        captionMoments(replay).map(({ step, text }) => [text.en, shownIn(replay.at(step))]),
        `seed ${seed}`,
      ).toEqual(choices.annotations.captions.map(({ step = 0, text }) => [text, shownIn(run.at(step))]));
  }
  expect([...seen].sort()).toEqual(['an action within an instant', 'recording', 'scenario']);
});

test('a caption between the arrivals of one entry at two followers makes the file a recording', async () => {
  using run = await withEqualLatency(1);
  run.advance(500.5);
  run.propose(run.leader() ?? 0, 'x=1');
  const holders = () => run.frame().servers.filter(({ lastIndex }) => lastIndex === 2).length;
  while (holders() < 2) stepIntoInstant(run);
  const { step } = run.frame().header;
  expect(holders()).toBe(2);
  run.advance(100.25);
  const choices = await post(run);
  choices.annotations.captions = [];
  choices.annotations.title = 'Mine';
  expect((await save(choices)).kind).toBe('scenario');
  addCaption(choices, run, step);
  const { kind, text } = await save(choices);
  using replay = await openCluster({ text });
  expect([kind, replay.experiment.title.en, replay.traceHash()]).toEqual(['recording', 'Mine', run.traceHash()]);
});
