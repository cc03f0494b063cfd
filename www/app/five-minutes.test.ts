// The prose below the article's figures holds in whatever order the reader presses their buttons.

import { expect, test } from 'vitest';
import { readFiveMinutes } from '../../tools/scripts/site/five-minutes.mjs';
import type { Cluster } from '../src/engine.js';
import { makeMove } from '../src/moves/play.js';
import { compileButtons } from '../src/moves/press.js';
import { takeOver } from '../src/moves/take-over.js';
import { openCluster } from '../testing/open-cluster.js';

function textOf(id: string): string {
  return new RegExp(`^id ${id}\\n[^\`]*`, 'm').exec(readFiveMinutes('en').markdown)?.[0] ?? '';
}

/** Presses buttons at the first caption: a digit is one of the author's, and `w`, `p` and `h` are Write, Partition and Heal. */
async function play(id: string, buttons: string): Promise<Cluster> {
  const [script = ''] = /^.*?\n> .*?\n/s.exec(textOf(id)) ?? [];
  using authored = await openCluster({ script });
  authored.runScript();
  const cluster = await takeOver(authored);
  for (const button of buttons) {
    const kind = ({ w: 'write', p: 'partition', h: 'heal' } as const)[button as 'w'];
    if (kind) makeMove(cluster, { kind });
    else compileButtons(script)[Number(button)]?.(cluster);
  }
  return cluster;
}

const logsOf = (cluster: Cluster, ids = [1, 2, 3, 4, 5]) => [
  ...new Set(
    ids.map((id) =>
      cluster
        .log(id, 1)
        .entries.map(({ text }) => text)
        .join(' '),
    ),
  ),
];

test.each(['01', '10', '0011', '1100', '1010'])(
  'replace, %s: each change of the voters is one entry',
  async (order) => {
    using cluster = await play('replace', order);
    const leader = cluster.frame().servers[0];
    expect(logsOf(cluster, [1, 2, 4])).toHaveLength(1);
    // The no-op, the balance, and three changes.
    expect([leader?.lastIndex, leader?.commitIndex]).toEqual([5, 5]);
  },
);

test.each(['wh', 'wwh', 'hw', 'hpwh', 'whpwwh'])('partition, %s: no confirmed write is discarded', async (order) => {
  using cluster = await play('partition', order);
  const [log, ...others] = logsOf(cluster);
  const confirmed = cluster.history().filter(({ outcome }) => outcome === 'ok');
  expect(confirmed.length).toBeGreaterThan(1);
  for (const { key, value } of confirmed) expect(log).toContain(`${key}=${value}`);
  expect(others).toEqual([]);
});

test.each([
  ['01h', ['gas']],
  ['10h', ['gas']],
  ['0011h', ['gas', 'gas']],
  ['0h', []],
  ['h1', ['gas']],
  ['01hp01h', ['gas', 'gas']],
])('split brain, %s: one log survives, with %j', async (order, payments) => {
  using cluster = await play('split-brain', order);
  expect(logsOf(cluster).map((log) => log.match(/\w+(?==paid)/g) ?? [])).toEqual([payments]);
});
