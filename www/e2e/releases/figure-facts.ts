// What a figure shows at a caption, whatever its places and words are. A published text may speak of each of these.

import type { Page } from 'playwright-core';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { drawn } from '../support/element.js';

/** The row of figures.json for one story at one width. */
export interface ReleasedFigure {
  name: string;
  width: number;
  text: string;
  /** For each caption, the result of `factsAt`. */
  captions: string[][];
}

/** Goes to a caption, and returns facts such as `client A ok` and `timer 2 election`. */
export async function factsAt(page: Page, caption: number): Promise<string[]> {
  const figure = page.locator('raft-playground');
  await figure.locator('[data-server]').first().waitFor();
  await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), caption);
  await drawn(page);
  return figure.evaluate(({ shadowRoot }) => {
    const all = (selector: string) => [...(shadowRoot?.querySelectorAll<SVGElement>(selector) ?? [])];
    const kind = ({ classList }: Element) => classList[1];
    return [
      ...all('[data-client-mark]').map((mark) => `client ${mark.dataset.clientMark} ${kind(mark)}`),
      ...all('[data-server] .timer')
        .filter((arc) => Number.parseFloat(arc.getAttribute('stroke-dasharray') ?? '') > 0)
        .map((arc) => `timer ${arc.parentElement?.dataset.server} ${kind(arc)}`),
      ...all('.voter-table').map(() => 'voter table'),
      ...all('.quorum-key .badge').map((badge) => `legend ${kind(badge)}`),
      ...all('.log-legend .log-mark')
        .filter(
          (mark) =>
            mark.getBoundingClientRect().bottom <= (mark.closest('.log-legend')?.getBoundingClientRect().bottom ?? 0),
        )
        .map((mark) => `legend ${kind(mark)}`),
    ].sort();
  });
}
