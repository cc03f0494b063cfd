// Reduces Go's dump of all goroutines, often thousands, to the places in the lab where they are.

import { basename } from 'node:path';

/** @typedef {{ state: string, hasWaitedLong: boolean, isTest: boolean, frames: string[] }} Goroutine */

const MAX_STACKS = 10;
const MAX_FRAMES = 6;
const STANDARD_FUNCTION = /^(?:panic$|(?:runtime|internal|sync|time|testing|reflect|syscall|os|fmt|log|encoding)[./])/;

/** @type {(dump: string) => string} */
export function summarizeStacks(dump) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { state, frames } of parse(dump).sort((a, b) => rank(a) - rank(b))) {
    const stack = [`[${state}]:`, ...frames.slice(0, MAX_FRAMES)].join('\n  ');
    counts.set(stack, (counts.get(stack) ?? 0) + 1);
  }
  const stacks = [...counts].map(([stack, count]) => `${count} goroutine${count > 1 ? 's' : ''} ${stack}`);
  const omitted = stacks.splice(MAX_STACKS).length;
  return [...stacks, ...(omitted > 0 ? [`Other stacks: ${omitted}`] : [])].join('\n');
}

/**
 * A test that waits for a client that keeps retrying is not blocked.
 *
 * @type {(dump: string) => boolean}
 */
export function isTestBlocked(dump) {
  const goroutines = parse(dump);
  return (
    goroutines.some(({ isTest, hasWaitedLong, state }) => isTest && hasWaitedLong && state !== 'sleep') &&
    !goroutines.some((goroutine) => isClient(goroutine) && !goroutine.hasWaitedLong)
  );
}

/** @type {(goroutine: Goroutine) => boolean} */
const isClient = ({ frames }) => frames.some((frame) => /\(\*(Clerk|ShardCtrler)\)/.test(frame));

/**
 * The likeliest causes come first. A blocked sender often holds the lock that the others wait for.
 *
 * @type {(goroutine: Goroutine) => number}
 */
function rank(goroutine) {
  const { state, isTest } = goroutine;
  const causes = [state === 'running', isTest, state === 'chan send', state.includes('Mutex'), isClient(goroutine)];
  return [...causes, true].indexOf(true);
}

/** @type {(dump: string) => Goroutine[]} */
function parse(dump) {
  return dump.split('\n\n').flatMap((block) => {
    const header = /^goroutine \d+ .*?\[([^,\]]+)(, \d+ minutes)?/m.exec(block);
    const frames = [...block.matchAll(/^(?!created by )(\S.*)\(.*\)\n\t(.*:\d+)/gm)]
      .map(([, name = '', place = '']) => ({ name, place: basename(place) }))
      .filter(
        ({ name, place }) =>
          !STANDARD_FUNCTION.test(name) && !/\.gowrap\d+$/.test(name) && !place.startsWith('_testmain'),
      )
      .map(({ name, place }) => `${basename(name)} at ${place}`);
    if (!header?.[1] || frames.length === 0) return [];
    return { state: header[1], hasWaitedLong: !!header[2], isTest: block.includes('\ntesting.tRunner('), frames };
  });
}
