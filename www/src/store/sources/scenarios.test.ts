// @module-tag basic

import { expect, test } from 'vitest';
import { baselineJson, scenarioJson } from './scenarios.js';

test.each([
  ['figure8', 'there is no scenario "figure8"; did you mean "figure-8"?'],
  ['Split_Brain', 'there is no scenario "Split_Brain"; did you mean "split-brain"?'],
  ['stale-read.json', 'there is no scenario "stale-read.json"; did you mean "stale-read"?'],
  ['two-f', 'there is no scenario "two-f"; did you mean "two-f-plus-one"?'],
  ['gossip', 'there is no scenario "gossip"'],
  ['', 'there is no scenario ""'],
  ['write-all', 'scenario "write-all" needs the <raft-contrast> element'],
])('the unknown scenario "%s" is refused with the nearest name, if there is one', async (name, message) => {
  await expect(scenarioJson(name)).rejects.toMatchObject({ code: 'unknownScenario', message });
});

test('the scenarios of other designs are loaded apart from those of Raft', async () => {
  expect(JSON.parse(await baselineJson('write-all')).id).toBe('write-all');
  await expect(baselineJson('writeall')).rejects.toThrow('did you mean "write-all"?');
  await expect(baselineJson('figure-8')).rejects.toThrow('needs the <raft-playground> element');
});
