// What a screen reader gets in place of the rows.

import type { CoreStrings } from '../../i18n/index.js';
import { spokenNotes } from '../../scenario/presentation/notes.js';
import { looksOf } from '../../ui/log-keys.js';
import { describeClient } from './facts/clients.js';
import { hasLostLog, type ServerFacts } from './facts/facts.js';
import { notesOf, stateKeysOf } from './facts/notes.js';
import { hasMajority } from './facts/partition.js';
import { appliedValue } from './facts/state.js';
import { summaryOf } from './facts/summary.js';
import type { StepLayout } from './layout/step.js';
import { listOf, wordsOf } from './strings.js';

/** A description lists only this many of the latest entries. The arrow keys reach the earlier ones. */
const MAX_ENTRIES = 12;

/** A server with its role, its term, its notes and its latest entries. */
export function describeRow({ plan, facts, logs, scene }: StepLayout, server: ServerFacts): string {
  const { t } = scene;
  const { id, lastIndex, lastIncludedIndex } = server;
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
    const status = hasLostLog(server, facts)
      ? words.destroyed
      : !cell.isUntrusted && (cell.committed ? committed : pending);
    const faults = looksOf(cell).flatMap((look) =>
      look === 'committed' || look === 'pending' || look === 'kept' ? [] : key[look],
    );
    const fate = server.duplicates.get(index);
    return list(words.entry(index), words.term(term), text, status, ...faults, fate && words.duplicate[fate], lost);
  });
  const notes = notesOf(server, facts, plan.content, t).map(({ text }) => text);
  const values = stateKeysOf(server, facts, plan.content, t).map(
    (one) => `${words.applied} ${one} = ${appliedValue(server, one)}`,
  );
  if (values.length > 0 && values.length < server.state.size) values.push('…');
  return sentences(t, [
    list(t.serverName(id), server.description.role, words.term(server.term), ...notes, ...values),
    lastIndex === 0 ? words.empty : '',
    lastIncludedIndex > 0 ? t.logs.snapshot(server) : '',
    ...entries.slice(-MAX_ENTRIES),
  ]);
}

/** The author's notes, the partition, the clients and the summary. */
export function describeRest({ plan, facts, scene: { t } }: StepLayout): string {
  const minorities = facts.sides.length > 1 ? facts.sides.filter((side) => !hasMajority(side, facts)) : [];
  return sentences(t, [
    ...spokenNotes(facts.highlight, t.serverName),
    facts.sides.length > 1 ? `${t.cluster.wall}: ${facts.sides.map((side) => listOf(side, t)).join(' | ')}` : '',
    ...minorities.map((side) => `${listOf(side, t)}: ${wordsOf(t).noMajority}`),
    ...facts.clients.map((client) => describeClient(client, t)),
    ...summaryOf(facts, plan.content, t, Infinity).map(({ text }) => text),
  ]);
}

const sentences = (t: CoreStrings, texts: string[]): string =>
  texts
    .map((text) => text && text + wordsOf(t).stop)
    .join('')
    .trim();
