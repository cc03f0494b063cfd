// Compares the captions of random runs with the state at their steps. Actions come in bursts, so many share a caption.

import { expect } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { randomSandboxAction } from '../../../testing/random-actions.js';
import { testSample } from '../../../testing/sample.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { captionsOf, stage } from '../../../testing/staged-posts.js';
import { leaderOf } from '../../analysis/index.js';
import { type Action, type Cluster, RaftError, STATUS } from '../../engine.js';

const SEEDS = seedsUpTo(sized({ ci: 20, full: 60 }));
const SERVERS = '((?:S\\d(?:, | and )?)+|(?:[Aa]ll )?[Ff]ive servers)';
const WRITES = '(?:[Tt]he writes? ((?:x = \\d+(?:, | and )?)+)|(\\w+) writes, from x = (\\d+) to x = (\\d+),?)';
const COUNTS = ['four', 'five', 'six', 'seven', 'eight', 'nine'];
const OUTCOMES: Record<string, string> = { confirmed: 'ok', refused: 'fail', fail: 'fail', 'no answer': 'unknown' };

const numbersIn = (text = ''): number[] =>
  /ive servers/.test(text) ? [1, 2, 3, 4, 5] : (text.match(/\d+/g)?.map(Number) ?? []);

/** A leader that is cut off accepts a change. The others elect a leader that lacks it. */
function loseChange(run: Cluster, random: Random): void {
  const server = leaderOf(run.frame())?.id;
  if (!server) return;
  const others = [1, 2, 3, 4, 5].filter((id) => id !== server);
  run.partition([[server], others]);
  run.changeMembership(random.chance(0.5) ? { remove: random.pick(others) } : { addLearner: 6 }, { server });
  run.advance(1_500);
  run.heal();
  run.advance(200);
}

/** The values of the writes are 1, 2, 3 and so on. Every fourth run lacks a safety rule. */
async function burstyRun(seed: number): Promise<Cluster> {
  const run = await stage({ seed, preset: seed % 3 ? 'paper' : 'production', lines: 'play 1' });
  const random = new Random(seed);
  if (seed % 7 < 3) loseChange(run, random);
  if (seed % 4 === 0) run.act({ type: 'setRule', rule: 'electionRestriction', on: false });
  let writes = 0;
  for (let burst = 0; burst < 6; burst++) {
    const kind = random.pick(['write', 'write', 'status', 'status', 'partition', 'heal', 'jump'] as const);
    const target = random.chance(0.4) && { server: random.between(1, 5) };
    for (
      let left = kind === 'write' ? random.between(1, 4) : kind === 'status' ? random.between(1, 3) : 1;
      left > 0;
      left--
    ) {
      const server = random.between(1, 5);
      const side = [server, (server % 5) + 1];
      const actions: Record<typeof kind, () => Action> = {
        write: () => ({ type: 'clientWrite', client: `c${++writes}`, key: 'x', value: String(writes), ...target }),
        status: () => ({ type: run.inspect(server).status === 'up' ? 'crash' : 'restart', server }),
        partition: () => ({ type: 'partition', groups: [side, [1, 2, 3, 4, 5].filter((id) => !side.includes(id))] }),
        heal: () => ({ type: 'heal' }),
        jump: () => ({ type: 'jumpClock', server, ms: random.pick([140, 200, 1_000]) }),
      };
      if (kind !== 'jump' || run.inspect(server).status === 'up') run.act(actions[kind]());
      if (random.chance(0.5)) run.advance(random.between(1, 60));
    }
    run.advance(random.pick([5, 100, 600]));
  }
  return run;
}

function valuesOf([, listed, count = '', first, last]: RegExpMatchArray): number[] {
  if (listed) return numbersIn(listed);
  const values = Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i);
  const spelt = COUNTS.indexOf(count.toLowerCase());
  expect(values).toHaveLength(spelt < 0 ? Number(count) : spelt + 4);
  return values;
}

/** Returns the faults and the failures that the caption tells. */
function check(run: Cluster, text: string): string[] {
  const told: string[] = [];
  const all = (pattern: string) => [...text.matchAll(new RegExp(pattern, 'g'))];
  const outcomeOf = (value: number) => run.history({ limit: 100 }).find((one) => one.client === `c${value}`)?.outcome;
  const has = (id: number, value: number) =>
    run.log(id).entries.some((one) => numbersIn(one.text.split('x')[1])[0] === value);
  const entriesOf = (id: number) => run.log(id).entries.map(({ index, term, text }) => ({ index, term, text }));

  for (const [, servers, verb] of all(`${SERVERS} (crash|restart|is down|are down)`))
    for (const id of numbersIn(servers)) {
      expect(run.frame().servers[id - 1]?.status, text).toBe(verb === 'restart' ? STATUS.up : STATUS.crashed);
      if (verb === 'crash') told.push(`crash ${id}`);
    }
  for (const match of all(
    `${WRITES} (?:is |are |gets? )?(confirmed|refused|fail|no answer)\\w*\\.(?: (\\d) of 5 (?:servers|voters) ha\\w+ (?:them|a copy))?`,
  )) {
    const values = valuesOf(match);
    for (const value of values) expect(outcomeOf(value), text).toBe(OUTCOMES[match[5] ?? '']);
    if (match[5] !== 'confirmed') told.push(...values.map((value) => `failure ${value}`));
    if (match[6])
      expect([1, 2, 3, 4, 5].filter((id) => values.every((value) => has(id, value))).length, text).toBe(
        Number(match[6]),
      );
  }
  for (const match of all(`replicates and confirms ${WRITES}\\.(?: (\\d) of 5 (?:servers|voters) ha)?`)) {
    const values = valuesOf(match);
    const leader = Number(text[match.index - 2]);
    expect(run.inspect(leader).role, text).toBe('leader');
    for (const value of values) expect(outcomeOf(value), text).toBe('ok');
    const holders = [1, 2, 3, 4, 5].filter((id) => values.every((value) => has(id, value)));
    if (match[5]) expect(holders, text).toHaveLength(Number(match[5]));
  }
  for (const match of all(`${WRITES} (?:is|are) (?:still )?waiting`))
    for (const value of valuesOf(match)) expect(outcomeOf(value), text).toBeNull();
  for (const [, leader, writes = '', servers] of all(`S(\\d) overwrites (.*?) on ${SERVERS}, because`)) {
    for (const value of numbersIn(writes))
      for (const id of [Number(leader), ...numbersIn(servers)]) expect(has(id, value), text).toBe(false);
    if (/and fails?\./.test(text))
      told.push(...(writes.includes('more') ? ['failure *'] : numbersIn(writes).map((value) => `failure ${value}`)));
  }
  for (const [, id, term] of all('S(\\d) (?:[a-z ,]+ and )?(?:wins|leads in|still leads in) term (\\d+)'))
    expect(run.inspect(Number(id)), text).toMatchObject({ role: 'leader', currentTerm: Number(term) });
  for (const [, term] of all('nobody wins term (\\d+)')) told.push(`no winner ${term}`);
  for (const [, id, leader] of all('S(\\d) hears no heartbeat from S(\\d)')) {
    const [timeout] = run.lastEvents({ server: Number(id), kinds: ['electionTimeout'] });
    const [heard] = run.lastEvents({
      server: Number(id),
      until: timeout?.id ?? 0,
      kinds: ['appendAccepted', 'appendRejected'],
    });
    expect(heard?.data, text).toMatchObject({ leader: Number(leader) });
    expect((timeout?.timeMs ?? 0) - (heard?.timeMs ?? 0), text).toBeGreaterThan(100);
  }
  if (text.includes('same log')) for (const id of [2, 3, 4, 5]) expect(entriesOf(id), text).toEqual(entriesOf(1));
  for (const match of all(`${WRITES} (?:is|are) (?:still )?waiting, because only (\\d) of 5`))
    for (const value of valuesOf(match))
      expect([1, 2, 3, 4, 5].filter((id) => has(id, value)).length, text).toBe(Number(match[5]));
  for (const [, id] of all('S(\\d)’s clock jumps'))
    expect(all(`S${id} [a-z ,]*times out`).length, text).toBeLessThan(2);
  // No change of membership succeeds in these runs.
  expect(text).not.toMatch(/joins|is removed/);
  if (/membership change .* is lost/.test(text)) told.push('lost change');
  if (/guarantee is broken|lost: |lacks? (a )?confirmed/.test(text)) told.push('violation');
  return told;
}

testSample(SEEDS)(
  'the captions of random run %i are true, and tell every fault, violation and failure',
  async (seed) => {
    const run = await burstyRun(seed);
    const captions = await captionsOf(run);
    const crashes = run.lastEvents({ kinds: ['crashed'], limit: 100 }).map(({ server }) => `crash ${server}`);
    const failures = run
      .history({ limit: 100 })
      .flatMap(({ outcome, client }) => (outcome && outcome !== 'ok' ? `failure ${client.slice(1)}` : []));
    const violations = run.frame().header.violations > 0 ? ['violation'] : [];
    const wins = run.lastEvents({ kinds: ['becomeLeader'], limit: 100 }).map(({ term }) => `no winner ${term}`);
    const hasChange = run.lastEvents({ kinds: ['configurationChanged'] }).length > 0;
    const told = captions.flatMap(({ step = 0, text }) => {
      run.seek(step);
      return check(run, text);
    });
    expect(told.filter((one) => one.startsWith('crash')).sort()).toEqual(crashes.sort());
    expect(told).toEqual(expect.arrayContaining([...(told.includes('failure *') ? [] : failures), ...violations]));
    expect(told.includes('lost change')).toBe(hasChange);
    expect(told.filter((one) => wins.includes(one))).toEqual([]);
  },
);

testSample(SEEDS)(
  'any actions of random run %i get whole sentences, at the same steps in both languages',
  async (seed) => {
    const run = await stage({
      seed,
      servers: 3 + (seed % 3),
      preset: seed % 2 ? 'paper' : 'production',
      lines: 'play 1',
    });
    const random = new Random(seed);
    for (let left = 12; left > 0; left--) {
      try {
        run.act(randomSandboxAction(run, random));
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
      }
      if (random.chance(0.8)) run.advance(random.pick([5, 50, 400]));
    }
    const [english, chinese] = [await captionsOf(run), await captionsOf(run, 'zh')];
    expect(chinese.map(({ step }) => step)).toEqual(english.map(({ step }) => step));
    for (const { text } of [...english, ...chinese]) {
      expect(text).toMatch(/[.。]$/);
      expect(text).not.toMatch(/undefined|NaN|false|\bS0\b| {2}| [,.，。]|\b[Yy]ou\b|你/);
    }
  },
);
