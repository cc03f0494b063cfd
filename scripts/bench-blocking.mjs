// How long the page stands still at most while it is used hard: every panel, with runs that are long, crowded or large.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CROWD, HEAD, holding, measure, opened, rowOf } from './lib/page-timing.mjs';
import { root } from './lib/paths.mjs';

const ROUNDS = Number(process.argv[2] ?? 3);
/** Only runs with this in their title. */
const ONLY = process.argv[3] ?? '';

const RUNS = {
  '5 servers at 200 requests/s, 100,000 events': {
    cluster: { servers: 5, seed: 42, load: { requestsPerSecond: 200 } },
    events: 100_000,
  },
  // Nearly the longest script that can be made of a run.
  '9 servers, 300 messages, 9,990 actions': { ...CROWD, entries: 9_990 },
  '5 servers at 1,000 requests/s, 100,000 entries': {
    cluster: { servers: 5, seed: 42, load: { requestsPerSecond: 1_000 } },
    events: 2_100_000,
  },
  '25 servers at 20 requests/s': { cluster: { servers: 25, seed: 1, load: { requestsPerSecond: 20 } } },
};

/** Steps are done by the page itself: to find an element, a driver would bring scripts of its own, which would be measured. */
const at = (selector, deed, value) => (page) =>
  page.evaluate(
    async ([selector, deed, value]) => {
      const { shadowRoot } = document.querySelector('raft-playground');
      const find = () =>
        shadowRoot.querySelector(`.panel:not([hidden]) ${selector}`) ??
        shadowRoot.querySelector(selector) ??
        document.querySelector(selector);
      // What is made in slices may not be there yet.
      for (let tries = 0; !find(); tries++) {
        if (tries === 300) throw new Error(`there is no ${selector}`);
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      const target = find();
      target.focus();
      setTimeout(() => {
        if (deed === 'click') target.click();
        if (deed === 'slide') {
          target.value = value * target.max;
          target.dispatchEvent(new Event('input'));
        }
        if (deed !== 'choose') return;
        target.value = value;
        target.dispatchEvent(new Event('change'));
      });
    },
    [selector, deed, value],
  );
const click = (selector) => at(selector, 'click');
const choose = (selector, value) => at(selector, 'choose', value);
const scrub = (part) => at('.seek', 'slide', part);
const button = (name) => click(`[data-do="${name}"]`);
const tab = (name) => click(`[data-panel="${name}"]`);
const key = (name) => (page) => at('[data-server]', 'focus')(page).then(() => page.keyboard.press(name));
const speed = (value) => (page) => page.evaluate((value) => globalThis.raft.setAttribute('speed', value), value);
const wait = (page) => page.waitForTimeout(1_000);
/** While a figure is taken its own tab is open, so a reader cannot ask for the next one. */
const saving = (step) => async (page) => {
  const notice = () => page.evaluate(() => globalThis.raft.shadowRoot.querySelector('.notice').textContent);
  const before = await notice();
  await step(page);
  for (let tries = 0; (await notice()) === before; tries++) {
    if (tries === 60) throw new Error('nothing is said of the figure');
    await wait(page);
  }
};
/** By its path: a driver would bring the contents through the page. */
const file = (name, contents) => async (page) => {
  const path = join(root, 'target', 'bench-files', name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, JSON.stringify(contents()));
  const browser = await page.context().newCDPSession(page);
  const expression = `raft.shadowRoot.querySelector('.panel.share input[type="file"]')`;
  const { result } = await browser.send('Runtime.evaluate', { expression });
  await browser.send('DOM.setFileInputFiles', { files: [path], objectId: result.objectId });
  await page.waitForTimeout(5_000);
};
const notes = (length) =>
  Array.from({ length }, (_, step) => ({ step, timeMs: 0, do: { type: 'note', text: `note ${step}` } }));
const recording = (steps) => ({
  version: 1,
  scenario: { version: 1, id: 'long', title: { en: 'Long', zh: '长' }, cluster: { servers: 3, seed: 1 } },
  branches: [{ name: 'main', headStep: steps, endMs: 0, actions: notes(steps) }],
  current: 0,
  step: steps,
});
const PLAY = [button('play'), wait, button('play')];
const FIGURES = ['ring', 'timeline', 'logs', 'diagram', 'history', 'metrics', 'branches'];

/** In this order: each goes on from where the last one has left the page. */
const WORK = {
  'playing in real time, lists and *Why*': [
    speed(1),
    ...['messages', 'events', 'why'].flatMap((name) => [tab(name), ...PLAY]),
  ],
  'diagram: playing, the whole run': [tab('diagram'), wait, ...PLAY, button('fit'), ...PLAY],
  'clients: judging, playing': [tab('history'), wait, button('judge'), wait, button('zoom-all'), ...PLAY],
  'metrics: tables, playing': [tab('metrics'), wait, button('as-table'), button('as-plots'), ...PLAY],
  'scrubbing to and fro': [tab('inspect'), ...[0.9, 0.31, 0.77, 0.12, 0.58, 0.97, 0.44, 1].map(scrub)],
  'seeking, forking, undoing': [tab('inspect'), ...['Home', 'End', ',', 'y', 'c', 'Control+z', 'Control+y'].map(key)],
  'comparing branches': [tab('branches'), choose('[name="compare"]', 0), choose('.transport select', 0)],
  'link, recording, trace': [tab('share'), button('save-recording'), click('[data-export="trace-json"]'), wait, wait],
  figures: [tab('share'), ...FIGURES.map((of) => saving(click(`[data-figure="${of}.png"]`)))],
  'chaos, explorer': [
    tab('chaos'),
    button('start-chaos'),
    wait,
    button('cancel-chaos'),
    tab('explorer'),
    button('start-explorer'),
    wait,
    wait,
  ],
  'authoring, the editor': [tab('author'), key('r'), key('c'), key('r'), wait, wait, button('edit-json'), wait],
  'the system changes its theme': [tab('inspect'), (page) => page.emulateMedia({ colorScheme: 'dark' })],
  'theme, language': [tab('inspect'), choose('#theme', 'light'), choose('#language', 'zh'), wait],
  'playing at full speed': [speed(1_000), ...PLAY],
  'files: 14 MB of foreign JSON, 100,000 actions': [
    tab('share'),
    file('foreign.json', () => notes(200_000)),
    file('long.json', () => recording(100_000)),
    key(','),
    key('c'),
    wait,
  ],
};

measure(async (browser, url) => {
  for (const [title, run] of Object.entries(RUNS)) {
    if (!title.includes(ONLY)) continue;
    const held = new Map(Object.keys(WORK).map((what) => [what, []]));
    for (let round = 0; round < ROUNDS; round++) {
      const { page } = await opened(browser, url, run);
      for (const [what, steps] of Object.entries(WORK))
        held.get(what).push(await holding(browser, page, () => take(steps, page)));
      await page.context().close();
    }
    console.log(`\n${title}\n${HEAD}`);
    for (const [what, rounds] of held) console.log(rowOf(what, rounds));
    console.log(rowOf('**all of it**', [...held.values()].flat()));
  }
});

async function take(steps, page) {
  for (const step of steps) {
    await step(page);
    await page.waitForTimeout(400);
  }
}
