// Three Raft nodes in one process. After `npm run build`: node docs/examples/three-nodes.mjs

import { RaftNode } from 'raft-playground/node';

const voters = [1, 2, 3];
const servers = await Promise.all(
  voters.map(async (id) => ({ node: await RaftNode.create({ id, voters, seed: 1 }), disk: [], values: [] })),
);

/** Does what the node asks for: send, store, apply. */
function drain({ node, disk, values }) {
  for (let ready = node.ready(); ready; ready = node.ready()) {
    for (const message of ready.messages) servers[message.to - 1].node.step(message);
    if (ready.write) {
      disk.push(ready.write);
      node.persisted(ready.write.number);
    }
    for (const entry of ready.committed) {
      if (entry.type === 'command') values.push(new TextDecoder().decode(entry.command));
      node.applied(entry.index);
    }
  }
}

/** @param {() => unknown} isDone */
function runUntil(isDone) {
  while (!isDone()) {
    for (const { node } of servers) node.tick();
    servers.forEach(drain);
  }
}

const leader = () => servers.find(({ node }) => node.status().role === 'leader')?.node;
runUntil(leader);
console.log(`S${leader().id} is the leader`);

leader().propose('hello');
leader().propose('world');
runUntil(() => servers.every(({ values }) => values.length === 2));
for (const { node, values } of servers) console.log(`S${node.id} applied: ${values.join(' ')}`);
