// At each caption, a poster has the texts of its figure in the same places, so nothing changes when the script takes over.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { bakeStandalone } from '../../src/publish/bake/standalone.js';
import { record } from '../../src/publish/markdown/recorder.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { captionCount, POSTS, randomStory } from '../../testing/figure-stories.js';
import { SCRIPT } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';

const site = useSite();

const WIDTHS = [680, 336];
const MOST_PX = 2;

interface Text {
  text: string;
  x: number;
  y: number;
}

/** Each line of text in the ring and in the logs, with its center in the figure. */
const textsOf = (figure: Locator): Promise<Text[]> =>
  figure.evaluate((host) => {
    const origin = host.getBoundingClientRect();
    const views = (host.shadowRoot ?? host).querySelectorAll('.raft-views, [data-view="ring"], [data-view="logs"]');
    const lines = new Map<Node, { text: string; boxes: DOMRect[] }>();
    for (const view of views) {
      const walker = document.createTreeWalker(view, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const range = document.createRange();
        range.selectNodeContents(node);
        const box = range.getBoundingClientRect();
        if (box.width === 0 || !node.textContent?.trim()) continue;
        // These consist of several text nodes.
        const whole = node.parentElement?.closest('text, .overwritten') ?? node;
        const { text = '', boxes = [] } = lines.get(whole) ?? {};
        lines.set(whole, { text: text + node.textContent, boxes: [...boxes, box] });
      }
    }
    return [...lines.values()].map(({ text, boxes }) => ({
      text: text.trim(),
      x: (Math.min(...boxes.map(({ left }) => left)) + Math.max(...boxes.map(({ right }) => right))) / 2 - origin.x,
      y: (Math.min(...boxes.map(({ top }) => top)) + Math.max(...boxes.map(({ bottom }) => bottom))) / 2 - origin.y,
    }));
  });

const lacking = (texts: Text[], among: Text[]): string[] =>
  texts
    .filter(
      (a) => !among.some((b) => a.text === b.text && Math.abs(a.x - b.x) <= MOST_PX && Math.abs(a.y - b.y) <= MOST_PX),
    )
    .map(({ text, x, y }) => `${text} at ${Math.round(x)}, ${Math.round(y)}`);

async function compare(text: string): Promise<void> {
  const { attributes, recording } = await record(text);
  const { page } = await site.visit('about:blank', { viewport: { width: 1100, height: 900 }, reducedMotion: 'reduce' });
  let body = '';
  await page.route(`${site.url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
  const figures = WIDTHS.map((_, i) => page.locator('raft-playground').nth(i));
  for (let caption = 1; caption <= captionCount(text); caption++) {
    const { html, styles } = await bakeStandalone({ ...attributes, rest: String(caption) }, async () => recording, {});
    const columns = WIDTHS.map((width) => `<div style="width: ${width}px">${html}</div>`).join('');
    body = `<!doctype html><meta charset="utf-8"><style>${styles} body { display: flex }</style>${columns}`;
    await page.goto(`${site.url}post.html`);
    const posters = await Promise.all(figures.map(textsOf));
    await page.addScriptTag({ type: 'module', url: /src="(.*)"/.exec(SCRIPT)?.[1] ?? '' });
    for (const [i, figure] of figures.entries()) {
      const poster = posters[i] as Text[];
      expect(poster.length).toBeGreaterThan(15);
      await figure.locator('.log-cell').first().waitFor();
      await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), caption);
      const differences = async () => {
        const live = await textsOf(figure);
        return { onlyInPoster: lacking(poster, live), onlyLive: lacking(live, poster) };
      };
      await expect
        .poll(differences, { message: `caption ${caption} at ${WIDTHS[i]} px of\n${text}` })
        .toEqual({ onlyInPoster: [], onlyLive: [] });
    }
  }
}

for (const [name, text] of POSTS) test(name, { tags: name === 'long-values' ? 'quick' : [] }, () => compare(text));

test.for(Array.from({ length: 10 }, (_, i) => i + 1))('the story of seed %i', (seed) => compare(randomStory(seed)));
