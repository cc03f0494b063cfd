// The English sentences of events, actions and facts. Their text is in the catalog of raft-sim/src/model/wording.

import type { Action, RpcView } from '../../generated/glue.js';
import type { Fact, MessageData, ReadBlock, Refusal, TransferBlock, ViolatedData } from '../catalog/types.js';
import type { VoterSet } from '../majority.js';
import type { CommitBlock, EventPayload } from '../views.js';

type Catalog = typeof import('./template.js');

/** Until `catalog.ts` has been imported, every sentence is empty. */
let catalog: Catalog | undefined;

export function provideCatalog(provided: Catalog): void {
  catalog = provided;
}

const render = (template: string, data: object): string => catalog?.render(template, data) ?? '';

/** The names in a table of the catalog, if that is there. */
export const namesIn = (table: string): string[] | undefined => catalog?.namesIn(table);

/** The sentence that a recorded run gives for an event, in place of the catalog's. */
export function givenSentence(data: unknown, language: 'en' | 'zh'): string | undefined {
  const sentence = (data as { sentence?: Record<string, unknown> } | null)?.sentence;
  const text = sentence?.[language] ?? sentence?.en;
  return typeof text === 'string' ? text : undefined;
}

export function englishEvent({ kind, data, server }: EventPayload): string {
  const given = givenSentence(data, 'en');
  if (given) return given;
  const who = server === null ? 'the simulation' : `S${server}`;
  // Several times faster than a spread with further fields, and every event that is read passes through here.
  return render('{event:EventData}', Object.assign({}, data, { event: kind, who, atServer: server !== null }));
}

export const englishAction = (action: Action): string => render('{type:Action}', action);

export const englishFact = (fact: Fact): string => render('{type:Fact}', fact);

export const englishRefusal = (reason: Refusal): string => render('{type:Refusal}', reason);

/** A message in one line, such as `AppendEntries S1→S2 term 1 with 1 entry after 0`. */
export const englishMessage = (message: MessageData, rpc?: RpcView): string =>
  render('{>message}', message) + englishChunk(rpc);

/** What tells apart the chunks of a snapshot, and their replies. A recorded run may leave these fields out. */
function englishChunk(rpc?: RpcView): string {
  if (rpc?.type === 'InstallSnapshotReply' && rpc.nextOffset) return `, next offset ${rpc.nextOffset}`;
  if (rpc?.type !== 'InstallSnapshot' || !isChunk(rpc)) return '';
  return `, ${rpc.done ? 'last chunk' : 'chunk'} at offset ${rpc.offset}`;
}

/** Whether an InstallSnapshot carries only a part of its snapshot. */
export const isChunk = ({ offset, done }: { offset: number; done: boolean }): boolean =>
  offset > 0 || (offset === 0 && !done);

/** A violated invariant with the two facts that contradict each other. */
export const englishViolation = (data: ViolatedData): string => render('{>violation}', data);

/** Which half of a joint configuration a count is about. */
export const amongVoters = (of: VoterSet): string => (of === 'all' ? '' : ` among the ${of} voters`);

/** A commit that lacks a majority. The leader counts replies, so the logs may show more copies. */
export const missingCopies = (
  server: number,
  { index, have, need, missing }: Extract<CommitBlock, { type: 'noQuorum' }>,
  of: VoterSet,
  isOld = false,
): string =>
  `S${server} cannot commit entry ${index}${isOld ? '' : ' yet'}: it knows of ${have} of the ${need} copies needed${amongVoters(of)}; not acknowledged by ${missing.map((id) => `S${id}`).join(', ')}`;

/** Why a commit, a read or a leadership transfer is waiting at a server. */
export const englishBlock = {
  commit: (server: number, block: CommitBlock, of: VoterSet = 'all'): string =>
    block.type === 'noQuorum' && of !== 'all'
      ? missingCopies(server, block, of)
      : render('{>commitBlock}', { ...block, server }),
  read: (server: number, block: ReadBlock, of: VoterSet = 'all'): string =>
    block.type === 'noQuorum' && of !== 'all'
      ? `S${server} delays a read: its leadership has ${block.have} of the ${block.need} confirmations needed${amongVoters(of)}`
      : render('{>readBlock}', { ...block, server }),
  transfer: (server: number, block: TransferBlock): string => render('{>transferBlock}', { ...block, server }),
};
