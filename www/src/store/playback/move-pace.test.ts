// @module-tag basic

import { expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { compileButtons } from '../../moves/press.js';
import { PLANNED_SPEED, planMovePace } from './move-pace.js';
import { positionOf } from './pacing.js';

/** The seconds for which a press plays, in total and while S1 has a joint configuration. */
async function secondsOf(lines: string): Promise<{ total: number; joint: number }> {
  const script = `servers 3\nelect S1\nbutton "B": ${lines}`;
  using cluster = await openCluster({ script });
  cluster.runScript();
  const first = positionOf(cluster.frame().header);
  const knots = planMovePace(cluster, compileButtons(script)[0]?.(cluster) ?? [], first);
  const seconds = { total: 0, joint: 0 };
  for (const [i, { step, at }] of knots.entries()) {
    const length = ((knots[i + 1]?.at ?? at) - at) / PLANNED_SPEED / 1_000;
    cluster.seek(step);
    seconds.total += length;
    if (cluster.inspect(1).configuration.joint) seconds.joint += length;
  }
  return seconds;
}

test('the joint phase of a change plays long enough to be read', async () => {
  const { total, joint } = await secondsOf('change S3 S4 S5');
  expect(joint).toBeCloseTo(2);
  expect(total).toBeLessThan(6.5);
});

test('a wait in which nothing happens plays quickly', async () => {
  expect((await secondsOf('wait 30s')).total).toBeLessThan(1.5);
});
