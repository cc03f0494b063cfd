import { afterAll, expect, test } from 'vitest';
import { Workshop } from '../../../www/src/workshop.js';
import { type Exercise, exerciseSet, MAX_SEED, parseSeed, VERSIONS, type Version } from './exercises.js';

const workshop = new Workshop();
afterAll(() => workshop.dispose());

/** §5.4.1, written again, so that an answer is checked against more than its own source. */
const isAsUpToDate = (a: number[], b: number[]) => ((a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length) >= 0;

function expectRightAnswers({ kind, logs, analysis, questions }: Exercise) {
  const canWin = (log: number[]) => logs.filter((voter) => isAsUpToDate(log, voter)).length > logs.length / 2;
  expect(analysis.logs.map(({ terms }) => terms)).toEqual(logs);
  const isPossible = kind !== 'reachable' || questions[0]?.answer;
  expect(analysis.reachability.verdict).toBe(isPossible ? 'reachable' : 'impossible');
  for (const question of questions) {
    if (question.kind === 'election') expect(question.answer).toBe(canWin(logs[question.candidate - 1] ?? []));
    if (question.kind !== 'safe') continue;
    const lacking = logs.filter((log) => log[question.index - 1] !== question.term);
    expect(question.holders.length).toBe(logs.length - lacking.length);
    expect(question.answer).toBe(!lacking.some(canWin));
    if (!question.answer) continue;
    // What the page gives as the reason.
    const { safePrefix } = analysis;
    const others = logs.filter((log) => log[safePrefix.length - 1] !== safePrefix.at(-1));
    expect(others.length).toBeLessThan(logs.length / 2);
    expect(others.filter((log) => isAsUpToDate(log, safePrefix))).toEqual([]);
  }
}

function expectDifferentQuestions({ logs, questions: [a, b] }: Exercise) {
  if (a?.kind === 'election' && b?.kind === 'election')
    expect(logs[a.candidate - 1]).not.toEqual(logs[b.candidate - 1]);
  if (a?.kind === 'safe' && b?.kind === 'safe') expect(a.holders).not.toEqual(b.holders);
}

async function expectRightSets(seeds: number, version: Version): Promise<Exercise[]> {
  const exercises: Exercise[] = [];
  for (let seed = 1; seed <= seeds; seed++) exercises.push(...(await exerciseSet(seed, workshop, version)));
  exercises.forEach(expectRightAnswers);
  if (version > 1) exercises.forEach(expectDifferentQuestions);
  return exercises;
}

async function expectFairSets(seeds: number, version: Version) {
  const exercises = await expectRightSets(seeds, version);
  const questions = exercises.flatMap((exercise) => exercise.questions);
  expect(questions.length).toBe(seeds * 10);

  const share = <T>(items: T[], counts: (item: T) => boolean) => items.filter(counts).length / items.length;
  const yes = Object.fromEntries(
    ['reachable', 'election', 'safe'].map((kind) => [
      kind,
      share(
        questions.filter((question) => question.kind === kind),
        ({ answer }) => answer,
      ),
    ]),
  );
  const causes = exercises.flatMap(({ analysis: { reachability } }) =>
    reachability.verdict === 'impossible' ? [reachability.contradiction.property] : [],
  );
  const byElection = share(causes, (cause) => cause === 'electionRestriction');
  const unsafe = questions.flatMap((question) => (question.kind === 'safe' && !question.answer ? [question] : []));
  const onMajority = share(unsafe, ({ holders }) => holders.length >= 3);
  const different = new Set(exercises.map(({ logs }) => JSON.stringify(logs))).size / exercises.length;
  console.info({ version, seeds, yes, byElection, onMajority, different });

  for (const part of Object.values(yes)) expect(Math.max(part, 1 - part)).toBeLessThanOrEqual(0.65);
  expect(new Set(causes).size).toBe(4);
  expect(byElection).toBeGreaterThan(0.35);
  expect(onMajority).toBeGreaterThan(0.35);
  expect(different).toBeGreaterThan(0.95);
}

test.for(VERSIONS)('2 seeds of version %i: every answer is decided and right', { tags: 'full' }, async (version) => {
  await expectRightSets(2, version);
});

// Fewer seeds would not give the shares. CI leaves them out, because a version's sets never change: the stored ones check that.
test.for(VERSIONS)(
  '20 seeds of version %i: every answer is decided and right, and guessing does not pay',
  { tags: ['full', 'release'] },
  (version) => expectFairSets(20, version),
);

test.for(VERSIONS)('1,000 seeds of version %i: the same', { tags: 'nightly' }, (version) =>
  expectFairSets(1000, version),
);

// Teachers hand out addresses and printed sheets with a seed.
const linesOf = (set: Exercise[]) =>
  set.map(
    ({ kind, logs, questions }) =>
      `${kind}: ${logs.map((log) => log.join('')).join(' ')} ${questions.map(({ answer }) => answer)}`,
  );

test('a seed always gives the same set in version 2', async () => {
  expect(linesOf(await exerciseSet(1, workshop, 2))).toMatchInlineSnapshot(`
    [
      "election: 113 122 122 12244 1133 true,true",
      "safe: 1133 115 11336 113366 11336 true,true",
      "reachable: 112 13 31244 false",
      "election: 12 13 12 1 1 true,false",
      "safe: 1333 1333 1333 14 144 false,false",
      "reachable: 11344 1134 11345 true",
    ]
  `);
});

test('a seed always gives the same set', async () => {
  expect(linesOf(await exerciseSet(1, workshop))).toMatchInlineSnapshot(`
    [
      "election: 13334 133344 1 1555 1555 false,true",
      "safe: 1114 1115577 113 111 1 true,false",
      "reachable: 12 122 13 1223 122 false",
      "election: 1155 11 112 144 11 true,false",
      "safe: 12334 12 1233555 12334 12334 true,false",
      "reachable: 12 144 16 1 155 false",
    ]
  `);
});

test('a seed is a whole number within the limit', () => {
  expect(['0', '007', String(MAX_SEED)].map(parseSeed)).toEqual([0, 7, MAX_SEED]);
  for (const text of ['', '-1', '1.5', '1e3', 'one', ' 1', String(MAX_SEED + 1)]) expect(parseSeed(text)).toBeNull();
});
