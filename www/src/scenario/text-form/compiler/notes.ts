// Pins the notes of a caption to what is there at that caption.

import { isSpare, KIND_NAMES } from '../../../analysis/index.js';
import { type Annotation, MAX_NOTES } from '../../presentation/highlight.js';
import { highlightText } from '../../presentation/highlight-text.js';
import { serversOf } from '../../presentation/notes.js';
import { inLine } from '../parser/line.js';
import { textError } from '../reasons.js';
import type { ScriptDraft } from './draft.js';

export interface WrittenNote extends Annotation {
  line: number;
  /** The target, as it was typed. */
  word: string;
}

/**
 * The notes as words of a highlight. One that would not be drawn is an error.
 * A message without a route gets that of the first in flight.
 */
export async function pinNotes(draft: ScriptDraft, notes: WrittenNote[]): Promise<string> {
  const extra = notes[MAX_NOTES];
  if (extra) throw inLine(extra.line, textError('tooManyNotes', { max: MAX_NOTES }), 'note');
  if (notes.length === 0) return '';
  const { flights, spares, lastIndex } = await draft.look((cluster) => {
    const { header, messages, servers } = cluster.frame();
    return {
      flights: messages.slice(0, header.messages).map(({ kind, from, to }) => ({ name: KIND_NAMES[kind], from, to })),
      spares: servers.filter(isSpare).map(({ id }) => id),
      lastIndex: Math.max(...servers.map((server) => server.lastIndex)),
    };
  });
  const pinned = notes.map(({ on, text, line, word }): Annotation => {
    const missing = () => inLine(line, textError('nothingToNote', { word }), word);
    if (on.kind === 'entries' && on.last > lastIndex) throw missing();
    if (on.kind !== 'messages' && serversOf(on).some((id) => spares.includes(id))) throw missing();
    if (on.kind !== 'messages') return { kind: 'note', on, text };
    const flight = flights.find(
      (it) => it.name === on.name && (on.from ?? it.from) === it.from && (on.to ?? it.to) === it.to,
    );
    if (!flight) throw missing();
    return { kind: 'note', on: { ...on, from: flight.from, to: flight.to }, text };
  });
  return highlightText(pinned);
}
