// What of a playground is kept for a reload, when there is too much of it, and when what was kept is damaged.
// @module-tag basic

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scanFolder } from '../../../testing/scan.js';
import { Transcript } from '../../engine/formats/transcript.js';
import { Cluster } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { LiveStore } from '../live/live-store.js';
import { NO_MARKUP } from '../page-services.js';
import { Store } from '../store.js';
import { newRunView } from '../ui-state.js';
import { buildSession, MAX_SESSION, type Session } from './session.js';
import { restore } from './session-restore.js';
import { scenario } from './stored-shapes.js';

const host = {
  scheduler: { now: () => 0, request: () => 0, cancel() {} },
  markup: NO_MARKUP,
  notify() {},
  announce() {},
};

function newStore(stack: Awaited<ReturnType<typeof stacked>>[] = []) {
  const store = new Store(en, host, { stack });
  store.loader.createLiveStore(LiveStore);
  return store;
}

/** A run whose recording is so long. */
async function stacked(length: number) {
  const cluster = await Cluster.create({ servers: 3, seed: length });
  cluster.transcript.pack = () => ' '.repeat(length);
  return { run: cluster, source: { servers: 3, seed: length }, view: newRunView(), replacedBy: 'file' as const };
}

test('when the runs do not all fit, the current one is stored first, then the oldest', async () => {
  const part = MAX_SESSION / 4;
  const [shown, first, second, third] = await Promise.all([
    stacked(part),
    stacked(2 * part),
    stacked(part + 1),
    stacked(part),
  ]);
  const { session, tooLong } = buildSession(newStore([first, second, third]), {}, shown);
  expect(tooLong).toEqual([second.run]);
  expect(session.runs.map(({ source }) => source.seed)).toEqual([2 * part, part, part]);
});

test('a current run that is too long to store restarts without its notes, and the others are restored', async () => {
  const [shown, left] = await Promise.all([stacked(MAX_SESSION + 1), stacked(7)]);
  left.run.transcript.pack = Transcript.prototype.pack;
  const { session, tooLong } = buildSession(newStore([left]), {}, shown);
  expect(tooLong).toEqual([shown.run]);
  const again = await restore(structuredClone(session), newStore());
  expect(again?.isRestarted).toBe(true);
  expect(again?.shown.run.seed).toBe(MAX_SESSION + 1);
  expect(again?.stack.map(({ run }) => run.seed)).toEqual([7]);
});

test('if the source text is also too long to store, the page opens its original source', async () => {
  const shown = { ...(await stacked(MAX_SESSION + 1)), source: { text: ' '.repeat(MAX_SESSION + 1) } };
  const { session } = buildSession(newStore([]), { servers: 5 }, shown);
  expect(session.runs).toMatchObject([{ recording: null, source: { servers: 5 } }]);
});

test('only the damaged fields of a stored run are dropped', async () => {
  const shown = await stacked(3);
  shown.run.transcript.pack = Transcript.prototype.pack;
  const { session } = buildSession(newStore([]), {}, shown);
  const [kept] = session.runs;
  const damage = {
    selection: { kind: 'server', id: 9 },
    explained: [1],
    subject: 'S1',
    marks: [{}],
    notes: { names: 4 },
  };
  const damaged = {
    ...session,
    runs: [null, { ...kept, ...damage }],
    breakpoints: [null, { when: {} }],
    author: { draft: {} },
  };
  const its = newStore();
  const again = await restore(damaged as unknown as Session, its);
  expect(again?.stack).toEqual([]);
  expect(again?.shown).toMatchObject({ view: { selection: null, explained: null, subject: null } });
  expect(again && its.liveStore.storedMarks.get(again.shown.run)).toEqual([]);
  expect(again && its.liveStore.branches.list(again.shown.run).map(({ name }) => name)).toEqual(['main']);
});

test('every built-in scenario passes the validation of stored scenarios', () => {
  const folder = new URL('../../../../scenarios/', import.meta.url);
  const names = scanFolder(folder, /\.json$/);
  expect(names.length).toBeGreaterThan(50);
  for (const name of names)
    expect(() => scenario(JSON.parse(readFileSync(new URL(name, folder), 'utf8')), name)).not.toThrow();
});
