import { expect, test } from 'vitest';
import { atLessonStep } from '../../../testing/lesson-step.js';
import { en } from '../../i18n/en/index.js';
import { copiesFacts, drawing } from './copies.js';
import { ANYWHERE } from './drawing.js';

const FIGURE_8 = { scenario: 'figure-8' };
const entry = (index: number, server: number | null = null) => ({ ...ANYWHERE, index, server });

test.each([
  [1, undefined, { leads: 2, verdict: 'tooFew', counts: [{ stored: [1, 2], missing: [3, 4, 5], needed: 3 }] }],
  [3, undefined, { leads: 4, verdict: 'earlierTerm', counts: [{ stored: [1, 2, 3], missing: [4, 5], needed: 3 }] }],
  [3, 'off', { verdict: 'unacknowledged' }],
  [4, 'off', { verdict: 'committed', counts: [{ stored: [1, 2, 3] }] }],
] as const)('Figure 8 at step %i with the rule %s', async (step, rule, expected) => {
  const run = await atLessonStep({ ...FIGURE_8, rule }, step);
  expect(copiesFacts(run, entry(2))).toMatchObject({ server: 1, index: 2, term: 2, ...expected });
});

test.each([
  ['figure-8', undefined, 3, 2, 'Not committed: from an earlier term', 'warn'],
  ['figure-8', 'off', 4, 2, 'Unsafe commit: from an earlier term', 'bad'],
  ['split-brain', 'off', 2, 3, 'Unsafe commit: no majority', 'bad'],
  ['normal-operation', undefined, 4, 2, 'Committed', 'ok'],
] as const)('in %s with the rule %s, only an unsafe commit is red', async (scenario, rule, step, index, text, tone) => {
  const facts = copiesFacts(await atLessonStep({ scenario, rule }, step), entry(index, 1));
  const drawn = facts && drawing.view(facts, { t: en, language: 'en' });
  expect(drawn?.text).toContain(text);
  expect(drawn?.body.values.at(-1)).toMatchObject({ values: [tone, expect.stringContaining(text)] });
});

test('two entries of one index are counted apart, and a missing one draws nothing', async () => {
  const run = await atLessonStep(FIGURE_8, 5);
  expect(copiesFacts(run, entry(2))).toMatchObject({ server: 5, term: 3, counts: [{ stored: [5] }] });
  expect(copiesFacts(run, entry(2, 1))).toMatchObject({ term: 2, leads: null, verdict: 'notLeader' });
  for (const at of [entry(99), entry(2, 4), entry(1, 9)]) expect(copiesFacts(run, at)).toBeNull();
});

test('a joint configuration has two counts, also after it has been left', async () => {
  const source = { scenario: 'joint-consensus' };
  const blocked = copiesFacts(await atLessonStep(source, 3), ANYWHERE);
  expect(blocked).toMatchObject({
    verdict: 'tooFew',
    counts: [
      { of: 'old', stored: [1, 2, 3], needed: 2 },
      { of: 'new', stored: [3], missing: [4, 5], needed: 2 },
    ],
  });
  const later = await atLessonStep(source, 4);
  expect(copiesFacts(later, entry(blocked?.index ?? 0))).toMatchObject({
    verdict: 'committed',
    counts: [{ of: 'old' }, { of: 'new' }],
  });
  expect(copiesFacts(later, ANYWHERE)?.counts).toMatchObject([{ of: 'all', needed: 2 }]);
});

test.each([
  ['figure-8', undefined],
  ['joint-consensus', undefined],
  ['ack-before-fsync', undefined],
  ['split-brain', 'off'],
] as const)('%s: whatever a leader lacks, the core needs the same number', async (scenario, rule) => {
  const run = await atLessonStep({ scenario, rule }, 1);
  run.runScript();
  let compared = 0;
  for (let step = run.frame().header.headStep; step > 0; step--) {
    run.seek(step);
    for (const { id } of [...run.frame().servers]) {
      const block = run.inspect(id).commitBlock;
      if (!block) continue;
      const facts = copiesFacts(run, entry(block.index, id));
      const isCommitted = block.index <= (run.lastDecision()?.index ?? 0);
      if (block.type === 'olderTerm') expect(facts?.verdict).toBe(isCommitted ? 'committed' : 'earlierTerm');
      else
        expect(facts?.counts.some(({ needed, stored }) => needed === block.need && stored.length >= block.have)).toBe(
          true,
        );
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(0);
});
