import type { ContrastEventView } from '../../generated/workshop-glue.js';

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
  pause: 'Pause server',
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
  event: ({ sentence }: ContrastEventView): string => sentence,
};

export type ContrastWords = typeof contrast;
