import 'raft-playground';
import 'raft-playground/contrast';
import { Cluster } from 'raft-playground/engine';
import { RaftNode } from 'raft-playground/node';
import { Workshop } from 'raft-playground/workshop';

const STALE_READ = [
  { type: 'history', name: 'stale', model: 'cas-register', initial: 0 },
  { id: 0, client: 0, op: 'write', key: 'r', value: 1, call: 0, return: 2, status: 'ok', result: null },
  { id: 1, client: 1, op: 'read', key: 'r', value: null, call: 3, return: 4, status: 'ok', result: 0 },
];

globalThis.useLibrary = async () => {
  const cluster = await Cluster.create({ servers: 3, seed: 1 });
  const node = await RaftNode.create({ id: 1, voters: [1, 2, 3] });
  const history = STALE_READ.map((line) => JSON.stringify(line)).join('\n');
  const report = await Workshop.shared().check(history, { level: 'linearizable' });
  return {
    hasLeader: cluster.runUntil({ type: 'leader' }).held,
    role: node.status().role,
    verdict: report.levels[0].verdict,
  };
};
