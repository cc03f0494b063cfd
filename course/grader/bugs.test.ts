import { expect, test } from 'vitest';
import { distinctCases } from '../../www/testing/distinct.js';
import { fixture, type Release, releasesWith } from '../../www/testing/examples.js';
import { describeSample } from '../../www/testing/sample.js';
import { grade } from './grade.js';
import { record } from './record.js';
import { replay } from './replay.js';
import { BUGS_BY_EFFECT } from './testing/bug-effects.js';
import { BUGS, plantedBug, SAFE_BUGS } from './testing/bugs.js';
import { polling } from './testing/clocks.js';
import { solution } from './testing/sources.js';
import type { Failure, Trial } from './types.js';

const wordsOf = (failure: Failure | null) => `${failure?.text.en} ${failure?.hint?.en}`;

describeSample(BUGS, 'stage')('$id of stage $stage', ({ id, stage, says }) => {
  const source = plantedBug(id);

  test('fails strictly, says why and where, and replays', () => {
    const { failure, notes } = grade(source, { stage, trials: 0, strict: true });
    if (!failure) throw new Error('It passed every rule test and schedule.');
    expect(wordsOf(failure)).toContain(says);
    expect(failure.text.zh).toMatch(/\p{Script=Han}/u);

    const effect = Object.entries(BUGS_BY_EFFECT).find(([, ids]) => ids.includes(id))?.[0];
    const lineIn = (text: string) => text.split('\n')[(failure.line ?? 0) - 1];
    if (effect) expect(lineIn(source)).toContain(effect);
    else if (failure.line !== null) expect(lineIn(source)).not.toBe(lineIn(solution(stage)));

    // As from a failure file.
    const trial = JSON.parse(JSON.stringify(failure.trial));
    expect(replay(source, trial)).toEqual({ hash: failure.hash, failure });
    expect(record(source, trial)).toMatchObject({ hash: failure.hash, failure });

    // Where the first thing found is no note, the default is the same run.
    if (notes.length > 0)
      expect(grade(source, { stage, trials: id in SAFE_BUGS ? 3 : 100 }).passed).toBe(id in SAFE_BUGS);
    else expect(SAFE_BUGS).not.toHaveProperty(id);
  });

  if (id in SAFE_BUGS)
    test('passes 1,000 trials with a note', { tags: 'nightly' }, () => {
      expect(grade(source, { stage })).toMatchObject({ passed: true, notes: [{}] });
    });
});

test.each([
  ...['votes-for-every-candidate', 'duplicate-vote-counted', 'old-vote-counted', 'half-is-a-majority'],
  ...['heartbeat-does-not-reset-the-timer', 'only-one-heartbeat', 'replies-with-the-term-that-it-had'],
  ...['no-election-restriction', 'always-truncates', 'commits-past-a-short-batch', 'commits-an-old-term-by-counting'],
  ...['match-index-kept-from-an-earlier-term', 'vote-not-saved', 'entries-saved-after-the-reply', 'log-not-restored'],
  ...['snapshot-not-saved', 'snapshot-discards-a-matching-suffix', 'snapshot-reply-credited-with-a-later-snapshot'],
])('%s fails for the same reason in a node that polls', (id) => {
  const { stage, says } = BUGS.find((bug) => bug.id === id) ?? expect.unreachable();
  const source = polling(10)(plantedBug(id));
  const { failure } = grade(source, { stage, trials: 0 });
  expect(wordsOf(failure)).toContain(says);
  expect(record(source, failure?.trial as Trial).failure).toEqual(failure);
});

/** The failure that a release found for each planted bug. */
const failuresOf = (release: Release) =>
  Object.entries<{ trial: Trial; code: string; hash: string }>(JSON.parse(fixture(release, 'failures.json')));

test('a failure or note of 0.1.4 and later keeps its hash', { tags: 'full' }, () => {
  const releases = releasesWith('failures.json');
  const cases = distinctCases(releases.slice(releases.indexOf('d11af528')), (release) =>
    failuresOf(release).map(([id, one]) => ({ id, ...one })),
  );
  for (const { release, id, trial, code, hash } of cases)
    expect.soft(replay(plantedBug(id), trial).failure, `${id} of ${release}`).toMatchObject({ code, hash });
});

test('a failure or note of 0.1.3 keeps its hash', { tags: 'full' }, () => {
  for (const [id, { trial, code, hash }] of failuresOf('e11a81e3')) {
    // That run ends before any second vote, so it has only a note now.
    const note = id === 'vote-cleared-by-a-heartbeat' && { note: code };
    expect.soft(replay(plantedBug(id), { ...trial, ...note }).failure, id).toMatchObject({ code, hash });
  }
});

test('a failure of 0.1.2 keeps its hash, unless it has become a note', () => {
  const changed = failuresOf('3c1017a').filter(([id, { trial, code, hash }]) => {
    const source = plantedBug(id);
    if (replay(source, trial).hash === hash) return false;
    expect(replay(source, { ...trial, note: code }).hash, id).toBe(hash);
    return true;
  });
  expect(changed.map(([id]) => id).sort()).toEqual(
    [
      ...Object.keys(SAFE_BUGS),
      'no-vote-for-itself',
      'refused-vote-resets-the-timer',
      'old-snapshot-installed',
      'vote-cleared-by-a-heartbeat',
    ].sort(),
  );
});
