// The list of experiments that the site offers.

import { expect, test } from 'vitest';
import { CONTRASTS, PARTS, titlesIn } from '../app/experiments.js';
import { scenarioNames } from './state/scenarios.js';

test('every built-in scenario has its place in one part, and a title', async () => {
  const listed = PARTS.flatMap(({ ids }) => ids);
  expect([...listed].sort()).toEqual([...scenarioNames(), ...CONTRASTS].sort());
  const { scenarios: titles } = await titlesIn('en');
  for (const id of listed) expect(titles[id], id).toBeTruthy();
});
