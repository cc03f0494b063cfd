// Client requests, the client history, and its consistency check.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { faultsIn } from '../support/axe.js';
import { openPanel, openRequestForm, position, ready, shownPanel } from '../support/element.js';
import { useSite } from '../support/harness.js';

type Element = HTMLElementTagNameMap['raft-playground'];

const site = useSite();
let page: Page;
let problems: string[];
let element: Locator;

async function open(hash: string, options = {}): Promise<void> {
  ({ page, problems } = await site.visit(hash, { reducedMotion: 'reduce', ...options }));
  element = await ready(page);
  await element.evaluate((node: Element) => node.pause());
}

/** A cluster with a leader, and clients that ask without end. */
async function openLoad(load: object, ms: number): Promise<void> {
  await open('#servers=5&seed=11');
  await element.evaluate(
    async (node: Element, [wanted, length]) => {
      const isReady = new Promise((resolve) => node.addEventListener('ready', resolve, { once: true }));
      node.load({
        version: 1,
        id: 'load',
        title: { en: 'Load' },
        cluster: { servers: 5, seed: 42, load: wanted },
        script: [],
      });
      await isReady;
      node.pause();
      node.cluster?.advance(length as number);
      node.refresh();
    },
    [load, ms] as const,
  );
}

const show = async (panel: string) => {
  await openPanel(element, panel);
  await element.locator('.history-bar').waitFor();
};

const advance = (ms: number) =>
  element.evaluate((node: Element, length) => {
    node.cluster?.advance(length);
    node.refresh();
  }, ms);

async function ask(client: string, operation: string, fields: Record<string, string> = {}): Promise<string> {
  if (!(await element.locator('.write').isVisible())) await openRequestForm(element);
  await element.locator('[name="client"]').fill(client);
  await element.locator('[name="client"]').blur();
  await element.locator('[name="operation"]').selectOption(operation);
  for (const [name, value] of Object.entries(fields)) {
    const field = element.locator(`.write [name="${name}"]`);
    if (name === 'mode' || name === 'server') await field.selectOption(value);
    else await field.fill(value);
  }
  await element.locator('[data-act="write"]').click();
  await advance(1_000);
  return (await element.locator('.answer b').textContent()) ?? '';
}

const history = () => element.evaluate((node: Element) => node.cluster?.history() ?? []);

test('a user can ask for everything that a client can, under several names', async () => {
  await open('#servers=5&seed=11');
  await element.evaluate((node: Element) => node.cluster?.runUntil({ type: 'leader' }));
  await expect(ask('alice', 'put', { key: 'x', value: 'a' })).resolves.toBe('OK');
  await expect(ask('bob', 'append', { key: 'x', value: 'b' })).resolves.toBe('OK');
  await expect(ask('carol', 'cas', { key: 'x', expected: 'ab', value: 'c' })).resolves.toBe('OK ✓');
  await expect(ask('carol', 'cas', { key: 'x', expected: 'ab', value: 'd' })).resolves.toBe('OK ✗');
  for (const mode of ['linearizable', 'lease', 'follower', 'session'])
    await expect(ask('dora', 'get', { key: 'x', mode })).resolves.toBe('x = c');
  await expect(ask('dora', 'get', { key: 'x', mode: 'local', server: '2' })).resolves.toBe('x = c');
  await expect(ask('dora', 'sync', { server: '0' })).resolves.toBe('OK');
  await expect(ask('alice', 'delete', { key: 'x' })).resolves.toBe('OK');
  await expect(ask('alice', 'get', { key: 'x', mode: 'linearizable' })).resolves.toBe('x = ∅');
  const asked = await history();
  expect(asked.map(({ client, kind }) => `${client} ${kind}`)).toEqual([
    ...[
      'alice put',
      'bob append',
      'carol cas',
      'carol cas',
      'dora get',
      'dora get',
      'dora get',
      'dora get',
      'dora get',
    ],
    ...['dora sync', 'alice delete', 'alice get'],
  ]);
  const reads = asked.filter(({ kind }) => kind === 'get').map(({ mode }) => mode);
  expect(reads).toEqual(['readIndex', 'lease', 'readIndex', 'session', 'local', 'readIndex']);
  const leader = (await position(element)).roles.indexOf(3) + 1;
  expect(asked[6]?.server).not.toBe(leader);
  expect(problems).toEqual([]);
});

test('operations stand on a lane for each client; the keyboard moves between them and goes to their moments', async () => {
  await openLoad({ clients: 3, thinkMs: 30, operations: { get: 1, put: 1 } }, 1_500);
  await show('history');
  await expect.poll(() => element.locator('.lanes-drawn text', { hasText: /^load-\d$/ }).count()).toBe(3);
  const operations = await history();
  const first = element.locator('[data-op][tabindex="0"]');
  await first.focus();
  const id = Number(await first.getAttribute('data-op'));
  const focused = () =>
    page.evaluate(() =>
      Number((document.querySelector('raft-playground')?.shadowRoot?.activeElement as SVGElement | null)?.dataset.op),
    );
  await page.keyboard.press('ArrowRight');
  const next = operations.find((op) => op.id > id && op.client === operations[id]?.client);
  await expect.poll(focused).toBe(next?.id);
  await page.keyboard.press('ArrowDown');
  const below = await focused();
  expect(operations[below]?.client).not.toBe(next?.client);
  const head = (await position(element)).headStep;
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await position(element)).timeMs).toBeLessThanOrEqual(operations[below]?.calledMs ?? 0);
  await expect.poll(async () => (await position(element)).headStep).toBe(head);
  await page.keyboard.press('Shift+Enter');
  const later = (await position(element)).timeMs;
  expect(later).toBeGreaterThan(operations[below]?.calledMs ?? 0);
  expect(later).toBeLessThanOrEqual(operations[below]?.returnedMs ?? 0);
  // What comes later stays in view.
  await expect.poll(() => element.locator('.op.future').count()).toBeGreaterThan(0);
  await expect.poll(() => element.locator('[data-details]').textContent()).toContain(operations[below]?.client ?? '');
  await page.keyboard.press('Home');
  await expect.poll(async () => operations[await focused()]?.client).toBe(operations[below]?.client);
  await page.keyboard.press('0');
  await page.keyboard.press('+');
  expect(problems).toEqual([]);
});

test('an operation is asked why it ended as it did, also when the run has not come to that yet', async () => {
  await openLoad({ clients: 2, operations: { put: 1 } }, 1_000);
  await show('history');
  await element.locator('[data-op]').nth(2).focus();
  await page.keyboard.press('Enter');
  const client = await element.locator('.op-details b').textContent();
  await element.locator('.seek').first().press('Home');
  await element.locator('.op-details [data-do="why"]').click();
  await expect.poll(() => element.locator('[data-panel="events"]').getAttribute('aria-selected')).toBe('true');
  await expect
    .poll(() => element.locator('.cause .what').last().textContent())
    .toMatch(new RegExp(`client ${client} is told that its write to .* succeeded`));
  expect(problems).toEqual([]);
});

test('a click goes to the moment under the pointer, and pointing tells the state there', async () => {
  await openLoad({ clients: 3, thinkMs: 30, operations: { get: 1, put: 1 } }, 1_500);
  await show('history');
  const bar = element.locator('[data-op]').nth(2);
  const id = Number(await bar.getAttribute('data-op'));
  const op = (await history())[id];
  await bar.hover();
  await expect.poll(() => element.locator('[data-details]').getAttribute('data-details')).toBe(String(id));
  await expect
    .poll(() => element.locator('.op-details').textContent())
    .toMatch(/S\d leads term \d+ · \d+ operations? in progress/);
  await bar.click();
  const { timeMs } = await position(element);
  // The moment shown is that of the last step before it.
  expect(timeMs).toBeLessThanOrEqual((op?.returnedMs ?? 0) + 1);
  expect(timeMs).toBeGreaterThan((op?.calledMs ?? 0) - 50);
  expect(problems).toEqual([]);
});

test('pointing or moving by keyboard tells the values at that moment, while the run stays where it is', async () => {
  await open('#servers=5&seed=11');
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    cluster?.runUntil({ type: 'leader' });
    for (const [key, value] of [
      ['x', 'first'],
      ['y', 'other'],
      ['x', 'second'],
    ] as const) {
      cluster?.client('a').put(key, value);
      cluster?.advance(400);
    }
    node.refresh();
  });
  await show('history');
  const before = await position(element);
  const held = element.locator('.held');
  // After the last operation: no key is asked about, so all are told.
  const bar = element.locator('[data-op="2"]');
  await bar.hover();
  const last = await bar.boundingBox();
  if (!last) throw new Error('the last operation is not in view');
  await page.mouse.move(last.x + last.width + 30, last.y + 5);
  await expect.poll(() => held.textContent()).toMatch(/^State machines: x = second · y = other\s*$/);

  // At the call of an operation: the key that it is about, as it was before.
  await element.locator('[data-op="1"]').focus();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => held.textContent()).toMatch(/^State machines: x = first on S1 S2 S3 S4 S5\s*$/);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => held.textContent()).toMatch(/^State machines: y = ∅ on S1 S2 S3 S4 S5\s*$/);
  await expect.poll(() => position(element)).toEqual(before);

  // Of another branch what has become of it.
  await page.keyboard.press('Enter');
  await element.evaluate((node: Element) => {
    node.cluster?.client('b').put('y', 'anew');
    node.cluster?.advance(400);
    node.cluster?.client('b').get('y');
    node.cluster?.advance(400);
    node.refresh();
  });
  const read = (await history()).find(({ kind }) => kind === 'get');
  await element.locator(`[data-op="${read?.id}"]`).hover();
  await expect.poll(() => held.textContent()).toMatch(/^State machines: y = anew on S1 S2 S3 S4 S5\s*$/);
  expect(problems).toEqual([]);
});

test('what was not done or is unknown looks different, also without colours, and unknown ones are open-ended', async () => {
  await openLoad({ clients: 3, thinkMs: 30, operations: { put: 1 } }, 1_500);
  await element.evaluate((node: Element) => {
    const { cluster } = node;
    const leader = cluster?.frame().servers.find(({ role }) => role === 3)?.id ?? 1;
    cluster?.advance(15);
    cluster?.partition([[leader], [1, 2, 3, 4, 5].filter((id) => id !== leader)]);
    cluster?.advance(60);
    cluster?.crash(leader);
    cluster?.advance(1_500);
    node.refresh();
  });
  await show('history');
  const unknown = (await history()).find(({ outcome }) => outcome === 'unknown');
  expect(unknown).toBeDefined();
  await element.locator('[data-do="first-error"]').click();
  const texts = (part: string) => element.locator(`.chart ${part} text`).allTextContents();
  await expect.poll(() => element.locator(`[data-op="${unknown?.id}"]`).textContent()).toContain('outcome unknown');
  await expect.poll(() => texts('.lanes-drawn')).toContainEqual(expect.stringMatching(/unknown|\?/));
  await expect.poll(() => element.locator('.lanes-drawn path[d*="h"][stroke-dasharray]').count()).toBeGreaterThan(0);
  await element.locator('.history-bar [data-do="zoom-in"]').click();
  await expect.poll(() => texts('.lanes-drawn')).toContainEqual(expect.stringMatching(/failed|✕/));
  await expect.poll(() => texts('.leaders')).toContainEqual(expect.stringMatching(/cut off|crashes/));
  await element.locator('[data-do="zoom-all"]').click();
  await expect.poll(() => element.locator('.leaders text', { hasText: 'leads term' }).count()).toBeGreaterThan(1);
  expect(problems).toEqual([]);
});

test('the check finds an order for a linearizable history, and shows it as points on the intervals', async () => {
  await openLoad({ clients: 3, thinkMs: 30, operations: { get: 1, put: 1, cas: 1 } }, 1_500);
  await show('history');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  await expect.poll(() => element.locator('.rung.holds').count()).toBe(6);
  await expect.poll(() => element.locator('.op', { hasText: 'in the order' }).count()).toBeGreaterThan(3);
  await element.locator('[data-order="linearizable"]').click();
  await expect.poll(() => element.locator('.op', { hasText: 'in the order' }).count()).toBe(0);
  await expect.poll(() => element.locator('.check-status').textContent()).toContain('Linearizable. Checked');
  await advance(300);
  await expect.poll(() => element.locator('.check-status').textContent()).toContain('The history has grown');
  // On another branch it is another history.
  await element.evaluate((node: Element) => node.stepBack(100));
  await element.evaluate((node: Element) => node.cluster?.crash(1));
  await expect.poll(() => element.locator('.rung').count()).toBe(0);
  expect(problems).toEqual([]);
});

/** Appends twice, and cuts a follower off in between. Only the checker can tell that a read there is stale. */
const missAppend = () =>
  element.evaluate((node: Element) => {
    const { cluster } = node;
    cluster?.runUntil({ type: 'leader' });
    const lagging = cluster?.frame().servers.findLast(({ role }) => role !== 3)?.id ?? 0;
    cluster?.client('a').append('x', 'a');
    cluster?.advance(200);
    cluster?.partition([[lagging], [1, 2, 3].filter((id) => id !== lagging)]);
    cluster?.client('a').append('x', 'a');
    cluster?.advance(100);
    node.refresh();
    return lagging;
  });

test('a verdict ends with its history, and a stale read is called stale wherever it is named', async () => {
  await open('#servers=3&seed=11');
  const server = await missAppend();
  await show('history');
  const status = () => element.locator('.check-status').textContent();
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(status).toContain('Linearizable. Checked');
  await element.evaluate((node: Element, at) => {
    node.cluster?.client('b').get('x', { consistency: 'local', server: at });
    node.refresh();
  }, server);
  await expect.poll(status).toMatch(/^\s*The history has grown/);
  await expect.poll(() => element.locator('.rung').count()).toBe(0);
  await expect.poll(() => element.locator('.op.unplaced').count()).toBe(1);
  await element.locator('[data-do="first-error"]').click();
  await expect.poll(() => element.locator('.op-details .outcome.wrong').textContent()).toBe('ok (stale)');
  await element.locator('[data-do="check-history"]').click();
  await expect
    .poll(() => element.locator('.rung .why').first().textContent())
    .toMatch(/operation at [\d,.]+ ms \(b reads/);
  expect(problems).toEqual([]);
});

test('a violation names its level and its operations, and leads to them', {
  tags: 'quick',
}, async () => {
  await open('#scenario=consistency-ladder');
  await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.cluster?.advance(1_000);
    node.refresh();
  });
  await show('history');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  const verdicts = await element.evaluate(async (node: Element) => {
    const rungs = [...(node.shadowRoot?.querySelectorAll<HTMLElement>('.rung') ?? [])];
    return rungs.map(({ dataset, className }) => `${dataset.level} ${className.replace('rung ', '')}`);
  });
  const variant = await checkOther('sequential');
  expect([...verdicts, ...variant].some((verdict) => verdict.endsWith('violated'))).toBe(true);
  expect(variant[0]).toBe('linearizable violated');
  expect(variant[1]).toBe('sequential holds');
  const named = element.locator('.rung.violated [data-show][title="fits no legal order"]').first();
  const id = await named.getAttribute('data-show');
  await named.focus();
  await page.keyboard.press('Enter');
  await expect.poll(() => element.locator(`[data-op="${id}"].active.unplaced`).count()).toBe(1);
  expect(problems).toEqual([]);
});

async function checkOther(variant: string): Promise<string[]> {
  await open(`#scenario=consistency-ladder&variant=${variant}`);
  await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.cluster?.advance(1_000);
    node.refresh();
  });
  await show('history');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  return element.evaluate((node: Element) =>
    [...(node.shadowRoot?.querySelectorAll<HTMLElement>('.rung') ?? [])].map(
      ({ dataset, className }) => `${dataset.level} ${className.replace('rung ', '')}`,
    ),
  );
}

test('another run begins with its own window, no selection and no check result', async () => {
  await openLoad({ clients: 3, thinkMs: 30, operations: { get: 1, put: 1 } }, 1_500);
  await show('history');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  await element.locator('[data-op]').first().focus();
  await expect.poll(() => element.locator('.op.active').count()).toBe(1);
  await element.locator('[data-do="reset"]').click();
  await expect.poll(async () => (await position(element)).step).toBe(0);
  await advance(400);
  await expect.poll(() => element.locator('[data-op]').count()).toBeGreaterThan(0);
  await expect.poll(() => element.locator('.op.active').count()).toBe(0);
  await expect.poll(() => element.locator('.rung').count()).toBe(0);
  await expect.poll(() => element.locator('.time-axis text').first().textContent()).toBe('0 ms');
  expect(problems).toEqual([]);
});

test('of ten thousand operations only what is in view is drawn, and the whole run as clumps that can be opened', async () => {
  await openLoad({ clients: 10, thinkMs: 1, operations: { get: 2, put: 1 }, keys: 5 }, 34_000);
  await expect
    .poll(
      async () =>
        (await element.evaluate((node: Element) => node.cluster?.history({ since: 9_999, limit: 1 }) ?? [])).length,
    )
    .toBe(1);
  await show('history');
  const drawn = () => element.locator('.lanes-drawn *').count();
  await expect.poll(() => element.locator('[data-op]').first().getAttribute('data-op')).toMatch(/^\d{4,}$/);
  await expect.poll(drawn).toBeLessThan(2_500);
  await element.locator('[data-do="zoom-all"]').click();
  await expect.poll(() => element.locator('.clump').count()).toBeGreaterThan(5);
  await expect.poll(drawn).toBeLessThan(2_500);
  const before = await element.locator('.time-axis text').allTextContents();
  await element.locator('.clump').first().click();
  await expect.poll(() => element.locator('.time-axis text').allTextContents()).not.toEqual(before);
  expect(problems).toEqual([]);
});

test('the panel has no accessibility fault that axe can find, and fits into 360 px', async () => {
  await open('#scenario=consistency-ladder&variant=sequential', {
    viewport: { width: 360, height: 800 },
  });
  await element.evaluate((node: Element) => {
    node.cluster?.runScript();
    node.refresh();
  });
  await show('history');
  await element.locator('[data-do="check-history"]').click();
  await expect.poll(() => element.locator('.rung').count()).toBe(6);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await expect.poll(() => faultsIn(shownPanel(element))).toEqual([]);
  expect(problems).toEqual([]);
});

test('after an undo, another operation with the same number is not shown as the answer', async () => {
  await open('#servers=5&seed=11');
  await advance(1_000);
  await expect(ask('alice', 'put', { key: 'x', value: 'a' })).resolves.toBe('OK');
  await element.locator('[data-server="1"]').press('ControlOrMeta+z');
  await expect.poll(history).toEqual([]);
  await element.evaluate(({ cluster }: Element) => {
    cluster?.fork();
    cluster?.advance(100);
    cluster?.client('alice').put('y', 'b');
  });
  await advance(1_000);
  await expect.poll(history).toHaveLength(1);
  await expect.poll(() => element.locator('.answer b').count()).toBe(0);
});
