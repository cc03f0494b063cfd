import { capitalize } from '../../util/capitalize.js';
import { decimal } from '../numbers.js';

const trials = (count: number): string => `${decimal(count)} ${count === 1 ? 'trial' : 'trials'}`;
const sentence = (text: string): string => `${capitalize(text)}.`;
const areOff = (rules: string[]): string =>
  `${rules.map((rule) => `“${rule}”`).join(' and ')} ${rules.length === 1 ? 'is' : 'are'} off`;

/** Strings that explain a failed chaos trial. */
export const diagnosis = {
  results: { unexplained: 'Unexplained', harm: 'Guarantee broken', violation: 'Invariant only', expected: 'Expected' },
  counts: {
    unexplained: (count: number): string => `${trials(count)} failed for no known reason.`,
    harm: (count: number): string => `${trials(count)} broke a guarantee of Raft.`,
    violation: (count: number): string => `${trials(count)} violated an invariant, but broke no guarantee.`,
    expected: (count: number): string => `${trials(count)} stalled or wasted work, as the rules that are off allow.`,
  },
  causes: {
    unexplained: (_rules: string[]): string =>
      'No rule that is off is known to allow this. It may be a bug in this implementation, or the faults may be too severe for the time allowed.',
    harm: (rules: string[]): string => `This can happen because ${areOff(rules)}.`,
    violation: (rules: string[]): string =>
      `This can happen because ${areOff(rules)}. The trial went on, and broke no guarantee: no two leaders in a term, no lost write and no stale read. The lesson shows what the rule protects against.`,
    expected: (rules: string[]): string => `This is expected while ${areOff(rules)}. No data was lost.`,
  },
  deafLeader:
    'A leader that can send but not receive commits nothing, yet its heartbeats keep the others from electing a new one.',
  nothingBroken:
    'A safety rule is off, but random faults did not break a guarantee. Its lesson shows the faults that do.',
  lesson: (rule: string): string => `Lesson: ${rule}`,
  at: (time: string, text: string): string => `At ${time}: ${text}`,
  firstViolation: (time: string, title: string): string => `The first sign came at ${time}. ${title}.`,
  facts: (facts: string[]): string => sentence(facts.join('; ')),
  /** A title for each property, and a sentence unless it is an invariant. Other invariants use the violation card's summary. */
  symptoms: {
    I1: ['Two leaders in one term'],
    I2: ['A leader overwrote its own log'],
    I3: ['Two logs share an entry but differ before it'],
    I4: ['A new leader lacks a committed entry'],
    I5: ['Servers applied different commands'],
    I28: ['An acknowledged write was lost'],
    I29: ['A read was answered from an old state'],
    I30: ['A command was applied twice or out of order'],
    L1: ['No working leader', 'The reachable majority did not agree on one leader within ten election timeouts.'],
    L2: [
      'A client was misinformed about a write',
      'A log lacks a write that was acknowledged, or has one that was reported as failed.',
    ],
    L3: [
      'The logs did not converge',
      'Ten election timeouts after a write, the servers still had different logs or commit indexes.',
    ],
    L4: [
      'Requests did not complete',
      'A new write did not succeed within ten election timeouts, or a request never ended.',
    ],
    L5: [
      'A membership change did not complete',
      'Ten election timeouts after a write, the configuration was still joint.',
    ],
    L6: ['A working leader was deposed', 'A leader lost its leadership although a majority could reach it.'],
    C1: ['No leader was elected', 'A majority was running, but elected no leader within ten election timeouts.'],
    C2: [
      'An election disrupted a working leader',
      'A server started an election while a majority followed the leader.',
    ],
    C3: [
      'An isolated leader did not step down',
      'A server stayed leader although no majority had replied for an election timeout.',
    ],
    C4: [
      'Log repair was slow',
      "A leader needed more than one round trip per term to find where a follower's log differs.",
    ],
    C5: [
      'Inherited entries stayed uncommitted',
      'A new leader did not commit the entries of earlier terms without a new write.',
    ],
    C6: ['A leader flooded a follower', 'A follower had more AppendEntries in flight than its window allows.'],
    C7: ['A server stopped responding', 'A server left messages waiting while it took a snapshot.'],
    C8: ['Writes queued for the disk', 'Each write waited for an fsync of its own.'],
    C9: ['A new voter had not caught up', 'A server got a vote before the leader knew that it had any of the log.'],
    linearizable: [
      'Clients saw inconsistent results',
      'No order of the operations explains what the clients saw: the history is not linearizable.',
    ],
    'monotonic-reads': ['A read went back in time', 'A client read an older value than it had read before.'],
    'read-your-writes': ['A client missed its own write', 'A client read a value from before its own completed write.'],
    audit: ['The final check failed', "A server's state does not match the committed log, or the run did not end."],
  } as Record<string, readonly [title: string, text?: string]>,
  needs: 'What it takes',
  noFaults: 'It needs no fault and no client request.',
  loss: (percent: number): string => `the network loses ${percent}% of messages`,
  duplicates: (percent: number): string => `the network duplicates ${percent}% of messages`,
  jitter: (fromMs: number, toMs: number): string =>
    `messages take ${fromMs} to ${toMs} ms, so they can overtake each other`,
  slowDisks: (ms: number): string => `disk writes take up to ${ms} ms`,
  repaired: 'any earlier faults are repaired',
  blackout: 'all servers lose power and restart',
  unreachable: {
    cutOff: (server: number): string => `S${server} stays cut off from the others`,
    cannotReceive: (server: number): string => `from here on, S${server} can send but not receive`,
    cannotSend: (server: number): string => `from here on, S${server} can receive but not send`,
    paused: (server: number): string => `S${server} stays paused`,
  },
  reconnected: 'all servers are reachable again',
};
