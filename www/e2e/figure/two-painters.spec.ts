// At each caption, a poster has the texts and the strokes of its figure in the same places, so nothing changes when the script takes over.

import type { Locator } from 'playwright-core';
import { expect, test } from 'vitest';
import { bakeStandalone } from '../../src/publish/bake/standalone.js';
import { record } from '../../src/publish/markdown/recorder.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { captionCount, POSTS, randomStory } from '../../testing/figure-stories.js';
import { SCRIPT } from '../support/baked-post.js';
import { useSite } from '../support/harness.js';
import { ringStrokes, type Stroke } from '../support/ring-strokes.js';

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

const lackingStrokes = (strokes: Stroke[], among: Stroke[]): string[] =>
  strokes
    .filter(
      (a) =>
        !among.some((b) => a.look === b.look && a.edges.every((px, i) => Math.abs(px - (b.edges[i] ?? 0)) <= MOST_PX)),
    )
    .map(({ look, edges }) => `${look} at ${edges.map(Math.round).join(', ')}`);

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
    const posterStrokes = await Promise.all(figures.map(ringStrokes));
    await page.addScriptTag({ type: 'module', url: /src="(.*)"/.exec(SCRIPT)?.[1] ?? '' });
    for (const [i, figure] of figures.entries()) {
      const poster = posters[i] as Text[];
      const strokes = posterStrokes[i] as Stroke[];
      expect(poster.length).toBeGreaterThan(15);
      expect(strokes.length).toBeGreaterThan(3);
      await figure.locator('.log-cell').first().waitFor();
      await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), caption);
      const differences = async () => {
        const live = await textsOf(figure);
        const liveStrokes = await ringStrokes(figure);
        return {
          onlyInPoster: [...lacking(poster, live), ...lackingStrokes(strokes, liveStrokes)],
          onlyLive: [...lacking(live, poster), ...lackingStrokes(liveStrokes, strokes)],
        };
      };
      await expect
        .poll(differences, { message: `caption ${caption} at ${WIDTHS[i]} px of\n${text}` })
        .toEqual({ onlyInPoster: [], onlyLive: [] });
    }
  }
}

for (const [name, text] of POSTS) test(name, { tags: name === 'long-values' ? 'quick' : [] }, () => compare(text));

const LINK_FAULTS = `servers 6
elect S1
cut S2 S3
cut S3 -> S4
slow S4 S5 300ms
slow S5 -> S6 300ms
do {"type": "holdLink", "a": 2, "b": 4}
do {"type": "holdLink", "a": 6, "b": 1, "oneWay": true}
do {"type": "flap", "a": 2, "b": 5, "upMs": 5000, "downMs": 100}
do {"type": "flap", "a": 3, "b": 5, "upMs": 5000, "downMs": 100, "oneWay": true}
do {"type": "setLoss", "a": 3, "b": 6, "permille": 300}
do {"type": "setLoss", "a": 4, "b": 6, "permille": 300, "oneWay": true}
highlight S1-S2 S2-S3
> Links fail in every way.`;

const MARKS = `servers 3
rule pre-vote on
crash S3
timeout S1 nowait
wait for PreVote
highlight PreVote
> S1 asks for pre-votes.
wait until S1 is leader
write x = 1
highlight quorums
> Each quorum has two servers.
restart S3
write x = 2 nowait
hold AppendEntries to S2
drop AppendEntries to S3
pause S2
> One message is held, and one is lost.`;

test('every fault of a link', { tags: 'quick' }, () => compare(LINK_FAULTS));
test('the links of ten servers', () => compare(LINK_FAULTS.replace('servers 6', 'servers 10')));
test('pre-votes, a quorum of two, and held and lost messages', () => compare(MARKS));

test.for(Array.from({ length: 10 }, (_, i) => i + 1))('the story of seed %i', (seed) => compare(randomStory(seed)));
