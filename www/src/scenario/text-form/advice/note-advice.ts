// Advice for `note` lines whose target is not what their author meant.

import { RaftError } from '../../../engine/error.js';
import { isPin, type Pin, parseHighlight } from '../../presentation/highlight.js';
import { inLine, type Line, NOTE, QUOTE } from '../parser/line.js';
import { textError } from '../reasons.js';

/** Mermaid writes `Note over S2: …`. */
const PLACEMENT = /^(?:over|on|at|to|for|about|above|below|(?:left|right) of)\s+/i;
/** What `wait for` calls messages, with their kinds. */
const MESSAGE_WORDS: [word: RegExp, kind: string][] = [
  [/^heartbeats?\b/i, 'AppendEntries'],
  [/^votes?\b/i, 'RequestVoteReply'],
  [/^(?:acks?|reply|replies)\b/i, 'AppendEntriesReply'],
];
const FIRST_OF_LIST = new RegExp(`^((?:${QUOTE.source}|[^,，、/])+?)[,，、/].*`);
/** The first word of a note's text, after any "and". A Chinese text needs no space after a name. */
const FIRST_WORD = new RegExp(
  String.raw`^(?:and\s+|[&和与、，,]\s*)?(${QUOTE.source}|[\w#>:-]*\w(?=\p{sc=Han})|[^\s,，、]+)`,
  'u',
);

/** What a note on this word would point at. */
function pinOf(word: string, names: readonly string[]): Pin | undefined {
  const plain = word.replace(QUOTE, (quoted) => quoted.slice(1, -1).replaceAll(' ', '_'));
  try {
    const [target, more] = parseHighlight(plain, names);
    return isPin(target) && !more ? target : undefined;
  } catch {
    return undefined;
  }
}

const isTarget = (word: string, names: readonly string[]): boolean =>
  pinOf(word.replace(/^leader\b/, 'S1'), names) !== undefined;

/** Throws if the text of a note begins with what looks like a second target. A colon after the first shows that it is text. */
export function refuseSecondTarget(line: Line): void {
  const [, target = '', text = ''] = NOTE.exec(line.text) ?? [];
  const first = target.replace(/,$/, '');
  // A first word that is no target has an error of its own.
  if (/[:：]\s+$/.test(line.text.slice(0, -text.length)) || !isTarget(first, line.names)) return;
  const [, word = ''] = FIRST_WORD.exec(text) ?? [];
  const second = pinOf(word.replace(/[:：]$/, ''), line.names);
  // The kind of a message is a usual first word.
  if (!second || (second.kind === 'messages' && second.from === null)) return;
  throw line.error('secondTarget', { target: first, meant: `note ${first}: ${text}` }, word);
}

/** An error with the cause of a note's refused target and a line that works. `word` is that target. */
export function withNoteAdvice(error: unknown, word: string, text: string, names: readonly string[]): unknown {
  if (!(error instanceof RaftError) || !/^(badNote|badHighlight|noSuchHighlight)$/.test(error.reason ?? ''))
    return error;
  const { line, suggestion } = Object(error.details);
  const advice = correctedNote(word, text, names);
  if (!advice && suggestion && isTarget(suggestion, names)) return error;
  // A highlight's suggestion may be a target that a note refuses.
  return inLine(line, advice ?? textError('notForNote', { word }), word);
}

function correctedNote(word: string, text: string, names: readonly string[]): RaftError | undefined {
  const written = `${word} ${text}`;
  const [placement = ''] = PLACEMENT.exec(written) ?? [];
  const [, targets = '', rest = ''] = NOTE.exec(`note ${written.slice(placement.length)}`) ?? [];
  const first = targets.replace(FIRST_OF_LIST, '$1');
  const [pattern, kind = ''] = MESSAGE_WORDS.find(([one]) => one.test(first)) ?? [];
  const target = pattern ? first.replace(pattern, kind) : first;
  if (!isTarget(target, names)) return undefined;
  const meant = `note ${target} ${rest}`;
  if (placement) return textError('noteWithPlacement', { word: placement.trim(), meant });
  return pattern ? textError('noteNeedsKind', { word: first, meant }) : textError('noteWithTargets', { meant });
}
