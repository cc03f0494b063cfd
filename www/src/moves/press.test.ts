// Authors' buttons. `; ` separates the commands of a button, and ` / ` the lines of a text.

import { expect, onTestFinished, test } from 'vitest';
import type { Cluster } from '../engine.js';
import { Random } from '../exercises/random.js';
import { en } from '../i18n/en/index.js';
import { zh } from '../i18n/zh/index.js';
import { isSpare } from '../model/index.js';
import { openCluster } from '../testing/open-cluster.js';
import { testSample } from '../testing/sample.js';
import { narrate, type UserMove } from './narrate.js';
import { moveOn } from './offer.js';
import { makeMove } from './play.js';
import { compileButtons } from './press.js';
import { takeOver } from './take-over.js';

async function figure(text: string, buttons: string[]) {
  const script = [...text.split(' / '), ...buttons.map((lines) => `button "B": ${lines}`)].join('\n');
  using authored = await openCluster({ script });
  authored.runScript();
  const cluster = await takeOver(authored);
  onTestFinished(() => cluster.dispose());
  const presses = compileButtons(script);
  return { cluster, press: (index: number) => presses[index]?.(cluster) ?? [] };
}

function captionOf(cluster: Cluster, moves: UserMove[], t = en): string {
  const { step } = cluster.frame().header;
  const narration = narrate(cluster, moves.findLast((move) => move.step < step) as UserMove, t);
  return `${narration?.move} ${narration?.result}`.replace('You pressed “B”. ', '');
}

const THREE = 'servers 3 / elect S1';

test.each<[string, string[], RegExp]>([
  [THREE, ['add S4'], /^S4 has a vote now\. A write now needs 3 of 4 servers\.$/],
  [THREE, ['add S4 as learner'], /^S4 gets a copy of the log, and has no vote yet\.$/],
  [THREE, ['add S4 as learner', 'write x = 1'], /^Write x = 1: confirmed\. 3 of 3 voters have a copy\.$/],
  [THREE, ['add S4', 'add S4'], /^Nothing changed\. S1 still leads, and reaches 4 of 4 servers\.$/],
  [
    THREE,
    ['remove leader'],
    /^S1 steps down\. S\d is the new leader\. S1 is removed\. A write now needs 2 of 2 voters\.$/,
  ],
  [THREE, ['demote S3'], /^S3 keeps the log, without a vote\. A write now needs 2 of 2 voters\.$/],
  [
    THREE,
    ['change S3 S4 S5'],
    /S1 and S2 are removed\. S4 and S5 have a vote now\. A write now needs 2 of 3 voters\.$/,
  ],
  [THREE, ['remove S3; timeout S3'], /S3 does not know that it was removed, and asks for votes\.$/],
  [THREE, ['crash S2; remove S3'], /^Only 1 of 2 voters is up, .* The change is not confirmed yet\.$/],
  [THREE, ['crash S2; remove S3', 'add S4'], /^The leader must first confirm the last change\./],
  [THREE, ['crash S4; add S4'], /^A new server gets a vote only once it has caught up\./],
  [THREE, ['crash S1 S2', 'remove S3'], /^There was no leader to ask\. Only 1 of 3 servers is up/],
  ['servers 1 / elect S1', ['remove leader'], /^One voter must remain\./],
  [THREE, ['crash S2 S3; write x = 1'], /^Write x = 1: no answer\. Only 1 of 3 servers is up/],
  [THREE, ['restart S2; crash S3'], /^S1 still leads, and reaches 2 of 3 servers\.$/],
  [THREE, ['crash S3; restart S2'], /^S1 still leads, and reaches 2 of 3 servers\.$/],
  [THREE, ['heal; restart S2'], /^Nothing changed\./],
  [THREE, ['cut S1 S2'], /^S2 cannot reach the leader, S1\.$/],
  [THREE, ['transfer S2'], /^S1 steps down\. S2 is the new leader\.$/],
  [THREE, ['timeout S3'], /S3 is the new leader\.$/],
  [THREE, ['pause S1; write x = 1 to S1'], /^Write x = 1: \w.* S1 is paused\./],
  [
    `${THREE} / crash S3`,
    ['write x = 1; snapshot S1 S2', 'restart S3'],
    /^S1 no longer had the entries that S3 lacked/,
  ],
  [
    `${THREE} / change S3 S4 S5 nowait / crash S2 S3`,
    ['write x = 1'],
    /no answer\. Only 1 of 3 old voters is up, and 2 are needed for a majority\./,
  ],
  [
    'servers 4 / rule majority off / elect S1 / partition S1 S2 | S3 S4 / elect S3 / write x = 1 to S1',
    ['heal; write y = 2'],
    /A confirmed write is lost: x = 1\.$/,
  ],
])('in %j, the caption after %j says what happened', async (text, buttons, expected) => {
  const { cluster, press } = await figure(text, buttons);
  const moves = buttons.map((_, index) => press(index)).at(-1) as UserMove[];
  expect(captionOf(cluster, moves)).toMatch(expected);
});

test('while a snapshot is in flight, the caption says why', async () => {
  const { cluster, press } = await figure(`${THREE} / crash S3 / write x = 1 / snapshot S1`, ['restart S3']);
  const moves = press(0);
  const [installed] = cluster.lastEvents({ kinds: ['snapshotInstalled'] });
  cluster.seek((installed?.step ?? 0) - 1);
  expect(captionOf(cluster, moves)).toBe('S1 no longer has the entries that S3 lacks, so it sends its snapshot.');
});

test('servers can be removed until one is left', async () => {
  const { cluster, press } = await figure('servers 5 / elect S1', ['remove leader']);
  const captions = Array.from({ length: 5 }, () => captionOf(cluster, press(0)));
  expect(captions.slice(0, 4).map((caption) => /needs (\d of \d)/.exec(caption)?.[1])).toEqual([
    '3 of 4',
    '2 of 3',
    '2 of 2',
    '1 of 1',
  ]);
  expect(captions[4]).toMatch(/^One voter must remain\./);
});

/** Checks each count and claim of a caption against the engine. */
function expectTrue(cluster: Cluster, caption: string): void {
  const { servers } = cluster.view();
  const frame = cluster.frame();
  const drawn = frame.servers.filter((server) => !isSpare(server)).length;
  const view = (id: string | number) => cluster.inspect(Number(id));
  const isUp = (id: number) => view(id).status === 'up';
  const reaches = (from: string | number) => (id: number) =>
    isUp(id) && !frame.cut(Number(from), id) && !frame.cut(id, Number(from));
  /** The sets of voters with this name and size that some server uses. */
  const setsOf = (total: string, noun: string, users = servers) =>
    users
      .filter(({ configuration }) => configuration.joint === /old|new/.test(noun))
      .map(({ configuration }) => (noun.startsWith('old') ? configuration.votersOutgoing : configuration.voters))
      .filter(
        ({ length }) =>
          length === Number(total) && (/old|new/.test(noun) || noun.startsWith('server') === (length === drawn)),
      );
  const leaders = servers.filter(({ id, role }) => role === 'leader' && isUp(id));
  const hasQuorum = (id: string) =>
    [view(id).configuration.voters, view(id).configuration.votersOutgoing].every(
      (set) => set.length === 0 || 2 * set.filter(reaches(id)).length > set.length,
    );
  const isLeader = (id: string) => leaders.some((leader) => leader.id === Number(id));
  const names = ({ configuration }: (typeof servers)[number], id: string) =>
    [...configuration.voters, ...configuration.votersOutgoing, ...configuration.learners].includes(Number(id));
  const COUNT = String.raw`(\d) of (\d) ((?:old |new )?(?:server|voter))`;
  const claims: [RegExp, (...found: string[]) => boolean][] = [
    [/S(\d) (?:is the (?:new )?leader|still leads|now leads)/g, (id) => isLeader(id) && hasQuorum(id)],
    [/S(\d) (?:still thinks it leads, but )?has no majority/g, (id) => !hasQuorum(id)],
    [/S(\d) steps down/g, (id) => !isLeader(id)],
    [/is (?:still )?no leader\b(?! to)/g, () => leaders.length === 0],
    [
      new RegExp(`S(\\d) (?:still leads, and )?reaches (?:only )?${COUNT}`, 'g'),
      (id, have, total, noun) =>
        setsOf(total, noun, [view(id)]).some((set) => set.filter(reaches(id)).length === Number(have)),
    ],
    [
      new RegExp(`${COUNT}s? (?:is|are) up, and (\\d)`, 'g'),
      (have, total, noun, need) =>
        setsOf(total, noun).some((set) => set.filter(isUp).length === Number(have)) &&
        Number(need) === Math.floor(Number(total) / 2) + 1 &&
        !leaders.some(({ id }) => hasQuorum(String(id))),
    ],
    [
      new RegExp(`now needs ${COUNT}`, 'g'),
      (need, total, noun) => setsOf(total, noun).length > 0 && Number(need) === Math.floor(Number(total) / 2) + 1,
    ],
    [/S(\d) (?:is|are) removed/g, (id) => !leaders.some((leader) => hasQuorum(String(leader.id)) && names(leader, id))],
    [
      /S(\d) ha(?:s|ve) a vote now/g,
      (id) => servers.some(({ configuration }) => configuration.voters.includes(Number(id))),
    ],
    [
      /S(\d) (?:gets? a? ?cop|keeps? the log)/g,
      (id) => servers.some(({ configuration }) => configuration.learners.includes(Number(id))),
    ],
    [/S(\d) does not know that it was removed/g, (id) => /andidate/.test(view(id).role) && names(view(id), id)],
    [/(?:Every|The only) (?:old |new )?voter is down/g, () => !leaders.some(({ id }) => hasQuorum(String(id)))],
    [/old voters and of the new/g, () => servers.some(({ configuration }) => configuration.joint)],
    [
      /change is not confirmed/g,
      () =>
        leaders.some(({ id, commitIndex }) =>
          cluster.log(id, commitIndex + 1).entries.some(({ kind }) => kind === 'configuration'),
        ),
    ],
    [/S(\d) cannot reach the leader, S(\d)/g, (id, leader) => !reaches(leader)(Number(id))],
    [/S(\d) follows S(\d)/g, (id, leader) => view(id).leader === Number(leader)],
    [/: confirmed/g, () => cluster.history().at(-1)?.outcome === 'ok'],
    [/stale|lost|broken|both lead,|\bterm|commit|no-op|undefined|NaN|\. *$(?<!\S\.)|^$| $/g, () => false],
  ];
  const broken = claims.flatMap(([pattern, holds]) =>
    [...caption.matchAll(pattern)].flatMap(([claim, ...found]) => (holds(...found) ? [] : claim)),
  );
  expect(broken, caption).toEqual([]);
}

testSample([1, 2, 3, 4].flatMap((seed) => [1, 2, 3, 4, 5].map((servers): [number, number] => [servers, seed])))(
  'random presses on %i servers with seed %i settle or say why not, and their captions are true',
  async (servers, seed) => {
    const random = new Random(100 * servers + seed);
    const some = () => `S${random.between(1, servers + 2)}`;
    const [added, last] = [`S${servers + 1}`, `S${servers + 2}`];
    const others = [
      ...[`remove ${some()}`, `demote ${some()}`, `promote ${some()}`, `transfer ${some()}`, `timeout ${some()}`],
      ...[`cut S1 ${added}`, 'isolate leader', `pause ${some()}`, `crash ${some()}; write x = 1`, 'snapshot leader'],
      ...[`change S1 ${added} nowait; crash leader`, `partition S1 | ${added}`, 'read x', `heal ${some()}`],
    ];
    const buttons = [`add ${added}`, `change ${added} ${last}`, 'remove leader', 'heal', 'add S1'];
    while (buttons.length < 8) buttons.push(random.pick(others));
    const rules = seed % 2 === 1 ? 'rule pre-vote on / rule check-quorum on / ' : '';
    const { cluster, press } = await figure(`servers ${servers} / seed ${seed} / ${rules}elect S1`, buttons);
    for (let count = 0; count < 25; count++) {
      const drawn = cluster.frame().servers.filter((server) => !isSpare(server));
      const tapped = drawn.find(({ status }) => status !== 0 && random.chance(0.5)) ?? random.pick(drawn);
      const other = random.chance(0.5) ? { kind: moveOn(tapped), server: tapped.id } : { kind: 'write' as const };
      const moves = random.chance(0.6) ? press(random.between(0, 7)) : [makeMove(cluster, other)];
      const end = cluster.frame().header.step;
      const caption = captionOf(cluster, moves);
      expectTrue(cluster, caption);
      expect(captionOf(cluster, moves, zh)).toMatch(/。 .*\p{Script=Han}.*。$/u);
      if (moves.at(-1)?.unsettledAt !== undefined)
        expect(caption).toMatch(/no leader|majority|cannot|yet|asks? for votes/);
      else expect(cluster.history().filter(({ outcome }) => outcome === null)).toEqual([]);
      cluster.seek(random.between(Math.min(end, (moves[0] as UserMove).step + 3), end));
      expectTrue(cluster, captionOf(cluster, moves));
      cluster.seek(end);
    }
    expect(cluster.violations()).toEqual([]);
  },
);
