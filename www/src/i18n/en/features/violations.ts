import type { Anomaly } from '../../../analysis/clients/anomaly.js';

/** Strings of the violation card. */
export const violations = {
  label: 'A safety property is violated',
  property: (name: string, summary: string): string => `${name} is violated: ${summary}`,
  anomaly: (anomaly: Anomaly): string => {
    switch (anomaly.kind) {
      case 'staleValue':
        return `Stale read: client ${anomaly.client} got ${anomaly.got === null ? 'no value' : `"${anomaly.got}"`} after the ${anomaly.missed === null ? 'delete' : `write of "${anomaly.missed}"`} had completed.`;
      case 'staleState':
        return `S${anomaly.server} answered client ${anomaly.client}'s read of ${anomaly.key} from a state that lacks a completed write.`;
      case 'executedTwice':
        return `Executed twice: one command of client ${anomaly.client} was applied at index ${anomaly.first} and again at index ${anomaly.second}.`;
    }
  },
  goTo: (time: string): string => `Go to ${time}`,
  details: (count: number): string => (count === 1 ? '1 invariant violated' : `${count} invariants violated`),
  /** What went wrong, by invariant. The first five continue the sentence of `property`. */
  summaries: {
    I1: 'two leaders were elected in one term.',
    I2: 'a leader overwrote its own log.',
    I3: 'two logs share an entry but differ before it.',
    I4: 'a new leader lacks a committed entry.',
    I5: 'two servers applied different commands at the same index.',
    I6: 'An entry was committed before a majority had stored it.',
    I7: "A leader committed an earlier term's entry just because a majority stored it.",
    I8: 'An entry was committed before a majority had persisted it.',
    I9: 'A term or an index went backwards.',
    I10: 'A server voted twice in one term.',
    I11: 'The snapshot, applied, commit and last indexes of a server are out of order.',
    I12: 'The terms in a log are out of order.',
    I13: 'A message has a higher term than its sender.',
    I14: 'A server won a term in which another leader had already written.',
    I15: 'Two servers committed different entries at the same index.',
    I16: 'A leader counts on entries that a follower has not persisted.',
    I17: "A leader's matchIndex went backwards.",
    I18: "A leader's replication state is inconsistent.",
    I19: 'A log changed in a way that Raft forbids.',
    I20: 'A server changed its role in a way that Raft forbids.',
    I21: 'The vote or timer of a server does not fit its role.',
    I22: 'A server accepted the wrong leader for a term.',
    I23: 'A server does not use the latest configuration in its log.',
    I24: 'A membership change began before the previous configuration was safely committed.',
    I25: 'A membership change allows two disjoint majorities.',
    I26: 'A server without a vote still takes part in decisions.',
    I27: "A server's committed log differs from the cluster's.",
    I28: 'Lost write: a write that was acknowledged to a client is missing.',
    I29: 'A server answered a read from a state that lacks a completed write.',
    I30: 'A state machine applied a command twice or out of order.',
    I31: "A follower accepted entries although its log does not match the leader's.",
    I32: 'A follower committed entries that it had not matched with the leader.',
    I33: 'A snapshot does not match the committed log.',
    I34: 'A server sent a vote or an acknowledgement before persisting it.',
    I35: 'A server acted as the leader of a term that it had not won alone.',
    I36: 'After a restart, a server depends on state that was not on its disk.',
  } as Record<string, string>,
};
