/** The tabs of each layout of the full application, in order. */
export const TABS = {
  sandbox: ['inspect', 'events', 'rules'],
  lab: ['diagram', 'history', 'metrics', 'chaos', 'explorer', 'breakpoints', 'branches', 'author'],
} as const;

export type Layout = keyof typeof TABS;
export type Tab = (typeof TABS)[Layout][number];

export const layoutOf = (tab: Tab): Layout => (TABS.sandbox.some((one) => one === tab) ? 'sandbox' : 'lab');

/** The tab with this name, if there is one. */
export const findTab = (name: unknown): Tab | undefined => [...TABS.sandbox, ...TABS.lab].find((tab) => tab === name);
