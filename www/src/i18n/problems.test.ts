// What the chaos of the workshop finds is said in Chinese: every invariant, and everything else that may go wrong.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lab } from './zh/lab.js';
import { STATEMENTS } from './zh/statements.js';

const source = (path: string) => readFileSync(new URL(`../../../raft-sim/src/${path}`, import.meta.url), 'utf8');

test('every invariant has its statement, with the section that it comes from', () => {
  const list = [...source('check/invariants/catalog.rs').matchAll(/^ {4}\w+ = "(I\d+)", "[^"]+",\n\s+"([^"]+)"/gm)];
  expect(list).toHaveLength(36);
  for (const [, id = '', english = ''] of list) {
    expect(STATEMENTS[id], id).toMatch(/\p{Script=Han}/u);
    expect(sections(STATEMENTS[id] ?? ''), id).toEqual(sections(english));
  }
});

/** The sections of the paper that a text names. */
const sections = (text: string) => text.match(/§\d+(\.\d+)*/g);

test('every other trouble of a trial is recognised', () => {
  const display = /impl fmt::Display for Unhealthy[\s\S]*?\n}\n/.exec(source('tools/chaos/unhealthy.rs'))?.[0] ?? '';
  const sentences = [...display.matchAll(/"([^"]{12,})"/g)].map(([, text = '']) =>
    text
      .replace('S{server}', 'S1')
      .replace('S{leader}', 'S1')
      .replace('{term}', '2')
      .replace(/{[^}]*}/g, 'x=1'),
  );
  expect(sentences.length).toBeGreaterThan(9);
  // Habits and refusals say what was seen, in the engine's words.
  const told = sentences.filter((text) => !text.startsWith('x=1'));
  expect(told.filter((text) => !/\p{Script=Han}/u.test(lab.problem(text)))).toEqual([]);
});
