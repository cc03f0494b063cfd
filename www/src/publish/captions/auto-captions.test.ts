import { expect, onTestFinished, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { addressOf, choicesFor, figureOf, withCaptions } from '../../../app/embed-builder/choices.js';
import { openCluster } from '../../../testing/open-cluster.js';
import { testSample } from '../../../testing/sample.js';
import { sampledInCi, seedsUpTo, sized } from '../../../testing/sized.js';
import { leaderOf } from '../../analysis/index.js';
import { MAX_HASH } from '../../engine/formats/link.js';
import { type Action, type Cluster, STATUS } from '../../engine.js';
import type { Language } from '../../i18n/index.js';
import { AutomaticRequests } from '../../store/live/automatic-requests.js';
import { captionMoments } from '../../store/playback/run-ahead.js';
import { BranchBook } from '../../store/runs/branches.js';
import { UndoStack } from '../../store/runs/undo-stack.js';
import { embedPageUrl } from '../../store/sharing/embedding.js';
import { scenarioNames } from '../../store/sources/scenarios.js';
import type { Source } from '../../store/sources/source.js';

const HOME = new URL('https://example.org/');

async function open(source: Source): Promise<Cluster> {
  const run = await openCluster(source);
  onTestFinished(() => run.dispose());
  return run;
}

async function sandbox(seed = 1): Promise<Cluster> {
  const run = await open({ servers: 5, seed, preset: 'paper' });
  run.advance(500);
  return run;
}

/** Presses the button, and reloads the Embed page. */
async function post(run: Cluster, language: Language = 'en') {
  const first = await withCaptions(choicesFor(new URL(embedPageUrl(await run.link(), HOME))), language);
  const choices = choicesFor({ search: '', hash: addressOf(first.choices, '') ?? '' });
  const { captions } = choices.annotations;
  const figure = await figureOf(choices, '');
  return { choices, captions, texts: captions.map(({ text }) => text), omitted: first.omitted, figure };
}

const eventsOf = (run: Cluster): string[] =>
  run.events({ limit: 100_000 }).map(({ kind, text }) => (kind === 'acted' ? kind : text));
const countActions = (run: Cluster): number => run.lastEvents({ kinds: ['acted'], limit: 1_000 }).length;

function randomAction(run: Cluster, random: Random): Action {
  const server = random.between(1, 5);
  if (run.frame().servers[server - 1]?.status === STATUS.crashed) return { type: 'restart', server };
  const [message] = run.messages();
  return random.pick<Action>([
    { type: 'clientWrite', client: `c${run.frame().header.step}`, key: 'x', value: String(random.between(1, 99)) },
    { type: 'crash', server },
    { type: 'partition', groups: [[server], [1, 2, 3, 4, 5].filter((id) => id !== server)] },
    { type: 'heal' },
    { type: 'timeout', server },
    message ? { type: 'drop', message: message.id } : { type: 'snapshot', server },
  ]);
}

/** An even seed acts while stepping, and an odd one while playing. */
async function randomRun(seed: number): Promise<Cluster> {
  const [run, random, undo] = [await sandbox(seed), new Random(seed), new UndoStack()];
  const book = new BranchBook();
  const proceed = () => {
    if (seed % 2 === 1) run.advance(random.between(1, 300_000) / 1_000);
    else for (let steps = random.between(0, 30); steps > 0; steps--) run.step();
  };
  proceed();
  for (let moves = 0; moves < 5; moves++) {
    undo.act(run, () => run.act(randomAction(run, random)));
    proceed();
    const isUndone = random.chance(0.15);
    if (isUndone) undo.undo(run, book);
    else if (random.chance(0.15)) run.seek(Math.max(1, run.frame().header.step - random.between(1, 20)));
  }
  return run;
}

/** These runs have an action between simultaneous events, which a script cannot repeat. */
const DIVERGING_SEEDS = [160];

testSample(sized({ ci: [...seedsUpTo(10), ...DIVERGING_SEEDS], full: seedsUpTo(200) }))(
  'the figure of random run %i has its events and its captions',
  async (seed) => {
    const run = await randomRun(seed);
    const { figure, captions } = await post(run);
    const replay = await open({ src: figure?.link });
    const moments = captionMoments(replay);
    const events = eventsOf(run);
    replay.seek(replay.frame().header.headStep);
    expect(eventsOf(replay).slice(0, events.length)).toEqual(events);
    if (DIVERGING_SEEDS.includes(seed)) expect(figure?.script).toBeUndefined();
    expect(countActions(replay)).toBe(countActions(run));
    expect(moments.map(({ text }) => text.en)).toEqual(captions.map(({ text }) => text));
    for (const [i, { step = 0, text }] of captions.entries()) {
      run.seek(step);
      replay.seek(moments[i]?.step ?? 0);
      const { header, servers } = replay.frame();
      expect(header.events, text).toBeGreaterThanOrEqual(run.frame().header.events);
      expect(countActions(replay), text).toBe(countActions(run));
      expect(text).not.toMatch(/You|Restart|Press/);
      const [, crashed] = /S(\d) crashes/.exec(text) ?? [];
      if (crashed) expect(servers[Number(crashed) - 1]?.status).toBe(STATUS.crashed);
      const [, value] = /(?:confirms the write |The write (?=x = \d+ is confirmed))x = (\d+)/.exec(text) ?? [];
      if (value) expect(replay.history()).toContainEqual(expect.objectContaining({ value, outcome: 'ok' }));
    }
  },
);

test('a crash at the step that confirms a write does not overtake it', async () => {
  const run = await sandbox();
  run.step();
  run.client('A').put('x', '1');
  while (run.history()[0]?.outcome === null) run.step();
  run.crash(leaderOf(run.frame())?.id ?? 0);
  const { figure, texts } = await post(run);
  expect(figure?.script).toBeDefined();
  expect(texts.join('|')).toMatch(
    /^S2 leads.*\|A client writes x = 1\.\|S2 replicates and confirms the write x = 1.*\|S2 crashes\./,
  );
  expect((await post(run, 'zh')).texts.at(-1)).toContain('S2 宕机。');
});

test('an action between simultaneous events gives the exact recording, with or without captions', async () => {
  const run = await open({ text: 'servers 5\nelect S1' });
  run.runScript();
  run.client('A').put('x', '1');
  while (run.frame().servers.filter(({ lastIndex }) => lastIndex === 2).length < 3) run.step();
  run.crash(1);
  run.advance(100);
  run.crash(2);
  run.stepBack();
  const { figure, choices, texts } = await post(run);
  const captioned = await open({ src: figure?.attributes.src });
  expect(captionMoments(captioned).map(({ text }) => text.en)).toEqual(texts);
  expect(texts.join()).toContain('S1 crashes');
  captioned.seek(captioned.frame().header.headStep);
  expect(captioned.traceHash()).toBe(run.traceHash());
  const exact = await figureOf({ ...choices, annotations: { ...choices.annotations, captions: [] } }, '');
  expect(exact?.attributes.start).toBe('0ms');
  const replay = await open({ src: exact?.attributes.src });
  replay.seek(replay.frame().header.headStep);
  expect(replay.traceHash()).toBe(run.traceHash());
});

test('a write to a leader that was cut off does not hide the election', async () => {
  const run = await sandbox();
  run.partition([
    [2, 3],
    [1, 4, 5],
  ]);
  run.client('A').put('x', '1');
  run.advance(900);
  expect((await post(run)).texts.slice(3)).toEqual([
    expect.stringContaining('hears no heartbeat from S2'),
    expect.stringMatching(/^S4 .*wins term 2 .* S2 still thinks it leads, but has no majority\.$/),
    expect.stringMatching(/^S4 leads.* The write x = 1 is still waiting, because S2 reaches only 2 of 5 servers\.$/),
  ]);
});

test('a run without an action tells of its election', async () => {
  expect((await post(await sandbox())).texts).toEqual([
    'There is no leader yet.',
    'S2 hears from no leader, times out, and starts an election for term 1.',
    expect.stringMatching(/^S2 wins term 1 with votes from/),
    'S2 leads in term 1, and reaches all five servers.',
  ]);
});

test('a hundred actions and Auto traffic are all played, and the writes share a caption', async () => {
  const [run, automatic] = [await sandbox(), new AutomaticRequests()];
  for (let i = 0; i < 100; i++) {
    run.client('A').put('y', String(i));
    run.advance(50);
    automatic.act(run, true, null);
  }
  const { texts, omitted, figure } = await post(run);
  expect(omitted).toEqual(['traffic']);
  expect(texts[1]).toMatch(/^S2 replicates and confirms 100 writes, from y = 0 to y = 99\./);
  expect(texts.join()).not.toContain('x =');
  expect(figure?.script).toBeDefined();
});

test('reads of two keys are two moves', async () => {
  const run = await sandbox();
  run.act({ type: 'clientRead', client: 'A', key: 'x', server: 2 });
  run.act({ type: 'clientRead', client: 'B', key: 'y', server: 3 });
  run.advance(200);
  expect((await post(run)).texts.slice(1).join('|')).toMatch(
    /^A client reads x\.\|A client reads y\.\|The read of x returns.*\|The read of y returns/,
  );
});

test('the answer to a request is told after a later move', async () => {
  const run = await sandbox();
  run.client('A').put('x', '1');
  run.advance(15);
  run.crash(1);
  run.advance(200);
  expect((await post(run)).texts.join('|')).toMatch(/S1 crashes.*\|S2 replicates and confirms the write x = 1\./);
});

test('a follower that returns from a partition deposes the leader, and each cause is told when it happens', async () => {
  const run = await open({ servers: 3, seed: 1, preset: 'paper' });
  run.advance(500);
  run.partition([[3], [1, 2]]);
  for (const value of ['1', '2']) {
    run.client('A').put('x', value);
    run.advance(500);
  }
  run.heal();
  run.advance(1_500);
  const { captions, texts } = await post(run);
  const stepOf = (part: string) => captions.find(({ text }) => text.includes(part))?.step;
  const steps = (kind: 'returned' | 'becomeCandidate' | 'becomeFollower', server?: number) =>
    run.lastEvents({ kinds: [kind], limit: 100, ...(server && { server }) }).map(({ step }) => step);
  expect(stepOf('confirms the writes x = 1 and x = 2')).toBe(steps('returned')[0]);
  expect(steps('becomeCandidate', 3)).toContain(stepOf('It cannot win, because it reaches only 1 of 3 servers.'));
  expect(steps('becomeFollower', 2)).toContain(stepOf('makes S2 step down'));
  expect(texts.join('|')).toMatch(/heals.*\|S3 has raised its term in \d elections.* wins term/);
  expect((await post(run, 'zh')).texts.join()).toMatch(/无法当选.*迫使 S2 退位/);
});

test('a split vote is told before the next election', async () => {
  const run = await sandbox();
  run.act({ type: 'setRule', rule: 'voteStickiness', on: false });
  for (const server of [1, 2]) run.crash(server);
  for (const server of [3, 4]) run.act({ type: 'timeout', server });
  run.advance(900);
  const split = (await post(run)).captions.find(({ text }) => text.includes('split the vote, so nobody wins term 2'));
  run.seek(split?.step ?? 0);
  expect([3, 4].map((id) => run.inspect(id).role)).toEqual(['candidate', 'candidate']);
});

test.each<[Action[], string, string]>([
  [[{ type: 'transferLeadership', target: 3 }], 'S2 hands over to S3, which wins term 2.', '把领导权移交给 S3'],
  [[{ type: 'changeMembership', remove: 2 }], 'S2 is no longer a voter, and steps down.', '已不是投票成员'],
  [
    [
      { type: 'setRule', rule: 'checkQuorum', on: true },
      { type: 'partition', groups: [[1, 3, 4, 5]] },
    ],
    'S2 has not heard from a majority, and steps down.',
    '收不到多数派的响应',
  ],
  [
    [
      { type: 'setRule', rule: 'voteStickiness', on: false },
      { type: 'timeout', server: 3 },
    ],
    'S2 learns of a higher term from S3, and steps down.',
    '从 S3 得知更高的任期',
  ],
])('after %j, a post says why the leader steps down', async (actions, english, chinese) => {
  const run = await sandbox();
  for (const action of actions) run.act(action);
  run.advance(900);
  expect((await post(run)).texts.join()).toContain(english);
  expect((await post(run, 'zh')).texts.join()).toContain(chinese);
});

test.each(['on', 'off'])(
  'a lesson with its rule %s keeps its captions until the user acts, and ends at the step shown',
  async (rule) => {
    const run = await open({ scenario: 'figure-8', rule });
    run.runScript();
    const whole = await post(run);
    expect(whole.figure?.script).toBeDefined();
    run.seekTime((whole.captions[2]?.timeMs ?? 0) + 0.25);
    run.crash(3);
    run.advance(20);
    const { texts, figure } = await post(run);
    expect(texts.slice(0, 3)).toEqual(whole.texts.slice(0, 3));
    expect(texts.join()).toContain('S3 crashes.');
    const replay = await open({ script: figure?.script });
    replay.runScript();
    expect(eventsOf(replay)).toEqual(eventsOf(run));
  },
);

const SCENARIOS = sampledInCi(scenarioNames(), { stride: 4 });

test.each(SCENARIOS)('captions do not change the run of %s', { tags: 'full' }, async (scenario) => {
  const run = await open({ scenario });
  run.runScript();
  const { figure, texts } = await post(run);
  expect(texts).not.toEqual([]);
  const replay = await open({ src: figure?.link });
  expect(captionMoments(replay)).toHaveLength(texts.length);
  replay.seek(replay.frame().header.headStep);
  const events = eventsOf(run);
  expect(eventsOf(replay).slice(0, events.length)).toEqual(events);
});

test('a run that is too long is left out of the address', () => {
  const choices = choicesFor(new URL(embedPageUrl(`#v1:${'A'.repeat(MAX_HASH)}`, HOME)));
  expect(choices).toMatchObject({ source: 'run', run: null, annotations: { isPending: true } });
});
