import { expect, test } from 'vitest';
import { openCluster } from '../../testing/open-cluster.js';
import type { Cluster } from '../engine.js';
import { en } from '../i18n/en/index.js';
import { buildMenu } from '../views/ring/input/menus.js';
import { actionApplies, SERVER_ACTIONS, type ServerAction, type Subject, subjectOf } from './server-actions.js';
import { takeOver } from './take-over.js';

const ROWS = Object.entries<ServerAction>(SERVER_ACTIONS);

/** The run at the end of a text, whose lines `; ` separates. */
async function played(text: string): Promise<Cluster> {
  using authored = await openCluster({ script: text.replaceAll('; ', '\n') });
  authored.runScript();
  return await takeOver(authored);
}

const subject = (run: Cluster, id: number) => subjectOf(run, id) as Subject;
const applying = (run: Cluster, id: number): string[] =>
  ROWS.flatMap(([name, { applies }]) => (applies(subject(run, id)) ? name : []));

const MIXED = 'servers 5; spares 1; elect S1; add S6 as learner; write x = 1; crash S2; pause S3; disk S4 lies';

test.each<[id: number, who: string, offered: string[], notOffered: string[]]>([
  [1, 'the leader', ['heartbeat', 'propose', 'remove', 'snapshot'], ['timeout', 'transfer', 'addVoter', 'restart']],
  [2, 'a crashed server', ['restart', 'wipe', 'setDiskLatency'], ['crash', 'tear', 'jumpClock', 'pause', 'snapshot']],
  [3, 'a paused server', ['resume', 'crash'], ['pause', 'timeout', 'snapshot']],
  [4, 'a follower', ['timeout', 'transfer', 'demote', 'reliableFsync'], ['heartbeat', 'addLearner', 'unreliableFsync']],
  [6, 'a learner', ['addVoter', 'remove'], ['transfer', 'demote', 'addLearner']],
  [7, 'a spare', ['addLearner'], ['remove', 'wipe', 'force', 'snapshot']],
])('S%d is %s, and is offered %j but not %j', async (id, _, offered, notOffered) => {
  using run = await played(MIXED);
  expect(applying(run, id)).toEqual(expect.arrayContaining(offered));
  expect(applying(run, id).filter((name) => notOffered.includes(name))).toEqual([]);
});

test('the engine takes every action that applies, and a challenge offers exactly those', async () => {
  using run = await played(MIXED);
  for (const id of [1, 2, 3, 4, 6, 7])
    for (const [name, row] of ROWS) {
      const applies = row.applies(subject(run, id));
      const action = row.action(subject(run, id), row.parameter?.initial ?? 0, en);
      // A challenge names the leader that gets a request.
      const isRequest = action.type === 'changeMembership' || action.type === 'transferLeadership';
      const move = isRequest ? { ...action, server: 1 } : action;
      if ('server' in move) expect(actionApplies(move, run), `${name} S${id}`).toBe(applies);
      if (!applies) continue;
      using copy = await takeOver(run);
      expect(() => copy.act(action), `${name} S${id}`).not.toThrow();
    }
});

test('the menu offers no snapshot while the server is writing one', async () => {
  using run = await played(
    'servers 3; cluster {"options": {"snapshotMs": 5000}}; elect S1; write x = 1; snapshot S1; write x = 2',
  );
  const context = { run, t: en, dispatch() {}, showMore() {}, hasPanels: false, hasInspector: false, design: null };
  const itemOf = (id: number) =>
    buildMenu({ kind: 'server', id }, context)
      ?.groups.flat()
      .find(({ name }) => name === 'snapshot');
  expect(run.frame().servers[0]?.takingSnapshot).toBe(1);
  expect([itemOf(1)?.disabled, itemOf(2)?.disabled]).toEqual([true, false]);
});

test('the engine takes both ends of the range of each number', async () => {
  using run = await played(MIXED);
  for (const [name, { parameter, action }] of ROWS)
    for (const value of parameter ? [parameter.min, parameter.max] : []) {
      using copy = await takeOver(run);
      expect(() => copy.act(action(subject(run, 1), value, en)), `${name} ${value}`).not.toThrow();
    }
});
