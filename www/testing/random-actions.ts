import type { Random } from '../../course/challenges/exercises/random.js';
import { type Action, type Cluster, STATUS } from '../src/engine.js';

/** Any action that the Sandbox offers, apart from those that break Raft's assumptions. Keys and values repeat. The engine may refuse it. */
export function randomSandboxAction(run: Cluster, random: Random): Action {
  const { servers } = run.frame();
  const ids = servers.map(({ id }) => id);
  const server = random.pick(ids);
  const { status } = servers[server - 1] ?? {};
  if (status !== STATUS.up && random.chance(0.8))
    return { type: status === STATUS.crashed ? 'restart' : 'resume', server };
  if (random.chance(0.5)) return randomRequest(random, server);
  const link = { a: server, b: random.pick(ids.filter((id) => id !== server)), oneWay: random.chance(0.3) };
  const side = ids.filter((id) => id === server || (id !== link.b && random.chance(0.3)));
  const message = run.messages({ payloads: false })[0]?.id ?? 1;
  return random.pick(
    random.pick<Action[]>([
      [
        { type: 'crash', server },
        { type: 'pause', server },
      ],
      [
        { type: 'timeout', server },
        { type: 'transferLeadership', target: server },
        { type: 'heartbeat', server },
      ],
      [{ type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] }],
      [{ type: 'heal' }],
      [{ type: 'heal' }, { type: 'setLoss', permille: 0 }],
      [{ type: 'snapshot', server }],
      [
        ...(['cut', 'mend', 'holdLink', 'releaseLink'] as const).map((type) => ({ type, ...link })),
        ...(['drop', 'deliver', 'duplicate', 'hold', 'release'] as const).map((type) => ({ type, message })),
        { type: 'delay', message, ms: 80 },
        { type: 'flap', ...link, upMs: 100, downMs: 100 },
      ],
      [
        { type: 'changeMembership', addLearner: server },
        { type: 'changeMembership', addVoter: server },
        { type: 'changeMembership', demote: server },
        { type: 'changeMembership', remove: server },
        { type: 'changeMembership', voters: ids.filter((id) => id !== server).slice(0, 4) },
      ],
      [
        { type: 'setLoss', permille: random.pick([200, 1000]) },
        { type: 'setLatency', minMs: 5, maxMs: random.pick([10, 80]) },
        { type: 'setDuplication', permille: 100 },
        { type: 'setDiskLatency', server, ms: 20 },
        { type: 'setApplyLatency', server, ms: 10 },
        { type: 'setClockRate', server, permille: 1_050 },
        { type: 'jumpClock', server, ms: 40 },
        {
          type: 'setRule',
          rule: random.pick(['preVote', 'checkQuorum', 'voteStickiness'] as const),
          on: random.chance(0.5),
        },
      ],
    ]),
  );
}

function randomRequest(random: Random, server: number): Action {
  const from = { client: random.pick(['A', 'B', 'C']), ...(random.chance(0.3) && { server }) };
  const [key, value] = [random.pick(['x', 'y']), random.pick(['1', '2'])];
  if (random.chance(0.35)) return { type: 'clientWrite', ...from, key, value };
  return random.pick<Action>([
    { type: 'clientAppend', ...from, key, value },
    { type: 'clientCas', ...from, key, value, expected: random.pick(['1', '2']) },
    { type: 'clientDelete', ...from, key },
    { type: 'clientSync', ...from },
    { type: 'clientRetry', ...from },
    ...(['readIndex', 'lease', 'local', 'session'] as const).map((mode) => ({
      type: 'clientRead' as const,
      ...from,
      key,
      mode,
    })),
  ]);
}
