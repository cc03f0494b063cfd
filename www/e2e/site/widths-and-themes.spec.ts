// Both pages are readable in every width and theme, for every reader.

import { expect, test } from 'vitest';
import { faults, faultsIn } from '../support/axe.js';
import { drawn, openPanel, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();

for (const path of ['#sandbox', 'host-page.html']) {
  for (const width of [320, 360, 720, 1280]) {
    const tags = [320, path === '#sandbox' ? 1280 : 720].includes(width) ? [] : ['nightly'];
    test(`/${path} fits into ${width} px without scrolling sideways`, { tags }, async () => {
      const { page, problems } = await site.visit(path, { viewport: { width, height: 800 } });
      await ready(page, path === '#sandbox' ? '#playground' : '#split-brain');
      await page.evaluate(() => document.querySelector('raft-playground')?.cluster?.advance(3_000));
      await page.evaluate(() => document.querySelector('raft-playground')?.refresh());
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      expect(problems).toEqual([]);
    });
  }

  test(`/${path} has no accessibility fault that axe can find`, async () => {
    const { page } = await site.visit(path);
    await ready(page, path === '#sandbox' ? '#playground' : '#split-brain');
    await page.evaluate(() => document.querySelector('raft-playground')?.pause());
    await expect.poll(() => faults(page)).toEqual([]);
  });
}

test('what is opened by hand has no accessibility fault that axe can find', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8&rule=off', { reducedMotion: 'reduce' });
  const element = await ready(page);
  // In the middle of the run there is something to be seen everywhere.
  await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
    const { cluster } = node;
    cluster?.runScript();
    cluster?.seek((cluster.violations()[0]?.step ?? 0) + 1);
    for (let i = 0; i < 1_000 && cluster?.messages().length === 0; i++) cluster.step();
    node.refresh();
  });
  const axe = async (part: string, has: string) => {
    await element.locator(`${part} ${has}`).first().waitFor();
    await expect.poll(() => faultsIn(element.locator(part)), { message: part }).toEqual([]);
  };
  await axe('.violations', '.violation-card');
  for (const [panel, has] of [
    ['messages', '.row'],
    ['events', '.row'],
    ['rules', '[data-rule]'],
  ] as const) {
    await openPanel(element, panel);
    await axe(panel === 'messages' ? 'details.messages' : `.panel.${panel}`, has);
  }
  await openPanel(element, 'inspect');
  await element.locator('.more-actions summary').click();
  await axe('.panel.inspect', '.more-actions form');
  await element.locator('[data-do="help"]').click();
  await axe('dialog', 'dt');
  expect(problems).toEqual([]);
});

test('the theme follows the system until the user chooses, and the choice is kept', async () => {
  const { page } = await site.visit('#sandbox', { colorScheme: 'dark' });
  const element = await ready(page);
  const paper = () => element.locator('.playground').evaluate((node) => getComputedStyle(node).backgroundColor);
  const dark = await paper();
  await page.locator('#theme').selectOption('light');
  const light = await paper();
  expect(light).not.toBe(dark);
  await page.reload();
  await ready(page);
  await expect.poll(paper).toBe(light);
});

test('a crowded ring is there after each change of the theme of the system, and keeps the focus', async () => {
  const { page } = await site.visit('#servers=25', { colorScheme: 'light', reducedMotion: 'reduce' });
  const server = (await ready(page)).locator('[part~="dense"] [data-server]').first();
  const change = async (colorScheme: 'light' | 'dark') => {
    await page.emulateMedia({ colorScheme });
    await drawn(page);
    await expect.poll(() => server.evaluate((node) => node.checkVisibility())).toBe(true);
  };
  await change('dark');
  await change('light');
  await server.focus();
  await change('dark');
  await expect.poll(() => server.evaluate((node) => node.matches(':focus'))).toBe(true);
});

for (const width of [360, 1280]) {
  test(`everything stays in its place while an experiment tells its story, ${width} px`, async () => {
    const { page, problems } = await site.visit('#scenario=figure-8', { viewport: { width, height: 900 } });
    const element = await ready(page);
    const seen = await element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => {
      node.pause();
      const { cluster, shadowRoot } = node;
      const top = (part: string) => shadowRoot?.querySelector(part)?.getBoundingClientRect().top;
      const places = new Set<string>();
      const captions = new Set<string>();
      const lines = cluster?.scenario().script?.length ?? 0;
      for (let i = 0; i < 10_000 && (cluster?.scriptPosition() ?? 0) < lines; i++) {
        cluster?.step();
        node.refresh();
        places.add(['.expectations', '.ring-slot', '.tools', '.logs', '.transport'].map(top).join(' '));
        captions.add(shadowRoot?.querySelector('.caption')?.textContent ?? '');
      }
      return { places: [...places], captions: captions.size };
    });
    expect(seen.captions).toBeGreaterThan(5);
    expect(seen.places).toEqual(seen.places.slice(0, 1));
    expect(problems).toEqual([]);
  });
}

test('with reduced motion nothing plays by itself and messages stand still', { tags: 'quick' }, async () => {
  const { page } = await site.visit('#sandbox', { reducedMotion: 'reduce' });
  const element = await ready(page);
  await expect
    .poll(() => element.evaluate((node: HTMLElementTagNameMap['raft-playground']) => node.playing))
    .toBe(false);
});

test('no element has an inline style that the site’s strict policy ignores', async () => {
  const { page } = await site.visit();
  await ready(page);
  const styled = await page.evaluate(() => {
    const roots: ParentNode[] = [
      document,
      ...[...document.querySelectorAll('raft-playground')].map((node) => node.shadowRoot as ShadowRoot),
    ];
    // The policy allows what a script sets through `element.style`. It leaves a style in the markup unparsed.
    return roots
      .flatMap((root) => [...root.querySelectorAll<HTMLElement>('[style], style')])
      .filter(({ style }) => style.length === 0)
      .map(({ tagName }) => tagName);
  });
  expect(styled).toEqual([]);
});
