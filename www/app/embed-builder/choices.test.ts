import { expect, test } from 'vitest';
import { addressOf, type Choices, choicesFor, figureOf } from './choices.js';
import { snippet } from './snippets.js';

const at = (hash: string): Choices => choicesFor({ search: '', hash });
const attributesOf = async (choices: Choices) => Object.entries((await figureOf(choices, ''))?.attributes ?? {});

test('only the bare address opens the example text', () => {
  const sources = ['', '#theme=dark', '#scenario=figure-8', '#servers=3'].map((hash) => at(hash).source);
  expect(sources).toEqual(['text', 'scenario', 'scenario', 'run']);
});

test('options beside a text apply in their order, also after a reload, and a line wins over them', async () => {
  const choices = at('#show=logs&theme=light&start=2&rest=none&script=theme+dark');
  for (const one of [choices, at(addressOf(choices, '') ?? '')])
    await expect(attributesOf(one)).resolves.toEqual(Object.entries({ show: 'logs', theme: 'dark', start: '2' }));
});

test('an option ends with its line, although the address repeated it', async () => {
  const reloaded = at(addressOf(at('#script=loop%0Ashow+logs'), '') ?? '');
  const expected = Object.entries({ show: 'ring logs caption', rest: '' });
  await expect(attributesOf({ ...reloaded, text: 'elect S1' })).resolves.toEqual(expected);
});

test("an iframe's address has no option that embed.html refuses", () => {
  const figure = { attributes: { id: 'vote', loading: 'eager' }, script: 'id vote\nloading eager' };
  const embedding = { figure, site: '/', title: '', alt: '', linkText: '', poster: null, recorded: null, height: 300 };
  expect(snippet('iframe', embedding)).toContain('src="/embed.html#script=');
});
