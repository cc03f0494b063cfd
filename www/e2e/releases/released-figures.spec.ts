// A figure still shows what it showed in 0.1.11 and 0.1.12. It may show more.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openPost } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';
import { factsAt, type ReleasedFigure } from './figure-facts.js';

const site = useSite();

const FIGURES = ['9632b105', '1a76faa2'].flatMap((release) => {
  const figures: ReleasedFigure[] = JSON.parse(
    readFileSync(new URL(`../../fixtures/${release}/figures.json`, import.meta.url), 'utf8'),
  );
  return figures.map((figure) => ({ ...figure, release }));
});
const QUICK = ['crash after an answer', 'quorums', 'two writes in a split brain'];

for (const { release, name, width, text, captions } of FIGURES)
  test(`${name} at ${width} px shows what it did at ${release}`, {
    tags: QUICK.includes(name) && width === 680 ? 'quick' : [],
  }, async () => {
    const page = await openPost(site, text, width);
    for (const [i, released] of captions.entries()) {
      const lacking = async () => {
        const shown = await factsAt(page, i + 1);
        return released.filter((fact) => !shown.includes(fact));
      };
      await expect.poll(lacking, { message: `caption ${i + 1}` }).toEqual([]);
    }
  });
