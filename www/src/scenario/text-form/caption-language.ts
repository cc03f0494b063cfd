// Chooses the language of a picture's or a film's labels from the captions of its text.

import type { Language } from '../../util/language.js';

const CAPTION = /^\s*[>＞》]/;
const OTHER_PROSE = /^\s*(title\b|button\b|[#＃]|\/\/)/i;
const HAN = /\p{sc=Han}+/gu;
const KANA = /[\p{sc=Hiragana}\p{sc=Katakana}]/u;
const OTHER_WORD = /(?:(?!\p{sc=Han})[\p{L}\p{M}\p{N}_'’-])+/gu;
const CODE = /`[^`]*`|[\w.:/-]+ ?= ?[\w.:/-]+/g;
/** Such as `S1`, `AppendEntries`, `RPC` and `C_new`. */
const IDENTIFIER = /[\d_]|.\p{Lu}|^.$/u;
/** Chinese authors write these in Latin letters. */
const RAFT_TERM =
  /^(raft|leader|follower|(pre-)?candidate|learner|voter|client|server|node|term|log|entry|entries|index|no-?op|heartbeat|(pre-)?vote|election|timeout|quorum|majority|(un)?committed|commit|apply|append|snapshot|lease|joint|consensus|split|brain|stale|read|write|put|get|state|machine|ms)s?$/i;
/** The words that hold a sentence together. Jargon is borrowed from another language, but these are not. */
const CHINESE_GRAMMAR = /[的了把被和与或在到从向给经由是]|[后前](?!\p{sc=Han})/gu;
const ENGLISH_GRAMMAR = /\b(the|an|is|are|was|has|have|and|or|but|of|to|in|on|at|by|as|for|from|with|its?)\b/i;
/** A single one may be part of a noun, as 经 is of 经理. */
const MIN_GRAMMAR_WORDS = 2;
const QUOTED = /“[^”]*”|"[^"]*"|\([^)]*\)/g;

/**
 * Chinese if the captions have only Chinese grammar, or at least as many words in Chinese as in other languages. Names, commands
 * and Raft's terms do not count, because they are the same in any language.
 */
export function languageOfCaptions(text: string): Language {
  const lines = text.split(/[\r\n]+/);
  const captions = lines.filter((line) => CAPTION.test(line)).join('\n');
  if (!captions.match(HAN) || KANA.test(captions)) return 'en';
  // A Chinese sentence may have any amount of English jargon.
  if (/[。！？]\s*$/m.test(captions)) return 'zh';

  const commands = lines.filter((line) => !CAPTION.test(line) && !OTHER_PROSE.test(line)).join('\n');
  const commandWords = new Set(commands.toLowerCase().match(OTHER_WORD));
  let prose = captions.replace(CODE, ' ');
  for (const name of commands.match(HAN) ?? []) prose = prose.replaceAll(name, ' ');
  const grammar = new Set(prose.replace(QUOTED, ' ').match(CHINESE_GRAMMAR));
  if (grammar.size >= MIN_GRAMMAR_WORDS && !ENGLISH_GRAMMAR.test(prose)) return 'zh';

  const others = (prose.match(OTHER_WORD) ?? []).filter(
    (word) => !IDENTIFIER.test(word) && !RAFT_TERM.test(word) && !commandWords.has(word.toLowerCase()),
  );
  // Most Chinese words have two characters.
  const chinese = prose.match(/\p{sc=Han}{1,2}/gu) ?? [];
  return chinese.length >= others.length ? 'zh' : 'en';
}
