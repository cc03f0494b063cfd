// What the chaos panel says about real trials, in both languages.

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import type { Diagnosis, RuleName, SweepResult } from '../../../analysis/index.js';
import { INVARIANTS } from '../../../engine/catalog/names.js';
import { Cluster } from '../../../engine.js';
import { loadStrings, withPanelWords } from '../../../i18n/index.js';
import { Workshop } from '../../../workshop.js';
import { RULE_LESSONS, resultOf } from './diagnosis.js';
import { captioned, neededFaults, symptomText, symptomTitle } from './explanation.js';

const en = await withPanelWords(await loadStrings('en'));
const zh = await withPanelWords(await loadStrings('zh'));
const workshop = new Workshop({ worker: false });
afterAll(() => workshop.dispose());

test("each rule's lesson is about that rule", () => {
  for (const [rule, lesson] of Object.entries(RULE_LESSONS)) {
    const scenario = readFileSync(new URL(`../../../../../scenarios/${lesson}.json`, import.meta.url), 'utf8');
    expect(JSON.parse(scenario).rule, lesson).toBe(rule);
  }
});

test('every property has a title in both languages', () => {
  const properties = [
    ...INVARIANTS.map(([id]) => id),
    ...Object.keys(en.lab.property).filter((id) => /^[LC]\d/.test(id)),
  ];
  for (const property of properties) {
    const symptom = { property, atMs: 0, facts: [] };
    expect(symptomTitle(symptom, en), property).toMatch(/^[A-Z].* .*[^.]$/);
    expect(symptomTitle(symptom, zh), property).toMatch(/\p{Script=Han}/u);
  }
});

test('a stall of the Raft of the paper is expected, and its lasting fault is listed and captioned', async () => {
  const without: RuleName[] = ['preVote', 'checkQuorum'];
  const { failures } = await workshop.sweep({ seeds: 150, style: 'late-messages', without, diagnose: true });
  expect(new Set(failures.map(({ diagnosis }) => resultOf(diagnosis as Diagnosis)))).toEqual(new Set(['expected']));
  const shrunk = await workshop.shrink({ ...(failures[0] as SweepResult), without });
  expect(shrunk.diagnosis?.allowedBy).toEqual(['checkQuorum']);
  expect(neededFaults(shrunk, en).at(-1)?.text).toMatch(/^from here on, S\d can send but not receive$/);
  const { title, script = [] } = await captioned(shrunk);
  expect(title).toEqual({ en: 'No working leader', zh: '没有可用的 Leader' });
  expect(script.find(({ caption }) => caption)?.caption).toEqual({
    en: expect.stringContaining('can send but not receive'),
    zh: expect.stringContaining('只能发送，不能接收'),
  });
});

test('without a safety rule a trial goes on to the lost write, unless it is not diagnosed', async () => {
  const config = { seeds: 20, style: 'late-messages', without: ['truncateOnConflict'] as RuleName[] } as const;
  const { failures } = await workshop.sweep({ ...config, diagnose: true });
  const lost = failures.find(
    ({ property, diagnosis }) => property === 'I28' && diagnosis?.firstViolation,
  ) as SweepResult;
  const { symptom, firstViolation } = lost.diagnosis as Diagnosis;
  expect(symptomTitle(symptom, en)).toBe('An acknowledged write was lost');
  expect(symptomText(symptom, zh)).toMatch(/\p{Script=Han}/u);

  const plain = (await workshop.sweep(config)).failures.find(({ seed }) => seed === lost.seed);
  expect(plain?.property).toBe(firstViolation?.property);
  expect(plain).not.toHaveProperty('diagnosis');

  const shrunk = await workshop.shrink({ ...lost, without: config.without }, { maxRuns: 200 });
  using cluster = await Cluster.fromScenario(await captioned(shrunk));
  cluster.runScript();
  expect(cluster.violations().map(({ invariant }) => invariant)).toContain('I28');
});
