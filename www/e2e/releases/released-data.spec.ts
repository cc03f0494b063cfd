// What the pages of the releases stored opens in today's pages. testing/releases/release.test.ts checks what needs no browser.

import { appendFile, cp, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { at, dist } from '../../../tools/scripts/build/paths.mjs';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { copyBakedSite } from '../../testing/baked-sites.js';
import { distinctReleases } from '../../testing/distinct.js';
import { fixture, type Release, releasesWith, rows } from '../../testing/examples.js';
import { chooseFile, openBuild, shownCode } from '../support/build-page.js';
import { openPanel, ready } from '../support/element.js';
import { useSite, type VisitOptions } from '../support/harness.js';
import { startStaticHost } from '../support/static-host.js';
import { factsAt } from './figure-facts.js';
import { shownMoments, shownRun } from './released-shown.js';

const site = useSite();

const WITH_LOCAL_STORAGE = releasesWith('local-storage.json');

describe.each(WITH_LOCAL_STORAGE)('%s', (release) => {
  const storage: Record<string, string> = JSON.parse(fixture(release, 'local-storage.json'));
  const tags = release === WITH_LOCAL_STORAGE.at(-1) ? ['quick'] : [];

  async function visitWithStorage(path: string) {
    const visit = await site.visit(path);
    await visit.page.evaluate((items) => void Object.assign(localStorage, items), storage);
    await visit.page.reload();
    return visit;
  }

  test('the Build page has the stored code, its versions and the passed stage', { tags }, async () => {
    const { page, problems } = await visitWithStorage('build.html');
    await expect.poll(() => shownCode(page)).toBe(storage['raft-playground:build-code']);
    await expect.poll(() => page.locator('[data-passed]').count()).toBe(1);
    await page.click('#versions summary');
    await expect.poll(() => page.locator('.version').count()).toBe(3);
    await page.locator('.version').first().click();
    await expect.poll(() => shownCode(page)).toContain('// 第一版');
    expect(problems).toEqual([]);
  });

  test('a solved puzzle stays solved', async () => {
    const { page, problems } = await visitWithStorage('challenges.html');
    await expect.poll(() => page.getAttribute('[data-challenge="lose-a-write"]', 'data-result')).toBe('solved');
    expect(problems).toEqual([]);
  });
});

describe('the code of the Build page', () => {
  test.for(distinctReleases('pages.json', 'link'))('a link of %s shows the code and its stage', async (release) => {
    const pages = JSON.parse(fixture(release, 'pages.json'));
    const { page, problems } = await site.visit(pages.link);
    await page.locator('.preview').waitFor();
    await expect.poll(() => shownCode(page)).toBe(pages.storage['raft-playground:build-code']);
    await expect.poll(() => page.innerText('h1')).toMatch(/^2\. /);
    expect(problems).toEqual([]);
  });

  test.for(distinctReleases('pages.json', 'failure'))(
    'a failure file of %s shows its code, and fails in the same test',
    async (release) => {
      const pages = JSON.parse(fixture(release, 'pages.json'));
      const { source, trial } = JSON.parse(pages.failure);
      const { page, problems } = await openBuild(site);
      await chooseFile(page, 'failure.json', pages.failure);
      await page.click('#replay');
      await expect.poll(() => page.getAttribute('.tests li[data-status="failed"]', 'data-test')).toBe(trial.test);
      await expect.poll(() => shownCode(page)).toBe(source);
      expect(problems).toEqual([]);
    },
  );
});

describe('modules and challenges', () => {
  test.for(releasesWith('module-failure.json'))(
    'the failure file of a module of %s replays to its hash',
    async (release) => {
      const file = fixture(release, 'module-failure.json');
      const { page, problems } = await openBuild(site);
      await chooseFile(page, 'failure.json', file);
      await page.click('#replay');
      await expect.poll(() => page.getAttribute('.playground.own', 'data-hash')).toBe(JSON.parse(file).hash);
      expect(problems).toEqual([]);
    },
  );

  test.for(releasesWith('exercises.jsonl'))(
    'the address of an exam set of version 2 of %s shows its logs',
    async (release) => {
      const { seed, set } = rows(release, 'exercises.jsonl').find(({ version }) => version === 2);
      const { page, problems } = await site.visit(`challenges.html#exercises=${seed}&v=2`);
      const shown = async () => (await page.locator('.sheet tbody td').allTextContents()).filter(Boolean).map(Number);
      await expect.poll(shown).toEqual(set.flatMap(({ logs }: { logs: number[][] }) => logs.flat()));
      expect(problems).toEqual([]);
    },
  );

  test.for(distinctReleases('pages.json', 'scoreLink'))(
    'a link of %s to a score names the score to beat',
    async (release) => {
      const { scoreLink } = JSON.parse(fixture(release, 'pages.json'));
      const { page, problems } = await site.visit(scoreLink);
      await expect.poll(() => page.innerText('.to-beat')).toContain(`in ${scoreLink.split('&beat=')[1]} moves`);
      expect(problems).toEqual([]);
    },
  );
});

/**
 * Defines a test for each release. These releases wrote nearly the same files, so the full tier takes the first and the last, and
 * the nightly group `combinations` the others.
 */
function testReleases(releases: Release[], name: string, run: (release: Release) => Promise<void>): void {
  for (const release of releases) {
    const tags = [releases[0], releases.at(-1)].includes(release) ? [] : ['nightly'];
    test(name.replace('%s', release), { tags }, () => run(release));
  }
}

/** Opens a page that a release has baked, with today's `scripts` in place of that release's. */
async function visitBaked(file: string, scripts: string, options?: VisitOptions) {
  const host = await startStaticHost();
  await cp(scripts, join(host.folder, 'blog/raft'), { recursive: true });
  await copyBakedSite(dirname(file), join(host.folder, 'blog'));
  // An update leaves the earlier chunks in the folder. The page only preloads them, so empty files stand for them.
  const html = await readFile(at('www/fixtures', file), 'utf8');
  for (const [chunk] of html.matchAll(/(?<="modulepreload" href=")[^"]+/g))
    await appendFile(join(host.folder, 'blog', chunk), '');
  const visit = await site.visit(`${host.url}blog/${basename(file)}`, options);
  const moments = () =>
    visit.page.evaluate(() =>
      document.querySelector('raft-playground')?.moments?.map(({ step, text }) => [step, text]),
    );
  return { ...visit, host, moments, caption: () => visit.page.locator('[part~="caption"]').innerText() };
}

test.for<BakedPage>([
  { file: 'e11a81e3/baked/index.html', steps: [57, 229], captions: ['已提交', 'Healed.'] },
  { file: 'd11af528/baked/index.html', steps: [57, 219], captions: ['已提交', 'Healed.'] },
  // It has `start="logs"`.
  { file: 'd11af528/baked/logs.html', steps: [96, 114], captions: ['Elected.', 'Written.'] },
  { file: 'd829e1a7/baked/index.html', steps: [57, 219], captions: ['已提交', 'Healed.'] },
  { file: 'd829e1a7/baked/logs.html', steps: [96, 114], captions: ['Elected.', 'Written.'] },
  // It has names in quotes, and `rpc` in its recording.
  {
    file: 'd829e1a7/baked/sequence.html',
    steps: [17, 34],
    captions: ['Elected.', 'Written.'],
    label: /leaderId=Node\s1/,
  },
])("$file plays its stored recording with today's scripts", expectToPlay);

for (const { file, ...expected } of [
  { file: 'baked/index.html', steps: [57, 108], captions: ['写入成功', 'Replaced.'] },
  { file: 'baked/logs.html', steps: [98, 116], captions: ['S2 leads.', 'Repaired.'] },
  { file: 'baked/sequence.html', steps: [17, 34], captions: ['Chosen.', 'Stored.'], label: /leaderId=Rack\sB/ },
])
  testReleases(
    releasesWith('baked/joint.html'),
    `%s/${file} plays its stored recording with today's scripts`,
    (release) => expectToPlay({ file: `${release}/${file}`, ...expected }),
  );

interface BakedPage {
  file: string;
  steps: number[];
  captions: string[];
  label?: RegExp;
}

async function expectToPlay({ file, steps, captions, label }: BakedPage): Promise<void> {
  const { page, problems, moments, caption } = await visitBaked(file, dist);
  await expect.poll(moments).toEqual(steps.map((step, i) => [step, captions[i]]));
  await page.evaluate(() => document.querySelector('raft-playground')?.goTo(1));
  await expect.poll(caption).toContain(captions[0]);
  if (label) await expect.poll(() => page.locator('.sequence-view').textContent()).toMatch(label);
  expect(problems).toEqual([]);
}

testReleases(
  releasesWith('baked/joint.html'),
  'a joint change with a snapshot that %s baked plays without the engine',
  async (release) => {
    const { page, problems, host, moments, caption } = await visitBaked(`${release}/baked/joint.html`, dist);
    await expect.poll(moments).toEqual([
      [99, 'Both majorities count.'],
      [138, 'C has a snapshot.'],
      [156, 'D leads C and E.'],
    ]);
    const ids = (selector: string, name: string) =>
      page.locator(selector).evaluateAll((all, name) => all.map((one) => one.getAttribute(name)), name);
    // A cell's `data-at` has its server, its first index and its last index.
    const shown = async () => ({
      servers: await page.locator('[part~="node"]').count(),
      leaders: await ids('[part~="node"].leader', 'data-server'),
      snapshots: await ids('.log-cell:has(.compacted)', 'data-at'),
    });

    await page.evaluate(() => document.querySelector('raft-playground')?.goTo(1));
    await expect.poll(caption).toContain('Both majorities count.');
    await expect.poll(shown).toEqual({ servers: 5, leaders: ['1'], snapshots: [] });
    await page.evaluate(() => document.querySelector('raft-playground')?.playTo(3));
    await expect.poll(caption).toContain('D leads C and E.');
    await expect.poll(shown).toEqual({ servers: 5, leaders: ['4'], snapshots: ['3:1:7'] });
    expect(host.requests.filter((path) => path.endsWith('.wasm'))).toEqual([]);
    expect(problems).toEqual([]);
  },
);

testReleases(
  releasesWith('baked-playable/index.html'),
  'a playable figure that %s baked takes each move, and resets',
  async (release) => {
    const { page, problems, moments, caption } = await visitBaked(`${release}/baked-playable/index.html`, dist, {
      reducedMotion: 'reduce',
    });
    await expect.poll(moments).toEqual([[57, 'S2 leads. Try to stop it.']]);
    const moves: [target: string, caption: RegExp][] = [
      ['[data-move="read"]', /\by\b.*\b7\b/],
      ['[data-move="write"]', /y = 8: confirmed/],
      ['[data-move="snapshot"]', /snapshot/i],
      ['[part~="node"][data-server="2"]', /You crashed S2\. S\d is the new leader/],
      ['[data-move="partition"]', /cut off/],
      ['[data-move="reset"]', /S2 leads\. Try to stop it\./],
    ];
    for (const [target, expected] of moves) {
      await page.click(target);
      await expect.poll(caption).toMatch(expected);
    }
    expect(problems).toEqual([]);
  },
);

testReleases(
  releasesWith('baked-playable/buttons.html'),
  'the buttons of a figure that %s baked run their actions',
  async (release) => {
    const { page, problems, moments, caption } = await visitBaked(`${release}/baked-playable/buttons.html`, dist, {
      reducedMotion: 'reduce',
    });
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const servers = () =>
      page.evaluate(() =>
        document
          .querySelector('raft-playground')
          ?.cluster?.view()
          .servers.map(({ status, commitIndex }) => (status === 'crashed' ? status : commitIndex)),
      );
    await expect.poll(moments).toEqual([[33, 'S1 leads. Press a button.']]);
    await press('Add S4');
    await expect.poll(caption).toMatch(/S4.* vot/);
    await press('Reset');
    await expect.poll(caption).toContain('S1 leads. Press a button.');
    await press('停电');
    await expect.poll(caption).toContain('y = 9');
    await expect.poll(async () => (await servers())?.slice(0, 3)).toEqual([2, 'crashed', 'crashed']);
    expect(problems).toEqual([]);
  },
);

testReleases(
  releasesWith('baked-playable/wait.html'),
  'the buttons of a figure that %s baked wait for a leader, and for a time',
  async (release) => {
    const { page, problems, caption } = await visitBaked(`${release}/baked-playable/wait.html`, dist, {
      reducedMotion: 'reduce',
    });
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const view = () => page.evaluate(() => document.querySelector('raft-playground')?.cluster?.view());
    const commits = async () =>
      (await view())?.servers.map(({ status, commitIndex }) => (status === 'crashed' ? status : commitIndex));
    await press('Fail over');
    await expect.poll(caption).toContain('y = 9');
    await expect.poll(commits).toEqual(['crashed', 4, 4]);
    await press('Reset');
    await expect.poll(caption).toContain('S1 leads. Press a button.');
    await press('重启');
    await expect.poll(commits).toEqual([3, 3, 3]);
    await expect.poll(async () => (await view())?.timeMs).toBeGreaterThan(3000);
    expect(problems).toEqual([]);
  },
);

describe.each(['groups', 'error'])('a baked text that is now read differently: %s', (name) => {
  const visit = () => visitBaked(`091d067e/baked-misread/${name}.html`, dist, { reducedMotion: 'reduce' });
  const commits = (page: Page) =>
    page.evaluate(() =>
      document
        .querySelector('raft-playground')
        ?.cluster?.view()
        .servers.map(({ commitIndex }) => commitIndex),
    );

  test('goes live with its recorded run and its captions', async () => {
    const { page, problems, moments, caption } = await visit();
    await expect.poll(caption).toContain('A commits with B and C.');
    const recorded = await moments();
    await page.evaluate(() => document.querySelector('raft-playground')?.live());
    await expect.poll(() => commits(page)).toEqual([2, 2, 2, 1, 1]);
    await expect(moments()).resolves.toEqual(recorded);
    await page.evaluate(() => document.querySelector('raft-playground')?.goTo(1));
    await expect.poll(caption).toContain('A leads.');
    expect(problems).toEqual([]);
  });

  test('still runs its button', async () => {
    const { page, problems, caption } = await visit();
    await page.getByRole('button', { name: 'Write', exact: true }).click();
    await expect.poll(caption).toContain('y = 2');
    await expect.poll(() => commits(page)).toEqual([3, 3, 3, 1, 1]);
    expect(problems).toEqual([]);
  });
});

test('a baked button that now has an error shows it, and the other buttons still work', async () => {
  const { page, caption } = await visitBaked('091d067e/baked-misread/error.html', dist, { reducedMotion: 'reduce' });
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByText('there is no "+="').first().waitFor();
  await page.getByRole('button', { name: 'Write', exact: true }).click();
  await expect.poll(caption).toContain('y = 2');
});

test.for([
  ['53a2d8c0', 'made'],
  ['53a2d8c0', 'edited'],
  ['1a5f9a50', 'made'],
  ['1a5f9a50', 'edited'],
  ['1a5f9a50', 'replaced'],
  ['d17e570c', 'made'],
  ['d17e570c', 'edited'],
  ['d17e570c', 'replaced'],
  ['d17e570c', 'named'],
  ['9632b105', 'made'],
  ['9632b105', 'edited'],
  ['9632b105', 'replaced'],
  ['9632b105', 'named'],
  ['1a76faa2', 'made'],
  ['1a76faa2', 'edited'],
  ['1a76faa2', 'replaced'],
  ['1a76faa2', 'named'],
  ['0d83b5f3', 'made'],
  ['0d83b5f3', 'edited'],
  ['0d83b5f3', 'replaced'],
  ['0d83b5f3', 'named'],
  ['130fff52', 'made'],
  ['130fff52', 'edited'],
  ['130fff52', 'replaced'],
  ['130fff52', 'named'],
  ['130fff52', 'rows'],
  ['e4ed7c4e', 'made'],
  ['e4ed7c4e', 'edited'],
  ['e4ed7c4e', 'replaced'],
  ['e4ed7c4e', 'named'],
  ['e4ed7c4e', 'rows'],
  ['1d923e43', 'made'],
  ['1d923e43', 'edited'],
  ['1d923e43', 'replaced'],
  ['1d923e43', 'named'],
  ['1d923e43', 'rows'],
  ['091d067e', 'made'],
  ['091d067e', 'edited'],
  ['091d067e', 'replaced'],
  ['091d067e', 'named'],
  ['091d067e', 'rows'],
  ['5e88aa8a', 'made'],
  ['5e88aa8a', 'edited'],
] as const)('a run that %s put in a post has its captions at their steps: as %s', async ([release, state]) => {
  const { address, moments } = JSON.parse(fixture(release, 'embed-page.json'))[state];
  const { page, problems } = await site.visit(address);
  const shown = () => shownMoments(page);
  // Only an edited address contains its captions. For the other, the page chooses where to tell the write's answer.
  const isAnswer = (text: string) => state === 'made' && text.includes('is confirmed');
  // The figure shows the names that the address has stored, so its generated caption uses them too.
  const withNames = (text: string) =>
    state === 'named' ? text.replaceAll('S1', 'Ada').replaceAll('S2', 'Bo').replaceAll('S3', 'Cy') : text;
  await expect
    .poll(shown)
    .toEqual(
      moments.map(([step, text]: [number, string]) => [
        isAnswer(text) ? expect.any(Number) : step,
        state === 'made' ? expect.any(String) : withNames(text),
      ]),
    );
  expect(problems).toEqual([]);
});

test('an address of the Embed page of a66137fe keeps its title, and its captions at their steps', async () => {
  const { address, moments } = JSON.parse(fixture('a66137fe', 'embed-page.json'));
  const { page, problems } = await site.visit(address);
  const shown = () => shownMoments(page);
  await expect.poll(shown).toEqual(moments);
  await expect.poll(() => page.getByRole('textbox', { name: 'Title' }).inputValue()).toBe('A write & a partition');
  const name = `Caption ${moments.findIndex(([, text]: [number, string]) => text === '写入 y = 7') + 1}`;
  await expect.poll(() => page.getByRole('textbox', { name }).inputValue()).toBe('写入 y = 7');
  expect(problems).toEqual([]);
});

testReleases(
  releasesWith('go-test-run.json'),
  'a run that `go-test` of %s wrote shows its finding',
  async (release) => {
    const host = await startStaticHost();
    await cp(at(`www/fixtures/${release}/go-test-run.json`), join(host.folder, 'run.json'));
    await writeFile(
      join(host.folder, 'run.html'),
      `<!doctype html><link rel="icon" href="data:,"><script type="module" src="raft-playground.js"></script>
    <raft-playground src="run.json" controls="full" start="1"></raft-playground>`,
    );
    const { page, problems } = await site.visit(`${host.url}run.html`);
    const [finding] = JSON.parse(fixture(release, 'go-test-run.json')).moments;
    await page.getByText(finding.text.en).filter({ visible: true }).first().waitFor();
    expect(problems).toEqual([]);
  },
);

test.for(distinctReleases('embed-page.json', 'replaced'))(
  'a post of %s keeps a caption that has no step',
  async (release) => {
    const { page, problems } = await site.visit(JSON.parse(fixture(release, 'embed-page.json')).replaced.address);
    await page.getByRole('group', { name: 'Captions that no longer fit' }).getByText('Replaced.').waitFor();
    expect(problems).toEqual([]);
  },
);

describe.each(releasesWith('figure.html'))('the files of %s', (release) => {
  test('a figure as one HTML file opens on the Embed page, with its title and its captions', async () => {
    const { moments } = JSON.parse(fixture(release, 'embed-page.json')).edited;
    const { page, problems } = await site.visit('embed-builder.html');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: 'Open a file', exact: true }).click(),
    ]);
    await chooser.setFiles(at(`www/fixtures/${release}/figure.html`));
    const shown = () => shownMoments(page);
    await expect.poll(shown).toEqual(moments);
    await expect.poll(() => page.getByRole('textbox', { name: /^Title/ }).inputValue()).toBe('A write & a crash');
    expect(problems).toEqual([]);
  });
});

describe('staged runs and stacks', () => {
  test('a link of 1a5f9a50 with staging moves replays to its hash, and its notes are read as moves', async () => {
    const { link, notes: _, ...run } = JSON.parse(fixture('1a5f9a50', 'staged-run.json'));
    const { page, problems } = await site.visit(link, { reducedMotion: 'reduce' });
    await expect.poll(() => shownRun(page)).toEqual(run);
    const element = await ready(page);
    await expect.poll(() => element.locator('.captions').innerText()).toMatch(/S2 wins term \d/);
    await openPanel(element, 'events');
    await element.getByText('the move “Make S2 leader” ends').waitFor();
    expect(problems).toEqual([]);
  });

  test.for(releasesWith('session-stack.json'))('a stack of %s leads back to each of its runs', async (release) => {
    const { address, runs, ...stored } = JSON.parse(fixture(release, 'session-stack.json'));
    const host = await startStaticHost();
    await writeFile(join(host.folder, 'empty.html'), '<!doctype html><link rel="icon" href="data:,">');
    const { page, problems } = await site.visit(`${host.url}empty.html`, { reducedMotion: 'reduce', alone: true });
    // A session's key names its page, which was at the root of its host.
    const key = stored.record.key.replace(' / ', ` ${new URL(host.url).pathname} `);
    await storeSession(page, stored.sessionStorage, { ...stored.record, key });
    await page.goto(host.url + address);
    await expect.poll(() => shownRun(page)).toEqual(runs[2]);
    // The user acted in these runs after Start over, which closes the notice.
    const menu = page.locator('.transport-menu');
    for (const run of [runs[1], runs[0]]) {
      await menu.getByRole('button').first().click();
      await menu.getByRole('button', { name: /^Back/ }).click();
      await expect.poll(() => shownRun(page)).toEqual(run);
    }
    expect(problems).toEqual([]);
  });
});

describe.each(distinctReleases('embed-page.json', 'titleOff'))('the titles and server names of %s', (release) => {
  const { edited, titleOff, named } = JSON.parse(fixture(release, 'embed-page.json'));
  const titleView = (page: Page) => page.locator('[name="title-view"]');

  test('an HTML file that shows its title reopens with that view', async () => {
    const { page, problems } = await site.visit('embed-builder.html');
    await page.locator('[type="file"]').setInputFiles(at(`www/fixtures/${release}/figure.html`));
    await expect.poll(() => shownMoments(page)).toEqual(edited.moments);
    await expect.poll(() => titleView(page).isChecked()).toBe(true);
    await expect.poll(() => page.locator('[part~="title"]').textContent()).toBe('A write & a crash');
    expect(problems).toEqual([]);
  });

  test('with `title-view=off`, typing a title does not add the view', async () => {
    const { page, problems } = await site.visit(titleOff.address);
    await expect.poll(() => shownMoments(page)).toEqual(titleOff.moments);
    for (const title of ['', 'Later']) await page.getByRole('textbox', { name: /^Title/ }).fill(title);
    await page.waitForURL(/title=Later/);
    await expect.poll(() => titleView(page).isChecked()).toBe(false);
    expect(problems).toEqual([]);
  });

  test('Edit this run gives the names in `display` back to the Sandbox', async () => {
    const { page, problems } = await site.visit(named.address);
    await page.getByRole('link', { name: 'Edit this run' }).click();
    await page.locator('#playground').getByRole('button', { name: /^Bo, / }).waitFor();
    expect(problems).toEqual([]);
  });
});

const servers = (page: Page) => page.locator('.rows-view [part~="node"]');

describe.each(releasesWith('baked-rows'))('the baked rows of %s', (release) => {
  const baked: BakedRows = JSON.parse(fixture('130fff52', 'baked-rows.json'));

  test.for(baked.sizes)(
    'a baked page plays its stored recording at the height that it had at $width px',
    async (size) => {
      const { page, problems, host, moments, caption } = await visitBaked(`${release}/baked-rows/index.html`, dist, {
        viewport: { width: size.width, height: 800 },
        reducedMotion: 'reduce',
      });
      const figure = page.locator('raft-playground');
      const height = async () => (await figure.boundingBox())?.height;
      await expect.poll(moments).toEqual(baked.moments);
      for (const [i, [, text]] of baked.moments.entries()) {
        await figure.evaluate((node: RaftPlayground, number) => node.goTo(number), i + 1);
        await expect.poll(caption).toContain(text);
        await expect.poll(() => servers(page).count()).toBe(5);
        await expect.poll(height, { message: text }).toBeCloseTo(size.height, 0);
      }
      expect(host.requests.filter((path) => path.endsWith('.wasm'))).toEqual([]);
      expect(problems).toEqual([]);
    },
  );
});

describe.each(releasesWith('figure-rows.html'))('the rows of %s', (release) => {
  test('a figure as one HTML file reopens on the Embed page as rows', async () => {
    const { moments } = JSON.parse(fixture(release, 'embed-page.json')).rows;
    const { page, problems } = await site.visit('embed-builder.html');
    await page.locator('[type="file"]').setInputFiles(at(`www/fixtures/${release}/figure-rows.html`));
    await expect.poll(() => shownMoments(page)).toEqual(moments);
    await page.getByRole('radio', { name: 'Rows', checked: true }).waitFor();
    await expect.poll(() => page.locator('raft-playground').getAttribute('show')).toBe('title rows caption');
    await expect.poll(() => servers(page).count()).toBe(5);
    expect(problems).toEqual([]);
  });
});

describe.each(releasesWith('baked-notes'))('the `note` and `hide` lines of %s', (release) => {
  const MOMENTS = [
    [23, 'S1 is elected.'],
    [26, 'S1 sends the entry.'],
    [48, 'All have it.'],
  ];
  const NOTES = [['leads term 1'], ['Store x = 1', '尚未提交'], ['<b>both</b> & committed']];
  const OPTIONS = { viewport: { width: 680, height: 800 }, reducedMotion: 'reduce' } as const;

  /** A note may be broken into lines. */
  const drawnText = async (page: Page) => (await page.locator('.view text').allTextContents()).join(' ');

  async function expectNotesAtTheirCaptions(page: Page): Promise<void> {
    const drawnNotes = () => drawnText(page).then((text) => NOTES.flat().filter((note) => text.includes(note)));
    await expect.poll(() => shownMoments(page)).toEqual(MOMENTS);
    for (const [i, notes] of NOTES.entries()) {
      await page.locator('raft-playground').evaluate((node: RaftPlayground, number) => node.goTo(number), i + 1);
      await expect.poll(drawnNotes).toEqual(notes);
    }
  }

  async function expectRowsWithoutS4OrLegend(page: Page): Promise<void> {
    await expect.poll(() => drawnText(page)).toContain('Not shown: S4');
    await expect.poll(() => page.locator('.rows-view [part~="node"]').count()).toBe(3);
    await expect.poll(() => drawnText(page)).not.toContain('known committed');
  }

  test('baked rows have their notes, and hide a server and the legend', { tags: 'quick' }, async () => {
    const { page, problems } = await visitBaked(`${release}/baked-notes/index.html`, dist, OPTIONS);
    await expectNotesAtTheirCaptions(page);
    await expectRowsWithoutS4OrLegend(page);
    expect(problems).toEqual([]);
  });

  test('a baked ring has its notes, and hides the timers and the clients', async () => {
    const { page, problems } = await visitBaked(`${release}/baked-notes/ring.html`, dist, OPTIONS);
    await expectNotesAtTheirCaptions(page);
    await expect.poll(() => factsAt(page, 3)).toEqual([1, 2, 3, 4].map((id) => `state S${id} x = 1`));
    expect(problems).toEqual([]);
  });

  test('a figure as one HTML file reopens on the Embed page with both', async () => {
    const { page, problems } = await site.visit('embed-builder.html', { reducedMotion: 'reduce' });
    await page.locator('[type="file"]').setInputFiles(at(`www/fixtures/${release}/figure-notes.html`));
    await expectNotesAtTheirCaptions(page);
    await expectRowsWithoutS4OrLegend(page);
    expect(problems).toEqual([]);
  });
});

test.for(releasesWith('baked-outage'))(
  'a wipe and a forced recovery that %s baked play without the engine',
  async (release) => {
    const { page, problems, host, moments, caption } = await visitBaked(`${release}/baked-outage/index.html`, dist);
    const captions = ['All three store x = 1.', 'S2 is wiped, and S3 is down.', 'S1 是唯一的投票节点。'];
    await expect.poll(moments).toEqual(captions.map((text) => [expect.any(Number), text]));
    await page.evaluate(() => document.querySelector('raft-playground')?.goTo(2));
    await expect.poll(caption).toContain(captions[1]);
    await expect.poll(() => page.locator('.rows-view').textContent()).toContain('Wiped');
    await page.evaluate(() => document.querySelector('raft-playground')?.goTo(3));
    await expect.poll(() => page.locator('.rows-view').textContent()).toContain('x = 2');
    expect(host.requests.filter((path) => path.endsWith('.wasm'))).toEqual([]);
    expect(problems).toEqual([]);
  },
);

test.for(releasesWith('baked-debug'))(
  'a figure with `keep`, `restore` and `debug` that %s baked plays, and goes live with the same captions',
  async (release) => {
    const { page, problems, moments, caption } = await visitBaked(`${release}/baked-debug/index.html`, dist);
    const captions = ['S1 takes a snapshot, and keeps one entry.', 'S3 已恢复快照。'];
    await expect.poll(moments).toEqual(captions.map((text) => [expect.any(Number), text]));
    const recorded = await moments();
    await page.evaluate(() => document.querySelector('raft-playground')?.goTo(2));
    await expect.poll(caption).toContain(captions[1]);
    await page.getByRole('button', { name: 'Debug this' }).waitFor();
    await page.evaluate(() => document.querySelector('raft-playground')?.live());
    await expect
      .poll(() => page.evaluate(() => document.querySelector('raft-playground')?.cluster?.log(3).lastIncludedIndex))
      .toBe(4);
    await expect(moments()).resolves.toEqual(recorded);
    expect(problems).toEqual([]);
  },
);

test.for(releasesWith('baked-live'))(
  'a live cluster that %s baked has its spares, and takes a write',
  async (release) => {
    const { page, problems } = await visitBaked(`${release}/baked-live/index.html`, dist, { reducedMotion: 'reduce' });
    const element = await ready(page);
    await element.getByRole('button', { name: 'Write', exact: true }).click();
    const shown = () =>
      element.evaluate(({ cluster }: RaftPlayground) => ({
        servers: cluster?.view().servers.length,
        voters: cluster?.inspect(1).configuration.voters,
      }));
    await expect.poll(shown).toEqual({ servers: 9, voters: [1, 2, 3, 4, 5] });
    await expect
      .poll(() => element.evaluate(({ cluster }: RaftPlayground) => cluster?.history()))
      .toMatchObject([{ kind: 'put', key: 'x' }]);
    expect(problems).toEqual([]);
  },
);

/** What a release showed of its baked page with rows. */
interface BakedRows {
  moments: [step: number, text: string][];
  /** The figure's size in px, which is the same at every caption. */
  sizes: { width: number; height: number }[];
}

/** Leaves a tab as a release did a moment ago: with its id, and with its session in version 1 of the database. */
function storeSession(page: Page, tabItems: Record<string, string>, record: object): Promise<unknown> {
  return page.evaluate(
    ({ tabItems, record }) =>
      new Promise((resolve, reject) => {
        Object.assign(sessionStorage, tabItems);
        const request = indexedDB.open('raft-playground', 1);
        request.onerror = reject;
        request.onsuccess = () => resolve(request.result.close());
        request.onupgradeneeded = () => {
          const sessions = request.result.createObjectStore('sessions', { keyPath: 'key' });
          sessions.createIndex('at', 'at');
          sessions.put({ ...record, at: Date.now() });
        };
      }),
    { tabItems, record },
  );
}
