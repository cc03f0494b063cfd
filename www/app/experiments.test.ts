// The list of experiments that the site offers.

import { expect, test } from 'vitest';
import { scenarioNames } from '../src/store/sources/scenarios.js';
import { CHAPTERS, CONTRASTS, titlesIn } from './experiments.js';

test('every built-in scenario has its place in one chapter, and a title', async () => {
  const listed = CHAPTERS.flatMap(({ lessons }) => lessons);
  expect([...listed].sort()).toEqual([...scenarioNames(), ...CONTRASTS].sort());
  const titles = await titlesIn('en');
  for (const id of listed) expect(titles[id], id).toBeTruthy();
});
