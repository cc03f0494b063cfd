// A long run is written and read in pieces, and is the same run for all that.
// @module-tag basic

import { expect, test } from 'vitest';
import { Cluster } from '../../engine.js';
import { BranchBook } from '../../store/runs/branches.js';
import { Workshop } from '../../workshop.js';
import { PIECE } from './transcript.js';

function note(cluster: Cluster, many: number): void {
  for (let i = 0; i < many; i++) cluster.act({ type: 'note', text: `第 ${i}` });
}

async function long(): Promise<Cluster> {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  note(cluster, PIECE);
  return cluster;
}

test('the file of a long run equals its text as the run grows and branches', async () => {
  const cluster = await long();
  for (const more of [0, 1, PIECE - 1, -5, 0, 2 * PIECE + 1]) {
    if (more < 0) {
      cluster.stepBack(-more);
      cluster.fork();
    }
    note(cluster, more);
    const file = cluster.pack();
    expect(file).toBeInstanceOf(Blob);
    expect((await Cluster.load(file)).save()).toBe(cluster.save());
  }
  expect((await Cluster.fromLink(await cluster.link())).save()).toBe(cluster.save());
});

test('branches that are renamed or follow a deleted one keep their own actions', async () => {
  const cluster = await long();
  for (const many of [2, 3]) {
    cluster.switchBranch(0, 10);
    note(cluster, many);
  }
  const book = new BranchBook();
  const name = ',"actions":[0],"scenario":null';
  book.rename(cluster, 2, name);
  book.remove(cluster, 1);
  expect((await Cluster.load(cluster.pack())).branches()).toMatchObject([{ actions: PIECE }, { name, actions: 3 }]);
});

test('the workshop accepts a recording as a file or as text', async () => {
  const cluster = await long();
  expect(await cluster.export('trace-json')).toBe(await Workshop.shared().export(cluster.save(), 'trace-json'));
});
