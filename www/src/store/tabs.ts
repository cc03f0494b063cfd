import { type Ability, can, type Run } from '../engine/run.js';

/** The tabs of each layout of the full application, in order. */
export const TABS = {
  sandbox: ['inspect', 'events', 'spacetime', 'algorithm', 'rules'],
  lab: ['diagram', 'history', 'metrics', 'chaos', 'explorer', 'breakpoints', 'branches'],
} as const;

export type TabSet = keyof typeof TABS;
export type Tab = (typeof TABS)[TabSet][number];

export const layoutOf = (tab: Tab): TabSet => (TABS.sandbox.some((one) => one === tab) ? 'sandbox' : 'lab');

/** The tab with this name, if there is one. Stored sessions, links and pages may name the former tab `author`. */
export const findTab = (name: unknown): Tab | undefined =>
  name === 'author' ? 'inspect' : [...TABS.sandbox, ...TABS.lab].find((tab) => tab === name);

/** A run has a tab if it has one of these abilities. The other tabs need a `Cluster`. */
const NEEDS: Partial<Record<Tab, readonly Ability[]>> = {
  inspect: ['raft', 'baseline'],
  events: ['events', 'baseline'],
  diagram: ['events'],
  spacetime: ['events'],
  history: ['history'],
};

/** The tabs of a layout that a run can serve. A baseline design has no Lab: its client history is in the Sandbox. */
export function tabsOf(run: Run | null, layout: TabSet): Tab[] {
  if (layout === 'lab' && can(run, 'baseline')) return [];
  return TABS[layout].filter((tab) => !run || (NEEDS[tab] ?? ['cluster']).some((ability) => can(run, ability)));
}

/** This tab if the run can serve it, or else the first of its layout, or else the first of the Sandbox. */
export function nearestTab(run: Run | null, tab: Tab): Tab {
  const tabs = tabsOf(run, layoutOf(tab));
  return tabs.includes(tab) ? tab : (tabs[0] ?? TABS.sandbox[0]);
}
