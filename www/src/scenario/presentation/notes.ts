// An author's notes, as words: for a screen reader, and for a note that has no line to its target.

import type { Display } from './display.js';
import { type Annotation, captionHighlights, type Highlight, type Pin, targetsOf } from './highlight.js';

type ServerName = (id: number) => string;

export const hasNotes = (display: Display): boolean =>
  captionHighlights(display).some((targets) => targetsOf(targets, 'note').length > 0);

/** The servers that a target names. */
export function serversOf(pin: Pin): number[] {
  const ids = pin.kind === 'messages' ? [pin.from, pin.to] : [pin.kind === 'server' ? pin.id : pin.server];
  return ids.filter((id) => id !== null);
}

/** Such as `#3` or `#2–4`. Empty unless the target is entries. */
export const indexesOf = (pin: Pin): string =>
  pin.kind === 'entries' ? `#${[...new Set([pin.first, pin.last])].join('–')}` : '';

/** A note after its target, such as `S2#7: term 3` or `S2 → S1: Refused`. */
export const withTarget = ({ on, text }: Annotation, nameOf: ServerName): string =>
  `${serversOf(on).map(nameOf).join(' → ')}${indexesOf(on)}: ${text}`;

/** Each note of a highlight after its target. A listener cannot see a message, so its kind is named too. */
export const spokenNotes = (highlight: Highlight, nameOf: ServerName): string[] =>
  targetsOf(highlight, 'note').map(
    (note) => (note.on.kind === 'messages' ? `${note.on.name} ` : '') + withTarget(note, nameOf),
  );
