// The Share dialog: links, exports, opening files by button and by drop, and invalid files.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { holdBack, openExports, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

/** A run of some steps with a crash in it; the panel is open. */
async function open(path = '#servers=5&seed=11', options = {}): Promise<void> {
  ({ page, problems } = await site.visit(path, { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.evaluate((node: Element) => {
    node.pause();
    node.cluster?.advance(400);
    node.cluster?.crash(2);
    node.cluster?.advance(100);
    node.refresh();
  });
  await openExports(element);
  await expect.poll(() => element.locator('.share-sheet input').first().inputValue()).toContain('#v1:');
}

async function take(button: string): Promise<{ name: string; text: string }> {
  const { name, bytes } = await saved(element.locator(button));
  return { name, text: bytes.toString() };
}

/** Holds a file over the ring and lets it go. */
async function drop(name: string, text: string, size = 0): Promise<void> {
  await element.evaluate(
    (node: Element, [name, text, size]) => {
      const file = new File([text as string], name as string, { type: 'application/json' });
      if (size) Object.defineProperty(file, 'size', { value: size });
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(file);
      const carried = size ? { files: [file], types: ['Files'], dropEffect: 'none' } : dataTransfer;
      const target = node.shadowRoot?.querySelector('.ring-slot');
      for (const type of ['dragenter', 'dragover', 'drop']) {
        const event = new DragEvent(type, { bubbles: true, cancelable: true, dataTransfer });
        if (size) Object.defineProperty(event, 'dataTransfer', { value: carried });
        target?.dispatchEvent(event);
      }
    },
    [name, text, size] as const,
  );
}

const notice = () => element.locator('.notice');

test('the copied link says its length and opens the run at its moment with what was selected', {
  tags: ['basic', 'quick'],
}, async () => {
  await open(undefined, { permissions: ['clipboard-read', 'clipboard-write'] });
  await element.locator('.share-sheet').press('4');
  await expect.poll(() => element.locator('.share-sheet input').first().inputValue()).toContain('&select=S4');
  const length = (await element.locator('.share-sheet input').first().inputValue()).length;
  await expect
    .poll(() => element.locator('.link-length').textContent())
    .toContain(`${length.toLocaleString('en')} characters`);
  await element.evaluate((node: Element) => node.seek(40));
  const { hash, step } = await position(element);
  expect(step).toBe(40);
  await element.locator('[data-do="copy-link"]').focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => notice().textContent()).toBe('Link copied.');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await site.visit(link, { reducedMotion: 'reduce' });
  const there = await ready(other.page);
  await expect.poll(() => position(there)).toMatchObject({ step: 40, hash });
  await expect.poll(() => shownPanel(there).locator('h3').first().textContent()).toMatch(/(S|Server )4/);
  expect([...problems, ...other.problems]).toEqual([]);
});

test('a run that is too long for a link is offered as a file', async () => {
  await open();
  await element.evaluate((node: Element) => {
    // Notes change nothing and are kept, and no two of them can be packed into one.
    for (let i = 0; i < 2_000; i++) node.cluster?.act({ type: 'note', text: `${Math.sin(i)} ${Math.cos(i)}` });
    node.refresh();
  });
  await expect.poll(() => element.locator('.link-length').textContent()).toContain('truncate links');
  const { name, text } = await take('[data-do="save-instead"]');
  expect(name).toMatch(/\.recording\.json$/);
  expect(JSON.parse(text).branches[0].actions.length).toBeGreaterThan(2_000);
  expect(problems).toEqual([]);
});

test('every format is saved under a name of its own', async () => {
  await open('#scenario=split-brain');
  const begin: Record<string, RegExp> = {
    'trace-json': /^\{"format":"raft-playground-trace"/,
    shiviz: /^\(\?<host>.*\n\n# Raft without .*\n\S+ \{/,
    mermaid: /^(%%.*\n)*sequenceDiagram/,
    'chrome-trace': /"ph"/,
    tla: /^\{/,
    'history-jsonl': /^\{"type":"history"/,
    edn: /^/,
  };
  const names = new Set<string>();
  for (const [format, starts] of Object.entries(begin)) {
    const { name, text } = await take(`.share-sheet [data-export="${format}"]`);
    expect(text).toMatch(starts);
    expect(name).toMatch(/^split-brain\./);
    expect(name, 'speedscope rejects this name').not.toMatch(/\.chrome\.json$/);
    names.add(name);
    await expect.poll(() => notice().textContent()).toContain(name);
  }
  expect(names.size).toBe(7);
  expect(problems).toEqual([]);
});

test('without a safety rule the dialog and the names of files say that it is modified Raft', async () => {
  await open();
  await element.evaluate((node: Element) => {
    node.cluster?.setRule('electionRestriction', false);
    node.refresh();
  });
  await expect.poll(() => element.locator('.share-sheet .modified-mark').textContent()).toContain('Modified Raft');
  await expect.poll(() => element.locator('.share-sheet textarea').inputValue()).toContain('modified-raft');
  const recording = await take('[data-do="save-recording"]');
  expect(recording.name).toMatch(/\.modified-raft\.recording\.json$/);
});

test('what happened without a rule stays modified Raft once the rule is on again, and what was before is Raft', async () => {
  await open();
  const before = await element.evaluate((node: Element) => {
    const { step = 0 } = node.cluster?.frame().header ?? {};
    for (const on of [false, true]) node.cluster?.setRule('electionRestriction', on);
    node.cluster?.advance(100);
    node.refresh();
    return step;
  });
  const mark = element.locator('.scenario .modified');
  await expect.poll(() => mark.textContent()).toContain('Modified Raft');
  for (const kind of ['[data-do="save-recording"]', '[data-export="mermaid"]', '[data-figure="ring.svg"]']) {
    const { name } = await take(`.share-sheet ${kind}`);
    expect(name).toContain('.modified-raft.');
  }
  await element.evaluate((node: Element, step) => {
    node.cluster?.seek(step);
    node.refresh();
  }, before);
  await expect.poll(() => mark.count()).toBe(0);
  for (const kind of ['[data-export="mermaid"]', '[data-figure="ring.svg"]']) {
    const { name, text } = await take(`.share-sheet ${kind}`);
    expect(name + text).not.toMatch(/modified.raft/i);
  }
});

test('a recording can be dragged to where files are', async () => {
  await open();
  const carried = await element.locator('[data-do="save-recording"]').evaluate((button) => {
    const dataTransfer = new DataTransfer();
    button.dispatchEvent(new DragEvent('dragstart', { bubbles: true, dataTransfer }));
    return dataTransfer.getData('DownloadURL');
  });
  const [, type, name, url] = /^([^:]+):([^:]+):(blob:.+)$/.exec(carried) ?? [];
  expect([type, name]).toEqual(['application/json', (await take('[data-do="save-recording"]')).name]);
  expect(url).toContain('blob:http');
  expect(problems).toEqual([]);
});

test('a recording that is dropped is shown, and the run before is one click away', async () => {
  await open();
  const { name, text } = await take('[data-do="save-recording"]');
  const saved = await position(element);
  await element.evaluate((node: Element) => {
    node.cluster?.advance(300);
    node.refresh();
  });
  const before = await position(element);
  await drop(name, text);
  await expect.poll(() => notice().textContent()).toBe(`Opened ${name}.`);
  await expect.poll(() => position(element)).toMatchObject({ hash: saved.hash, step: saved.step });
  await expect.poll(() => element.locator('.visit').textContent()).toContain('from a file');
  await element.locator('[data-do="closeShare"]').click();
  await element.locator('[data-do="come-back"]').click();
  await expect.poll(() => position(element)).toMatchObject({ hash: before.hash, step: before.step });
  expect(problems).toEqual([]);
});

test('a scenario is opened by the button', async () => {
  await open();
  const scenario = { version: 1, id: 'mine', title: { en: 'My own' }, cluster: { servers: 3, seed: 4 } };
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    element.locator('[data-do="open-file"]').click(),
  ]);
  await chooser.setFiles({
    name: 'mine.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(scenario)),
  });
  await expect.poll(() => notice().textContent()).toBe('Opened mine.json.');
  await expect.poll(async () => (await position(element)).roles).toHaveLength(3);
  expect(problems).toEqual([]);
});

test('a trace is replayed, and a divergence is described', async () => {
  await open();
  const { name, text } = await take('.share-sheet [data-export="trace-json"]');
  const { step, hash } = await position(element);
  await drop(name, text);
  await expect.poll(() => notice().textContent()).toMatch(/all [\d,]+ events match/);
  await expect.poll(() => position(element)).toMatchObject({ step, hash });
  await drop(name, text.replace('"name":"becomeLeader"', '"name":"becomeFollower"'));
  await expect.poll(() => notice().textContent()).toMatch(/diverges at event \d+/);
  expect(problems).toEqual([]);
});

test('what is no run gives a readable message, and the page keeps its state', async () => {
  await open();
  const { text } = await take('[data-do="save-recording"]');
  const before = await position(element);
  const bad: [name: string, text: string, says: RegExp, size?: number][] = [
    ['cut.json', text.slice(0, text.length / 2), /cut\.json is not JSON, or is truncated/],
    ['foreign.json', '{"traceEvents":[]}', /not a recording, scenario or trace/],
    ['empty.json', ' ', /empty\.json is empty/],
    ['huge.json', '{}', /huge\.json has 65 MB; files of up to 64 MB/, 64_000_001],
    [
      'broken.json',
      '{"version":1,"id":"x","title":{"en":"x"},"cluster":{"servers":99},"script":[]}',
      /cannot be opened: .*servers/,
    ],
    ['trace.json', '{"format":"raft-playground-trace","version":1}', /trace\.json cannot be opened/],
    ['<img src=x onerror=alert(1)>.json', 'x', /<img src=x onerror=alert\(1\)>\.json is not JSON/],
  ];
  for (const [name, content, says, size] of bad) {
    await drop(name, content, size);
    await expect.poll(() => notice().textContent()).toMatch(says);
    await expect.poll(() => notice().evaluate((node) => node.classList.contains('problem'))).toBe(true);
    await expect.poll(() => position(element)).toEqual(before);
  }
  await expect.poll(() => element.locator('img').count()).toBe(0);
  await expect.poll(() => element.locator('.visit').isHidden()).toBe(true);
  expect(problems).toEqual([]);
});

test('an invalid file that is dropped before a run has loaded is reported, and the page opens', async () => {
  page = await (await site.newContext()).newPage();
  const release = await holdBack(page, '**/*.wasm');
  await page.goto(`${site.url}#sandbox`);
  element = page.locator('raft-playground');
  await element.locator('.ring-slot').waitFor({ state: 'attached' });
  await drop('cut.json', '{"version":');
  await expect.poll(() => notice().textContent()).toMatch(/cut\.json|Loading/);
  release();
  await ready(page);
  await expect.poll(() => notice().textContent()).toMatch(/cut\.json is not JSON/);
  await page.context().close();
});

test('a broken address is reported, and the run stays', async () => {
  await open('#servers=5&seed=3', { permissions: ['clipboard-write'] });
  const before = await position(element);
  for (const hash of ['#v1:garbage', '#scenario=nope', '#servers=99', '#servers=3&spares=99', '#servers=3&spares=x']) {
    await page.evaluate((hash) => {
      location.hash = hash;
    }, hash);
    await expect
      .poll(() => notice().evaluate((node) => node.classList.contains('problem')), { message: hash })
      .toBe(true);
    await expect.poll(() => position(element), { message: hash }).toEqual(before);
    await expect.poll(() => element.locator('.fatal-card').count(), { message: hash }).toBe(0);
    await expect.poll(() => element.evaluate((node: Element) => node.playing), { message: hash }).toBe(false);
    // The next one has a remark of its own.
    await element.locator('[data-do="copy-link"]').click();
    await expect.poll(() => notice().evaluate((node) => node.classList.contains('problem'))).toBe(false);
  }
  expect(problems).toEqual([]);
});

test('a moment that is shared stands still, also where things move', async () => {
  await open();
  const link = await element.locator('.share-sheet input').first().inputValue();
  const before = await position(element);
  const other = await site.visit(link, { reducedMotion: 'no-preference' });
  const there = await ready(other.page);
  await other.page.waitForLoadState('networkidle');
  await expect.poll(() => there.evaluate((node: Element) => node.playing)).toBe(false);
  await expect.poll(async () => (await position(there)).step).toBe(before.step);
});

test('the embed code shows the same run in another page', async () => {
  await open();
  const html = await element.locator('.share-sheet textarea').inputValue();
  expect(html).toMatch(
    /^<script data-cfasync="false" type="module" src="http.*\/raft-playground\.js"><\/script>\n<raft-playground src="#v1:/,
  );
  const { hash } = await position(element);
  const src = /<script [^>]*src="([^"]+)"/.exec(html)?.[1] ?? '';
  const response = await page.request.get(src);
  expect(response.ok()).toBe(true);
  const other = await page.context().newPage();
  await other.route('**/embedding.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await other.goto(new URL('embedding.html', site.url).href);
  const embedded = await ready(other);
  await expect.poll(() => position(embedded)).toMatchObject({ hash });
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open('#servers=5&seed=11', { viewport: { width: 360, height: 800 } });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(() => faultsIn(element.locator('.share-sheet'))).toEqual([]);
  expect(problems).toEqual([]);
});

test('what the views show is saved as SVG and PNG, with the mark of modified Raft while a rule is off', async () => {
  await open('#scenario=split-brain');
  await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.cluster?.setRule('electionRestriction', false);
    node.refresh();
  });
  for (const of of ['ring', 'timeline', 'logs', 'diagram', 'history', 'metrics', 'branches']) {
    const svg = await take(`.share-sheet [data-figure="${of}.svg"]`);
    // The tab of what is drawn was open for a moment; now it is the one with the button again, which has the focus.
    await element.locator(`.share-sheet [data-figure="${of}.svg"]`).waitFor();
    const focused = await element.evaluate((node) => (node.shadowRoot?.activeElement as HTMLElement)?.dataset.figure);
    expect(focused).toBe(`${of}.svg`);
    expect(svg.name).toMatch(new RegExp(`^split-brain\\.modified-raft\\.${of}\\.svg$`));
    expect(svg.text).toMatch(/^<svg xmlns/);
    expect(svg.text).toMatch(/<title>Split brain.* · Modified Raft: /);
    expect(svg.text).not.toMatch(/NaN|undefined|var\(|light-dark/);
    // The name of a lane is there once, without its title.
    if (of === 'history') expect(svg.text.match(/>a</g)).toHaveLength(1);
    const count = svg.text.match(/<path/g)?.length;
    expect(count).toBeGreaterThan(of === 'branches' ? 3 : 8);
    expect(svg.text).toMatch(
      {
        ring: />S5</,
        timeline: />new leader</,
        logs: />no-op</,
        diagram: />S5</,
        history: /ms</,
        metrics: />Throughput/,
        branches: />main</,
      }[of] as RegExp,
    );
    // A browser reads it as a document of its own.
    const image = await page.context().newPage();
    await image.route('**/figure.svg', (route) => route.fulfill({ contentType: 'image/svg+xml', body: svg.text }));
    await image.goto(new URL('figure.svg', site.url).href);
    await expect.poll(() => image.evaluate(() => document.documentElement.tagName)).toBe('svg');
    await expect.poll(() => image.locator('parsererror').count()).toBe(0);
    await image.close();
    const { bytes: png } = await saved(element.locator(`.share-sheet [data-figure="${of}.png"]`));
    expect(png.subarray(1, 4).toString()).toBe('PNG');
    expect(png.readUInt32BE(16)).toBe(Math.ceil(2 * Number(/ width="([\d.]+)"/.exec(svg.text)?.[1])));
  }
  expect(problems).toEqual([]);
});

test('where no client has asked for anything, that is said at once', async () => {
  await open();
  // The export gives up after 10 s on the page's clock. This clock counts its readings, whatever the machine's speed.
  const clock = await page.evaluateHandle(() => {
    const start = performance.now();
    const clock = { elapsedMs: 0 };
    performance.now = () => start + clock.elapsedMs++;
    return clock;
  });
  await element.locator('.share-sheet [data-figure="history.svg"]').click();
  await expect.poll(() => notice().textContent()).toContain('nothing to export yet');
  await expect(clock.evaluate(({ elapsedMs }) => elapsedMs)).resolves.toBeLessThan(10_000);
  expect(problems).toEqual([]);
});
