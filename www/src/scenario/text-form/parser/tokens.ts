// The parts of a line with their positions, as the parser finds them. An editor colours and completes by them.

import { BUTTON_HEAD, PART } from './button-line.js';
import { CAPTION, COMMENT, Line, NOTE, TITLE } from './line.js';

export interface Token {
  /** `text` is what readers see: a caption, a title, a note or a button's label. */
  kind: 'command' | 'word' | 'text' | 'comment';
  /** Full-width characters are folded. */
  word: string;
  from: number;
}

/** It accepts any line, also an unfinished one. A button has a `command` for each of its own lines. */
export function tokensOf(line: string): Token[] {
  const written = line.replace(/^[\s\u200b]+/, '');
  const start = line.length - written.length;
  if (CAPTION.test(written)) return [{ kind: 'text', word: written, from: start }];
  const [, title] = TITLE.exec(written) ?? [];
  if (title)
    return [...wordsOf(written, start).slice(0, 1), { kind: 'text', word: title, from: line.length - title.length }];
  const head = BUTTON_HEAD.exec(written)?.[0];
  if (head === undefined) return wordsOf(written, start);
  const rest = written.slice(head.length);
  const restStart = line.length - rest.length;
  const labelStart = start + 'button'.length;
  return [
    { kind: 'command', word: 'button', from: start },
    { kind: 'text', word: line.slice(labelStart, restStart).replace(/[:：]$/, ''), from: labelStart },
    ...[...rest.matchAll(PART)].flatMap(({ 0: part, index }) => wordsOf(part, restStart + index)),
  ];
}

function wordsOf(written: string, start: number): Token[] {
  const line = new Line(0, written);
  const [, , note] = (line.next === 'note' && NOTE.exec(written)) || [];
  if (note) {
    const head = written.slice(0, -note.length);
    return [...wordsOf(head, start), { kind: 'text', word: note, from: start + head.length }];
  }
  // In a highlight, `#3` is an entry.
  const { tokens } = line.next === 'highlight' ? new Line(0, written.replace(/[#＃](?=\d)/g, '_')) : line;
  return tokens.map(({ word, from }, at) => ({
    kind: COMMENT.test(word) ? 'comment' : at === 0 ? 'command' : 'word',
    word,
    from: start + from,
  }));
}
