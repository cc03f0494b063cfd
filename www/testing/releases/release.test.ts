// What the releases stored. Each wrote its own fixtures: never regenerate them.
// @module-tag basic

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { mayReplace } from '../../../bin/picture-files.mjs';
import { challengeData } from '../../../course/challenges/built-in-challenges.js';
import { exerciseSet } from '../../../course/challenges/exercises/exercises.js';
import { Attempt, bestMoves, checkedChallenge, decodeMoves, scoreOf } from '../../../course/challenges/index.js';
import { readChallenge } from '../../../course/challenges/read.js';
import { at } from '../../../tools/scripts/build/paths.mjs';
import { observe } from '../../../tools/scripts/checks/behaviour.mjs';
import * as engine from '../../src/engine.js';
import { record } from '../../src/grader.js';
import * as node from '../../src/node.js';
import { compile } from '../../src/publish/markdown/recorder.js';
import { RecordedRun } from '../../src/scenario/recorded/recorded-run.js';
import { optionsIn } from '../../src/scenario/text-form/options.js';
import * as workshop from '../../src/workshop.js';
import { distinctCases, distinctReleases, distinctRows } from '../distinct.js';
import { fixture, type Release, releasesWith, rows } from '../examples.js';
import { sampledInCi } from '../sized.js';

test.each(distinctRows('runs.jsonl'))(
  '$name of $release replays to its hash, as a recording and as a link',
  async (run) => {
    const { name: _, release: __, recording, link, ...expected } = run;
    for (const cluster of [await engine.Cluster.load(recording), await engine.Cluster.fromLink(link)]) {
      const { step, timeMs } = cluster.view();
      expect({ step, timeMs, branches: cluster.branches().length, traceHash: cluster.traceHash() }).toEqual(expected);
      cluster.dispose();
    }
  },
);

/** Restarts a node with stored options. Those of 1d923e43 have `checkMembers`, which a program must now leave out. */
const restart = ({ checkMembers: _, ...options }: node.NodeOptions & { checkMembers?: true }) =>
  node.RaftNode.create(options);

test.each(distinctRows('nodes.jsonl'))(
  'a RaftNode of $release restarts from its writes (%#)',
  async ({ options, state }) => {
    const restarted = await restart(options);
    const found = { ...restarted.status(), log: restarted.log() };
    restarted.dispose();
    const json = JSON.stringify(found, (_, value) => (value instanceof Uint8Array ? [...value] : value));
    expect(JSON.parse(json)).toMatchObject(state);
  },
);

describe('the writes of a RaftNode of 1d923e43 with `checkMembers`', () => {
  const checked = rows('1d923e43', 'nodes.jsonl').filter(({ options }) => options.checkMembers);

  // Both started with the voters 1, 2 and 3 and the learner 4, which was then promoted.
  test.each([
    ['its first write', checked.find(({ options }) => options.writes[0].snapshot === null)],
    ['a snapshot', checked.find(({ options }) => options.writes[0].snapshot !== null)],
  ])('refuse a restart with other members than those in %s', async (_, { options }) => {
    const refusal = (path: string) => ({ code: 'invalidArgument', details: { path } });
    await expect(restart({ ...options, voters: [1, 2, 3, 4], learners: [] })).rejects.toMatchObject(
      refusal('options.voters'),
    );
    await expect(restart({ ...options, learners: [] })).rejects.toMatchObject(refusal('options.learners'));
  });
});

test.for(releasesWith('trace.json'))('a trace of %s replays event for event', async (release) => {
  const trace = fixture(release, 'trace.json');
  const { steps, events } = JSON.parse(trace).end;
  expect(await workshop.Workshop.shared().replay(trace)).toMatchObject({ steps, events, divergence: null });
});

test('a configuration of the explorer of 172bb09 finds the violation that it names', async () => {
  const { counterexample } = await workshop.Workshop.shared().explore(fixture('172bb09', 'explorer.json'));
  expect(counterexample?.scenario.breaks).toBe('I4');
});

test.for(['172bb09', '4b4f5f8'] as const)('a client history of %s is linearizable', async (release) => {
  const { levels } = await workshop.Workshop.shared().check(fixture(release, 'history.jsonl'));
  expect(levels[0]).toMatchObject({ level: 'linearizable', verdict: 'holds' });
});

test.for([
  ['scenario.json', ['held']],
  ['scenario.jsonc', []],
] as const)('%s of 4b4f5f8 crashes its leader', async ([file, expectations]) => {
  using cluster = await engine.Cluster.fromScenario(fixture('4b4f5f8', file));
  expect(cluster.runScript()).toBe(true);
  expect(cluster.inspect(1).status).toBe('crashed');
  expect(cluster.expectations().map(({ result }) => result)).toEqual(expectations);
});

describe('what the pages stored', () => {
  const releases = releasesWith('pages.json');
  const pagesOf = (release: Release) => JSON.parse(fixture(release, 'pages.json'));
  const solutionsOf = (release: Release) =>
    Object.entries<string>(pagesOf(release).moves).map(([id, link]) => ({ id, link }));

  for (const { release, id, link } of distinctCases(releases, solutionsOf))
    test(`the moves of ${release} still solve ${id}`, {
      tags: release === releases.at(-1) ? [] : ['full'],
    }, async () => {
      const attempt = await Attempt.start(checkedChallenge(await challengeData(id)));
      attempt.replay(decodeMoves(link));
      expect(attempt.status).toMatchObject({ solved: true, refused: null });
      attempt.dispose();
    });

  test.for(distinctReleases('pages.json', 'run'))('a recorded run of %s plays to its last step', (release) => {
    const { run } = pagesOf(release);
    const recorded = RecordedRun.parse(run);
    recorded.seek(JSON.parse(run).steps.length - 1);
    const [first, second] = recorded.frame().servers;
    expect([first?.status, second?.role]).toEqual([engine.STATUS.crashed, engine.ROLE.leader]);
  });

  test.for(distinctReleases('pages.json', 'failure'))('a failure file of %s replays to its hash', (release) => {
    const { source, trial, hash } = JSON.parse(pagesOf(release).failure);
    expect(record(source, trial).failure?.hash).toBe(hash);
  });
});

describe('texts, modules and challenges', () => {
  test.each(distinctRows('texts.jsonl'))('a text of $release keeps its story (%#)', async (stored) => {
    const build = { Cluster: engine.Cluster, workshop: workshop.Workshop.shared(), compile };
    expect(await observe(build, 'text', stored.text)).toEqual(stored.story);
  });

  test.for(releasesWith('module-failure.json'))(
    'the failure file of a module of %s with `raft_call_v1` replays to its hash',
    (release) => {
      const { module, trial, hash } = JSON.parse(fixture(release, 'module-failure.json'));
      const { failure } = record(new Uint8Array(Buffer.from(module, 'base64')), trial);
      expect(failure).toMatchObject({ code: 'noMajority', hash });
    },
  );

  test.for(sampledInCi(distinctRows('exercises.jsonl'), { stride: 4 }))(
    'exam set $seed of version $version stays',
    { tags: 'full' },
    async (stored) => {
      // An analysis of logs had an empty list of warnings, which is no part of a question or an answer.
      // Neither is the version of a scenario that leads to given logs, which is always the latest.
      const set = JSON.parse(JSON.stringify(stored.set).replaceAll(/,"warnings":\[\]|"version":5,/g, ''));
      expect(await exerciseSet(stored.seed, workshop.Workshop.shared(), stored.version)).toMatchObject(set);
    },
  );

  test.for(releasesWith('challenge.yaml'))(
    'the `best` moves of a challenge of %s solve it with their score',
    async (release) => {
      const challenge = await readChallenge(fixture(release, 'challenge.yaml'));
      const moves = bestMoves(challenge);
      const attempt = await Attempt.start(challenge);
      attempt.replay(moves);
      expect(attempt.status).toMatchObject({ solved: true, refused: null });
      expect([challenge.id, scoreOf(moves)]).toBeOneOf([
        ['fewest-cuts', 7],
        ['tie-the-vote', 4],
      ]);
      attempt.dispose();
    },
  );
});

describe.each(['figure.svg', 'figure-caption-1.png'])('`picture` recognises %s until it is edited', (name) => {
  test.each(releasesWith(`pictures/${name}`))('of %s', (release) => {
    const stored = at(`www/fixtures/${release}/pictures/${name}`);
    expect(mayReplace(stored)).toBe(true);

    const folder = mkdtempSync(join(tmpdir(), 'released-picture-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, name), readFileSync(stored).fill(' ', 200, 220));
    expect(mayReplace(join(folder, name))).toBe(false);
  });
});

describe.each(releasesWith('go-test-run.json'))('%s', (release) => {
  test('a run of `go-test` plays to its finding', () => {
    const text = fixture(release, 'go-test-run.json');
    const recorded = RecordedRun.parse(text);
    const { step, text: caption } = JSON.parse(text).moments[0];
    const logsAt = (step: number) => {
      recorded.seek(step);
      return recorded
        .frame()
        .servers.map(({ lastIndex, commitIndex }) => `${lastIndex} entries, commit ${commitIndex}`);
    };
    // The finding is that the second server has removed its last entry, which was committed.
    const last = Number(/removed entry (\d+)/.exec(caption.en)?.[1]);
    const whole = `${last} entries, commit ${last}`;
    expect(logsAt(step - 2)).toEqual([whole, whole, whole]);
    expect(logsAt(step)).toEqual([whole, `${last - 1} entries, commit ${last}`, whole]);
  });
});

test("a recorded run of d829e1a7 keeps the lab's own fields in `rpc`", () => {
  const text = fixture('d829e1a7', 'go-test-run.json');
  const recorded = RecordedRun.parse(text);
  const rpcs = [...JSON.parse(text).steps.keys()].flatMap((step) => {
    recorded.seek(step);
    return recorded.messages().map(({ rpc }) => rpc);
  });
  expect(rpcs).toContainEqual({ Term: '1', PrevLogIdx: '2', LeaderCommit: '3', 'len(Entries)': '2' });
});

test('the texts of e370c1df keep their `allow`, with and without words', () => {
  const allowed = rows('e370c1df', 'texts.jsonl').map(({ text }) => optionsIn(text).allow);
  expect(allowed).toEqual([undefined, undefined, 'crash write read partition snapshot', '']);
});

test('the texts of a66137fe keep the `allow` that buttons imply, and that of several lines', () => {
  const allowed = rows('a66137fe', 'texts.jsonl').map(({ text }) => optionsIn(text).allow);
  expect(allowed).toEqual([undefined, undefined, 'buttons', 'crash restart [write | read]', 'all']);
});

test('the several `hide` lines of a text of 1d923e43 add up', () => {
  const hidden = rows('1d923e43', 'texts.jsonl').flatMap(({ text }) => optionsIn(text).hide ?? []);
  expect(hidden).toEqual(['legend timers S4']);
});
