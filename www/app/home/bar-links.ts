// The links of the site's bar, which take the shown run with them.

import type { RaftPlayground } from '../../src/raft-playground.js';
import { postUrl } from '../../src/store/sharing/embedding.js';
import { shownBranch } from '../../src/store/sharing/shown-branch.js';
import type { Store } from '../../src/store/store.js';
import { layoutOf, type TabSet } from '../../src/store/tabs.js';
import { formatAddress, RESUME } from '../address.js';
import { isContrast, isLanding, type Router } from './router.js';

interface HomePage {
  playground: RaftPlayground;
  router: Router;
  store(): Store | undefined;
  /** Shows what the address names. */
  follow(): void;
}

const opensElsewhere = (event: MouseEvent): boolean => event.ctrlKey || event.metaKey || event.shiftKey;

export class BarLinks {
  readonly #layouts = [...document.querySelectorAll<HTMLAnchorElement>('a[data-layout]')];
  readonly #learn = document.querySelector('.site-bar [data-t="learn"]') as HTMLAnchorElement;
  readonly #embed = document.querySelector('.site-bar [data-t="embed"]') as HTMLAnchorElement;
  readonly #page: HomePage;

  constructor(page: HomePage) {
    this.#page = page;
    // These links would load the page again, and lose the run.
    for (const link of [this.#learn, document.querySelector('.brand') as HTMLElement])
      link.addEventListener('click', (event) => {
        if (opensElsewhere(event)) return;
        event.preventDefault();
        if (isLanding() && link === this.#learn) return location.assign('#course');
        if (location.hash) history.pushState(null, '', location.pathname + location.search);
        page.follow();
      });
    this.#embed.addEventListener('click', (event) => this.#embedRun(event));
  }

  update(): void {
    const { shown, lastTabs, raftRun, hasStarted } = this.#page.router;
    this.#learn.ariaCurrent = isLanding() ? 'page' : null;
    const current = isLanding() || isContrast(shown.run) ? null : layoutOf(shown.tab ?? lastTabs.sandbox);
    this.#embed.hash = raftRun;
    for (const link of this.#layouts) {
      const layout = link.dataset.layout as TabSet;
      link.hash = formatAddress({ run: hasStarted ? raftRun : RESUME, tab: lastTabs[layout] });
      link.ariaCurrent = layout === current ? 'page' : null;
    }
  }

  /** The address describes a scenario only until the user changes the run. Any other run goes to the builder as a link. */
  async #embedRun(event: MouseEvent): Promise<void> {
    const { playground, router, store } = this.#page;
    const { cluster } = playground;
    if (!cluster || opensElsewhere(event)) return;
    const isUnchanged = cluster.transcript.countActions(shownBranch(cluster), cluster.branches()) === 0;
    if (isUnchanged && router.raftRun.startsWith('scenario=')) return;
    event.preventDefault();
    const id = store()?.liveStore.stack.recent?.idOf(cluster);
    location.assign(await postUrl(cluster, new URL(this.#embed.href), id).catch(() => this.#embed.href));
  }
}
