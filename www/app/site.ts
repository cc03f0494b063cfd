// The playground page: keeps the address, the bar and the element in step.

import type { RaftPlayground } from '../src/raft-playground.js';
import '../src/raft-playground.js';
import type { Language } from '../src/i18n/index.js';
import { type Layout, layoutOf, TABS, type Tab } from '../src/model/tabs.js';
import { type Address, formatAddress, parseAddress } from './address.js';
import { startSiteBar } from './bar.js';
import { CONTRASTS, PARTS, titlesIn } from './experiments.js';

const DEFAULT_RUN = 'servers=5&preset=paper';
const RUN_ATTRIBUTES = ['scenario', 'variant', 'rule', 'servers', 'seed', 'preset', 'src'];

/** Errors that mean that the address names no run. */
const ADDRESS_ERRORS = new Set([
  ...['badLink', 'unsupportedLink', 'unknownScenario', 'invalidScenario', 'invalidArgument'],
  ...['outOfRange', 'tooManyServers', 'unsupportedVersion'],
]);

const playground = document.querySelector('raft-playground') as RaftPlayground;
/** Takes the place of the playground while a design other than Raft is shown. */
const contrast = document.createElement('raft-contrast');
const chooser = document.querySelector('#experiments') as HTMLSelectElement;
const missing = document.querySelector('#missing') as HTMLElement;
const unknown = document.querySelector('#unknown') as HTMLElement;
const layoutLinks = [...document.querySelectorAll<HTMLAnchorElement>('.site-bar [data-layout]')];
const embedLink = document.querySelector('.site-bar [data-t="embed"]') as HTMLAnchorElement;

let shown: Address = { run: '', tab: null };
/** The run of the playground, also while it is hidden behind another design. The history entry keeps it for a reload. */
let raftRun = String(history.state?.under ?? '');
const lastTabs: Record<Layout, Tab> = { sandbox: TABS.sandbox[0], lab: TABS.lab[0] };

const isContrast = (run: string): boolean => CONTRASTS.has(new URLSearchParams(run).get('scenario') ?? '');

/** Shows what the address names. `isFirst`: the page is loading, and a restored session may choose the tab. */
function follow(isFirst = false): void {
  const address = parseAddress(location.hash.slice(1));
  unknown.hidden = address !== null;
  if (!address) return;
  shown = address;
  if (isContrast(address.run)) history.replaceState({ under: raftRun }, '');
  else raftRun = address.run;
  openRun(raftRun);
  showContrast(isContrast(address.run) ? new URLSearchParams(address.run).get('scenario') : null);
  const tab = address.tab && layoutOf(address.tab) === 'lab' ? address.tab : null;
  if (tab) playground.setAttribute('tab', tab);
  else if (!isFirst) playground.setAttribute('tab', lastTabs.sandbox);
  updateBar();
}

function openRun(run: string): void {
  const wanted = new URLSearchParams(/^v\d+:/.test(run) ? { src: `#${run}` } : run || DEFAULT_RUN);
  for (const name of RUN_ATTRIBUTES) {
    const value = wanted.get(name);
    if (value === null) playground.removeAttribute(name);
    else playground.setAttribute(name, value);
  }
  // An experiment waits until its question has been read, and a link shows its moment.
  playground.toggleAttribute('autoplay', !wanted.has('scenario') && !wanted.has('src'));
}

function showContrast(scenario: string | null): void {
  playground.hidden = scenario !== null;
  missing.hidden = true;
  contrast.remove();
  if (scenario === null) return;
  contrast.setAttribute('scenario', scenario);
  playground.after(contrast);
  import('../src/raft-contrast.js').catch(sayMissing);
}

function sayMissing(): void {
  // A run that is shown stays, as when only another language fails to load.
  if (!contrast.isConnected || contrast.cluster) return;
  contrast.remove();
  missing.hidden = false;
}

function updateBar(): void {
  const parts = (shown.run || DEFAULT_RUN).split('&');
  chooser.value = [...chooser.options].find(({ value }) => parts.includes(value.split('&')[0] ?? ''))?.value ?? '';
  const current = isContrast(shown.run) ? null : layoutOf(shown.tab ?? lastTabs.sandbox);
  embedLink.hash = raftRun;
  for (const link of layoutLinks) {
    const layout = link.dataset.layout as Layout;
    link.hash = formatAddress({ run: raftRun, tab: lastTabs[layout] });
    link.ariaCurrent = layout === current ? 'page' : null;
  }
}

/** Makes the address say what the element has turned to by itself. */
function record(change: Partial<Address>, how: 'pushState' | 'replaceState'): void {
  const before = formatAddress(shown);
  shown = { ...shown, ...change };
  if (formatAddress(shown) !== before) history[how](history.state, '', `#${formatAddress(shown)}`);
  unknown.hidden = true;
  updateBar();
}

async function listExperiments(language: Language, tag: string, isWanted: () => boolean): Promise<void> {
  const titles = await titlesIn(language).catch(() => null);
  if (!isWanted()) return;
  for (const group of chooser.querySelectorAll('optgroup')) group.remove();
  for (const [i, { title, ids }] of PARTS.entries()) {
    const group = document.createElement('optgroup');
    group.label = titles?.parts[i] ?? title;
    group.append(...ids.map((id) => new Option(titles?.scenarios[id] ?? id, `scenario=${id}`)));
    chooser.append(group);
  }
  chooser.lang = tag;
  updateBar();
}

addEventListener('hashchange', () => follow());
chooser.addEventListener('change', () => {
  location.hash = formatAddress({ run: chooser.value, tab: isContrast(chooser.value) ? null : shown.tab });
});
playground.addEventListener('viewchange', (event) => {
  const { layout, tab } = (event as CustomEvent<{ layout: Layout; tab: Tab }>).detail;
  lastTabs[layout] = tab;
  playground.setAttribute('tab', tab);
  if (!playground.hidden) record({ tab }, layout === layoutOf(shown.tab ?? 'inspect') ? 'replaceState' : 'pushState');
});
// The element reflects the switch of an experiment's rule in its attribute.
playground.addEventListener('ready', () => {
  const query = new URLSearchParams(raftRun);
  const rule = playground.getAttribute('rule');
  if (playground.hidden || rule === null || !query.has('scenario') || rule === query.get('rule')) return;
  query.set('rule', rule);
  raftRun = String(query);
  record({ run: raftRun }, 'pushState');
});
// After a bad address the page opens the default cluster, then tries again so that the error appears beside it.
playground.addEventListener('error', (event) => {
  const { code } = (event as unknown as CustomEvent<{ code: string }>).detail;
  if (playground.cluster || !ADDRESS_ERRORS.has(code)) return;
  openRun('');
  playground.addEventListener('ready', () => follow(), { once: true });
});
contrast.addEventListener('error', sayMissing);
// The address describes a scenario only until the user changes the run. Any other run goes to the builder as a link.
embedLink.addEventListener('click', async (event) => {
  const { cluster } = playground;
  if (!cluster || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const isUnchanged = cluster.frame().header.branch === 0 && cluster.actions(0, 0, 1).length === 0;
  if (isUnchanged && raftRun.startsWith('scenario=')) return;
  event.preventDefault();
  embedLink.hash = await cluster.link().catch(() => raftRun);
  location.assign(embedLink.href);
});
// The skip link must not replace the run in the address.
document.querySelector('.skip')?.addEventListener('click', (event) => {
  event.preventDefault();
  const target = missing.hidden ? (playground.hidden ? contrast : playground) : missing;
  target.tabIndex = -1;
  target.focus();
});

follow(true);
playground.toggleAttribute('tour', location.hash === '');
startSiteBar((language, tag, isWanted) => {
  void listExperiments(language, tag, isWanted);
  playground.lang = contrast.lang = tag;
});

// For the console: `raft` is the element, with the methods that `raft.help()` lists. The page works without them.
Object.assign(globalThis, { raft: playground });
const addConsoleApi = () =>
  playground.debug().then(
    (api) => Object.assign(playground, api),
    (error) => console.warn('The console API could not be loaded.', error),
  );
playground.addEventListener('ready', addConsoleApi, { once: true });
