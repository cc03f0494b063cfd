// The lines that belong to the next caption.

import { MESSAGE_KINDS } from '../../../engine/catalog/names.js';
import { DETAILS, DRAWING_NAMES, MAX_NOTE_LENGTH } from '../../presentation/highlight.js';
import { ANY_SERVER, type Line, NOTE } from '../parser/line.js';
import type { Row } from './verb.js';

/** With `note`, `text` is the one target that the note is pinned to. */
export interface Highlight {
  type: 'highlight';
  text: string;
  note?: string;
}

export const CAPTIONS = {
  highlight: {
    example: 'highlight S1 #2',
    read: highlight,
    offers: () => [ANY_SERVER, ...DETAILS, ...DRAWING_NAMES, ...MESSAGE_KINDS],
  },
  note: {
    example: 'note S2#7 term 3, not 4',
    read: note,
    offers: (before) => (before.length === 0 ? [ANY_SERVER, ...MESSAGE_KINDS] : []),
  },
} satisfies Record<string, Row>;

/** Reads a `highlight` line. `#3` is an entry here, so only a `#` that no digit follows starts a comment. */
function highlight(line: Line): Highlight {
  const text = line.tail
    .replace(/(?<!\S)(?:#(?!\d)|\/\/).*/s, '')
    .replace(/[、;。]/g, ' ')
    .trim();
  line.skip();
  if (!text) throw line.unexpected();
  return { type: 'highlight', text: text.normalize() };
}

function note(line: Line): Highlight {
  const [, target, text] = NOTE.exec(line.text) ?? [];
  line.skip();
  if (!target || !text) throw line.error('noteWithoutText', {}, 'note');
  // In `note S1 #2 …`, the index is meant as a part of the target.
  const [, afterIndex] = /^[#＃]\d+(?:-\d+)?\s+(.*)/s.exec(text) ?? [];
  if (afterIndex !== undefined) {
    throw /[#＃]/.test(target)
      ? line.error('noteWithTargets', { meant: `note ${target} ${afterIndex}` }, 'note')
      : line.error('spaceInNoteTarget', { meant: `note ${target}${text}` }, 'note');
  }
  if ([...text].length > MAX_NOTE_LENGTH) throw line.error('noteTooLong', { max: MAX_NOTE_LENGTH }, 'note');
  return {
    type: 'highlight',
    text: target.replace(/[！-～]/g, (wide) => wide.normalize('NFKC')).normalize(),
    note: text,
  };
}
