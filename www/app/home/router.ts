// Keeps the address and the elements in step: it shows the run that the address names, and records what an element turns to.

import { sourceOf } from '../../src/element/attributes.js';
import type { Source } from '../../src/store/sources/source.js';
import type { Store } from '../../src/store/store.js';
import { layoutOf, TABS, type Tab, type TabSet } from '../../src/store/tabs.js';
import {
  type Address,
  DEFAULT_RUN,
  formatAddress,
  namesLanding,
  parseAddress,
  resumedLayout,
  runOf,
  withoutRunId,
} from '../address.js';
import { CONTRASTS } from '../experiments.js';
import { CONTRAST_ATTRIBUTES, type Elements } from './elements.js';

/** The element changes these when the user switches a scenario's rule or variant. */
const REFLECTED_ATTRIBUTES = ['variant', 'rule', 'start', 'end'];

/** Errors that mean that the address names no run. */
const ADDRESS_ERRORS = new Set([
  ...['badLink', 'unsupportedLink', 'unknownScenario', 'invalidScenario', 'invalidArgument'],
  ...['outOfRange', 'tooManyServers', 'unsupportedVersion'],
]);

export const isLanding = (): boolean => namesLanding(location.hash.slice(1));
/** Whether the page is looking for this tab's last run. The history entry remembers that, in case of a reload. */
export const isResuming = (): boolean => history.state?.resumes === true;
export const isContrast = (run: string): boolean => CONTRASTS.has(new URLSearchParams(run).get('scenario') ?? '');

interface RouterHooks {
  /** The playground is about to start. */
  onStart(): void;
  /** What is shown has changed, without a visit to another address. */
  onChange(): void;
  /** Shows again what the address names. */
  follow(): void;
}

export class Router {
  hasStarted = false;
  shown: Address = { run: '', tab: null };
  /** The run of the playground, also while it is hidden behind another design. The history entry keeps it for a reload. */
  raftRun = String(history.state?.under ?? '');
  readonly lastTabs: Record<TabSet, Tab> = { sandbox: TABS.sandbox[0], lab: TABS.lab[0] };
  /** The id that the address has given to the run which is being opened. */
  #runId: string | undefined;
  readonly #unknown = document.querySelector('#unknown') as HTMLElement;
  readonly #elements: Elements;
  readonly #hooks: RouterHooks;

  constructor(elements: Elements, hooks: RouterHooks) {
    const { playground, contrast } = elements;
    this.#elements = elements;
    this.#hooks = hooks;
    playground.addEventListener('viewchange', (event) => this.#recordTab((event as CustomEvent).detail));
    // The element finishes restoring a session after this event.
    playground.addEventListener('ready', () =>
      queueMicrotask(() => {
        if (isResuming()) history.replaceState(null, '');
        hooks.onChange();
      }),
    );
    playground.addEventListener('ready', () => this.#recordAttributes());
    // After a bad address the page opens the default cluster, then tries again so that the error appears beside it.
    playground.addEventListener('error', (event) => {
      const { code } = (event as unknown as CustomEvent<{ code: string }>).detail;
      if (playground.cluster || !ADDRESS_ERRORS.has(code)) return;
      elements.openRun('');
      playground.addEventListener('ready', hooks.follow, { once: true });
    });
    contrast.addEventListener('ready', () => this.#recordVariant());
  }

  /** Shows the run and the tab that the address names. */
  followRun(): void {
    const elements = this.#elements;
    // The playground starts when it is first needed. Only then may a restored session choose the tab, within
    // the layout that the address names.
    const isFirst = !this.hasStarted;
    this.hasStarted = true;
    if (isFirst) this.#hooks.onStart();
    this.#resolveAddress(isFirst);
    elements.connect();
    const address = parseAddress(location.hash.slice(1));
    this.#unknown.hidden = address !== null;
    if (!address) return;
    this.shown = address;
    if (isContrast(address.run)) history.replaceState({ under: this.raftRun }, '');
    else this.raftRun = address.run;
    elements.openRun(this.raftRun);
    elements.showContrast(isContrast(address.run) ? new URLSearchParams(address.run) : null);
    // A plain `sandbox` keeps the side panel that was open.
    const tab = location.hash.endsWith('sandbox') ? null : address.tab;
    if (tab) elements.playground.setAttribute('tab', tab);
    else if (!isFirst || address.tab) elements.playground.setAttribute('tab', this.lastTabs.sandbox);
  }

  /** Goes to the address of a run. */
  visit(run: string): void {
    const { playground } = this.#elements;
    // The address names this run already, while the element shows a file or a search result.
    if (!playground.hidden && run === (this.raftRun || DEFAULT_RUN)) playground.reset();
    location.hash = formatAddress({ run, tab: isContrast(run) ? null : this.shown.tab });
  }

  takeRunId(): string | undefined {
    const id = this.#runId;
    this.#runId = undefined;
    return id;
  }

  /** Makes the address and the attributes name a run that the element shows already. */
  nameRun(store: Store, origin?: Source): void {
    const elements = this.#elements;
    const { playground } = elements;
    if (!playground.site) return;
    this.raftRun = runOf(store.loader.source) ?? runOf(origin ?? {}) ?? '';
    playground.site.isRenaming = true;
    elements.openRun(this.raftRun);
    playground.site.isRenaming = false;
    store.liveStore.stack.setOrigin(sourceOf(playground, undefined));
    elements.showContrast(null);
    elements.placePicker();
    this.#record({ run: this.raftRun }, origin ? 'replaceState' : 'pushState');
  }

  /** Replaces what only the site's own links say by an address that can be shared. */
  #resolveAddress(isFirst: boolean): void {
    const { raftRun } = this;
    const { hash, id } = withoutRunId(location.hash.slice(1));
    const layout = resumedLayout(hash);
    if (layout && isFirst) history.replaceState({ resumes: true }, '', `#${layout}`);
    else if (layout)
      history.replaceState(null, '', `#${formatAddress({ run: raftRun, tab: parseAddress(layout)?.tab ?? null })}`);
    else if (id) history.replaceState(history.state, '', `#${hash}`);
    this.#runId = parseAddress(hash)?.run === raftRun && !isFirst ? undefined : id;
  }

  #recordTab({ layout, tab }: { layout: TabSet; tab: Tab }): void {
    const { playground } = this.#elements;
    const { shown } = this;
    this.lastTabs[layout] = tab;
    // A session is restored before its run is shown. The element then returns to the tab in its attribute.
    const isNamed =
      shown.tab !== null && (layoutOf(shown.tab) === 'lab' || layout === 'lab' || /sandbox\/\w+$/.test(location.hash));
    if (!playground.cluster && isNamed) return;
    playground.setAttribute('tab', tab);
    if (playground.hidden) return;
    this.#record({ tab }, layout === layoutOf(this.shown.tab ?? 'inspect') ? 'replaceState' : 'pushState');
  }

  #recordAttributes(): void {
    const { playground } = this.#elements;
    const query = new URLSearchParams(this.raftRun);
    const changed = REFLECTED_ATTRIBUTES.filter((name) => playground.getAttribute(name) !== query.get(name));
    if (playground.hidden || !query.has('scenario') || !playground.hasAttribute('scenario') || changed.length === 0)
      return;
    for (const name of changed) {
      const value = playground.getAttribute(name);
      if (value === null) query.delete(name);
      else query.set(name, value);
    }
    this.raftRun = String(query);
    this.#record({ run: this.raftRun }, 'pushState');
  }

  #recordVariant(): void {
    const { contrast } = this.#elements;
    if (contrast.getAttribute('variant') === new URLSearchParams(this.shown.run).get('variant')) return;
    const names = CONTRAST_ATTRIBUTES.filter((name) => contrast.hasAttribute(name));
    this.#record({ run: names.map((name) => `${name}=${contrast.getAttribute(name)}`).join('&') }, 'pushState');
  }

  /** Makes the address say what the element has turned to by itself. */
  #record(change: Partial<Address>, how: 'pushState' | 'replaceState'): void {
    const before = formatAddress(this.shown);
    this.shown = { ...this.shown, ...change };
    const address = formatAddress(this.shown);
    if (address !== before && !isLanding()) history[how](history.state, '', `#${address}`);
    this.#unknown.hidden = true;
    this.#hooks.onChange();
  }
}
