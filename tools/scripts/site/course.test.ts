// The curriculum, the glossary and the links to its terms.

import { expect, test } from 'vitest';
import { readCurriculum, readGlossary, readHeading, splitTitle } from './course.mjs';
import { readCourse, readPath } from './path.mjs';
import { linkTerms } from './term-links.mjs';

const { core, chapters, deeper } = readCurriculum();
const lessons = chapters.flatMap((chapter) => chapter.lessons);
const glossary = readGlossary();

test('every lesson is on the core path or under exactly one of its lessons', () => {
  expect(Object.keys(deeper)).toEqual(core);
  expect([...core, ...Object.values(deeper).flat()].sort()).toEqual([...lessons].sort());
});

test('the path has each core lesson in order, followed by its puzzles, and no id twice', () => {
  const path = readPath();
  expect(path.filter(({ kind }) => kind === 'lesson').map(({ id }) => id)).toEqual(core);
  expect(core).toEqual(expect.arrayContaining(Object.keys(readCurriculum().puzzles)));
  expect(path.filter(({ kind, id }) => kind === 'puzzle' && lessons.includes(id))).toEqual([]);
  expect(new Set(path.map(({ id }) => id)).size).toBe(path.length);
});

test('the chapters of the course divide the path', () => {
  expect(readCourse().flatMap(({ stops }) => stops)).toEqual(readPath());
  expect(readCourse().filter(({ stops }) => stops[0]?.kind !== 'lesson')).toEqual([]);
});

test.each(['en', 'zh'] as const)('in %s, each lesson has a question and a short name of its own', (language) => {
  const titles = lessons.map((id) => splitTitle(readHeading(id).title[language]));
  expect(titles.filter(({ question }) => !/[?？]$/.test(question))).toEqual([]);
  expect(titles.filter(({ name }, i) => titles.findIndex((other) => other.name === name) !== i)).toEqual([]);
});

test('every term has a lesson, a definition in both languages and names of its own', () => {
  for (const { id, lesson, en, zh } of glossary) {
    expect(lessons, id).toContain(lesson);
    expect(en.text, id).toMatch(/\.$/);
    expect(zh.text, id).toMatch(/。$/);
  }
  for (const language of ['en', 'zh'] as const) {
    const names = glossary.flatMap((term) => [term[language].term, ...term[language].also]);
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  }
});

const linked = (language: 'en' | 'zh', ...texts: string[]) =>
  linkTerms(texts, glossary, language).map((parts) =>
    parts.map(({ text, term }) => (term ? `[${text}](${term.id})` : text)).join(''),
  );

test('a term is linked at its first use only', () => {
  expect(linked('en', 'Heartbeats stop.', 'No heartbeat comes.')).toEqual([
    '[Heartbeats](heartbeat) stop.',
    'No heartbeat comes.',
  ]);
  expect(linked('zh', 'Leader发出心跳，再发心跳。')).toEqual(['[Leader](leader)发出[心跳](heartbeat)，再发心跳。']);
});

test('the longest name wins, and words and markup are never cut', () => {
  expect(linked('en', 'Leader Completeness determines `term + 1` and `votedFor`.')).toEqual([
    '[Leader Completeness](leader-completeness) determines `term + 1` and [`votedFor`](voted-for).',
  ]);
});

test('a crowded text leaves its basic terms for later', () => {
  expect(linked('en', 'The leader sends a no-op in a heartbeat.', 'The leader waits.')).toEqual([
    'The leader sends a [no-op](no-op) in a [heartbeat](heartbeat).',
    'The [leader](leader) waits.',
  ]);
});
