import type { ContrastEventView, ContrastFact } from '../../generated/workshop-glue.js';

/** The strings of `<raft-contrast>`. */
export const contrast = {
  notRaft: 'Not Raft',
  about: {
    writeAll: 'A fixed primary acknowledges a write once every server has stored it.',
    asyncPrimary: 'The primary acknowledges a write at once and replicates it later.',
    quorum: 'There is no leader. Any server coordinates reads and writes.',
  },
  role: { primary: 'Primary', backup: 'Backup', replica: 'Replica', crashed: 'Crashed', paused: 'Paused' },
  epoch: (epoch: number): string => `epoch ${epoch}`,
  staleReads: 'Stale reads',
  conflicts: 'Write conflicts',
  quorums: 'Quorum sizes',
  quorum: { n: 'N (replicas)', r: 'R (read quorum)', w: 'W (write quorum)' },
  writeBack: 'Write back before a read returns',
  writeBackHint: 'A read stores its result on W replicas before it returns.',
  overlap: (n: number, r: number, w: number): string =>
    r + w > n
      ? `R + W = ${r + w} > N = ${n}: every read reaches a replica that has the latest acknowledged write.`
      : `R + W = ${r + w} ≤ N = ${n}: a read can miss the latest acknowledged write.`,
  servers: 'Servers',
  crash: 'Crash',
  restart: 'Restart',
  pause: 'Pause',
  resume: 'Resume',
  promote: 'Promote',
  replicate: 'Replicate',
  links: 'Links',
  link: (a: number, b: number, isCut: boolean): string => `${isCut ? 'Reconnect' : 'Disconnect'} S${a}–S${b}`,
  request: 'Client request',
  client: 'Client',
  key: 'Key',
  value: 'Value',
  sendTo: 'Send to',
  anyServer: 'Any',
  expected: 'If equal to',
  expectedHint: 'Compare-and-set: Write changes the key only if it has this value. Leave empty for a plain write.',
  write: 'Write',
  append: 'Append',
  delete: 'Delete',
  read: 'Read',
  traffic: 'Auto traffic',
  trafficHint: 'Repeats the run with five more clients that read and write continuously.',
  noEvents: 'No events yet.',
  event: ({ fact, server, sentence }: ContrastEventView): string => (fact ? describe(fact, server) : sentence),
};

export type ContrastWords = typeof contrast;

const REFUSED: Record<Extract<ContrastFact, { type: 'refused' }>['why'], string> = {
  backup: 'it is a backup, and only the primary serves clients',
  notPrimary: 'only the primary, S1, accepts writes',
  nobody: 'no running server can accept it',
  crashed: 'the server has crashed',
  paused: 'the server is paused',
};

function describe(fact: ContrastFact, server: ContrastEventView['server']): string {
  const who = `S${server}`;
  switch (fact.type) {
    case 'keeps':
      return fact.value === null ? `${who} deletes ${fact.key}` : `${who} stores ${fact.key} = ${fact.value}`;
    case 'conflict':
      return `${who} finds two concurrent versions of ${fact.key}. The last writer wins, and the other write is lost`;
    case 'mirrored':
      return `${who} copies the state of S${fact.primary} (epoch ${fact.epoch})`;
    case 'tookOver':
      return `${who} becomes primary in epoch ${fact.epoch}`;
    case 'steppedDown': {
      const lost = fact.lost === 0 ? '' : `. ${fact.lost === 1 ? '1 key is' : `${fact.lost} keys are`} overwritten`;
      return `${who} steps down because S${fact.primary} is primary in epoch ${fact.epoch}${lost}`;
    }
    case 'staleRead':
      return 'Stale read: a newer write had completed before this read began';
    case 'refused':
      return `${server === null ? 'Request refused' : `${who} refuses the request`}: ${REFUSED[fact.why]}`;
    case 'crashed':
      return `${who} crashes`;
    case 'restarted':
      return `${who} restarts from its disk`;
  }
}
