// What a figure shows at a caption, whatever its places and words are. A published text may speak of each of these.

import type { Locator, Page } from 'playwright-core';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { shownValues } from '../../testing/shown-values.js';
import { drawn } from '../support/element.js';

/** The row of figures.json for one story at one width. */
export interface ReleasedFigure {
  name: string;
  width: number;
  text: string;
  /** For each caption, the result of `factsAt`. */
  captions: string[][];
}

/** Goes to a caption, and returns facts such as `client A ok`, `state S1 x = 1` and `timer 2 election`. */
export async function factsAt(page: Page, caption: number): Promise<string[]> {
  const figure = page.locator('raft-playground');
  await figure.locator('[data-server]').first().waitFor();
  await figure.evaluate((node: RaftPlayground, to) => node.goTo(to), caption);
  await drawn(page);
  const facts = await Promise.all([marks, cards, states, highlightedEntries].map((read) => read(figure)));
  return facts.flat().sort();
}

function marks(figure: Locator): Promise<string[]> {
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
    ];
  });
}

/** Each client's request and answer, if they are whole, and its server, if no other is nearer to it. */
function cards(figure: Locator): Promise<string[]> {
  return figure.locator('svg.ring').evaluate((ring) =>
    [...ring.querySelectorAll<SVGElement>('[data-client-mark]')].flatMap((mark) => {
      const client = `client ${mark.dataset.clientMark}`;
      const request = [...mark.querySelectorAll('.bubble text:not(.kind)')].map((line) => line.textContent).join(' ');
      const { left, right, top, bottom } = (mark.querySelector('rect:not(.halo)') ?? mark).getBoundingClientRect();
      const distanceTo = (server: SVGGElement) => {
        const { e: x, f: y } = server.getScreenCTM() as DOMMatrix;
        return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
      };
      const [nearest] = [...ring.querySelectorAll<SVGGElement>('.labels')].sort(
        (a, b) => distanceTo(a) - distanceTo(b),
      );
      const place = `at ${nearest?.querySelector('.name')?.textContent}`;
      return [
        ...(request.includes('…') ? [] : [`${client}: ${request}`]),
        ...(mark.ariaLabel?.includes(`${place}:`) ? [`${client} ${place}`] : []),
      ];
    }),
  );
}

/** The whole values of each server, beside it or in the shared note. */
async function states(figure: Locator): Promise<string[]> {
  const note = await figure.locator('.state-note text').allTextContents();
  const servers = await figure
    .locator('.ring .labels')
    .evaluateAll((all) =>
      all.map((server) => [...server.querySelectorAll('.name, .detail')].map((text) => text.textContent)),
    );
  return servers.flatMap(([name = '', ...beside]) =>
    shownValues(Number(name.slice(1)), beside, note).flatMap((text) =>
      text.includes('…') ? [] : `state ${name} ${text}`,
    ),
  );
}

/** The highlighted entries that are in view, and their commands if those are whole. */
function highlightedEntries(figure: Locator): Promise<string[]> {
  return figure.locator('.log-cell.highlighted').evaluateAll((cells) =>
    cells.flatMap((cell) => {
      const { x, y, width, height } = cell.getBoundingClientRect();
      if (!(cell.getRootNode() as ShadowRoot).elementsFromPoint(x + width / 2, y + height / 2).includes(cell))
        return [];
      const [server, index] = cell.dataset.at?.split(':') ?? [];
      const entry = `highlighted S${server}#${index}`;
      const command = cell.querySelector('.entry-text')?.textContent.replace(/\s/g, '');
      return command && !command.includes('…') ? [entry, `${entry} ${command}`] : entry;
    }),
  );
}
