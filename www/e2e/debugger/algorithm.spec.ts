// The Algorithm panel in a lesson, in the Sandbox and in a figure.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { faultsIn } from '../support/axe.js';
import { openPanel, position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { attachDebugger } from './debugger.js';

const site = useSite();
const OPTIONS = { viewport: { width: 1366, height: 660 }, reducedMotion: 'reduce' } as const;

const decided = (element: Locator) => element.locator('.this-step [data-decided]');
const text = (part: Locator) => part.innerText().then((said) => said.replace(/\s+/g, ' '));

/** A page with one element, on its Algorithm tab. */
async function openElement(attributes: Record<string, string>) {
  const visit = await site.visit('host-page.html', OPTIONS);
  await visit.page.evaluate(
    (all) => {
      const element = document.createElement('raft-playground');
      for (const [name, value] of Object.entries(all)) element.setAttribute(name, value);
      document.body.replaceChildren(element);
    },
    { controls: 'full', tab: 'algorithm', ...attributes },
  );
  return { ...visit, element: await ready(visit.page) };
}

/** Returns a function that presses the panel's Debug this, and resolves to the line that the pause names. */
async function debugging(page: Page): Promise<() => Promise<string>> {
  const cdp = await page.context().newCDPSession(page);
  const { pauseAfter, evaluate } = await attachDebugger(cdp);
  return async () => {
    const paused = await pauseAfter(() =>
      page.locator('.algorithm-view').getByRole('button', { name: 'Debug this' }).click(),
    );
    // The page recognises a debugger by the time that the pause takes.
    await evaluate(paused, 'for (const end = performance.now() + 2; performance.now() < end; );');
    const source = await evaluate(paused, 'source');
    await cdp.send('Debugger.resume');
    await page.locator('.notice', { hasText: 'repeated in the debug engine' }).waitFor();
    return source;
  };
}

test('a lesson loads the panel when it is opened, and shows the deciding rule with its source', {
  tags: 'quick',
}, async () => {
  const { page, problems } = await site.visit('learn/election-restriction.html#step=3', OPTIONS);
  const element = await ready(page);
  await element.locator('[part~="node"]').first().waitFor();
  const loaded = await page.evaluate(async () => {
    const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'));
    return (await Promise.all(scripts.map(async ({ name }) => (await fetch(name)).text()))).join();
  });
  // The view, the rules, the panel's words and the excerpts. The code that finds an event's rule comes with the console API.
  for (const part of ['algorithm-view', 'No other candidate may', 'Run until this rule', 'is_up_to_date'])
    expect(loaded.includes(part), part).toBe(false);

  await page.getByRole('button', { name: 'Algorithm' }).click();
  await expect.poll(() => text(decided(element))).toContain('same last term 1, but index 1 < 2');
  await expect.poll(() => element.locator('.excerpt').count()).toBe(0);
  await element.getByRole('button', { name: 'Rust source' }).click();
  await expect
    .poll(() => text(element.locator('.source-line[aria-current="true"]')))
    .toMatch(/is_up_to_date|LogBehind/);
  for (const part of ['[data-view="ring"]', '[data-view="logs"]', '.this-step ol']) {
    const { y = 0, height = 0 } = (await element.locator(part).boundingBox()) ?? {};
    expect(height, part).toBeGreaterThan(100);
    expect(y + height, part).toBeLessThan(660);
  }
  await expect.poll(() => element.locator('details[open]').getAttribute('data-rule-group')).toBe('requestVote');
  await expect
    .poll(() => element.locator('[data-link="lesson"]').getAttribute('href'))
    .toBe(`${site.url}learn/election-restriction.html`);

  await page.goto(`${site.url}learn/copy-on-write.html#step=1`);
  await page.getByRole('button', { name: 'Algorithm' }).click();
  await expect.poll(() => text(page.locator('.this-step'))).toBe('This step has no rule to show.');
  expect(problems).toEqual([]);
});

test('the Sandbox runs until a rule decides, says when it does not, and has the switch', async () => {
  const { page, problems } = await site.visit('#scenario=figure-8', OPTIONS);
  const element = await ready(page);
  await openPanel(element, 'algorithm');
  const runUntil = async (group: string, rule: string) => {
    await element.locator(`[data-rule-group="${group}"] summary`).press('Enter');
    await element.locator(`[data-listed-rule="${rule}"] .statement`).press('Enter');
    await element.locator(`[data-listed-rule="${rule}"] [data-do="run-until"]`).press('Enter');
  };
  await runUntil('leaders', 'commitOwnTerm');
  await expect.poll(() => text(element.locator('.notice'))).toContain('The rule decides at simulation step');
  await expect.poll(() => text(decided(element))).toContain('entry 2 has term 2 < currentTerm 4');
  await expect.poll(() => faultsIn(element.locator('.panel.algorithm'))).toEqual([]);

  const before = await position(element);
  await runUntil('installSnapshot', 'restore');
  await expect.poll(() => text(element.locator('.notice'))).toContain('does not decide');
  await expect.poll(() => position(element)).toEqual(before);

  await decided(element).getByRole('switch').click();
  await expect.poll(() => text(decided(element))).toContain('commitIndex 0 → 2');
  await expect.poll(() => text(element.locator('[data-step-rule="commitOwnTerm"]'))).toContain('Switched off');
  await expect
    .poll(() =>
      element
        .getByTitle(/^This run/)
        .filter({ hasText: 'Modified Raft' })
        .isVisible(),
    )
    .toBe(true);

  await page.keyboard.press('c');
  await expect.poll(() => text(element.locator('.this-step'))).toContain('belongs to the simulator');
  expect(problems).toEqual([]);
});

test('a figure shows the rule of its caption, in its language and without a way to change the run', async () => {
  const { page, problems } = await site.visit('host-page.html', OPTIONS);
  await page.evaluate(() => {
    const figure = document.createElement('raft-playground');
    const attributes = { lang: 'zh', scenario: 'consistency-check', show: 'logs algorithm caption', start: '4' };
    for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
    document.body.replaceChildren(figure);
  });
  const element = await ready(page);
  await expect.poll(() => text(decided(element))).toContain('条目 3 的任期 1 ≠ prevLogTerm 2');
  await expect.poll(() => element.getByRole('switch').count()).toBe(0);
  expect(problems).toEqual([]);
});

test('a rule that is switched off is neither passed nor in Raft’s wording, in the step and in the list', async () => {
  const { element, problems } = await openElement({ scenario: 'split-brain', rule: 'off' });
  await element.evaluate((node: RaftPlayground) => {
    node.cluster?.runScript();
    node.seek(33);
  });
  const changed = /^○ To commit an entry, half of the voters.* Switched off: Require a majority/;
  const row = element.locator('[data-step-rule="commitMajority"]');
  await expect.poll(() => text(row)).toMatch(changed);
  await expect.poll(() => text(row)).toContain('2 of 5 voters');
  await expect.poll(() => text(element.locator('[data-listed-rule="commitMajority"]'))).toMatch(changed);
  await element.locator('[data-rule-group="candidates"] summary').click();
  await expect.poll(() => text(element.locator('[data-listed-rule="winElection"]'))).toMatch(/^○ .* half of the votes/);
  await expect.poll(() => faultsIn(element.locator('.panel.algorithm'))).toEqual([]);
  expect(problems).toEqual([]);
});

test('Step through follows a refused vote in a lesson, without a debugger', { tags: 'quick' }, async () => {
  const { page, problems } = await site.visit('learn/election-restriction.html#step=3', OPTIONS);
  const element = await ready(page);
  await page.getByRole('button', { name: 'Algorithm' }).click();
  await element.getByRole('button', { name: 'Rust source' }).click();
  const downloads = () =>
    performance.getEntriesByType('resource').filter(({ name }) => /raft_debug|debug-glue|step-through/.test(name));
  await expect(page.evaluate(downloads)).resolves.toEqual([]);
  const state = () => element.evaluate((node: RaftPlayground) => node.cluster?.stateHash());
  const before = await state();

  await element.getByRole('button', { name: 'Step through' }).click();
  const view = element.getByRole('dialog', { name: 'Step through' });
  const marked = view.locator('[aria-current="true"]');
  const press = async (keys: string) => {
    for (const key of keys) await page.keyboard.press(key);
    return text(marked);
  };
  await expect(text(marked)).resolves.toContain('is_up_to_date');
  await expect(press('i')).resolves.toContain('(last_term, last_index) >=');
  await expect(press('g')).resolves.toContain('is_up_to_date');
  await expect(text(view.locator('.variables'))).resolves.toMatch(/theirs: \[1, 1\].*mine = \[1, 2\]/);
  for (const part of [marked, view.locator('[data-path="theirs"]')]) {
    const { y = 0, height = 0 } = (await part.boundingBox()) ?? {};
    expect(y > 0 && y + height < 660).toBe(true);
  }
  await expect(press('o')).resolves.toContain('Err(reason) =>');
  await expect(text(view.locator('.changes'))).resolves.toContain('self.current_term: 1 → 2');
  await view.locator('[data-path="self"] summary').click();
  await expect(text(view.locator('[data-path="self.current_term"] [data-changed]'))).resolves.toBe('current_term: 2');
  await expect(faultsIn(view)).resolves.toEqual([]);
  await view.getByRole('button', { name: 'Back' }).click();
  await expect(text(view.locator('[data-path="self.current_term"]'))).resolves.toBe('current_term: 1');

  await page.keyboard.press('Escape');
  await element.locator('[data-do="step-through"]:focus').waitFor();
  await expect(state()).resolves.toBe(before);
  expect(problems).toEqual([]);
});

test.each([
  [390, 664],
  [1366, 660],
])('Step through shows the refused commit of Figure 8 at %i × %i', async (width, height) => {
  const { page, element, problems } = await openElement({ scenario: 'figure-8' });
  await page.setViewportSize({ width, height });
  await element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.cluster?.runScript({ maxSteps: 600 });
    node.seek(98);
  });
  await element.locator('.this-step h3', { hasText: 'step 98' }).waitFor();
  await element.getByRole('button', { name: 'Step through' }).click();
  const view = element.getByRole('dialog', { name: 'Step through' });
  const marked = view.locator('[aria-current="true"]');
  await expect.poll(() => text(marked)).toContain('entry_term != self.current_term');
  await expect.poll(() => text(view.locator('.on-line'))).toMatch(/entry_term: 2.*self\.current_term: 4/);
  await expect.poll(() => text(view.locator('.current-rule'))).toMatch(/^Rule 4 of 4\..*does not commit the entry yet/);
  // The body of the `if` begins to the right of every row of its condition.
  const startsOf = (code: Element) => {
    const range = new Range();
    range.selectNodeContents(code);
    const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
    return boxes.flatMap(({ x, y }, i) => (boxes[i - 1]?.y === y ? [] : x));
  };
  const [body = 0] = await view.locator('[aria-current="true"] + .source-line code').evaluate(startsOf);
  const condition = await marked.locator('code').evaluate(startsOf);
  expect(body - Math.max(...condition)).toBeGreaterThan(10);
  await expect.poll(() => view.locator('.code').evaluate((code) => code.scrollWidth - code.clientWidth)).toBe(0);
  for (const part of [marked, view.locator('.on-line'), view.locator('.current-rule')]) {
    const box = await part.boundingBox();
    expect(box && box.y > 0 && box.y + box.height < height && box.x + box.width < width).toBe(true);
  }

  await view.getByRole('button', { name: 'Previous rule' }).click();
  await expect.poll(() => text(marked)).toContain('index <= self.commit_index');
  for (const key of ['ArrowRight', 'n', 'i']) await page.keyboard.press(key);
  await expect.poll(() => text(marked)).toContain('Event::CommitBlocked');
  await view.getByRole('button', { name: 'Close' }).click();
  await expect.poll(() => text(element.locator('.this-step h3'))).toContain('step 98');
  expect(problems).toEqual([]);
});

test('the pause of Debug this names the line beside the button, for each rule of a step', {
  tags: 'chromium',
}, async () => {
  const { page, element, problems } = await openElement({ scenario: 'first-election' });
  const debug = await debugging(page);
  const expectSameLines = async () => {
    for (const row of await element.locator('[data-step-rule]:not([data-outcome="notReached"]) .statement').all()) {
      await row.click();
      const shown = await element.locator('.this-step .file code').textContent();
      await expect(debug()).resolves.toBe(shown);
    }
  };
  await element.evaluate((node: RaftPlayground) => {
    node.cluster?.runUntil({ type: 'leader' });
    node.seek(node.cluster?.events({ limit: 1_000 }).find(({ kind }) => kind === 'becomeCandidate')?.step ?? 0);
  });
  await element.locator('[data-step-rule="startElection"]').waitFor();
  await expectSameLines();

  await element.evaluate(({ cluster }: RaftPlayground) => {
    cluster?.runUntil({ type: 'leader' });
    cluster?.propose(cluster.lastEvents({ kinds: ['becomeLeader'] })[0]?.server ?? 0, 'x=1');
  });
  await element.locator('[data-step-rule="appendCommand"]').waitFor();
  await expectSameLines();
  expect(problems).toEqual([]);
});

test.each([
  ['en', 'because replies to its earlier elections arrived late'],
  ['zh', '因为之前选举的投票响应迟到了'],
])('an extra timeout is explained in both panels, with a link to the manual (%s)', async (lang, reason) => {
  const { page, problems } = await site.visit('#servers=3&seed=1&preset=paper', OPTIONS);
  const element = await ready(page);
  await openPanel(element, 'algorithm');
  await element.evaluate((node: RaftPlayground, tag) => {
    node.setAttribute('lang', tag);
    const cluster = node.cluster as NonNullable<RaftPlayground['cluster']>;
    const deliverTo = (server: number) => cluster.deliver(cluster.messages().find(({ to }) => to === server)?.id ?? 0);
    cluster.timeout(1);
    deliverTo(2);
    cluster.crash(2);
    cluster.crash(3);
    cluster.timeout(1);
    deliverTo(1);
    const isExtra = () => {
      const [last] = cluster.lastEvents();
      return last?.server === 1 && last.kind === 'electionTimeoutDrawn' && last.cause === null;
    };
    for (let steps = 0; steps < 100 && !isExtra(); steps++) cluster.step();
    node.refresh();
  }, lang);
  const manual = `${site.url}docs/divergence.html#the-election-timer`;
  await expect.poll(() => text(decided(element))).toContain(reason);
  await expect.poll(() => decided(element).locator('[data-link="divergence"]').getAttribute('href')).toBe(manual);

  await element.locator('.ask-why').click();
  const finding = element.locator('[data-finding="extraTimeout"]');
  await expect.poll(() => text(finding)).toContain(reason);
  await expect.poll(() => finding.getByRole('link').getAttribute('href')).toBe(manual);
  await page.goto(manual);
  await expect.poll(() => page.locator('#the-election-timer').count()).toBe(1);
  expect(problems).toEqual([]);
});

test('in the Sandbox, Step through and Debug this stand above the rules', async () => {
  const { page } = await site.visit('#scenario=election-restriction&start=3', OPTIONS);
  const element = await ready(page);
  await element.getByRole('tab', { name: 'Algorithm' }).click();
  await decided(element).waitFor();
  const top = (part: Locator) => part.evaluate((node) => node.getBoundingClientRect().top);
  for (const name of ['Step through', 'Debug this']) {
    const button = element.getByRole('tabpanel').getByRole('button', { name });
    await expect.poll(() => top(button)).toBeLessThan(await top(element.locator('.this-step')));
  }
});
