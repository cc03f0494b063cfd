// What the rows and the ring show of two configurations in force, and of the committed entry that is lost between them.

import { expect, test } from 'vitest';
import { draw, drawAll, open, stepsOf, textsOf } from '../../testing/rows-drawings.js';
import { TWO_CHANGES } from '../../testing/two-changes.js';
import { lostCommits } from '../analysis/logs/lost-commits.js';
import { keyTexts } from '../scenario/presentation/configuration-names.js';
import { parseHighlight } from '../scenario/presentation/highlight.js';
import { measure } from '../ui/graphics/text.js';
import { clearOfQuorums } from '../views/ring/labels/spots.js';
import { layOutStep } from '../views/rows/layout/step.js';
import { voterColumns } from '../views/rows/paint/row.js';
import type { RowsDrawing, RowsScene } from '../views/rows/rows.js';
import { LIGHT } from './poster/colours.js';
import { ringScene } from './poster/ring/ring.js';

const NAMES = [...'abcduv'];
const DISJOINT = 'Two majorities with no server in common: {a, b, u} of Cu and {c, d, v} of Cv';
const layoutOf = (scene: RowsScene, width: number) => layOutStep(scene, { width, palette: LIGHT, measure });
const usedIn = (drawing: RowsDrawing) =>
  NAMES.map((_, i) => textsOf(drawing, i + 1).find((text) => text.startsWith('uses ')));

test.for([338, 658])(
  'at %i px, each configuration in force has a column, and the layout holds still',
  async (width) => {
    const layouts = Array.from(stepsOf(await open(TWO_CHANGES)), (scene) => layoutOf(scene, width));
    const columns = layouts.map((layout) =>
      voterColumns(layout)
        .map(
          ({ title, sets }) => `${title} ${sets.flatMap(({ voters }) => voters.map((id) => NAMES[id - 1])).join('')}`,
        )
        .join(', '),
    );
    expect(columns).toEqual([
      'C0 abcd',
      ...Array(3).fill('C0 abcd, Cu abcdu'),
      ...Array(3).fill('Cu abcdu, Cv abcdv'),
      'Cu abcdu',
    ]);
    expect(new Set(layouts.map(({ plan }) => plan)).size).toBe(1);
  },
);

test.for([338, 658])('at %i px, the rows say who uses which, and when the majorities are disjoint', async (width) => {
  const drawings = await drawAll(TWO_CHANGES, width);
  const texts = drawings.map((drawing) => textsOf(drawing).join(' '));
  expect(texts.flatMap((text, i) => (text.includes(DISJOINT) ? i + 1 : []))).toEqual([5, 6, 7]);
  expect(usedIn(drawings[4] as RowsDrawing)).toEqual(['Cu', 'C0', 'Cv', 'Cv', 'Cu', 'Cv'].map((one) => `uses ${one}`));
  expect(texts[7]).toContain('All servers use Cu. A quorum needs 3 of a, b, c, d, u');
});

test('in Chinese', async () => {
  const said = Array.from(stepsOf(await open(TWO_CHANGES, 'zh')), (scene) => draw(scene, 658).alternative);
  expect(said[4]).toContain('两个多数派没有交集：{a, b, u}（Cu）与 {c, d, v}（Cv）');
});

test('without names, a configuration is called after the entry that gave it its voters', async () => {
  const drawings = await drawAll(TWO_CHANGES.replace(/ giving C.|initial configuration C0\n/g, ''));
  const [u, v] = ['uses “voter u”', 'uses “voter v”'];
  expect(usedIn(drawings[4] as RowsDrawing)).toEqual([u, 'uses the initial voters', v, v, u, v]);
  expect(drawings[4]?.alternative).toContain(
    '{a, b, u} of the configuration “voter u” and {c, d, v} of the configuration “voter v”',
  );
});

test.for([
  ['en', '{S2, S3} of the initial configuration and {S1} of a configuration with 1 voter'],
  ['zh', '{S2, S3}（初始配置）与 {S1}（有 1 个投票成员的配置）'],
] as const)('in %s, a configuration without a label is not called by the set of its majority', async ([tag, said]) => {
  const text = 'servers 3; elect S1; write x = 1; isolate S1; force S1; restart S1; elect S1; elect S2; > Two.';
  expect(Array.from(stepsOf(await open(text, tag)), (scene) => draw(scene, 658).alternative)[0]).toContain(said);
});

test.for([
  ['end 1', ['C0']],
  ['end 2', ['C0', 'C1']],
  ['end 3', ['C0', 'C1', 'C12', 'C2']],
  ['', ['C0', 'C1', 'C12', 'C2', 'Cf']],
] as const)('with "%s", the key lists only the names given by then', async ([end, names]) => {
  const { t } = await open(
    `servers a b c; initial configuration C0; ${end}; elect a; > One.; add d giving C1; > Two.; change a d via C12 giving C2 nowait; > Three.; wait 1s; write x = 1; force a giving Cf; > Four.`,
  );
  expect(keyTexts(t).flatMap((text) => /^(\w+) =/.exec(text)?.[1] ?? [])).toEqual(names);
});

test('a story whose captions each have one configuration in force has one column, without a title', async () => {
  for (const scene of stepsOf(await open('servers 3; elect S1; > One.; add S4; > Two.; remove S2; > Three.'), 12))
    expect(voterColumns(layoutOf(scene, 658)).map(({ title }) => title)).toEqual(['']);
});

test('the mark begins at the lost entry, also on the server that a crash made forget the commit', async () => {
  const text = TWO_CHANGES.replace('elect a\n', 'elect a\nappend x\n');
  const scene = Array.from(stepsOf(await open(text))).at(-1) as RowsScene;
  const losses = [...lostCommits(scene.run)].map(([id, { firstLost }]) => `${NAMES[id - 1]} ${firstLost}`);
  expect(losses.sort()).toEqual(['c 2', 'd 2', 'v 2']);
  const { slots } = layoutOf(scene, 658).logs;
  for (const id of [3, 4, 6])
    expect([1, 2, 3].map((index) => slots.get(index)?.get(id)?.cell)).toMatchObject([
      { isUntrusted: false, committed: true, known: true, applied: true },
      ...Array(2).fill({ isUntrusted: true, committed: false, known: false, applied: false }),
    ]);
});

test.for([358, 390])('in a ring of %i px, no term or state covers a line of the quorums', async (width) => {
  const highlight = parseHighlight('quorums, configuration');
  const source = TWO_CHANGES.replaceAll('\n> ', '\nhighlight quorums configuration\n> ');
  let outlines = 0;
  for (const scene of stepsOf(await open(source.replace('elect a\n', 'elect a\nwrite x = 1\n')))) {
    const { state, ring } = ringScene({ ...scene, highlight }, width);
    const isClear = clearOfQuorums(state.quorums ?? { election: null, commit: null }, ring.context.geometry);
    const covering = [...ring.placement].filter(
      ([key, one]) => /^(pill|state)/.test(key) && one?.spot.every(isClear) === false,
    );
    expect(covering.map(([key]) => key)).toEqual([]);
    if (state.quorums?.election) outlines++;
  }
  expect(outlines).toBe(8);
});
