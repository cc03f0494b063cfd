// While the site's Sandbox plays, its panels show the same step.

import { expect, test } from 'vitest';
import type { RaftPlayground } from '../../src/raft-playground.js';
import { openSandbox } from '../sandbox/sandbox-page.js';
import { ready } from '../support/element.js';
import { useSite } from '../support/harness.js';

const site = useSite();
const FRAME_MS = 16;

/** What the engine and each panel say in one frame. */
interface Sample {
  step: number;
  messages: { engine: number; ring: number; counter: number };
  roles: { ring: string[]; logs: string[] };
  learners: { ring: string[]; logs: string[] };
  inspect: { role: string; commitIndex: number };
  commitIndex: number;
}

/** Runs in the page. It takes a sample between each two frames. S1 is selected. */
function startSampling(node: RaftPlayground): Sample[] {
  const ROLES = ['follower', 'precandidate', 'candidate', 'leader', 'crashed'];
  const all = (selector: string) => [...(node.shadowRoot?.querySelectorAll(selector) ?? [])];
  const roleOf = (part?: Element) => ROLES.find((role) => part?.classList.contains(role)) ?? 'none';
  const samples: Sample[] = [];
  const take = () => {
    const frame = node.cluster?.frame();
    const [ring, logs] = [all('[data-server]'), all('[data-who]')];
    const learnersOf = (parts: Element[], text: string, id: string) =>
      parts.flatMap((part) => (/learner/i.test(part.getAttribute(text) ?? '') ? `${part.getAttribute(id)}` : []));
    samples.push({
      step: frame?.header.step ?? -1,
      messages: {
        engine: frame?.header.messages ?? -1,
        ring: all('svg .messages .message').length,
        counter: Number.parseInt(all('.in-flight')[0]?.textContent ?? '', 10),
      },
      roles: {
        ring: ring.map((part) => `${part.getAttribute('data-server')} ${roleOf(part)}`).sort(),
        logs: logs.map((part) => `${part.getAttribute('data-who')} ${roleOf(part)}`).sort(),
      },
      learners: {
        ring: learnersOf(ring, 'aria-label', 'data-server'),
        logs: learnersOf(logs, 'aria-description', 'data-who'),
      },
      inspect: {
        role: `1 ${roleOf(all('.inspector h3 .dot')[0])}`,
        commitIndex: Number(/commitIndex\s*(\d+)/.exec(all('.inspector')[0]?.textContent ?? '')?.[1]),
      },
      commitIndex: frame?.servers[0]?.commitIndex ?? -1,
    });
    requestAnimationFrame(take);
  };
  requestAnimationFrame(take);
  return samples;
}

/** Plays with a stepped clock, while a server is added. Then S2, which leads, crashes. */
async function sampleFrames(frames: number, speed?: number): Promise<Sample[]> {
  const options = { viewport: { width: 1366, height: 660 }, reducedMotion: 'no-preference', alone: true } as const;
  const { page, problems } = await site.visit('about:blank', options);
  await page.clock.install();
  await page.goto(`${site.url}#servers=5&seed=1&preset=paper`);
  const element = await ready(page);
  await element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.cluster?.seek(0);
    node.cluster?.advance(500);
    node.refresh();
  });
  await element.locator('.inspector h3').waitFor();
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  await element.getByRole('button', { name: 'Add server', exact: true }).dispatchEvent('click');
  await element.evaluate((node: RaftPlayground, wanted) => {
    if (wanted) node.setAttribute('speed', String(wanted));
    node.play();
  }, speed);
  const samples = await element.evaluateHandle(startSampling);
  await page.clock.runFor((frames / 2) * FRAME_MS);
  await element.getByRole('button', { name: 'Write', exact: true }).dispatchEvent('click');
  await element.evaluate((node: RaftPlayground) => {
    node.cluster?.crash(2);
    node.refresh();
  });
  await page.clock.runFor((frames / 2) * FRAME_MS);
  expect(problems).toEqual([]);
  return samples.jsonValue();
}

const countsDiffer = ({ messages: { engine, ring, counter } }: Sample) => ring !== engine || counter !== engine;

test('at the default speed, the ring, the logs, Inspect and the counter agree in every frame', {
  tags: 'quick',
}, async () => {
  const samples = await sampleFrames(400);
  expect(samples.filter(countsDiffer)).toEqual([]);
  for (const { step, roles, learners, inspect, commitIndex } of samples) {
    expect({ step, roles: roles.logs, learners: learners.logs }).toEqual({
      step,
      roles: roles.ring,
      learners: learners.ring,
    });
    expect({ step, ...inspect }).toEqual({ step, role: roles.ring[0], commitIndex });
  }
  // The frames include a learner, its promotion and an election.
  expect(new Set(samples.map(({ learners }) => learners.ring.join()))).toEqual(new Set(['6', '']));
  expect(samples.some(({ roles }) => roles.ring.join().includes('candidate'))).toBe(true);
});

test('at full speed, the counter still agrees with the ring', async () => {
  const samples = await sampleFrames(100, 1);
  expect(samples.filter(countsDiffer)).toEqual([]);
  expect(new Set(samples.map(({ messages }) => messages.counter)).size).toBeGreaterThan(2);
});

test('the list of all messages closes when a server is selected', async () => {
  const { element, button } = await openSandbox(site);
  const list = element.locator('details.messages');
  await button('Write').click();
  for (const [opener, server] of [
    [element.locator('.in-flight'), 3],
    [list.getByText('All messages'), 4],
  ] as const) {
    await opener.click();
    await list.getByRole('button', { name: 'Drop' }).first().waitFor();
    await element.locator(`[data-who="${server}"]`).click();
    await element.getByRole('heading', { name: `Server ${server}` }).waitFor();
    await expect.poll(() => list.getAttribute('open')).toBeNull();
  }
});

test.each([1366, 390])('at %i px, the card of an entry names its term, index and command', async (width) => {
  const { element, button } = await openSandbox(site, width);
  await button('Write').click();
  await element.getByRole('gridcell', { name: /x=1/ }).click();
  const card = element.locator('.drawing[data-name="copies"] .entry-box');
  await expect.poll(async () => (await card.textContent())?.replaceAll(/\s/g, ' ')).toBe('term 1, index 2 · x=1');
});

test.each([1366, 390])('at %i px, each cell of a paused write with a long value can be dropped', async (width) => {
  const options = { viewport: { width, height: 660 }, reducedMotion: 'no-preference' } as const;
  const { page } = await site.visit('#servers=5&seed=1&preset=paper', options);
  const element = await ready(page);
  await element.evaluate((node: RaftPlayground) => {
    node.pause();
    node.cluster?.seek(0);
    node.cluster?.advance(500);
    node.cluster?.propose(2, 'user=alice01');
    node.refresh();
  });
  const cells = element.locator('.messages .cell .shape');
  // The first one is drawn below the others.
  for (const left of [4, 3, 2, 1]) {
    await expect.poll(() => cells.count()).toBe(left);
    const box = await cells.first().boundingBox();
    const id = await element.locator('.messages .cell').first().getAttribute('aria-label');
    await page.mouse.click((box?.x ?? 0) + (box?.width ?? 0) / 2, (box?.y ?? 0) + (box?.height ?? 0) / 2);
    await element.getByRole('menuitem', { name: 'Drop' }).click();
    await expect.poll(() => element.locator(`.messages .cell[aria-label="${id}"]`).count()).toBe(0);
  }
});
