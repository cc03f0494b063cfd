import type { CoreStrings } from '../../i18n/index.js';
import type { Mount } from '../../ui/panel.js';
import { FIGURE_PANELS, lazy } from './registry.js';

/** The panels of a figure, and those that are downloaded when they are first shown. */
export const PANELS = {
  ...FIGURE_PANELS,
  inspect: lazy(() => import('../../panels/inspector/panel.js')),
  violations: lazy(() => import('../../panels/violations/panel.js')),
  why: lazy(() => import('../../panels/why/panel.js')),
  events: lazy(() => import('../../panels/events/panel.js')),
  algorithm: lazy(() => import('../../panels/algorithm/panel.js')),
  rules: lazy(() => import('../../panels/rules/panel.js')),
  diagram: lazy(() => import('../../panels/diagram/panel.js')),
  spacetime: lazy(async () => ({ mount: (await import('../../panels/diagram/panel.js')).mountInSandbox })),
  history: lazy(() => import('../../panels/history/panel.js')),
  metrics: lazy(() => import('../../panels/lab/metrics/panel.js')),
  chaos: lazy(() => import('../../panels/lab/chaos/panel.js')),
  explorer: lazy(() => import('../../panels/lab/explorer/panel.js')),
  breakpoints: lazy(() => import('../../panels/lab/breakpoints/panel.js')),
  branches: lazy(() => import('../../panels/lab/branches/panel.js')),
  author: lazy(() => import('../../panels/lab/author/panel.js')),
  recording: lazy(() => import('../../panels/lab/author/recording-bar.js')),
  share: lazy(() => import('../../panels/share/panel.js')),
  uncopied: lazy(() => import('../../panels/share/uncopied.js')),
  tour: lazy(() => import('../../panels/tour/panel.js')),
} satisfies Record<string, Mount<CoreStrings>>;
