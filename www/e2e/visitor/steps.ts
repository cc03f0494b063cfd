// What the visitor can do. A step that works on one page first goes there by the top bar.

import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { replaceText } from '../support/builder-text.js';
import { clickControl, openLayout, openPanel, openRequestForm } from '../support/element.js';
import {
  arrive,
  attemptOffers,
  BAR,
  button,
  CHALLENGES,
  captions,
  chooseAttempt,
  chooseRow,
  followBar,
  openChallenge,
  placeOf,
  playedMoves,
  playground,
  RECENT_POSTS,
  RECENT_RUNS,
  shownPiece,
  source,
} from './pages.js';
import type { Visitor } from './visitor.js';

export interface Step {
  name: string;
  /** How often it is chosen, compared with the others. */
  weight: number;
  isPossible?(visitor: Visitor): boolean | Promise<boolean>;
  /** Resolves to what it has chosen or typed, for the report of a failure. */
  take(visitor: Visitor): Promise<unknown>;
}

const MAX_TABS = 3;
const MENU = ['servers=3&preset=paper', 'servers=5&preset=paper', 'servers=7&preset=paper', 'scenario=split-brain'];
const ADDRESSES = ['#sandbox', '#lab', '#servers=3&seed=7', '#scenario=figure-8', 'embed-builder.html', ''];

const isAt = (page: Page, ...places: string[]): boolean => places.includes(placeOf(page.url()));
const hasRoomForTab = ({ tabs }: Visitor): boolean => tabs.length < MAX_TABS;
const anyAddress = ({ random, links }: Visitor): string => random.pick([...ADDRESSES, ...links]);
const anyIndex = async ({ random }: Visitor, all: Locator): Promise<number> =>
  random.between(0, (await all.count()) - 1);

async function toSandbox(page: Page): Promise<void> {
  if (isAt(page, 'sandbox')) await openLayout(playground(page), 'sandbox');
  else await followBar(page, 'Sandbox');
}

async function append(field: Locator, mark: string): Promise<void> {
  await field.fill(`${await field.inputValue()} ${mark}`);
}

async function write(visitor: Visitor): Promise<string> {
  const { page } = visitor;
  await toSandbox(page);
  await openRequestForm(playground(page));
  const form = page.locator('form.write');
  return visitor.make('value', async (mark) => {
    // A client that is waiting for an answer sends nothing else.
    await form.getByLabel('Client').fill(mark.replace('value_', 'c'));
    await form.getByLabel('Value').fill(mark);
    await form.getByRole('button', { name: 'Send' }).click();
    await clickControl(playground(page), '[data-do="closeSheet"]');
  });
}

const RUN_STEPS: Step[] = [
  { name: 'write a value', weight: 3, take: write },
  {
    name: "choose a run in the title's menu, and write",
    weight: 2,
    async take(visitor) {
      const run = visitor.random.pick(MENU);
      await toSandbox(visitor.page);
      await visitor.page.getByRole('combobox', { name: 'Cluster or experiment' }).selectOption(run);
      await arrive(visitor.page);
      return [run, await write(visitor)];
    },
  },
  {
    name: 'copy a link to the run',
    weight: 2,
    isPossible: ({ page }) => isAt(page, 'sandbox'),
    async take({ page, links }) {
      links.push(await playground(page).evaluate(async ({ cluster }: RaftPlayground) => (await cluster?.link()) ?? ''));
    },
  },
  {
    name: 'open a link to a run, and write',
    weight: 3,
    isPossible: ({ links }) => links.length > 0,
    async take(visitor) {
      const index = visitor.random.between(0, visitor.links.length - 1);
      await visitor.goTo(`./${visitor.links[index]}`);
      return [`link ${index + 1}`, await write(visitor)];
    },
  },
  {
    name: 'duplicate the tab, and write in both',
    weight: 2,
    isPossible: hasRoomForTab,
    async take(visitor) {
      await toSandbox(visitor.page);
      await visitor.duplicateTab();
      const inCopy = await write(visitor);
      await visitor.switchToTab(visitor.tabs.length - 2);
      return [inCopy, await write(visitor)];
    },
  },
  {
    name: 'start over',
    weight: 2,
    isPossible: ({ page }) => isAt(page, 'sandbox', 'challenge'),
    async take({ page }) {
      if (isAt(page, 'sandbox')) await toSandbox(page);
      await button(page, 'Start over').click();
      await arrive(page);
    },
  },
];

async function editCaption(visitor: Visitor): Promise<string> {
  const { page } = visitor;
  if ((await captions(page).count()) === 0) await page.locator('[data-do="add-caption"]').click();
  await captions(page).first().waitFor();
  const caption = captions(page).nth(await anyIndex(visitor, captions(page)));
  return visitor.make('caption', (mark) => append(caption, mark));
}

async function toText(page: Page): Promise<void> {
  if (!isAt(page, 'embed')) await followBar(page, 'Embed');
  await source(page, 'Text').check();
}

const EMBED_STEPS: Step[] = [
  {
    name: 'edit the Embed text',
    weight: 2,
    async take(visitor) {
      const { page } = visitor;
      await toText(page);
      return visitor.make('text', async (mark) => {
        await page.locator('.cm-content').press('ControlOrMeta+End');
        await page.keyboard.insertText(`\n> ${mark}.`);
      });
    },
  },
  {
    name: 'paste over the Embed text',
    weight: 3,
    async take(visitor) {
      await toText(visitor.page);
      // With its mark at both ends, it replaces most of any other text.
      return visitor.make('text', (mark) =>
        replaceText(visitor.page, `title ${mark} begins\nservers 3\nelect S1\n> ${mark}.`),
      );
    },
  },
  {
    name: 'put the run in a post, and edit a caption',
    weight: 2,
    async take(visitor) {
      const { page } = visitor;
      await toSandbox(page);
      await openPanel(playground(page), 'share');
      await page.getByRole('link', { name: 'Put this run in a post' }).click();
      await arrive(page, 'embed');
      return editCaption(visitor);
    },
  },
  {
    name: 'edit a caption',
    weight: 3,
    isPossible: ({ page }) => captions(page).first().isVisible(),
    take: editCaption,
  },
  {
    name: 'follow Edit this run, and write',
    weight: 4,
    isPossible: ({ page }) => page.getByRole('link', { name: 'Edit this run' }).isVisible(),
    async take(visitor) {
      await visitor.page.getByRole('link', { name: 'Edit this run' }).click();
      await arrive(visitor.page, 'sandbox');
      return write(visitor);
    },
  },
];

const offeredMoves = (page: Page): Locator =>
  page.locator('[data-move]:not([data-move="wait"], [aria-disabled="true"]):visible');

/** Resolves to the attempt's marks. */
async function move(visitor: Visitor, index?: number): Promise<unknown> {
  const { page } = visitor;
  const moves = offeredMoves(page);
  await moves.first().waitFor();
  const before = await playedMoves(page).count();
  await moves.nth(index ?? (await anyIndex(visitor, moves))).click();
  await playedMoves(page).nth(before).waitFor();
  await visitor.remember();
  return visitor.model.pieces.at(-1)?.marks;
}

async function restart(page: Page): Promise<void> {
  await button(page, 'Start over').click();
  await playedMoves(page).first().waitFor({ state: 'detached' });
}

const CHALLENGE_STEPS: Step[] = [
  {
    name: 'make a move in a challenge',
    weight: 3,
    async take(visitor) {
      const { page, random } = visitor;
      if (!isAt(page, 'challenge')) await openChallenge(page, random.pick(CHALLENGES));
      const isContinued = (await attemptOffers(page).count()) > 0 && random.chance(0.5);
      if (isContinued) await chooseAttempt(page, await anyIndex(visitor, attemptOffers(page)));
      // An attempt that has failed offers no move.
      if ((await offeredMoves(page).count()) === 0) await restart(page);
      return move(visitor);
    },
  },
  {
    name: 'restart a challenge repeatedly, after the same move',
    weight: 1,
    async take(visitor) {
      const { page, random } = visitor;
      await openChallenge(page, random.pick(CHALLENGES));
      // A list holds 20 items.
      const times = random.pick([2, 20]);
      for (let i = 0; i < times; i++) {
        await move(visitor, 0);
        await restart(page);
      }
      return `${times} times`;
    },
  },
];

const NAVIGATION_STEPS: Step[] = [
  {
    name: 'follow the top bar',
    weight: 3,
    async take({ page, random }) {
      const name = random.pick(Object.keys(BAR) as (keyof typeof BAR)[]);
      await followBar(page, name);
      return name;
    },
  },
  { name: 'open a lesson', weight: 1, take: (visitor) => visitor.goTo(learnPath('election-restriction', 'en')) },
  {
    name: 'open an address',
    weight: 2,
    async take(visitor) {
      const address = anyAddress(visitor);
      await visitor.goTo(`./${address}`);
      return address;
    },
  },
  {
    name: 'choose from the recent list',
    weight: 2,
    isPossible: ({ page }) => isAt(page, 'sandbox', 'embed'),
    async take(visitor) {
      const { page } = visitor;
      if (isAt(page, 'sandbox')) await toSandbox(page);
      const rows = await (isAt(page, 'sandbox') ? RECENT_RUNS : RECENT_POSTS).open(page);
      if (!rows) return 'there is none';
      const index = (await rows.count()) > 0 ? await anyIndex(visitor, rows) : null;
      await chooseRow(page, index === null ? null : rows.nth(index));
      return index === null ? 'it is empty' : `row ${index + 1}`;
    },
  },
  {
    name: 'go back',
    weight: 3,
    isPossible: ({ page }) => page.evaluate(() => navigation.canGoBack),
    async take({ page }) {
      await page.goBack({ waitUntil: 'commit' });
      await arrive(page);
    },
  },
  {
    name: 'reload',
    weight: 2,
    async take({ page }) {
      const before = await shownPiece(page);
      await page.reload();
      await arrive(page);
      await expect.poll(() => shownPiece(page), { message: 'what a reload shows' }).toEqual(before);
    },
  },
];

const TAB_STEPS: Step[] = [
  {
    name: 'open a tab',
    weight: 1,
    isPossible: hasRoomForTab,
    async take(visitor) {
      const address = anyAddress(visitor);
      await visitor.openTab(`./${address}`);
      return address;
    },
  },
  { name: 'duplicate the tab', weight: 1, isPossible: hasRoomForTab, take: (visitor) => visitor.duplicateTab() },
  {
    name: 'switch to another tab',
    weight: 2,
    isPossible: ({ tabs }) => tabs.length > 1,
    take: (visitor) => visitor.switchToTab(visitor.random.between(0, visitor.tabs.length - 2)),
  },
  {
    name: 'close the tab',
    weight: 2,
    async take(visitor) {
      await visitor.closeTab();
      if (visitor.tabs.length === 0) await visitor.openTab('./');
    },
  },
];

export const MOVING_STEPS = [...NAVIGATION_STEPS, ...TAB_STEPS];
export const STEPS = [...RUN_STEPS, ...EMBED_STEPS, ...CHALLENGE_STEPS, ...MOVING_STEPS];

export async function chooseStep(visitor: Visitor, steps: Step[]): Promise<Step> {
  const lots: Step[] = [];
  for (const step of steps)
    if ((await step.isPossible?.(visitor)) ?? true) lots.push(...Array<Step>(step.weight).fill(step));
  return visitor.random.pick(lots);
}
