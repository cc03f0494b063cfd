// With up to nine servers, each shows its role, term and value, and no label covers another.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Playground = HTMLElementTagNameMap['raft-playground'];

const site = useSite();

for (const [width, height, locale] of [
  [1366, 660, 'en-US'],
  [390, 844, 'en-US'],
  [390, 844, 'zh-CN'],
] as const) {
  test(`3 to 9 servers show role, term and value, uncovered: ${width} px, ${locale}`, async () => {
    const { page, problems } = await site.visit('#sandbox', {
      viewport: { width, height },
      locale,
      reducedMotion: 'reduce',
    });
    const element = await ready(page);
    for (let servers = 3; servers <= 9; servers++) {
      await load(element, servers);
      await expect(faultsIn(element, 'election'), `${servers} servers in an election`).resolves.toEqual([]);
      await expect(faultsIn(element, 'work'), `${servers} servers at work`).resolves.toEqual([]);
    }
    expect(problems).toEqual([]);
  });
}

async function load(element: Locator, servers: number): Promise<void> {
  await element.evaluate(async (node: Playground, servers) => {
    const words = { en: 'Ring', zh: 'Ring' };
    const opened = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
    node.load({ version: 1, id: 'ring', title: words, question: words, cluster: { servers, seed: 11 }, script: [] });
    await opened;
    node.pause();
  }, servers);
  // The stage has another height for some of them, and is laid out for that after the next frame.
  await element.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
}

/** What is missing or covered when two servers have campaigned, or when a leader has committed something. */
function faultsIn(element: Locator, moment: 'election' | 'work'): Promise<string[]> {
  return element.evaluate((node: Playground, moment) => {
    const { cluster, shadowRoot: root } = node;
    if (!cluster || !root) return ['no cluster'];
    if (moment === 'election') {
      for (const server of [1, 3]) cluster.act({ type: 'timeout', server });
      cluster.advance(45);
    } else {
      cluster.runUntil({ type: 'leader' });
      cluster.act({ type: 'clientWrite', client: 'a', key: 'x', value: 'new' });
      cluster.advance(400);
    }
    node.refresh();

    // Without its outline, for which Firefox adds several times the room that it takes.
    const lettersOf = (text: SVGTextElement) => {
      const { x, y, width, height } = text.getBBox();
      const { a, d, e, f } = text.getScreenCTM() as DOMMatrix;
      // The box can be much taller than the letters: Firefox adds the outline, and a Chinese font has empty space.
      const size = Number.parseFloat(getComputedStyle(text).fontSize);
      const line = Number(text.getAttribute('y'));
      const top = Math.max(y, line - 0.9 * size);
      const bottom = Math.min(y + height, line + size / 4);
      return new DOMRect(a * x + e, d * top + f, a * width, d * (bottom - top));
    };
    const boxOf = (part: Element, of: number) => {
      const { left, right, top, bottom } =
        part instanceof SVGTextElement ? lettersOf(part) : part.getBoundingClientRect();
      const text = part.textContent;
      const kind = part.getAttribute('class');
      return { of, text, kind, name: `${text || kind} of S${of}`, left, right, top, bottom };
    };
    type Box = ReturnType<typeof boxOf>;
    const seen = (group: Element, parts: string, of: number) =>
      [...group.querySelectorAll(parts)]
        .filter((part) => getComputedStyle(part).display !== 'none' && part.getBoundingClientRect().width > 0)
        .map((part) => boxOf(part, of));
    const groups = [...root.querySelectorAll('.server.labels')];
    const words = groups.flatMap((group, i) => seen(group, '.line-of-label, .pill text', i + 1));
    const inside = groups.flatMap((group, i) => seen(group, '.name, .letter', i + 1));
    const badges = groups.flatMap((group, i) => seen(group, '.badge', i + 1));
    const shapes = [...root.querySelectorAll('[data-server] .shape')].map((track, i) => boxOf(track, i + 1));
    const stage = boxOf(root.querySelector('.ring-view') as Element, 0);

    // Letters do not fill the height of their boxes.
    const meet = (a: Box, b: Box) =>
      a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
    const covers = (word: Box, shape: Box) => {
      const radius = (shape.right - shape.left) / 2;
      const [x, y] = [shape.left + radius, shape.top + radius];
      const away = (from: number, to: number, at: number) => Math.max(from - at, 0, at - to);
      return Math.hypot(away(word.left, word.right, x), away(word.top, word.bottom, y)) < radius;
    };
    const faults: string[] = [];
    for (const [i, word] of words.entries()) {
      for (const other of [...words.slice(i + 1), ...badges]) {
        if (meet(word, other)) faults.push(`${word.name} meets ${other.name}`);
      }
      for (const shape of shapes)
        if (word.kind && covers(word, shape)) faults.push(`${word.name} lies on S${shape.of}`);
      if (word.left < stage.left - 1 || word.right > stage.right + 1) faults.push(`${word.name} is beside the stage`);
      if (word.top < stage.top - 1 || word.bottom > stage.bottom + 1)
        faults.push(
          `${word.name} is off the stage by ${Math.max(stage.top - word.top, word.bottom - stage.bottom).toFixed(1)} px`,
        );
    }
    const word = navigator.language === 'zh-CN' ? '任期' : 'term';
    for (const { id, term } of cluster.frame().servers) {
      const shown = [...words, ...inside].flatMap(({ of, text }) => (of === id ? text : [])).join(' ');
      for (const what of [`S${id}`, `${word} ${term}`, ...(moment === 'work' ? ['x = new'] : [])])
        if (!shown.includes(what)) faults.push(`S${id} does not show ${what}`);
      if (!groups[id - 1]?.querySelector('.word')?.textContent) faults.push(`S${id} does not show its role`);
    }
    return faults;
  }, moment);
}
