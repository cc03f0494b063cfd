import { expect, test } from 'vitest';
import { SURFACES, type SurfaceName } from '../store/surface.js';
import { chooseSurface, type Situation, secondRunOf } from './choose-surface.js';

const HOME = new URL('https://example.org/raft/');
const BLOG = new URL('https://example.org/blog/');

const marked = (...attributes: string[]): Situation['element'] => ({
  hasAttribute: (name) => attributes.includes(name),
});

const ON_SITE: Situation = {
  kind: 'application',
  element: marked(),
  page: HOME,
  home: HOME,
};

test.each<[string, SurfaceName, Partial<Situation>]>([
  ['a figure in a blog', 'post', { kind: 'figure', page: BLOG }],
  ['a figure on the page that its links open', 'post', { kind: 'figure' }],
  ['the figure of a film', 'film', { kind: 'figure', element: marked('data-film') }],
  ["the first page's figure", 'firstPage', { kind: 'figure', element: marked('data-untaught') }],
  ['a lesson with marks that are not taught yet', 'lesson', { kind: 'lesson', element: marked('data-untaught') }],
  ['a challenge with such marks', 'challenge', { kind: 'challenge', element: marked('data-untaught') }],
  ['an application without a home', 'embedded', { home: null }],
  ['an application whose home is another page', 'embedded', { page: BLOG }],
  ['an application whose home is on another host', 'embedded', { page: new URL('https://example.com/raft/') }],
  ['an application at its home', 'site', {}],
  ['the same with a file name, a query and a link', 'site', { page: new URL('index.html?lang=zh#v1:x', HOME) }],
])('%s: %s', (_, surface, situation) => {
  expect(chooseSurface({ ...ON_SITE, ...situation })).toBe(surface);
});

test.each<[SurfaceName, SurfaceName]>([
  ['post', 'post'],
  ['film', 'film'],
  ['lesson', 'secondRun'],
])('the second run of a %s is a %s', (first, second) => {
  expect(secondRunOf(SURFACES[first])).toBe(SURFACES[second]);
});
