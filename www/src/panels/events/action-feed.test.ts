import { expect, test } from 'vitest';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { sized } from '../../../testing/sized.js';
import { Random } from '../../course/exercises/random.js';
import { Cluster, RaftError } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { zh } from '../../i18n/zh/index.js';
import { withRefusal } from '../../moves/recorded-moves.js';
import { freePlay, narrate } from '../../narration/moves/free-play.js';
import { describeStep } from '../../narration/steps/describe-step.js';
import { Operator } from '../../state/moves/operator.js';
import { ActionFeed } from './action-feed.js';

async function start(seed = 1) {
  const run = await Cluster.create({ servers: 5, spares: 2, seed });
  run.advance(1_000);
  return { run, feed: new ActionFeed(run) };
}

function told(feed: ActionFeed, t = en) {
  for (const row of feed.rows()) feed.tell(row, t);
  return feed.rows().map((row) => row.told?.move);
}

test.each(Array.from({ length: sized({ ci: 4, full: 30 }) }, (_, i) => i + 1))(
  'seed %i: each row says what the narrator says at its step',
  async (seed) => {
    const { run, feed } = await start(seed);
    const [random, t] = [new Random(seed), seed % 2 ? en : zh];
    for (let i = 0; i < 25; i++) {
      try {
        run.act(randomSandboxAction(run, random));
      } catch (error) {
        if (!(error instanceof RaftError) || error.code === 'panic') throw error;
      }
      run.advance(random.pick([0, 20, 300]));
      if (i % 6 === 0) told(feed, t);
    }
    const { headStep } = run.frame().header;
    const names = { ...t, freePlay: { ...freePlay, describeRemovedCandidates: () => [] } };
    const rows = feed.rows();
    expect(rows.length).toBeGreaterThan(15);
    for (const [i, row] of rows.entries()) {
      const next = rows[i - 1]?.move.step ?? headStep;
      if (row.move.actions.some((one) => 'client' in one)) expect(row.told?.step).toBeGreaterThanOrEqual(next);
      else expect(row.told?.step).toBe(next);
      run.seek(row.told?.step ?? 0);
      const live = narrate(run, withRefusal(run, { ...row.move }), names, { offersHeal: false, offersRestart: false });
      expect(row.told).toMatchObject(live ?? { move: describeStep(run, row.move.step + 1, t) });
    }
    run.dispose();
  },
);

test.each([
  [{ voters: [1, 2, 3, 4, 5, 6], joint: false }, /add S6\./],
  [{ voters: [1, 2, 3, 6, 7], joint: true }, /replace S4 and S5 with S6 and S7/],
])('a change to %j is one row, also with a write in between, and Auto traffic has none', async (goal, text) => {
  const { run, feed } = await start();
  const operator = new Operator();
  for (let i = 0; i < 60; i++) {
    operator.act(run, true, goal);
    if (i === 0) run.client('A').put('y', 'v'.repeat(200));
    run.advance(20);
  }
  expect(told(feed)).toEqual([expect.stringMatching(/^Write y = v+…v+: confirmed/), expect.stringMatching(text)]);
});

test('the rows are those of the whole current branch, and reading them does not move the run', async () => {
  const { run, feed } = await start();
  const { step } = run.frame().header;
  run.crash(1);
  run.seek(step);
  expect(told(feed)).toEqual(['You crashed S1.']);
  expect(run.frame().header.step).toBe(step);
  run.crash(2);
  expect(told(feed)).toEqual(['You crashed S2.']);
  run.switchBranch(0);
  expect(told(feed)).toEqual(['You crashed S1.']);
});

test('a reader keeps its step while it reads another', async () => {
  const { run } = await start();
  const reader = run.at(50);
  const hash = reader.traceHash();
  expect(reader.at(10).frame().header.step).toBe(10);
  expect(reader.traceHash()).toBe(hash);
});
