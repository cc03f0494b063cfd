// build.html: the briefs, the editor, saving, files, links and results.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeAction } from '../../../course/grader/actions.js';
import { failureFile } from '../../../course/grader/failure-file.js';
import { grade } from '../../../course/grader/grade.js';
import { plantedBug } from '../../../course/grader/testing/bugs.js';
import { edited, STARTER, solution } from '../../../course/grader/testing/sources.js';
import { testsOf } from '../../../course/grader/tests.js';
import type { Failure } from '../../../course/grader/types.js';
import { hashOf, packCode } from '../../app/grader/address.js';
import { faults } from '../support/axe.js';
import { chooseFile, openBuild, openCode, runTests, shownCode } from '../support/build-page.js';
import { selectedText } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { chooseLanguage } from '../support/site-bar.js';

const site = useSite();

const MINE = `// mine\n${STARTER}`;
const BUG = plantedBug('always-truncates');
const failureOfBug = () => grade(BUG, { stage: 2, trials: 5 }).failure as Required<Failure> & { line: number };
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function typeAtTop(page: Page, text: string) {
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+Home');
  await page.keyboard.type(text);
}

test('the starter says what to write, and a working node passes its stage', { tags: 'quick' }, async () => {
  const { page, problems } = await openBuild(site);
  await expect(runTests(page)).resolves.toContain("ctx.setTimer('election'");
  await expect.poll(() => page.locator('.tests li').first().getAttribute('data-status')).toBe('failed');

  await openCode(page, solution(1));
  await expect(runTests(page)).resolves.toMatch(/Stage 1 passed.*no failure in 5 trials/s);
  await expect.poll(() => page.locator('.tests li:not([data-status="passed"])').count()).toBe(0);
  await page.goto(`${site.url}build.html`);
  await page.locator('[data-stage="1"][data-passed]').waitFor();
  await expect.poll(() => page.innerText('h1')).toMatch(/^2\. /);
  expect(problems).toEqual([]);
});

test('a failure shows what was seen and its input, and labels a nearby line', async () => {
  const { page, problems } = await openBuild(site, { source: plantedBug('never-backs-up'), stage: 2 });
  await expect(runTests(page)).resolves.toMatch(
    /refused it.*Seen in this run.*S1: leader in term.*Input: AppendEntriesReply from S2/s,
  );
  await openCode(page, plantedBug('overwrites-without-truncating'));
  await page.click('#test');
  await expect.poll(() => page.innerText('.result')).toMatch(/exact line unknown; nearby:\s*line \d+/);
  expect(problems).toEqual([]);
});

test('a failure names its rule and its lesson, and marks a line that follows edits', async () => {
  const failure = failureOfBug();
  const { page, problems } = await openBuild(site, { source: BUG, stage: 2 });
  await expect(runTests(page)).resolves.toContain(failure.text.en.replaceAll('`', ''));
  await expect.poll(() => page.innerText('.failure .rule')).toContain('§5.3');
  await expect.poll(() => page.getAttribute('.failure .lesson a', 'href')).toBe(`./learn/${failure.lesson}.html`);
  await page.click('#hint');
  await expect.poll(() => page.innerText('.failure .hint')).toContain(failure.hint.en.replaceAll('`', ''));
  await page.click('#why');
  await expect.poll(() => page.isVisible('#stage')).toBe(true);
  await expect.poll(() => faults(page)).toEqual([]);

  await typeAtTop(page, '\n\n');
  await page.locator('.edited').waitFor();
  await page.click('.failure .line');
  await expect.poll(() => page.locator('.cm-failedLine').textContent()).toBe(BUG.split('\n')[failure.line - 1]);
  await page.locator('.failure .caller').first().click();
  await expect
    .poll(() => page.locator('.cm-activeLine').textContent())
    .toBe(BUG.split('\n')[(failure.callers[0] ?? 0) - 1]);
  expect(problems).toEqual([]);
});

test('tests that could not finish are listed with the reason, and marked', async () => {
  const source = edited(solution(4), [['onCompact', '{', "{ if (this.role === 'leader') return;"]]);
  const { page } = await openBuild(site, { source, stage: 4 });
  await expect(runTests(page)).resolves.toContain('Stage 4 passed');
  await expect
    .poll(() => page.innerText('.incomplete'))
    .toMatch(/^6 tests could not finish.*needs a snapshot.*A leader sends its snapshot/s);
  await expect.poll(() => page.innerText('[data-test="send-snapshot"] .has-note')).toBe('incomplete');
});

test('a safe departure passes with a note, whose run opens, and fails in strict mode', async () => {
  const source = plantedBug('every-new-term-resets-the-timer');
  const [note] = grade(source, { stage: 2, trials: 0 }).notes;
  const { page, problems } = await openBuild(site, { source, stage: 2 });
  await expect(runTests(page)).resolves.toContain('Stage 2 passed');
  await expect.poll(() => page.innerText('.notes')).toContain(note?.text.en);
  await expect.poll(() => page.innerText(`[data-test="${note?.trial.test}"] .has-note`)).toBe('note');
  await page.click('.notes .link');
  await expect.poll(() => page.getAttribute('.playground.own', 'data-hash')).toBe(note?.hash);
  await expect.poll(() => page.locator('.cm-failedLine').textContent()).toBe(source.split('\n')[(note?.line ?? 0) - 1]);
  await expect.poll(() => faults(page)).toEqual([]);

  await page.check('#strict');
  await page.click('#test');
  await expect.poll(() => page.innerText('.failure')).toContain('only in strict mode');

  // The file of a version in which it was a failure.
  const { note: _, ...trial } = note?.trial ?? expect.unreachable();
  await chooseFile(page, 'old.json', JSON.stringify({ ...failureFile(source, note as Failure), trial }));
  await page.click('#replay');
  await expect.poll(() => page.innerText('.result')).toMatch(/no longer fails.*1 note.*restarted its election timer/s);
  expect(problems).toEqual([]);
});

test('events show the fields that a reply had, and what the host derived', async () => {
  const { page } = await openBuild(site, { source: plantedBug('acknowledges-its-whole-log'), stage: 2 });
  await expect(runTests(page)).resolves.toContain('S2 had sent { success: true, matchIndex: 4 }');
  await page.click('#why');
  await expect
    .poll(() => page.innerText('.playground.own [data-slot="why"]'))
    .toMatch(/derived by the host.*accepted up to 4 \{ success: true, matchIndex: 4 \}/s);
});

test('where stacks have no lines, a failure says so and marks its handler', { tags: 'chromium' }, async () => {
  const likeSafari = "Error.prepareStackTrace = () => 'onTimer@';\n";
  const source = likeSafari + edited(solution(1), [['onTimer', '{', '{\nthis.missing.field;']]);
  const line = source.split('\n').indexOf('  onTimer(name) {') + 1;
  const { page, problems } = await openBuild(site, { source });
  await expect(runTests(page)).resolves.toContain(`The method begins at line ${line}`);
  await expect.poll(() => page.innerText('.no-lines')).toContain('no line numbers');
  await expect.poll(() => page.locator('.cm-failedLine').textContent()).toBe('  onTimer(name) {');
  expect(problems).toEqual([]);
});

test('on a phone, the whole card of a failure is above the Test bar', async () => {
  const { page } = await openBuild(site, { source: BUG, stage: 2, viewport: { width: 390, height: 844 } });
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.locator('#debug:enabled').waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const card = await page.locator('.failure').boundingBox();
  const bar = await page.locator('.run-buttons').boundingBox();
  expect(card?.y).toBeGreaterThan(0);
  expect((card?.y ?? 0) + (card?.height ?? 0)).toBeLessThanOrEqual(bar?.y ?? 0);
});

test('the list of tests starts at its top in another stage', async () => {
  const { page } = await openBuild(site, { viewport: { width: 1366, height: 660 } });
  const list = page.locator('.tests');
  await page.locator('[data-test="random"]').scrollIntoViewIfNeeded();
  await expect.poll(() => list.evaluate((element) => element.scrollTop)).toBeGreaterThan(0);
  await page.click('[data-stage="2"]');
  await expect.poll(() => list.evaluate((element) => element.scrollTop)).toBe(0);
});

test('a random trial is shown with its reduced actions, and runs first the next time', async () => {
  const inLateTerms = "{ if (this.ctx.peers.length === 3 && this.currentTerm > 2) throw new Error('late');";
  const source = edited(solution(1), [['onTimer', '{', inLateTerms]]);
  const { failure, trials } = grade(source, { stage: 1, trials: 20 });
  const actions = failure?.trial.actions.map((action) => describeAction(action).en) ?? [];
  const { page } = await openBuild(site, { source, trials: 20 });
  await expect(runTests(page)).resolves.toContain(`Reduced from ${failure?.shrunkFrom} actions to ${actions.length}`);
  await expect.poll(() => page.locator('.failure .actions li').allInnerTexts()).toEqual(actions);
  await expect.poll(() => page.innerText('[data-test="random"]')).toContain(`trial ${trials + 1} of 20`);
  await runTests(page);
  await expect.poll(() => page.innerText('[data-test="random"]')).toContain('trial 1 of 20');
});

test('a failure lists the end of the faults, and names the broken rule before the test', async () => {
  const postponing = edited(solution(2), [
    ['resetElectionTimer', 'MIN_ELECTION_MS + ', '100 + 60 * this.ctx.id + 0.1 * '],
    ['enterTerm', "this.role = 'follower';", "this.role = 'follower'; this.resetElectionTimer();"],
  ]);
  const { page } = await openBuild(site, { source: postponing, stage: 2 });
  await expect(runTests(page)).resolves.toMatch(/could win.*Reduced from.*Then the faults end/s);
  await openCode(page, edited(solution(2), [['onAppendEntries', 'prevLogTerm)) {', 'prevLogTerm)) { return;']]));
  await page.click('#test');
  await expect
    .poll(() => page.innerText('.result'))
    .toMatch(/Rule: The entry before.*another rule’s test: A leader backs up/s);
});

test('bad code gets a plain message and its line, and is kept', async () => {
  const { page, problems } = await openBuild(site);
  const inTimer = (code: string) => edited(solution(1), [['onTimer', '{', `{\n${code} // here\n`]]);
  const cases: [string, RegExp][] = [
    [inTimer('let let = ;'), /Syntax error/],
    [inTimer('this.missing.field;'), /TypeError|Cannot read/],
    [inTimer('while (true) {}'), /loop does not end/],
    [inTimer('setTimeout(() => {}, 5);'), /setTimeout.*real time/],
    [inTimer("this.currentTerm = 'one'; return;"), /currentTerm/],
    [inTimer("this.ctx.send(2, { type: 'RequestVote' });"), /term/],
    [solution(1).replace('\n  onTimer(name) {', '\n  async onTimer(name) { // here'), /handlers are synchronous/],
  ];
  for (const [source, message] of cases) {
    await openCode(page, source);
    await expect(runTests(page)).resolves.toMatch(message);
    await expect.poll(() => page.locator('.cm-failedLine').textContent()).toContain('// here');
    await expect.poll(() => shownCode(page)).toBe(source);
  }
  const echo =
    "{ for (const peer of this.ctx.peers) this.ctx.send(peer, { type: 'AppendEntriesReply', term: 0, success: false });";
  await openCode(page, edited(solution(1), [['onMessage', '{', echo]]));
  await expect(runTests(page)).resolves.toMatch(/messages/);
  expect(problems).toEqual([]);
});

test('the editor works during the tests, and Stop ends them', async () => {
  const { page } = await openBuild(site, { source: solution(1), trials: 1_000_000 });
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.locator('[data-test="random"][data-status="running"]').waitFor();
  await typeAtTop(page, ' ');
  await page.click('#stop');
  await page.locator('.card.stopped').waitFor();
  await expect.poll(() => shownCode(page)).toBe(` ${solution(1)}`);
  await expect.poll(() => page.locator('[data-passed]').count()).toBe(0);
});

test('completion knows ctx, the fields of messages and their types', async () => {
  const { page, problems } = await openBuild(site, { source: '// mine' });
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+End');
  for (const [typed, option] of [
    ['\nthis.ctx.setT', 'setTimer(name, ms)'],
    ['\nmessage.prevLogT', 'prevLogTerm'],
    ["\nmessage.type === 'InstallSnapshotR", 'InstallSnapshotReply'],
    ['\nthis.ctx.send(from, RequestVoteR', 'RequestVoteReply'],
  ] as const) {
    await page.keyboard.type(typed);
    await page.locator('.cm-tooltip-autocomplete [aria-selected="true"]', { hasText: option }).click();
    await page.keyboard.press('End');
  }
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await page.locator('#tab-brief:focus').waitFor();
  await expect
    .poll(async () => (await shownCode(page)).split('\n').map((line) => line.trim()))
    .toEqual([
      '// mine',
      'this.ctx.setTimer',
      'message.prevLogTerm',
      "message.type === 'InstallSnapshotReply'",
      "this.ctx.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted: voteGranted })",
    ]);
  expect(problems).toEqual([]);
});

test('every change is saved, and another tab follows it', async () => {
  const { page } = await openBuild(site, { alone: true });
  const other = await page.context().newPage();
  await other.goto(page.url());
  await typeAtTop(page, '// mine\n');
  await other.locator('.cm-line', { hasText: '// mine' }).waitFor();
  await typeAtTop(other, '// too\n');
  await page.locator('.cm-line', { hasText: '// too' }).waitFor();
  await other.close();
  await page.reload();
  await expect.poll(() => shownCode(page)).toBe(`// too\n${MINE}`);
});

test('the page advises a download once the browser stores code', async () => {
  const { page } = await openBuild(site);
  await expect.poll(() => page.innerText('#saved')).toBe('the starter file');
  await expect.poll(() => page.locator('.keep-a-copy').count()).toBe(0);
  await typeAtTop(page, '// mine\n');
  await expect.poll(() => page.innerText('.keep-a-copy')).toMatch(/^Download .*Safari/);
  await page.reload();
  await expect.poll(() => page.innerText('.keep-a-copy')).toMatch(/^Download .*Safari/);
});

test('without storage the page says so, and still has a way back', async () => {
  const { page } = await site.visit('about:blank');
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    }),
  );
  await page.goto(`${site.url}build.html`);
  await typeAtTop(page, '// mine\n');
  await expect.poll(() => page.innerText('.not-saved')).toContain('Download the file');
  await openCode(page, solution(1));
  await button(page, 'Undo').click();
  await expect.poll(() => shownCode(page)).toBe(MINE);
});

test('the worked solution is shown beside the own code, which comes back also after a reload', async () => {
  const { page } = await openBuild(site, { source: MINE });
  await page.click('#solution');
  await page.locator('.preview').waitFor();
  await typeAtTop(page, 'x');
  await expect.poll(() => shownCode(page)).toBe(solution(1));
  await expect(runTests(page)).resolves.toContain('Only your own code counts');
  await expect.poll(() => page.locator('[data-passed]').count()).toBe(0);
  await page.click('#adopt');
  await page.reload();
  await expect.poll(() => shownCode(page)).toBe(solution(1));
  await page.click('#versions summary');
  await page.locator('.version').first().click();
  await page.click('#adopt');
  await page.reload();
  await expect.poll(() => shownCode(page)).toBe(MINE);
});

test('without a clipboard, the link is shown and selected', async () => {
  const { page } = await openBuild(site);
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await button(page, 'Share').click();
  await expect.poll(() => selectedText(page.getByRole('textbox', { name: 'Link' }))).toMatch(/^http.*#/);
});

test('code from a link is shown, runs only after a click, and replaces nothing', async () => {
  const { page, problems } = await openBuild(site, { source: BUG, stage: 2 });
  await button(page, 'Share').click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await openCode(page, MINE);
  await page.goto(link);
  await expect.poll(() => page.innerText('.preview')).toContain('from a link');
  await expect.poll(() => shownCode(page)).toBe(BUG);
  await expect.poll(() => page.innerText('h1')).toMatch(/^2\. /);
  expect(page.frames()).toHaveLength(1);
  await page.click('#test');
  await page.locator('.failure').waitFor();
  await page.click('#back');
  await expect.poll(() => shownCode(page)).toBe(MINE);
  expect(new URL(page.url()).hash).toBe('#stage=2');

  await page.evaluate((hash) => location.assign(hash), hashOf(1, (await packCode(BUG)).slice(0, 200)));
  await expect.poll(() => page.innerText('.banner.error')).toContain('cannot be read');
  await expect.poll(() => shownCode(page)).toBe(MINE);
  expect(problems).toEqual([]);
});

test('a failure file replays after a click, and other files are refused', async () => {
  const failure = failureOfBug();
  const file = failureFile(BUG, failure);
  const { page, problems } = await openBuild(site, { source: MINE });
  for (const [name, text, message] of [
    ['a.json', '{"a', 'not a failure file'],
    ['b.json', JSON.stringify({ ...file, version: 3 }), 'version'],
    ['c.json', JSON.stringify({ ...file, trial: { ...file.trial, servers: 1e9 } }), 'trial.servers'],
    ['d.png', 'PNG\0', 'Save it as UTF-8'],
    ['e.js', 'x'.repeat(600_000), 'larger than 500 kB'],
  ] as const) {
    await chooseFile(page, name, text);
    await page.locator('.banner.error', { hasText: message }).waitFor();
  }
  await chooseFile(page, 'failure.json', JSON.stringify(file));
  await page.locator('#replay').waitFor();
  expect(page.frames()).toHaveLength(1);
  await page.click('#replay');
  await expect.poll(() => page.innerText('.failure h2')).toBe(failure.text.en.replaceAll('`', ''));
  const title = testsOf(2).find(({ id }) => id === failure.trial.test)?.title.en;
  await expect.poll(() => page.innerText('.failure .test')).toBe(`Test: ${title}`);
  await expect.poll(() => page.getAttribute('.tests li[data-status="failed"]', 'data-test')).toBe(failure.trial.test);
  await expect.poll(() => page.locator('.banner.error').count()).toBe(0);
  await page.click('#back');
  await expect.poll(() => shownCode(page)).toBe(MINE);
  expect(problems).toEqual([]);
});

test('every brief fits a phone in both languages, and its links lead somewhere', async () => {
  const { page, problems } = await openBuild(site, { viewport: { width: 360, height: 740 } });
  for (const language of ['zh', 'en']) {
    await chooseLanguage(page, language);
    for (const stage of [1, 2, 3, 4]) {
      await page.click(`[data-stage="${stage}"]`);
      await expect.poll(() => page.innerText('h1')).toMatch(language === 'zh' ? /\p{Script=Han}/u : /^[ -~]+$/);
      await page.click('#next-hint');
      await page.locator('#brief a[href^="#rule-"]').first().click();
      await page.locator('li[id^="rule-"]:focus').waitFor();
      expect(new URL(page.url()).hash).toBe(`#stage=${stage}`);
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
      const links = await page.$$eval('#brief a[target]', (all) => all.map((link) => (link as HTMLAnchorElement).href));
      for (const link of new Set(links)) await expect(fetch(link), link).resolves.toHaveProperty('status', 200);
    }
  }
  await expect.poll(() => faults(page)).toEqual([]);
  expect(problems).toEqual([]);
});
