import { expect, test } from 'vitest';
import { PRESETS } from '../../analysis/cluster/presets.js';
import type { TermStart } from '../../analysis/events/terms.js';
import { Cluster } from '../../engine.js';
import { memberTermStarts } from '../../store/queries/member-terms.js';
import { Overview } from './overview.js';
import { axisOf, historyOf } from './testing.js';

test('in free play, the overview has no bands for the campaigns of a removed server', async () => {
  using run = await Cluster.create({ servers: 5, seed: 1, rules: PRESETS.paper });
  run.advance(500);
  run.changeMembership({ remove: 3 });
  run.advance(1_000);
  const history = historyOf(run);
  const state = { history, axis: axisOf(history), view: { fromU: 0, span: 10 }, presentU: 0, width: 800, brush: null };
  const tints = (memberTerms?: readonly TermStart[]) =>
    new Overview()
      .scene({ ...state, memberTerms })
      .plot.flatMap((shape) => (shape.kind === 'box' && shape.fill?.startsWith('term-') ? shape.fill : []));
  expect(tints(memberTermStarts(run, run.markers({ commits: false })))).toEqual(['term-0', 'term-1']);
  expect(tints().slice(0, 4)).toEqual(['term-0', 'term-1', 'term-2', 'term-3']);
});
