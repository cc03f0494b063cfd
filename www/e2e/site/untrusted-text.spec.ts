// A scenario, a recording or a link may say anything, and it stays text: no code runs, no markup appears.

import { readFile } from 'node:fs/promises';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { en } from '../../src/i18n/en/index.js';
import { zh } from '../../src/i18n/zh/index.js';
import { openPanel, ready } from '../support/element.js';
import { useSite, type Visit } from '../support/harness.js';
import { type Planted, planted, replaced } from './planting.js';
import { installProbes } from './probes.js';

type Element = HTMLElementTagNameMap['raft-playground'];

/** What code or markup would look like if it came through; each sets a global or leaves `data-hostile` behind. */
const MARKUP = [
  `"'>--></style></textarea><img src=x data-hostile onerror="globalThis.hostile=1">`,
  '<script data-hostile>globalThis.hostile=2</script><svg data-hostile onload="globalThis.hostile=3"></svg>',
  '<a data-hostile href="javascript:globalThis.hostile=4">a</a><iframe data-hostile srcdoc="<script>parent.hostile=5</script>">',
].join('');
const PAYLOADS = {
  markup: MARKUP,
  address: 'javascript:globalThis.hostile=6',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: that is what is tried.
  template: '${globalThis.hostile=7}{{globalThis.hostile=8}}<!--?lit$1$--><?lit$1$>',
  style: 'x:expression(globalThis.hostile=9);background:url(//evil.invalid/x)',
  direction: '\u202e\u2066txet\u0000\u{10ffff}',
  half: '\ud800',
  proto: '__proto__',
  method: 'constructor',
  long: 'A<b data-hostile>'.repeat(400),
};
const site = useSite();

/** A page on which everything that hostile text could achieve is noted. */
async function guarded(path: string, options: BrowserContextOptions = {}): Promise<Visit> {
  const visit = await site.visit('about:blank', { reducedMotion: 'reduce', ...options });
  await visit.page.addInitScript(installProbes);
  await visit.page.addInitScript(() => {
    const noted: string[] = [];
    Object.assign(globalThis, { noted });
    document.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI, sample }) =>
      noted.push(`policy: ${effectiveDirective} ${blockedURI} ${sample}`),
    );
    addEventListener('unhandledrejection', ({ reason }) => noted.push(`rejection: ${reason}`));
    for (const name of ['alert', 'confirm', 'prompt', 'open'] as const)
      Object.assign(globalThis, { [name]: () => noted.push(name) });
  });
  visit.page.on('dialog', (dialog) => void dialog.dismiss().then(() => visit.problems.push('a dialog')));
  await visit.page.goto(new URL(path, site.url).href);
  return visit;
}

/** What came through; nothing should. */
const came = (page: Page): Promise<string[]> => page.evaluate(() => probes.came());

/** Shows a text, plays its script and looks at every panel. Returns why it was refused, if it was. */
const show = (element: Locator, text: string | null): Promise<string | null> =>
  element.evaluate((node: Element, text) => probes.show(node, text), text);

/** A page whose panels are all there already. */
async function warm(options: BrowserContextOptions = {}): Promise<Visit & { element: Locator }> {
  const visit = await guarded('#servers=3&seed=1', options);
  const element = await ready(visit.page);
  await show(element, null);
  await visit.page.waitForLoadState('networkidle');
  await show(element, null);
  return { ...visit, element };
}

/** Shows one document after the other. Returns the places whose documents were refused. */
async function showAll(documents: Iterable<Planted>, options?: BrowserContextOptions): Promise<Set<Planted>> {
  const { problems, element } = await warm(options);
  const all = [...documents];
  const outcomes = await element.evaluate(
    async (node: Element, texts) => {
      const outcomes: { isRefused: boolean; came: string[] }[] = [];
      for (const text of texts)
        outcomes.push({ isRefused: (await probes.show(node, text)) !== null, came: probes.came() });
      return outcomes;
    },
    all.map(({ document }) => JSON.stringify(document)),
  );
  expect(all.flatMap(({ place }, i) => outcomes[i]?.came.map((found) => `${place}: ${found}`))).toEqual([]);
  expect(problems).toEqual([]);
  return new Set(all.filter((_, i) => outcomes[i]?.isRefused));
}

/** An experiment that says a text wherever one may be said. */
function saying(text: string): object {
  const words = { en: text, zh: text };
  return {
    version: 1,
    id: text,
    title: words,
    question: words,
    rule: 'preVote',
    breaks: 'I1',
    cluster: { servers: 3, seed: 1, rules: { preVote: true } },
    script: [
      { do: { type: 'timeout', server: 1 }, caption: words },
      { do: { type: 'note', text }, caption: words },
      { afterMs: 100, do: { type: 'clientWrite', client: text, key: text, value: text, server: 1 }, caption: words },
      {
        do: { type: 'clientRead', client: text, key: text, server: 1 },
        expect: { type: 'read', client: text, value: text },
      },
      { afterMs: 100, do: { type: 'propose', server: 1, command: text } },
    ],
    variants: [{ id: 'one', title: words }],
  };
}

test('hostile text in any place of a scenario file stays text', async () => {
  const schema = JSON.parse(await readFile(new URL('../../../schemas/scenario.schema.json', import.meta.url), 'utf8'));
  const documents = [...planted(schema, MARKUP)];
  const refused = await showAll(documents);
  const shown = documents.filter((one) => !refused.has(one)).map(({ place }) => place);
  for (const place of ['/title/en', '/title/zh', '/question/zh', '/script/caption/en', '/script/do/note/text'])
    expect(shown).toContain(place);
  for (const place of ['/script/do/clientCas/expected', '/script/do/clientWrite/client', '/variants/title/zh'])
    expect(shown).toContain(place);
  // Whatever the engine refuses has a name or a form of its own.
  const free = documents.filter((one) => one.isFree && refused.has(one)).map(({ place }) => place);
  for (const place of free) expect(place).toMatch(/\/(id|habit|invariant)$/);
});

test('hostile text in any place of a recording stays text', async () => {
  const { element } = await warm();
  await show(element, JSON.stringify(saying('text')));
  const recording = await element.evaluate((node: Element) => {
    node.cluster?.fork();
    node.cluster?.act({ type: 'clientWrite', client: 'c', key: 'k', value: 'v', server: 1 });
    node.cluster?.act({ type: 'note', text: 'n' });
    return node.cluster?.save() ?? '';
  });
  const documents = [...replaced(JSON.parse(recording), MARKUP)];
  const refused = await showAll(documents);
  const shown = documents.filter((one) => !refused.has(one)).map(({ place }) => place);
  expect(shown).toContain('/branches/1/name');
  expect(shown).toContain('/branches/1/actions/0/do/client');
});

for (const [locale, title] of [
  ['en', en.panels.branches],
  ['zh-CN', zh.panels.branches],
] as const) {
  test(`any hostile text stays text, in all places at once and in a link (${locale})`, async () => {
    const { page, problems, element } = await warm({ locale });
    await expect.poll(() => element.locator('[data-panel="branches"]').textContent()).toBe(title);
    const refused: string[] = [];
    for (const [kind, payload] of Object.entries(PAYLOADS)) {
      if ((await show(element, JSON.stringify(saying(payload)))) !== null) {
        refused.push(kind);
      } else {
        await expect
          .poll(() => element.getByRole('heading', { level: 2 }).first().textContent())
          .toContain(payload.trim().slice(0, 20));
        await expect(came(page), kind).resolves.toEqual([]);
        await element.evaluate(async (node: Element) => {
          const opened = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
          location.hash = (await node.cluster?.link()) ?? '';
          await opened;
        });
        await show(element, null);
      }
      await expect(came(page), kind).resolves.toEqual([]);
    }
    // Half of a character is no text.
    expect(refused).toEqual(['half']);
    expect(problems).toEqual([]);

    const link = await element.evaluate(
      (node: Element, text) => {
        node.load(text);
        return new Promise<string>((resolve) =>
          node.addEventListener('ready', () => resolve(node.cluster?.link() ?? ''), { once: true }),
        );
      },
      JSON.stringify(saying(MARKUP)),
    );
    const other = await guarded(link, { locale });
    await show(await ready(other.page), null);
    await other.page.waitForLoadState('networkidle');
    await expect(came(other.page)).resolves.toEqual([]);
    expect(other.problems).toEqual([]);
  });
}

test('hostile addresses are refused in words, and the next good one opens', async () => {
  const { page, problems, element } = await warm();
  const names = ['scenario', 'servers', 'seed', 'rule', 'variant', 'preset', 'src'];
  const hashes = Object.values(PAYLOADS).flatMap((payload) => {
    const text = encodeURIComponent(payload.replace('\ud800', '%d800'));
    return [
      text,
      `v1:${text}`,
      ...names.map((name) =>
        name === 'scenario' || name === 'servers' ? `${name}=${text}` : `servers=3&${name}=${text}`,
      ),
      `scenario=figure-8&seed=${text}`,
      `scenario=two-f-plus-one&variant=${text}`,
    ];
  });
  for (const hash of hashes) {
    await page.evaluate(async (hash) => {
      const playground = document.querySelector('raft-playground');
      const answered = new Promise((resolve) => {
        for (const type of ['ready', 'error']) playground?.addEventListener(type, resolve, { once: true });
      });
      location.hash = hash;
      // Anything else means nothing to the page.
      if (/^(v1:|scenario=|servers=)/.test(hash)) await answered;
    }, hash);
    // What is asked from another origin is never even sent.
    const found = (await came(page)).filter((one) => !one.startsWith('policy: connect-src '));
    expect(found, hash).toEqual([]);
  }
  await page.goto(new URL(`?${encodeURIComponent(MARKUP)}#servers=abc`, site.url).href);
  await expect.poll(() => element.locator('.notice').textContent()).toContain('not "abc"');
  await expect(came(page)).resolves.toEqual([]);
  await page.evaluate(() => {
    location.hash = 'servers=3';
  });
  await ready(page);
  await expect.poll(() => element.locator('[data-server]').count()).toBe(3);
  // Firefox says as an exception what Chromium says in the console: that an address was not asked.
  const isAnswer = (problem: string) => /^(console|failed|404|exception: The Same Origin Policy)/.test(problem);
  expect(problems.filter((problem) => !isAnswer(problem))).toEqual([]);
});

for (const where of ['header', 'page'] as const) {
  test(`text becomes neither markup nor a worker, and the own workers start: the policy in the ${where} alone`, {
    tags: 'quick',
  }, async () => {
    const { page, problems } = await site.visit('about:blank', { reducedMotion: 'reduce' });
    await page.route('**/*', async (route) => {
      const response = await route.fetch();
      const { 'content-security-policy': policy, ...headers } = response.headers();
      expect(policy).toContain("require-trusted-types-for 'script'");
      if (where === 'page') return route.fulfill({ response, headers });
      if (!headers['content-type']?.startsWith('text/html')) return route.fulfill({ response });
      const body = await response.text();
      expect(body).toContain('<meta http-equiv="Content-Security-Policy"');
      await route.fulfill({ response, body: body.replace(/<meta http-equiv[^>]*>/, '') });
    });
    await page.goto(new URL('#servers=3&seed=1', site.url).href);
    const element = await ready(page);
    const outcomes = await page.evaluate(() => {
      const attempts = [
        () => document.body.insertAdjacentHTML('beforeend', '<b>markup</b>'),
        () => new Worker('./raft-playground.js', { type: 'module' }),
        () => Object.assign(document.createElement('script'), { src: './raft-playground.js' }),
        () => Object.assign(document.createElement('iframe'), { srcdoc: 'text' }),
      ];
      return attempts.map((attempt) => {
        try {
          attempt();
          return 'done';
        } catch (error) {
          return (error as Error).name;
        }
      });
    });
    expect(outcomes).toEqual(['TypeError', 'TypeError', 'TypeError', 'TypeError']);
    // The browser tells of each, in its own time.
    await expect.poll(() => problems.length).toBe(4);
    problems.length = 0;
    await element.evaluate((node: Element) => node.cluster?.client('a').put('x', '1'));
    await openPanel(element, 'history');
    const started = page.waitForEvent('worker');
    await element.locator('[data-do="check-history"]').click();
    const worker = await started;
    expect(worker.url()).toContain('/raft-worker-');
    await expect.poll(() => element.locator('.rung').count()).toBe(6);
    expect(problems).toEqual([]);
  });
}
