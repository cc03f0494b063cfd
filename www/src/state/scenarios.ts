import { RaftError } from '../engine.js';
import { part } from './failure.js';

/** The built-in scenarios that follow Raft, each fetched only when it is asked for; the element draws no other design. */
const FILES = import.meta.glob<string>(
  [
    '../../../scenarios/*.json',
    '!../../../scenarios/{expected-hashes,write-all,async-primary,read-write-quorums}.json',
  ],
  { query: '?raw', import: 'default' },
);

/** Names that are given to who asks for another one. */
const NAMED = 5;

const loaders = new Map(Object.entries(FILES).map(([path, load]) => [path.replace(/^.*\/|\.json$/g, ''), load]));

export function scenarioNames(): string[] {
  return [...loaders.keys()].sort();
}

/** The JSON of a built-in scenario. */
export async function scenarioJson(name: string): Promise<string> {
  const load = loaders.get(name);
  if (!load) {
    // All of them would fill a small screen.
    const known = [...scenarioNames().slice(0, NAMED), '…'].join(', ');
    throw new RaftError('unknownScenario', `there is no scenario ${JSON.stringify(name)}; there are ${known}`);
  }
  return part(load());
}
