import { findTab, type Layout, layoutOf, TABS, type Tab } from '../src/model/tabs.js';

/** What the part of an address after `#` names. */
export interface Address {
  /** A link (`v1:…`) or a query (`scenario=figure-8&rule=off`, `servers=5`). Empty for the default cluster. */
  run: string;
  /** `null`: the address does not say. */
  tab: Tab | null;
}

/** The anchors of the landing page. public/first-paint.js has the same list. */
export const SECTIONS = ['course', 'embed', 'debug', 'host', 'lessons'];

export const namesLanding = (hash: string): boolean => hash === '' || SECTIONS.includes(hash);

const NAMES_A_RUN = /^(v\d+:|scenario=|servers=)/;

/** Reads `sandbox`, `sandbox/algorithm`, `lab`, `lab/metrics`, a run, or a run followed by `&` and one of those. `null`: it names nothing. */
export function parseAddress(hash: string): Address | null {
  const [, run = hash, layout, name] = /^(?:(.*)&)?(sandbox|lab)(?:\/(\w+))?$/.exec(hash) ?? [];
  const tab = layout ? (name ? findTab(name) : TABS[layout as Layout][0]) : null;
  const named = layout && run === hash ? '' : run;
  return tab === undefined || (named !== '' && !NAMES_A_RUN.test(named)) ? null : { run: named, tab };
}

/** The inverse. Only the Lab's tabs are written into an address; those of the Sandbox are a side panel. */
export function formatAddress({ run, tab }: Address): string {
  if (tab && layoutOf(tab) === 'lab')
    return [run, tab === TABS.lab[0] ? 'lab' : `lab/${tab}`].filter(Boolean).join('&');
  return run || 'sandbox';
}
