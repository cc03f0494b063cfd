// On another author's page, each public custom property reaches the things that it styles.

import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { useSite } from '../support/harness.js';

const site = useSite();

/** A property without its `--raft-`, what it reaches, and in which style. */
type Effect = [property: string, selector: string, style: string];

const FILL = 'background-color';
const EDGE = 'border-top-color';
const TERMS = [0, 1, 2, 3, 4, 5, 6, 7];

const button = (name: string) => `role=button[name=/^${name}/]`;
const control = (selector: string): Effect[] => [
  ['raised', selector, FILL],
  ['line-strong', selector, EDGE],
  ['ink', selector, 'color'],
];
const figure = (source: string, show: string) =>
  `<raft-playground source="${source}\n> Here." show="${show} caption" start="1">`;

const PAGES: Record<string, [tag: string, effects: Effect[]]> = {
  'a playable figure': [
    '<raft-playground scenario="split-brain" show="ring logs caption" start="1" allow="crash write">',
    [
      ...control(button('Write')),
      ...control('.moment >> nth=-1'),
      ['radius-small', button('Write'), 'border-radius'],
      ['font-serif', 'p.caption', 'font-family'],
      ['leader', '.server.leader .shape', 'fill'],
      ['follower', '.server.follower .shape', 'fill'],
      ['on-role', '.server.leader .name', 'fill'],
    ],
  ],
  'the full element': [
    '<raft-playground scenario="split-brain" controls="full" start="3">',
    [
      ...[button('Read'), button('Share'), button('Crash'), '[data-do="step"]', '[data-do="help"]'].flatMap(control),
      ['raised', '.tool-menu', FILL],
      ['line-strong', '.tool-menu', EDGE],
      ['accent', button('Play'), FILL],
      ['on-accent', button('Play'), 'color'],
      ['page', '.playground', FILL],
      ['line', '.playground', EDGE],
      ['radius', '.playground', 'border-radius'],
      ['shadow', '.playground', 'box-shadow'],
      ['font', '.playground', 'font-family'],
      ['font-chinese', '.playground', 'font-family'],
      ['font-serif', '[part~="title"]', 'font-family'],
      ['muted', '.quiet', 'color'],
      ['focus', button('Play'), 'outline-color'],
    ],
  ],
  'a challenge': [
    '<raft-playground challenge="lose-a-write">',
    [button('Hint'), button('Start over')].flatMap(control),
  ],
  'another design': [
    '<raft-contrast scenario="read-write-quorums">',
    [button('Read'), '.request select', '.request input'].flatMap(control),
  ],
  'a violation': [
    '<raft-playground scenario="forget-the-vote" rule="off" show="ring caption" start="5">',
    [
      ['surface', '.playground', FILL],
      ['warn-soft', '.modified', FILL],
      ['danger', '.violated', 'color'],
      ['danger-soft', '.violated', FILL],
    ],
  ],
  'an election': [
    figure('crash S5\npause S4\ntimeout S1 nowait\nwait until S2 votes\nhighlight vote', 'ring logs'),
    [
      ['candidate', '.server.candidate .shape', 'fill'],
      ['crashed', '.server.crashed .shape', 'stroke'],
      ['paused', '.server.paused .shape', 'fill'],
      ['sunken', '.server.crashed .shape', 'fill'],
      ['ok-soft', '.verdict', FILL],
    ],
  ],
  'a note': [figure('elect S1\nnote S1 leads', 'ring'), [['note', '.author-notes text', 'fill']]],
  'a pre-vote': [
    figure('rule pre-vote on\ntimeout S1 nowait\nwait for PreVote', 'ring'),
    [['precandidate', '.server.preCandidate .shape', 'stroke']],
  ],
  'entries of eight terms': [
    figure(TERMS.map((term) => `elect S${1 + (term % 2)}\nwrite x = ${term}`).join('\n'), 'logs'),
    TERMS.flatMap((term): Effect[] => [
      [`term-${term}`, `.entry.term-${term}`, FILL],
      [`term-${term}-edge`, `.entry.term-${term}`, EDGE],
    ]),
  ],
};

function valueFor(property: string): string {
  if (property.startsWith('font')) return 'Themed';
  if (property.startsWith('radius')) return '23px';
  return property === 'shadow' ? 'rgb(1, 2, 3) 1px 2px' : 'rgb(1, 2, 3)';
}

const styleOf = (locator: Locator, name: string) =>
  locator.first().evaluate((node, style) => getComputedStyle(node).getPropertyValue(style), name);

test('the table has every public property', () => {
  const tokens = readFileSync(new URL('../../src/ui/tokens.css', import.meta.url), 'utf8');
  const listed = Object.values(PAGES).flatMap(([, effects]) => effects.map(([property]) => property));
  expect(new Set(listed)).toEqual(new Set(tokens.match(/(?<=--raft-)[\w-]+(?=:)/g)));
});

test.each(Object.entries(PAGES))('a theme reaches %s', async (_, [tag, effects]) => {
  const { page, problems } = await site.visit('about:blank');
  const body = `<!doctype html><html lang="en"><meta charset="utf-8">
    <script type="module" src="raft-playground.js"></script><script type="module" src="raft-contrast.js"></script>${tag}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}post.html`);
  const element = page.locator('raft-playground, raft-contrast');
  for (const [property, selector, style] of effects) {
    const value = valueFor(property);
    const target = element.locator(selector).first();
    await element.evaluate((node, theme) => node.setAttribute('style', theme), `--raft-${property}: ${value}`);
    if (property === 'focus') await target.focus();
    await expect.poll(() => styleOf(target, style), { message: `${property} on ${selector}` }).toContain(value);
  }
  expect(problems).toEqual([]);
});

test("the site's buttons are soft, and a term's colour does not tint them", async () => {
  const { page } = await site.visit();
  await page.locator('#playground').evaluate((node) => node.style.setProperty('--raft-term-0-edge', 'red'));
  const share = page.locator(button('Share'));
  await expect.poll(() => styleOf(share, FILL)).toBe('rgba(122, 115, 101, 0.11)');
  await expect.poll(() => styleOf(share, EDGE)).toBe('rgba(0, 0, 0, 0)');
});
