// What a screen reader gets in place of the rows.

import { describeClient } from './below.js';
import type { ServerFacts } from './facts.js';
import { factsBelow, notesOf } from './notes.js';
import type { Step } from './step.js';
import { listOf, wordsOf } from './words.js';

/** The arrow keys reach the entries before these. */
const MAX_ENTRIES = 12;

/** A server with its role, its term, its notes and its latest entries. */
export function describeRow({ plan, facts, logs, scene }: Step, server: ServerFacts): string {
  const { t } = plan;
  const { id, lastIndex, lastIncludedIndex, lastIncludedTerm } = server;
  const { key, postKey } = t.logs;
  const words = wordsOf(t);
  const list = (...parts: unknown[]) => parts.filter(Boolean).join(words.comma);
  const committed = logs.showsSafe ? words.safe : key.committed;
  const pending = scene.story?.given ? postKey.given : key.pending;
  const entries = [...logs.slots].flatMap(([index, slots]) => {
    const { cell, struck } = slots.get(id) ?? {};
    const lost = struck && `${key.overwritten}: ${struck.text || words.term(struck.term)}`;
    if (cell?.kind !== 'entry') return lost ? list(words.entry(index), lost) : [];
    const { term, text } = cell.entry;
    const fate = cell.committed ? committed : pending;
    return list(words.entry(index), words.term(term), text, fate, cell.conflict && key.conflict, lost);
  });
  const notes = notesOf(server, facts, { ...plan, statePrefix: undefined }).map(({ text, isState }) =>
    isState ? `${words.applied} ${text}` : text,
  );
  return sentences(plan, [
    list(t.serverName(id), server.description.role, words.term(server.term), ...notes),
    lastIndex === 0 ? words.empty : '',
    lastIncludedIndex > 0 ? t.logs.snapshotThrough(lastIncludedIndex, lastIncludedTerm) : '',
    ...entries.slice(-MAX_ENTRIES),
  ]);
}

/** The partition, the clients and the sentences below the rows. */
export function describeRest({ plan, facts }: Step): string {
  const { t } = plan;
  return sentences(plan, [
    facts.sides.length > 1 ? `${t.cluster.wall}: ${facts.sides.map((side) => listOf(side, t)).join(' | ')}` : '',
    ...facts.clients.map((client) => describeClient(client, t)),
    ...factsBelow(facts, plan).map(({ text }) => text),
  ]);
}

const sentences = ({ t }: Step['plan'], texts: string[]): string =>
  texts
    .map((text) => text && text + wordsOf(t).stop)
    .join('')
    .trim();
