// How long the page stands still at most while it is used hard: every panel, with runs that are long, crowded or large.

import { CROWD, HEAD, holding, measure, opened, rowOf } from './lib/page-timing.mjs';

const ROUNDS = Number(process.argv[2] ?? 3);

const RUNS = {
  '5 servers at 200 requests/s, 100,000 events': {
    cluster: { servers: 5, seed: 42, load: { requestsPerSecond: 200 } },
    events: 100_000,
  },
  '9 servers, 300 messages, 10,000 actions': CROWD,
  '25 servers at 20 requests/s': { cluster: { servers: 25, seed: 1, load: { requestsPerSecond: 20 } } },
};

/** Steps are done by the page itself: to find an element, a driver would bring scripts of its own, which would be measured. */
const at = (selector, deed, value) => (page) =>
  page.evaluate(
    ([selector, deed, value]) => {
      const { shadowRoot } = document.querySelector('raft-playground');
      const target =
        shadowRoot.querySelector(`.panel:not([hidden]) ${selector}`) ??
        shadowRoot.querySelector(selector) ??
        document.querySelector(selector);
      target.focus();
      setTimeout(() => {
        if (deed === 'click') target.click();
        if (deed !== 'choose') return;
        target.value = value;
        target.dispatchEvent(new Event('change'));
      });
    },
    [selector, deed, value],
  );
const click = (selector) => at(selector, 'click');
const choose = (selector, value) => at(selector, 'choose', value);
const button = (name) => click(`[data-do="${name}"]`);
const tab = (name) => click(`[data-panel="${name}"]`);
const key = (name) => (page) => at('[data-server]', 'focus')(page).then(() => page.keyboard.press(name));
const speed = (value) => (page) => page.evaluate((value) => globalThis.raft.setAttribute('speed', value), value);
const wait = (page) => page.waitForTimeout(1_000);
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
  'seeking, forking, undoing': [tab('inspect'), ...['Home', 'End', ',', 'y', 'c', 'Control+z', 'Control+y'].map(key)],
  'comparing branches': [tab('branches'), choose('[name="compare"]', 0), choose('.transport select', 0)],
  'link, recording, trace': [tab('share'), button('save-recording'), click('[data-export="trace-json"]'), wait, wait],
  figures: FIGURES.flatMap((of) => [click(`[data-figure="${of}.png"]`), wait]),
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
  'theme, language': [tab('inspect'), choose('#theme', 'dark'), choose('#language', 'zh'), wait],
  'playing at full speed': [speed(1_000), ...PLAY],
};

measure(async (browser, url) => {
  for (const [title, run] of Object.entries(RUNS)) {
    const held = new Map(Object.keys(WORK).map((what) => [what, []]));
    for (let round = 0; round < ROUNDS; round++) {
      const { page } = await opened(browser, url, run);
      await page.evaluate(() => globalThis.noted.blocked.splice(0));
      for (const [what, steps] of Object.entries(WORK))
        held.get(what).push(await holding(browser, page, () => take(steps, page)));
      await page.context().close();
    }
    console.log(`\n${title}\n${HEAD}`);
    for (const [what, rounds] of held) console.log(rowOf(what, rounds));
  }
});

async function take(steps, page) {
  for (const step of steps) {
    await step(page);
    await page.waitForTimeout(400);
  }
}
