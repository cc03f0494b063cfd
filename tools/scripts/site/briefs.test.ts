// The briefs of the Build page: their links lead somewhere, and both languages ask for the same.

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Text } from '../../../course/grader/types.js';
import { ALGORITHM_RULES } from '../../../www/src/analysis/algorithm/rules.js';

interface Brief {
  name: Text;
  title: Text;
  summary: Text;
  brief: Text;
  lessons: string[];
  rules: string[];
  hints: Text[];
}

const root = new URL('../../../', import.meta.url);
const read = (stage: number): Brief =>
  parse(readFileSync(new URL(`course/content/briefs/stage-${stage}.yaml`, root), 'utf8'));
const textsOf = ({ name, title, summary, brief, hints }: Brief) => [name, title, summary, brief, ...hints];
const found = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, group = '']) => group);
const linksOf = (text: string) => found(text, /\]\(([^)]*)\)/g).sort();
const RULES: string[] = ALGORITHM_RULES.map((rule) => rule.id);

describe.each([1, 2, 3, 4])('stage %i', (stage) => {
  const brief = read(stage);

  test('links only to lessons and rules that exist', () => {
    const links = [
      ...textsOf(brief).flatMap((text) => linksOf(text.en + text.zh)),
      ...brief.lessons.map((id) => `lesson:${id}`),
      ...brief.rules.map((id) => `rule:${id}`),
    ];
    const exists = (link: string) => {
      const [kind, id = ''] = link.split(':');
      return kind === 'rule'
        ? RULES.includes(id)
        : kind === 'lesson' && existsSync(new URL(`course/content/lessons/${id}.yaml`, root));
    };
    expect(links.filter((link) => !exists(link))).toEqual([]);
    for (const list of [brief.lessons, brief.rules, brief.hints]) expect(list).not.toEqual([]);
  });

  test('has the same links, sections, steps and code in English and Chinese', () => {
    const outline = (text: string) => ({
      links: linksOf(text),
      blocks: found(text, /^(###|-|\d+\.) /gm),
      code: found(text, /```js\n([^`]*)```/g),
    });
    for (const { en, zh } of textsOf(brief)) {
      expect(en).toMatch(/^\P{Script=Han}+$/u);
      expect(zh).toMatch(/\p{Script=Han}/u);
      expect(outline(zh)).toEqual(outline(en));
    }
  });
});

test('the briefs list every rule of Figures 2 and 13, but for snapshots in chunks', () => {
  const listed = [1, 2, 3, 4].flatMap((stage) => read(stage).rules);
  const missing = ALGORITHM_RULES.filter((rule) => rule.group !== 'extensions' && !listed.includes(rule.id));
  expect(missing.map((rule) => rule.id)).toEqual(['snapshotChunk']);
});
