// What holds for the logs and the ring at every caption of a story. A figure paints the same layout as its poster.

import { describe, expect, test } from 'vitest';
import { captionCount, POSTS, randomStory } from '../../../testing/figure-stories.js';
import { record } from '../../../testing/recordings.js';
import { sized } from '../../../testing/sized.js';
import { measure } from '../../ui/graphics/text.js';
import { cellPxOf, INSET, LOW_ROW_PX } from '../../views/logs/post/plan.js';
import { serverPosition } from '../../views/ring/geometry/geometry.js';
import { distanceTo, overlap, touches } from '../../views/ring/labels/placement.js';
import { runsIn } from '../bake/recording.js';
import { sizeOf } from '../bake/size.js';
import { stillAt } from '../picture/picture.js';
import { figureLogs } from './logs/logs.js';
import { ringScene } from './ring/ring.js';
import { ringRoom } from './ring/ring-room.js';
import type { PosterMoment } from './view.js';

const LONG = 'v'.repeat(200);
const writes = (count: number, key = 'x') =>
  Array.from({ length: count }, (_, i) => `write ${key.replace('#', String(i))} = ${i}`).join('\n');
const HARD = {
  'values of 200 characters': `servers 3\nelect S1\nwrite a = ${LONG}\n> a = ${LONG}\nisolate S1\nwrite b = ${LONG}\nelect S2\nheal\n> Lost.`,
  '100 entries': `servers 3\nelect S1\n${writes(50)}\n> Half.\ncrash S3\n${writes(50)}\n> All.\nhighlight #7\n> Old.`,
  'nine servers, ten keys and three clients': `servers frankfurt-replica-1 frankfurt-replica-2 乌鲁木齐数据中心 d e f g h i\nelect d\n${writes(10, 'key#')}\nwrite y = 2 as bob\nread y as carol\n> Three.\nisolate d\nwrite y = 3 to d\nelect f\nwrite y = 4 to f as bob\nhighlight quorums\n> Split.\nheal\nhighlight state\n> Healed.`,
};

const laidOut = new Map<string, ReturnType<typeof layOut>>();

/** The views of each caption, in a column of 680 px and on a phone. Several tests read those of one text. */
function captionsOf(text: string) {
  const captions = laidOut.get(text) ?? layOut(text);
  laidOut.set(text, captions);
  return captions;
}

async function layOut(text: string) {
  const recorded = await record(text);
  const { figure } = stillAt(recorded, undefined, 'en');
  const { ring, logs } = sizeOf(runsIn(recorded.recording), figure, '', false, 'en').heights;
  const scenes = Array.from({ length: captionCount(text) }, (_, i): PosterMoment => {
    const scene = stillAt(recorded, i + 1, 'en').still.scenes[0] as PosterMoment;
    return { ...scene, room: ringRoom(scene, false) };
  });
  const beside = Math.max(ring, logs);
  return [
    { width: 319, ring: beside, logs: beside },
    { width: 314, ring, logs },
  ].map(({ width, ...heights }) =>
    scenes.map((scene) => ({
      ...figureLogs(scene, width, heights.logs, false),
      ...ringScene(scene, width, heights.ring),
    })),
  );
}

type Caption = Awaited<ReturnType<typeof captionsOf>>[number][number];

function logProblems(captions: Caption[]): string[] {
  const known = new Map<string, string>();
  const changes = (what: string, value: string) => {
    // A story that does not fit whole is fitted to each caption.
    if (!captions[0]?.ofStory.isWhole) return [];
    const before = known.get(what) ?? value;
    known.set(what, before);
    return before === value ? [] : `${what} changes from ${before} to ${value}`;
  };
  return captions.flatMap(({ layout, logs }) => [
    ...(logs.right > layout.width ? ['the table is too wide'] : []),
    ...logs.columns
      // A snapshot takes free room for a highlighted state.
      .filter(({ index }) => !logs.rows.some(({ row }) => row.snapshotState && row.log.lastIncludedIndex === index))
      .flatMap(({ index, width }) => changes(`column ${index}`, String(width))),
    ...logs.rows.flatMap(({ row, cells }) =>
      cells.flatMap(({ cell, width, text, term, struck }) => {
        const texts = [term, text, ...(struck?.isTag ? [] : [struck])].flatMap((one) => one ?? []);
        const boxes = texts.map(({ lines, size, x, y }) => ({
          x,
          y,
          width: Math.max(...lines.map((line) => measure(line, size))),
          // From the top of a digit to the baseline.
          height: (lines.length - 1) * (size + 1) + 0.73 * size,
        }));
        const insetY = layout.rowPx < LOW_ROW_PX ? 0 : INSET;
        const isInside = ({ x, y, ...size }: (typeof boxes)[number]) =>
          Math.min(x, width - x) - size.width / 2 > INSET - 0.6 &&
          Math.min(y, cellPxOf(layout) - y) - size.height / 2 > insetY - 0.1;
        const drawn = text?.lines.join('') ?? '';
        const labels = row.labels.get(cell.first) ?? [];
        const isTrue = cell.kind !== 'entry' || !text || labels.includes(drawn) || drawn.includes('…');
        return [
          boxes.every(isInside) ? [] : `${drawn} touches its border`,
          boxes.some((a, i) => boxes.slice(i + 1).some((b) => overlap(a, b))) ? `the texts of ${drawn} overlap` : [],
          isTrue ? [] : `${drawn} is not ${labels[0]}`,
          cell.kind === 'entry' && !(struck && layout.rowPx < LOW_ROW_PX)
            ? changes(`entry ${cell.first} of term ${cell.entry.term}`, drawn)
            : [],
        ].flat();
      }),
    ),
  ]);
}

function ringProblems(captions: Caption[]): string[] {
  return captions.flatMap(({ ring: { placement, context, clients, key, servers }, table }) => {
    const { geometry } = context;
    const boxes = [...placement].flatMap(
      ([name, choice]) => choice?.spot.map((box) => ({ name, box, ...choice })) ?? [],
    );
    const states = servers.flatMap(({ state }) => (state ? Boolean(placement.get(state.key)) : []));
    const highlighted = servers.some(({ notes }) => notes.showsState);
    return [
      ...[...clients, ...key.filter((one) => one.key === 'quorums')].flatMap((one) =>
        placement.get(one.key) ? [] : `${one.key} is left out`,
      ),
      ...(new Set(states).size > 1 && !highlighted ? ['only some servers have a state'] : []),
      ...boxes.flatMap(({ name, box, label }, i) => [
        ...boxes.slice(i + 1).flatMap((other) => (overlap(box, other.box) ? `${name} covers ${other.name}` : [])),
        ...[...geometry.places].flatMap(([id, center]) =>
          id !== label.server && distanceTo(box, center) < geometry.radius ? `${name} covers S${id}` : [],
        ),
        ...(table && overlap(box, table.box) ? [`${name} covers the voter table`] : []),
        ...(name !== 'wall' && !label.isTight && touches(geometry.walls, box, -1)
          ? [`${name} lies across a wall`]
          : []),
      ]),
    ];
  });
}

const problemsOf = async (text: string) => [
  ...new Set((await captionsOf(text)).flatMap((captions) => [...logProblems(captions), ...ringProblems(captions)])),
];

describe('no entry changes its text and no column its width, every client stays, and no text covers anything', () => {
  test.for(POSTS)('%s', ([, text]) => expect(problemsOf(text)).resolves.toEqual([]));

  test.for(Object.entries(HARD))('%s', { tags: 'full' }, ([, text]) => expect(problemsOf(text)).resolves.toEqual([]));

  const seeds = Array.from({ length: sized({ ci: 2, full: 40 }) }, (_, i) => i + 1);
  test.for(seeds)('seed %i', { tags: 'full' }, (seed) => expect(problemsOf(randomStory(seed))).resolves.toEqual([]));
});

test.for(POSTS)('in %s, a term and a role keep their side of their server', async ([, text]) => {
  for (const captions of await captionsOf(text)) {
    const sides = new Map<string, Set<string>>();
    for (const { ring } of captions)
      for (const { server, tags, role } of ring.servers) {
        const center = serverPosition(ring.context.geometry, server.id);
        for (const [name, [label]] of Object.entries({ term: tags, role })) {
          const [box = center] = ring.placement.get(label?.key ?? '')?.spot ?? [];
          const key = `${name} of S${server.id}`;
          const side = [box.x - center.x, box.y - center.y].map((px) => (Math.abs(px) < 14 ? 0 : Math.sign(px)));
          sides.set(key, (sides.get(key) ?? new Set()).add(side.join()));
        }
      }
    expect([...sides].filter(([, all]) => all.size > 1)).toEqual([]);
  }
});

test('a value that a caption names is whole and in view, and the window moves only when it must', async () => {
  const [, text] = POSTS.find(([name]) => name === 'long-log') as (typeof POSTS)[number];
  const named = ['job:1=running', 'job:4=queued', 'job:2=failed', 'job:5=done', 'job:2=failed'];
  for (const captions of await captionsOf(`${text}\n> Still job:4 = running.`)) {
    const texts = captions.map(({ logs }) =>
      logs.rows.flatMap(({ cells }) => cells.map((cell) => cell.text?.lines.join(''))),
    );
    expect(named.filter((value, i) => !texts[i]?.includes(value))).toEqual([]);
    expect(captions.map(({ logs }) => logs.columns[0]?.index).slice(0, 5)).toEqual([1, 1, 6, 13, 10]);
    expect(captions[4]?.logs.rows[0]?.isCut).toEqual({ before: true, after: true });
  }
});

test('a state begins with the key that a client used last, then has those in which servers differ', async () => {
  const text =
    'servers 3\nelect S1\nwrite a = 1\nwait 200ms\nisolate S3\nwrite a = 2\nwrite b = 1\nwrite c = 1\nwrite d = 1\nread a\nappend L\n> Look.';
  const [[caption]] = (await captionsOf(text.replace('wait 200ms', 'write b = 1\nwrite c = 1\nwait 200ms'))) as [
    Caption[],
  ];
  const keys = caption?.ring.servers.map(({ notes }) => notes.state.values.map(({ key }) => key).join(''));
  expect(keys).toEqual(['Ladcb', 'Ladcb', 'acb']);
});

test.for([
  ['chinese', 250, 260],
  ['given-logs', 320, 192],
  ['joint', 338, 166],
  ['long-log', 250, 281],
  ['long-values', 220, 168],
  ['snapshot', 220, 108],
] as const)('%s reserves the expected heights for the ring and the logs', async ([name, ring, logs]) => {
  const recorded = await record(new Map(POSTS).get(name) as string);
  const { figure } = stillAt(recorded, undefined, 'en');
  expect(sizeOf(runsIn(recorded.recording), figure, '', false, 'en').heights).toMatchObject({ ring, logs });
});

test('a short story fits whole, so its columns hold still', async () => {
  for (const captions of await captionsOf('elect S1\nwrite x = 1\n> One.\nwrite x = 2\n> Two.')) {
    expect(captions[0]?.ofStory.isWhole).toBe(true);
    expect(logProblems(captions)).toEqual([]);
  }
});
