// One path through each main page in WebKitGTK, with the places where WebKit differs from the other engines.

import { beforeAll, describe, expect, test } from 'vitest';
import { edited, STARTER, solution } from '../../../course/grader/testing/sources.js';
import { serveSite } from '../../../tools/scripts/build/site.mjs';
import { fiveMinutesPath } from '../../../tools/scripts/site/page.mjs';
import { hashOf, packCode, parseHash, unpackCode } from '../../app/grader/address.js';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { useWebKit } from './driver.js';

const PAGES = {
  'post.html': `<!doctype html><script type="module" src="raft-playground.js"></script>
    <link rel="stylesheet" href="raft-playground.css"><span data-raft-highlight="S1">S1</span>
    <raft-playground challenge="lose-a-write"></raft-playground>`,
  // The browser's window cannot be this narrow.
  'phone.html': '<!doctype html><iframe src="./#scenario=figure-8&lab" width="390" height="664"></iframe>',
  'tablet.html': '<!doctype html><iframe src="minimal.html" width="1000" height="660"></iframe>',
};
const SERVER = '[part~="node"]';

/** Runs in the page. The most actions that a run has in the sessions, and in the list of recent runs. */
function storedActions(): Promise<number[]> {
  type Stored = { actions: number; runs?: { recording: string }[] };
  const count = ({ actions, runs }: Stored): number =>
    runs?.[0] ? (JSON.parse(runs[0].recording).branches[0].actions?.length ?? 0) : actions;
  const most = (database: string, store: string) =>
    new Promise<number>((resolve) => {
      const opening = indexedDB.open(database);
      opening.onsuccess = () => {
        const reading = opening.result.transaction(store).objectStore(store).getAll();
        reading.onsuccess = () => resolve(Math.max(...reading.result.map(count)));
        opening.result.close();
      };
    });
  return Promise.all([most('raft-playground', 'sessions'), most('raft-playground-runs', 'summaries')]);
}

describe('in WebKit', { tags: 'nightly' }, () => {
  let home = '';
  beforeAll(async () => {
    const site = await serveSite({ port: 0, pages: PAGES });
    home = site.url;
    return site.close;
  });
  const browser = useWebKit();

  const open = (path: string) => browser.open(home + path);
  const text = (selector: string) => browser.read(selector, (node) => node.innerText);
  const underline = (selector: string) =>
    browser.read(selector, (node) => {
      const style = getComputedStyle(node);
      return `${style.textDecorationStyle} ${style.textDecorationLine}`;
    });

  test('on the first page, a click crashes the leader and another is elected', async () => {
    await open('');
    await browser.click(`${SERVER}[data-server="1"]`);
    await expect.poll(() => text('[part="caption"]')).toMatch(/new leader/);
  });

  test('the Sandbox copies a link to its run, and restores the run after a reload', async () => {
    const stateHash = () => browser.read('#playground', (node: RaftPlayground) => node.cluster?.stateHash());
    await open('#servers=5&seed=11');
    await expect.poll(stateHash).toBeTruthy();
    await browser.read('#playground', (node: RaftPlayground) => {
      node.pause();
      node.cluster?.advance(900);
      node.refresh();
    });
    const hash = await stateHash();
    await browser.click('button', 'Share');
    await browser.click('[data-do="copy-link"]');
    await expect.poll(() => text('.notice')).toBe('Link copied.');
    const link = await browser.paste();
    expect(link).toContain('#v1:');

    await browser.reload();
    await expect.poll(stateHash).toBe(hash);
    await browser.open('about:blank');
    await browser.open(link);
    await expect.poll(stateHash).toBe(hash);
  });

  test('a Sandbox that Back restores gives way to the newer run', async () => {
    const actions = () => browser.read('#playground', (node: RaftPlayground) => node.cluster?.actions(0).length);
    await open('#servers=3&seed=4');
    await browser.click('button', 'Write');
    await expect.poll(actions).toBe(1);
    await browser.click('.site-bar a', 'Docs');
    await expect.poll(() => browser.read('body', () => location.pathname)).toContain('docs');
    await browser.click('.site-bar a', 'Sandbox');
    await expect.poll(actions).toBe(1);
    await browser.click('button', 'Write');
    await browser.click('button', 'Write');
    // WebKit drops a write that starts only when Back is pressed.
    await expect.poll(() => browser.read('body', storedActions)).toEqual([3, 3]);
    await browser.back();
    await browser.back();
    await expect.poll(actions).toBe(3);
    await browser.open('about:blank');
    await open('#sandbox');
    await expect.poll(() => text('.offer')).toContain('3 servers · 3 actions');
  });

  test('at the width of a phone, the Lab and the menu do not scroll sideways', async () => {
    await open('phone.html');
    const overflows = ({ contentDocument: page }: HTMLIFrameElement) => {
      const menu = page?.querySelector<HTMLDetailsElement>('.site-bar details');
      const lab = page?.querySelector('#playground')?.shadowRoot?.querySelector('.playground[data-layout="lab"]');
      const title = lab?.querySelector('.has-picker .headline')?.textContent;
      const chosen = page?.querySelector<HTMLSelectElement>('#experiments')?.value;
      if (!page || !menu || !lab || !title?.includes('Figure 8') || chosen !== 'scenario=figure-8') return null;
      menu.open = true;
      return [page.documentElement, lab, lab.querySelector('.main'), menu.querySelector('div')].map(
        (box) => box && box.scrollWidth - box.clientWidth,
      );
    };
    await expect.poll(() => browser.read('iframe', overflows)).toEqual([0, 0, 0, 0]);
  });

  test('minimal.html has its logs beside its ring, and does not scroll sideways', async () => {
    await open('tablet.html');
    const layout = ({ contentDocument: page }: HTMLIFrameElement) => {
      const [ring, logs] = [...(page?.querySelectorAll('svg') ?? [])].map((view) => view.getBoundingClientRect());
      if (!page?.querySelector('.server') || !ring || !logs) return null;
      const { scrollWidth, clientWidth } = page.documentElement;
      return { isApart: ring.right <= logs.left, overflow: scrollWidth - clientWidth };
    };
    await expect.poll(() => browser.read('iframe', layout)).toEqual({ isApart: true, overflow: 0 });
  });

  test('a lesson underlines its glossary links, and plays to its next step', async () => {
    const step = () => browser.read('[layout="lesson"]', (node: RaftPlayground) => node.cluster?.frame().header.step);
    await open('learn/split-brain.html');
    await expect.poll(() => underline('a.term')).toBe('dotted underline');
    await expect.poll(step).toBeTypeOf('number');
    const first = Number(await step());
    await browser.click('.controls > .next');
    await expect.poll(step).toBeGreaterThan(first);
  });

  test('a post underlines its prose, and its challenge lists a move on one line', async () => {
    await open('post.html');
    await expect.poll(() => underline('[data-raft-highlight]')).toBe('dotted underline');
    await browser.click('button', 'Crash S1');
    const height = (selector: string) => browser.read(`.played-moves ${selector}`, (node) => node.offsetHeight);
    await expect.poll(() => height('.number + span')).toBe(await height('.number'));
  });

  test('a baked figure can be played', async () => {
    await open(fiveMinutesPath('en'));
    await browser.read('#one-server[baked]', (node) => node.scrollIntoView());
    await browser.click(`${SERVER}[data-server="1"]`);
    await expect.poll(() => text('[part="caption"]')).toMatch(/No server is running/);
  });

  test.each([
    ['a correct node', solution(1), /Stage 1 passed/],
    ['a syntax error', '\n\nexport default class { ) }', /Syntax error.*line 3/is],
    [
      'endless tail calls',
      `\nconst f = () => f();\n${edited(solution(1), [['onMessage', '{', "{ if (this.role === 'leader') f();"]])}`,
      /calls itself without end.*line 2/is,
    ],
  ])('the grader reports %s', async (_, source, verdict) => {
    await open(`build.html?trials=5${hashOf(1, await packCode(source))}`);
    await expect.poll(() => text('.preview')).toContain('from a link');
    await browser.click('#test');
    await expect.poll(() => text('.result')).toMatch(verdict);
  });

  test('the Build page copies a link to the code', async () => {
    await open('build.html');
    await expect.poll(() => text('.cm-content')).not.toBe('');
    await browser.click('button', 'Share');
    await expect.poll(() => text('.banner.message')).toContain('The link is copied');
    const { code } = parseHash(new URL(await browser.paste()).hash);
    await expect(unpackCode(code ?? '')).resolves.toBe(STARTER);
  });
});
