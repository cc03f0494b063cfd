// What the view `rows` says about reads, leases, clocks and retries. marks-random.test.ts checks the same against the engine.

import { expect, test } from 'vitest';
import { CLIENT_STORIES } from '../../testing/client-stories.js';
import { record } from '../../testing/recordings.js';
import { draw, drawAll, drawLast, open, stepsOf, textsOf } from '../../testing/rows-drawings.js';
import type { RowsDrawing, RowsScene } from '../views/rows/rows.js';
import { runsIn } from './bake/recording.js';
import { LIGHT } from './poster/colours.js';
import { stillOf } from './poster/moment.js';
import { readFigure } from './record-figure.js';

const { leaseRead, leaseEnd, slowClock, followerRead, retry, sessionRead } = CLIENT_STORIES;
const LEASED = 'servers 3; timeouts 500ms 900ms; leases; elect S1; write x = 1';

const lanesOf = ({ alternative }: RowsDrawing): string[] => alternative.match(/(get|put|cas) [^.]*/g) ?? [];
const textsAt = async (text: string, width?: number) => (await drawAll(text, width)).map((one) => textsOf(one));

test.for([650, 338])('a read names the mode that it got at %i px', async (width) => {
  const [ordinary, leased] = (await drawAll(leaseRead, width)) as [RowsDrawing, RowsDrawing];
  expect(textsOf(ordinary)).toContain('ReadIndex');
  expect(textsOf(leased).filter((text) => text === 'lease')).toHaveLength(2);
  expect([ordinary, leased].flatMap(lanesOf)).toEqual([
    'get x (ReadIndex) → 1 (confirmed by a majority)',
    'get x (lease) → 1 (asked no other server)',
  ]);
});

test('a read keeps its mode when the lease ends, and a later one gets none', async () => {
  const [, ended, failed] = (await drawAll(leaseEnd)) as [RowsDrawing, RowsDrawing, RowsDrawing];
  expect(textsOf(ended, 1)).toContain('no lease');
  expect(lanesOf(ended)).toEqual(['get x (lease) → 1 (asked no other server)']);
  expect(lanesOf(failed)).toContain('get x (no lease) → failed');
});

test.for([
  [`${LEASED}; isolate S1; read x from S1 nowait; wait 50ms; > One.`, 'for a majority to confirm', /^for a majority/],
  ['servers 3; elect S1; isolate S3; read x from S3 nowait; > One.', 'for the read index from S1', /S1$/],
  [sessionRead, 'until entry 3 is applied', /entry 3/],
] as const)('a read says what it waits for: %s', async ([text, whole, onPhone]) => {
  expect((await textsAt(text)).flat()).toContain(whole);
  expect((await textsAt(text, 298)).flat().filter((one) => /^(for|until) /.test(one))).toEqual([
    expect.stringMatching(onPhone),
  ]);
});

test("a follower's read waits for its leader, and then for an entry", async () => {
  const scene = await open(followerRead);
  const waits: string[] = [];
  for (scene.run.seek(0); scene.run.step();)
    waits.push(...textsOf(draw(scene, 650)).filter((text) => /^(for|until) /.test(text)));
  expect(new Set(waits)).toEqual(new Set(['for the read index from S1', 'until entry 3 is applied']));
});

test('once a read has its answer, a caption shows no repeated ReadIndex', async () => {
  const scene = Array.from(stepsOf(await open(followerRead))).at(-1) as RowsScene;
  expect(scene.run.messages().map(({ kind }) => kind)).toContain('ReadIndex');
  // The one that is left is the tag of the read.
  expect(textsOf(draw(scene, 650)).filter((text) => text.includes('ReadIndex'))).toHaveLength(1);
});

/** The width of the filled part of the lease of S1, which leads term 1. */
function leasePx({ marks }: RowsDrawing): number {
  const bar = marks.find(({ fill, fillOpacity }) => fill === LIGHT['term-1-edge'] && fillOpacity === 0.26);
  return bar?.kind === 'path' ? Number(/h([\d.]+)/.exec(bar.d)?.[1]) : 0;
}

test('a lease runs down between two steps, and more slowly on a slow clock', async () => {
  const lossAfter300ms = async (clock: string) => {
    const scene = stepsOf(await open(`${LEASED}; ${clock}isolate S1; > Cut.; wait 400ms; > Later.`)).next()
      .value as RowsScene;
    const before = leasePx(draw(scene, 650));
    scene.run.advanceTo(scene.run.frame().header.timeMs + 300);
    return before - leasePx(draw(scene, 650));
  };
  const [usual, slow] = [await lossAfter300ms(''), await lossAfter300ms('clock S1 25%; ')];
  expect(slow).toBeGreaterThan(0);
  expect(usual).toBeGreaterThan(3 * slow);
});

test.for([650, 338, 298])('an outlived lease, its clock and the stale value are in view at %i px', async (width) => {
  const last = (await drawAll(slowClock, width)).at(-1) as RowsDrawing;
  expect(textsOf(last, 1)).toEqual(
    expect.arrayContaining(['lease still held', 'clock at 25%', expect.stringMatching(/x = 1$/)]),
  );
  expect(textsOf(last, 1).filter((text) => /x = 1$/.test(text))).toHaveLength(2);
});

test('long values and a lease with its clock are all in view at 650 px', async () => {
  const story = slowClock.replaceAll(' x ', ' order:1042 ').replace('= 1;', '= created;').replace('= 2 ', '= paid ');
  const texts = textsOf((await drawAll(story)).at(-1) as RowsDrawing, 1);
  expect(texts).toEqual(expect.arrayContaining(['lease still held', 'clock at 25%']));
  // One is in the log, and one is the applied value.
  expect(texts.filter((text) => text.endsWith('created'))).toHaveLength(2);
});

test('`hide timers` hides the lease, unless a caption highlights it', async () => {
  const source = `show rows caption\nhide timers\n${slowClock.replaceAll('; ', '\n')}`;
  const runs = runsIn((await record(source)).recording);
  const textsAtCaption = (rest: string) =>
    textsOf(draw(stillOf(runs, { ...readFigure({ source }).figure, rest }, '', 'en').scenes[0] as RowsScene, 650), 1);
  expect(textsAtCaption('1')).toContain('lease');
  expect(textsAtCaption('2').filter((text) => /lease|clock/.test(text))).toEqual(['clock at 25%']);
});

test.for([650, 338])('a skipped duplicate differs from an executed one at %i px', async (width) => {
  const [, once, twice] = (await drawAll(retry, width)) as [RowsDrawing, RowsDrawing, RowsDrawing];
  const cellsIn = ({ marks, servers }: RowsDrawing, fill: string) =>
    marks.filter((mark) => mark.kind === 'path' && mark.fill === fill && mark.matrix[5] === servers[2]?.y).length;
  expect([cellsIn(once, LIGHT.sunken), cellsIn(once, LIGHT.danger)]).toEqual([1, 0]);
  expect([cellsIn(twice, LIGHT.sunken), cellsIn(twice, LIGHT.danger)]).toEqual([1, 1]);
  expect(lanesOf(once)).toContain('put x = 1 (retry) → OK (skipped as a duplicate)');
  expect(lanesOf(twice)).toContain('put y = 1 (retry) → OK (executed again)');
  expect(textsOf(once)).toEqual(expect.arrayContaining(['retry', expect.stringMatching(/^skipped/)]));
  expect(textsOf(once, 2).join()).toMatch(/x = 2/);
  expect(twice.alternative).toMatch(/S3, Leader.*applied y = 1.*executed again/);
});

const UNANSWERED = 'servers 3; elect S1; write x = 1 nowait; wait until S2 has the entry; crash S1';

test("a retry is its client's latest request, also after a read", async () => {
  expect(lanesOf(await drawLast(`${UNANSWERED}; elect S2; read x; retry`))).toEqual([
    'put x = 1 (retry) → OK (skipped as a duplicate)',
  ]);
});

test('a retry that finds no leader does not name the server of the first attempt', async () => {
  const { alternative } = await drawLast(`${UNANSWERED}; crash S2; retry nowait`);
  expect(alternative).toContain('(retry) → unknown');
  expect(/[^.]*\(retry\)/.exec(alternative)?.[0]).not.toContain('S1');
});

test('a recording that lacks the reason for a wait gives none', async () => {
  const source = `show rows caption\n${LEASED}; isolate S1; read x from S1 nowait; wait 50ms; > One.`.replaceAll(
    '; ',
    '\n',
  );
  const { recording } = await record(source);
  const earlier = JSON.stringify(JSON.parse(recording), (key, value) => (key === 'readBlock' ? undefined : value));
  const scene = stillOf(runsIn(earlier), { ...readFigure({ source }).figure, rest: '1' }, '', 'en').scenes[0];
  expect(lanesOf(draw(scene as RowsScene, 650))).toEqual(['get x (ReadIndex) → waiting']);
});
