// Refuses a `raft` block of megabytes before its page is parsed, because the parser needs tens of bytes for each character.

import { MAX_CHARACTERS } from '../../../scenario/text-form/parser/parse.js';
import { MAX_SCENARIO_MIB } from '../../../store/sources/file-kind.js';
import { refuseLongText } from '../../markdown/recorder.js';
import { codeBlocks, isMarked, isOptedOut, textOfBlock } from './find.js';
import { first, PRE_ELEMENTS, parseHtml } from './html.js';

/** Only this many characters of a block's HTML are parsed. With any highlighter's markup, they hold more than the longest text. */
const SAMPLE_LENGTH = 1_000_000;
/** Marks a block that has been cut. Its value is the block's offset in the whole page. */
const CUT = 'data-raft-cut';
const MAX_SCENARIO_BYTES = MAX_SCENARIO_MIB * 2 ** 20;
/** A recording, a recorded run and a link may be larger than a scenario. */
const STORED_RUN = /^\s*#v\d+:|"(scenario|format)"\s*:/;

/** Throws if a huge block is past the limit of its format. Shorter blocks are refused when they are run. */
export function refuseHugeBlocks(html: string): void {
  const huge = new Map<number, string>();
  const sample = html.replace(PRE_ELEMENTS, (block: string, name: string, offset: number) => {
    if (block.length <= SAMPLE_LENGTH) return block;
    huge.set(offset, block);
    const lastTag = block.lastIndexOf('<', SAMPLE_LENGTH);
    const end = lastTag > block.lastIndexOf('>', SAMPLE_LENGTH - 1) ? lastTag : SAMPLE_LENGTH;
    return `<${name} ${CUT}="${offset}"${block.slice(`<${name}`.length, end)}</${name}>`;
  });
  if (huge.size === 0) return;
  for (const pre of codeBlocks(parseHtml(sample, { locations: false }))) {
    const offset = Number(pre.attribs[CUT] ?? first(pre, `[${CUT}]`)?.attribs[CUT]);
    const block = huge.get(offset);
    const limit = block && isMarked(pre) && !isOptedOut(pre) && exceededLimit(textOfBlock(pre).text, block);
    if (!limit) continue;
    const line = html.slice(0, offset).split('\n').length;
    throw new Error(`this page is left as it was, because the raft block in line ${line} is too long: ${limit}`);
  }
}

/** `start` is the text of the block's sample. */
function exceededLimit(start: string, block: string): string | undefined {
  try {
    refuseLongText(start);
  } catch {
    // That error has the length of the sample.
    return `the text form has at most ${MAX_CHARACTERS} characters`;
  }
  const isTooLarge = !STORED_RUN.test(start) && textLength(block) > MAX_SCENARIO_BYTES;
  return isTooLarge ? `a scenario has at most ${MAX_SCENARIO_BYTES} bytes` : undefined;
}

/** A tag has no characters, and a character reference has one. */
function textLength(html: string): number {
  let { length } = html;
  for (const [markup] of html.matchAll(/<[^>]*>|&#?\w+(?=;)/g)) length -= markup.length;
  return length;
}
