// No safe style hides a planted bug from the tests.
//
// Each bug is applied to each style, in the first stage where both sets of source edits apply and the style alone passes. No bug's
// edits fit `outbox-node.js`, so that variant is left out. A pair that passes the scripted tests gets 100 random trials, unless its
// bug is in `SAFE_BUGS`. Most safe pairs are safe because the style drops the message that the bug needs, or repeats the check that
// it removes.

import { expect, test } from 'vitest';
import { testSample } from '../../www/testing/sample.js';
import { BUGS, type Bug, SAFE_BUGS } from './testing/bugs.js';
import { SAFE_CROSSES, UNSAFE_CROSSES } from './testing/cross-results.js';
import { cross, SAFE_STYLES, type SafeStyle, survives } from './testing/crosses.js';

const NIGHTLY = { tags: 'nightly' };

/** The bugs that pass with a style must be exactly those that are safe with it. */
function expectOnlySafeSurvivors(style: SafeStyle, bugs: Bug[]): void {
  const pairs = bugs.flatMap((bug) => {
    const node = cross(style, bug);
    return node ? { id: bug.id, node } : [];
  });
  const isSafe = (id: string) =>
    id in SAFE_BUGS
      ? !UNSAFE_CROSSES[id]?.includes(style.name)
      : SAFE_CROSSES.some(({ pairs }) => pairs[style.name]?.includes(id));
  const survivors = pairs.filter(({ id, node }) => survives(node, id in SAFE_BUGS ? 0 : 100));
  expect(pairs).not.toEqual([]);
  expect(survivors.map(({ id }) => id)).toEqual(pairs.map(({ id }) => id).filter(isSafe));
}

testSample([
  ['sends and stores one entry at a time', ['commits-past-the-request', 'overwrites-without-truncating']],
  ['compacts only a log of at least three entries', ['snapshot-never-sent', 'empty-log-votes-as-if-new']],
  ['moves by one entry per heartbeat, back or forward', ['late-refusal-backs-into-the-snapshot']],
  ['backs up a term at a time', ['late-refusal-moves-next-index']],
  ['polls a deadline every 50 ms', ['old-vote-counted', 'follows-an-old-leader']],
])('a node that %s fails with %j', (name, ids) => {
  const style = SAFE_STYLES.find((each) => each.name === name) ?? expect.unreachable();
  const nodes = ids.map((id) => cross(style, BUGS.find((bug) => bug.id === id) ?? expect.unreachable()));
  expect(nodes.map((node) => node && survives(node, 0))).toEqual(ids.map(() => false));
});

test.each(SAFE_STYLES)('only safe bugs pass in a node that $name', NIGHTLY, (style) =>
  expectOnlySafeSurvivors(style, BUGS),
);

test('the pairs whose edits conflict are counted, and every listed pair exists', NIGHTLY, () => {
  const all = SAFE_STYLES.flatMap((style) => BUGS.map((bug) => cross(style, bug) && `${style.name}: ${bug.id}`));
  const safe = SAFE_CROSSES.flatMap(({ pairs }) =>
    Object.entries(pairs).flatMap(([name, ids]) => ids.map((id) => `${name}: ${id}`)),
  );
  const unsafe = Object.entries(UNSAFE_CROSSES).flatMap(([id, names]) => names.map((name) => `${name}: ${id}`));
  expect([...safe, ...unsafe].filter((pair) => !all.includes(pair))).toEqual([]);
  // docs/contributing/mutants.md has these numbers.
  expect([all.length, all.filter((pair) => !pair).length, safe.length]).toEqual([4_816, 171, 30]);
});
