// How pictures draw membership. e2e/views/membership.spec.ts compares them with the page.

import { textContent } from 'domutils';
import { expect, test } from 'vitest';
import {
  JOINT_CANDIDATE,
  REMOVED_CANDIDATE,
  SPLIT_BRAIN,
  TWO_LEADERS,
  textOf,
} from '../../../testing/membership-scenes.js';
import { record } from '../../../testing/recordings.js';
import { testSample } from '../../../testing/sample.js';
import type { Language } from '../../util/language.js';
import { pictureOf } from '../picture/picture.js';
import { all, parseHtml } from './page/html.js';

async function textsOf(scene: string, language: Language = 'en'): Promise<string[]> {
  return all(parseHtml(pictureOf(await record(textOf(scene)), { language })), 'text').map(textContent);
}

const count = (texts: string[], part: string) => texts.filter((text) => text.includes(part)).length;
const writes = Array.from({ length: 40 }, (_, i) => `write x = ${i}`).join('; ');

testSample<[string, Record<string, number>]>([
  ['servers 3; elect S1; snapshot S1; add S4', { 'learner S4': 4, 'voter S4': 4 }],
  [`show logs; servers 3; elect S1; add S4; ${writes}; remove S2`, { 'remove S2': 3 }],
  [
    JOINT_CANDIDATE,
    { 'old 1 of 3': 1, 'new 3 of 3': 1, '3 of 3 votes': 0, '1 vote, needs 2': 1, '3 votes, needs 2': 1 },
  ],
  [TWO_LEADERS, { Learner: 0, 'S1 needs a majority of old and of new': 1, '1 of 3 reachable, 2 needed': 1 }],
  [SPLIT_BRAIN, { Learner: 0, 'Two majorities with no server in common': 1, '3 of 5 reachable, 3 needed': 1 }],
  [
    REMOVED_CANDIDATE,
    { 'S4 lacks entry 2, which removed it': 1, '1 vote, needs 3': 1, '3 of 3 reachable, 2 needed': 1 },
  ],
  ['servers 3; elect S1; isolate S1; remove S3 nowait; wait 100ms', { leaving: 1, removed: 0, member: 0 }],
  ['servers 3; elect S1; isolate S1; demote S3 nowait; wait 100ms', { earner: 0 }],
  ['servers 4; elect S1; demote S4', { 'demote S4': 4, 'learner S4': 0, Learner: 1 }],
  ['servers 3; elect S1; remove S1 nowait', { Leader: 1, leaving: 1 }],
  ['servers 4; elect S1; remove S4', { Follower: 3, removed: 1 }],
  ['servers 4; elect S1; remove S4; crash S1 S2 S3; restart S1', { removed: 1 }],
  ['servers 4; elect S1; remove S4; add S4 as learner', { removed: 0, Learner: 1 }],
  ['servers 3; elect S1; write x = 1; demote S2 nowait; highlight quorums', { 'counted for #2': 1, 'in both': 1 }],
  [
    'servers 3; elect S1; isolate S1; remove S3 nowait; elect S2; heal; wait 300ms; highlight S1#2',
    { 'Entry 2 (remove S3': 1 },
  ],
  ['show logs; servers 3; elect S1; add S4 as learner', { Learner: 1 }],
  ['servers 3; elect S1; change S3 S4 S5 nowait; highlight copies', { '✗': 2, '✓': 2 }],
  ['show ring; servers 3; elect S1; add S4 as learner; crash S4', { Crashed: 1, learner: 1 }],
  ['show ring; servers 3; elect S1; write x = 1; add S4 as learner nowait', { '3 entries behind': 1 }],
  ['servers 3; elect S1', { needs: 0 }],
  ['servers 3; elect S1; crash S2; highlight configuration', { '2 of 3 reachable, 2 needed': 1 }],
  [
    'servers 4; rule majority off; elect S1; highlight configuration',
    { '4 of 4 reachable, 2 needed': 1, 'needs half': 1 },
  ],
])('the picture of %j has %j', async (scene, expected) => {
  const texts = await textsOf(scene);
  expect(Object.fromEntries(Object.keys(expected).map((part) => [part, count(texts, part)]))).toEqual(expected);
});

test('the voter table speaks Chinese, and uses the names of the servers', async () => {
  const texts = await textsOf('show ring; servers 北京 上海 广州; elect 北京; change 广州 深圳 杭州 nowait', 'zh');
  expect(texts).toEqual(expect.arrayContaining(['北京需要新旧配置各自的多数派', '旧', '新']));
  expect([count(texts, '广州'), count(texts, '深圳')].map((times) => times > 1)).toEqual([true, true]);
});

test('with 25 servers the voter table has its counts', { tags: 'full' }, async () => {
  const texts = await textsOf('show ring; servers 25; elect S1; crash S2; change S1 S2 S3 nowait');
  expect(texts).toEqual(
    expect.arrayContaining(['25 voters · 24 of 25 reachable, 13 needed', '3 voters · 2 of 3 reachable, 2 needed']),
  );
});
