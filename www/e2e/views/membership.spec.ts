// The page draws membership as `picture` does. src/publish/bake/membership.test.ts has the words of each scene.

import { textContent } from 'domutils';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { all, parseHtml } from '../../src/publish/bake/page/html.js';
import { record } from '../../src/publish/markdown/recorder.js';
import { pictureOf } from '../../src/publish/picture/picture.js';
import { JOINT_CANDIDATE, MEMBERSHIP_SCENES, textOf } from '../../testing/membership-scenes.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const WORDS =
  /^(?:Follower|Candidate|Leader|Crashed|Paused|[Ll]earner|leaving|removed|not a member|\d+ entr\w+ behind)$/;
const ENTRY = /^(?:(?:learner|voter|demote|remove) S\d.*|C_old,new|C_new)$/;
const plain = (text: string) => text.replace(/^· | ·$/g, '').trim();

async function show(page: Page, attributes: Record<string, string>): Promise<void> {
  await page.evaluate(async (given) => {
    const figure = document.createElement('raft-playground');
    for (const [name, value] of Object.entries(given)) figure.setAttribute(name, value);
    figure.style.inlineSize = 'calc(100vw - 32px)';
    document.body.replaceChildren(figure);
    await new Promise((resolve) => figure.addEventListener('ready', resolve));
  }, attributes);
}

function inPicture(svg: string) {
  const marks = all(parseHtml(svg), 'path, text');
  const texts = marks.filter(({ name }) => name === 'text').map((mark) => ({ mark, text: plain(textContent(mark)) }));
  // A server's shape is the last closed path with a transformation before its name. A pale one lies on a plain one.
  const servers = marks
    .filter(({ attribs }) => attribs.transform && /^M[^M]*[AQ][^M]*Z$/.test(attribs.d ?? ''))
    .map((shape) => ({ shape, name: marks.slice(marks.indexOf(shape)).find(({ name }) => name === 'text') }))
    .filter(({ name }) => name && /^S\d$/.test(textContent(name)))
    .filter(({ name }, at, shapes) => name !== shapes[at + 1]?.name);
  const distance = (a: Record<string, string>, b: Record<string, string> = {}) =>
    Math.hypot(Number(a.x) - Number(b.x), Number(a.y) - Number(b.y));
  const nearest = (at: Record<string, string>) =>
    servers.toSorted((a, b) => distance(at, a.name?.attribs) - distance(at, b.name?.attribs))[0];
  return {
    servers: servers.map((server) => ({
      words: texts
        .filter(({ mark, text }) => WORDS.test(text) && nearest(mark.attribs) === server)
        .map(({ text }) => text)
        .sort(),
      isHollow: 'stroke' in server.shape.attribs,
      isDashed: 'stroke-dasharray' in server.shape.attribs,
    })),
    table: texts.map(({ text }) => text).filter((text) => /needs|lacks|in common/.test(text)),
    entries: texts.map(({ text }) => text).filter((text) => ENTRY.test(text)),
  };
}

async function onPage(page: Page) {
  const shapes = await page.locator('[data-server] .shape').evaluateAll((paths) =>
    paths.map((path) => {
      const { stroke, strokeDasharray } = getComputedStyle(path);
      return { isHollow: stroke !== 'none', isDashed: strokeDasharray !== 'none' };
    }),
  );
  const labels = await page
    .locator('.server.labels')
    .evaluateAll((groups) => groups.map((group) => [...group.querySelectorAll('tspan')].map((one) => one.textContent)));
  const table = await page.locator('.voter-table text').allTextContents();
  return {
    servers: shapes.map((shape, i) => ({
      words: (labels[i] ?? [])
        .map((text) => plain(text ?? ''))
        .filter((text) => WORDS.test(text))
        .sort(),
      ...shape,
    })),
    table: table.filter((text) => /needs|lacks|in common/.test(text)),
    entries: (await page.locator('.entry-text').allTextContents()).filter((text) => ENTRY.test(text)),
  };
}

test('the page and a picture say the same about each role in each kind of membership', async () => {
  const { page, problems } = await site.visit('host-page.html', { viewport: { width: 1366, height: 660 } });
  for (const scene of MEMBERSHIP_SCENES) {
    const figure = await record(textOf(scene));
    const expected = inPicture(pictureOf(figure, { language: 'en', width: 1100 }));
    expect(expected.servers.length).toBeGreaterThan(2);
    await show(page, { ...figure.attributes, height: '520' });
    await expect.poll(() => onPage(page), { message: scene }).toEqual(expected);
  }
  expect(problems).toEqual([]);
});

test('an exported image has the voter table', async () => {
  const { page } = await site.visit('host-page.html', {
    viewport: { width: 390, height: 664 },
    reducedMotion: 'reduce',
  });
  await show(page, { source: textOf(JOINT_CANDIDATE.replace('elect S1', 'elect S1; > Before.')), rest: '1' });
  const figure = page.locator('raft-playground');
  await expect.poll(() => page.locator('[data-server]').count()).toBe(3);
  await expect.poll(() => page.locator('.voter-table').textContent()).not.toContain('votes');
  const poster = figure.evaluate(async (element: HTMLElementTagNameMap['raft-playground']) => {
    await element.goTo(2);
    return element.poster();
  });
  await expect(poster).resolves.toContain('3 votes, needs 2');
});
