// What a page shows, in the form in which the fixtures of the releases record it.

import type { Page } from 'playwright-core';

/** What identifies the run that a page shows. */
export const shownRun = (page: Page) =>
  page.evaluate(() => {
    const cluster = document.querySelector('raft-playground')?.cluster;
    return (
      cluster && { step: cluster.view().step, branches: cluster.branches().length, traceHash: cluster.traceHash() }
    );
  });

/** The step and the text of each caption. */
export const shownMoments = (page: Page) =>
  page.evaluate(() => document.querySelector('raft-playground')?.moments?.map(({ step, text }) => [step, text]));
