// Texts for the tests of a figure's layout: six that were written as posts, and seeded ones.

import { readFileSync } from 'node:fs';
import { Random } from '../../course/challenges/exercises/random.js';
import { scanFolder } from './scan.js';

const FOLDER = new URL('stories/', import.meta.url);

export const POSTS: [name: string, text: string][] = scanFolder(FOLDER).map((file) => [
  file.replace('.raft', ''),
  readFileSync(new URL(file, FOLDER), 'utf8').trim(),
]);

const KEYS = ['x', 'y', 'balance', 'job:7', 'user.name', '余额'];
const VALUES = ['1', '42', '1250', 'queued', 'alice@example.com', '张三'];
const KINDS = ['values', 'overwrite', 'membership', 'snapshot', 'given'] as const;

/** A story of 3 to 9 servers with ordinary values. The seeds take turns in what else happens. */
export function randomStory(seed: number): string {
  const random = new Random(seed);
  const kind = KINDS[seed % KINDS.length];
  const servers = random.between(3, kind === 'given' ? 7 : kind === 'membership' ? 8 : 9);
  const lines: string[] = [];
  let command = '';
  const write = (count: number, suffix = '') => {
    for (let i = 0; i < count; i++) {
      command = `${random.pick(KEYS)} = ${random.pick(VALUES)}`;
      lines.push(`write ${command}${suffix}`);
    }
  };
  const caption = (...highlights: string[]) => {
    if (random.chance(0.3))
      lines.push(`highlight ${random.pick(['progress', 'state', 'quorums', '#2', ...highlights])}`);
    lines.push(`> The last write is ${command || 'still to come'}.`);
  };
  if (kind === 'given') {
    const newest = [1, 1, 2, 2, 4, 4, 4].slice(0, random.between(5, 7));
    const logs = Array.from({ length: servers }, (_, i) =>
      i === servers - 1 ? [1, 1, 2, 3, 3] : i % 2 ? newest.slice(0, 3) : newest,
    );
    lines.push(`logs ${logs.map((log) => log.join(' ')).join(' | ')}`, '> The logs differ.');
  } else lines.push(`servers ${servers}`);
  lines.push('elect S1');
  write(random.between(1, 3));
  caption();
  if (kind === 'overwrite') {
    lines.push('isolate S1');
    write(random.between(1, 2), ' to S1');
    caption();
    lines.push('elect S2');
    write(1, ' to S2 as B');
    caption();
    lines.push('heal', 'wait 200ms');
  } else if (kind === 'membership') {
    lines.push(`add S${servers + 1} as learner`);
    caption('configuration');
    const voters = Array.from({ length: servers + 1 }, (_, i) => `S${i + 1}`).filter((name) => name !== 'S2');
    lines.push(`change ${voters.join(' ')}`);
  } else if (kind === 'snapshot') {
    lines.push('crash S3');
    write(random.between(1, 4));
    lines.push('snapshot S1');
    caption('snapshot');
    lines.push('restart S3', 'wait 300ms');
  } else write(random.between(1, 12));
  caption();
  write(random.between(1, 3));
  caption();
  return lines.join('\n');
}

export const captionCount = (text: string): number => text.split('\n>').length - 1;
