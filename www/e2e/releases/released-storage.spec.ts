// The runs, texts, posts and attempts that a release kept in the browser come back through today's pages.

import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { fixture, releasesWith, rows } from '../../testing/examples.js';
import { position, ready } from '../support/element.js';
import { useSite } from '../support/harness.js';
import { saved } from '../support/saving.js';
import { shownMoments, shownRun } from './released-shown.js';
import {
  type MembershipChange,
  type MembershipFixture,
  openWithStorage,
  storageOf,
  visitWithStorage,
} from './released-storage.js';

const site = useSite();

const EMBED = 'embed-builder.html';

const shownText = async (page: Page) => (await page.locator('.cm-line').allTextContents()).join('\n');

async function openRecentRuns(page: Page): Promise<void> {
  await ready(page);
  await page.getByRole('combobox', { name: 'Cluster or experiment' }).selectOption({ label: 'Recent runs…' });
}

/** Each list has two rows. */
async function chooseRow(page: Page, hasText: string): Promise<void> {
  const items = page.getByRole('dialog', { name: 'Recent' }).getByRole('listitem');
  await expect.poll(() => items.count()).toBe(2);
  await items.filter({ hasText }).getByRole('button').first().click();
}

/** Whether the newest item of the Embed page's recent work is a text or a post. */
const newestKind = (local: Record<string, string>) =>
  Object.entries(local)
    .flatMap(([key, value]) => (key.startsWith('raft-playground-embed-recent ') ? JSON.parse(value) : []))
    .sort((a, b) => b.at - a.at)[0].kind;

const STORED = releasesWith('browser-storage.json');

describe.each(STORED)('the browser storage of %s', (release) => {
  const { expected, local } = storageOf(release);
  const { runs, text, post, attempt } = expected;

  async function expectPost(page: Page): Promise<void> {
    await expect.poll(() => shownMoments(page)).toEqual(post.moments);
    await expect.poll(() => page.getByRole('textbox', { name: /^Title/ }).inputValue()).toBe(post.title);
  }

  test.for([
    ['5 servers', runs[0]],
    ['3 servers', runs[1]],
  ] as const)('the listed run of %s replays to its hash', async ([name, run]) => {
    const { page, problems } = await visitWithStorage(site, release, '#sandbox');
    await openRecentRuns(page);
    await chooseRow(page, name);
    await expect.poll(() => shownRun(page)).toEqual(run);
    expect(problems).toEqual([]);
  });

  test('the listed text and the listed post open', async () => {
    const { page, problems } = await visitWithStorage(site, release, EMBED);
    const recent = page.getByRole('button', { name: 'Recent', exact: true });
    await recent.click();
    await chooseRow(page, 'A stored text');
    await expect.poll(() => shownText(page)).toBe(text);
    await recent.click();
    await chooseRow(page, post.title);
    await expectPost(page);
    expect(problems).toEqual([]);
  });

  test('the attempt is offered, and has its moves', async () => {
    const { page, problems } = await visitWithStorage(site, release, `challenges.html#challenge=${attempt.challenge}`);
    await page.getByRole('group', { name: 'Unfinished attempts' }).getByRole('link').click();
    await expect.poll(() => page.locator('.played-moves .number + span').allTextContents()).toEqual(attempt.moves);
    expect(problems).toEqual([]);
  });

  test('the tab returns to its last run', async () => {
    const { page, problems } = await visitWithStorage(site, release, '#resume', 'same tab');
    await expect.poll(() => shownRun(page)).toEqual(runs.at(-1));
    expect(problems).toEqual([]);
  });

  test('the tab shows its last text', async () => {
    const { page, problems } = await visitWithStorage(site, release, EMBED, 'same tab');
    await expect.poll(() => shownText(page)).toBe(text);
    expect(problems).toEqual([]);
  });

  test.runIf(newestKind(local) === 'post')('a post that is newer than that text is offered', async () => {
    const { page, problems } = await visitWithStorage(site, release, EMBED, 'same tab');
    await page.getByRole('button', { name: /^Continue your last post/ }).click();
    await expectPost(page);
    expect(problems).toEqual([]);
  });

  test.runIf('raft-playground-embed-blog' in local)('the chosen blog and its path are remembered', async () => {
    const { page, problems } = await visitWithStorage(site, release, post.address);
    await expectPost(page);
    await saved(page.getByRole('button', { name: 'Download as one HTML file' }));
    await page.getByRole('radio', { name: 'Hexo', checked: true }).waitFor();
    await expect
      .poll(() => page.getByRole('textbox', { name: 'Paste this' }).inputValue())
      .toContain('src="/notes/raft/');
    expect(problems).toEqual([]);
  });
});

const WITH_DRAFT = STORED.filter((release) => storageOf(release).expected.draft);

describe.each(WITH_DRAFT)('the keys and drafts of the runs of %s', (release) => {
  const { databases, expected } = storageOf(release);

  test('a run with a key of the form FIRST#ID opens, and its next action replaces its record', async () => {
    const store = databases.flatMap(({ stores }) => stores).find(({ name }) => name === 'runs');
    expect(store?.records.map(({ key }) => key)).toEqual(Array(2).fill(expect.stringMatching(/^[^#]+#[^#]+$/)));

    const { page, problems } = await visitWithStorage(site, release, '#sandbox');
    await openRecentRuns(page);
    await chooseRow(page, '3 servers · 2 actions');
    await expect.poll(() => shownRun(page)).toEqual(expected.runs[1]);
    await page.getByRole('button', { name: 'Write', exact: true }).click();
    await openRecentRuns(page);
    await chooseRow(page, '3 servers · 3 actions');
    expect(problems).toEqual([]);
  });

  test("the Author tab's draft is saved as a file", async () => {
    const { page, problems } = await visitWithStorage(site, release, '#sandbox');
    await openRecentRuns(page);
    const row = page.getByRole('listitem').filter({ hasText: '5 servers' });
    const { bytes } = await saved(row.getByRole('button', { name: 'Save the draft' }));
    expect(String(bytes)).toContain(expected.draft);
    expect(problems).toEqual([]);
  });
});

test.for(['marks', 'draft', 'text'])(
  'the %s of the Author tab of 0.2.0 outlive new work, and give a file that opens',
  async (kind) => {
    const file = `storage-author-${kind}.json`;
    const { address, run, caption, title } = JSON.parse(fixture('5e88aa8a', file)).expected;
    const { page, problems } = await visitWithStorage(site, '5e88aa8a', address, 'same tab', file);
    await expect.poll(() => shownRun(page)).toEqual(run);
    await page.getByRole('tab', { name: 'Inspect', selected: true }).waitFor();
    await page.getByRole('button', { name: 'Write', exact: true }).click();
    await page.reload();
    await openRecentRuns(page);
    const { name, bytes } = await saved(page.getByRole('button', { name: 'Save the draft' }));
    expect(String(bytes).startsWith('// Typed in the editor.')).toBe(kind === 'text');
    await page.keyboard.press('Escape');

    const element = await ready(page);
    await element.getByRole('button', { name: 'Share' }).click();
    await element.locator('[type="file"]').setInputFiles({ name, mimeType: 'application/json', buffer: bytes });
    await element.getByText('This run is from a file.').waitFor();
    const opened = await element.evaluate(({ cluster }: RaftPlayground) => {
      cluster?.runScript();
      return { ...cluster?.experiment, failures: cluster?.failures() };
    });
    expect(opened).toMatchObject({ failures: [], ...(title && { title: { en: title } }) });
    expect(opened.script?.flatMap((line) => line.caption?.en ?? line.do?.type ?? []).slice(0, 6)).toEqual([
      caption,
      ...['clientWrite', 'wipe', 'crash', 'force', 'restart'],
    ]);
    expect(problems).toEqual([]);
  },
);

test.for(['marks', 'draft', 'text'])('in an element with `keep`, Share saves the %s of that tab', async (kind) => {
  const file = `storage-author-${kind}.json`;
  const { run, caption } = JSON.parse(fixture('5e88aa8a', file)).expected;
  const page = await openWithStorage(site, '5e88aa8a', 'same tab', file);
  const body = `<script type="module" src="raft-playground.js"></script>
    <raft-playground controls="full" keep servers="3" seed="1"></raft-playground>`;
  await page.route(site.url, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(site.url);
  await expect.poll(() => shownRun(page)).toEqual(run);
  await page.getByRole('button', { name: 'Write', exact: true }).click();
  await page.reload();
  await page.getByRole('button', { name: 'Share' }).click();
  const { bytes } = await saved(page.getByRole('button', { name: 'Save the draft' }));
  expect(String(bytes)).toContain(caption);
  expect(String(bytes).startsWith('// Typed in the editor.')).toBe(kind === 'text');
});

test('a challenge whose solution was shown in 0.2.0 is solved with help', async () => {
  const { challenge } = storageOf('5e88aa8a').expected.attempt;
  const { page, problems } = await visitWithStorage(site, '5e88aa8a', `challenges.html#challenge=${challenge}`);
  const play = 'Let it play';
  const losesWrite = ['Cut S1–S3', 'Client a writes x = 1', play, 'Crash S1', 'Time out S3', play, play];
  for (const name of [...losesWrite, 'Client b reads x', play])
    await page.getByRole('button', { name, exact: true }).first().click();
  await page.getByRole('link', { name: 'All challenges' }).click();
  await page.locator(`[data-challenge="${challenge}"]`, { hasText: 'Solved with help' }).waitFor();
  expect(problems).toEqual([]);
});

/** The configuration of the leader, or `null` while there is none or it is joint. */
const shownMembers = (page: Page) =>
  page.locator('raft-playground').evaluate(({ cluster }: RaftPlayground) => {
    const leader = cluster?.leader();
    const configuration = leader ? cluster?.inspect(leader).configuration : undefined;
    if (!configuration || configuration.joint) return null;
    return { voters: configuration.voters, learners: configuration.learners };
  });

async function expectToComplete(page: Page, expected: MembershipChange): Promise<void> {
  await expect.poll(() => shownRun(page)).toEqual(expected.run);
  await expect.poll(() => shownMembers(page)).toEqual(expected.saved);
  const element = await ready(page);
  await element.evaluate((node) => node.setAttribute('speed', '1'));
  await element.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => shownMembers(page)).toEqual(expected.completed);
}

// The recordings have only the first request to the leader. The rest of each change is in the stored `goals` of 0.1.15, and in
// the recording's notes since 0.1.16.
describe.each([
  ['e4ed7c4e', 'storage-adding-servers.json'],
  ['e4ed7c4e', 'storage-replacing-voters.json'],
  ['1d923e43', 'storage-adding-servers.json'],
  ['1d923e43', 'storage-replacing-voters.json'],
] as const)('a membership change that %s stored halfway, in %s', (release, file) => {
  const { expected }: MembershipFixture = JSON.parse(fixture(release, file));

  test('completes after a reload', { tags: 'quick' }, async () => {
    const { page, problems } = await visitWithStorage(site, release, expected.address, 'same tab', file);
    await expectToComplete(page, expected);
    expect(problems).toEqual([]);
  });

  test('completes when it is opened from the recent runs', async () => {
    const { page, problems } = await visitWithStorage(site, release, '#sandbox', 'new tab', file);
    await openRecentRuns(page);
    await page.getByRole('dialog', { name: 'Recent' }).getByRole('listitem').getByRole('button').first().click();
    await expectToComplete(page, expected);
    expect(problems).toEqual([]);
  });
});

describe.each(releasesWith('membership-links.jsonl'))('a link of %s with notes of membership', (release) => {
  /** The simulated time by which each of these changes is long over. */
  const SETTLED_MS = 2_000;
  const links: (MembershipChange & { name: string; link: string })[] = rows(release, 'membership-links.jsonl');

  test.for(links)('ends with the members that it asked for: $name', { tags: 'quick' }, async (change) => {
    const { page, problems } = await site.visit(change.link, { reducedMotion: 'reduce' });
    await expectToComplete(page, change);
    // A stopped change has its last members from the start, and must not go on.
    const element = await ready(page);
    await expect.poll(async () => (await position(element)).timeMs).toBeGreaterThan(SETTLED_MS);
    await expect(shownMembers(page)).resolves.toEqual(change.completed);
    expect(problems).toEqual([]);
  });
});
