// The folders of the releases keep each stored file once.

import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { at } from '../../../tools/scripts/build/paths.mjs';
import { RELEASES } from '../examples.js';
import { scanFolder } from '../scan.js';

test('no release has a file that an earlier release has too', () => {
  const files = RELEASES.flatMap((release) =>
    scanFolder(at('www/fixtures', release), /./, { recursive: true })
      .map((name) => ({ release, name, path: at('www/fixtures', release, name) }))
      .filter(({ path }) => statSync(path).isFile()),
  );
  const byContent = Map.groupBy(files, ({ path }) => hash('sha256', readFileSync(path)));
  const copies = [...byContent.values()].flatMap((same) => same.filter(({ release }) => release !== same[0]?.release));
  expect(copies.map(({ release, name }) => `${release}/${name}`)).toEqual([]);
});
