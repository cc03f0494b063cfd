// What an editor needs besides tokens: the moment of a line, and changes to a whole text.

import { Cluster, type Scenario } from '../../engine.js';
import { optionLines } from './parser/option-lines.js';
import { tokensOf } from './parser/tokens.js';
import type { CompiledLine } from './script.js';
import { now } from './search.js';

/** The most steps that a figure plays. */
const MAX_STEPS = 100_000;
const FENCE = /^[ \t]*(```|~~~)/m;
/** Matches a fenced block, and the script tag that follows it in the Markdown code of the Embed page. */
const BLOCK = /^[ \t]*(`{3,}|~{3,}).*\n([\s\S]*?)\n[ \t]*\1[ \t]*$(?:\s*<script .*<\/script>)?/m;

/** The text without the fence around its one block. Any other text stays as it is. */
export function withoutFence(text: string): string {
  const inner = text.replace(BLOCK, '$2');
  return FENCE.test(inner) ? text : inner;
}

/** Blanks the lines that set an option, so that the other lines keep their numbers. */
export function withoutOption(text: string, name: string): string {
  const lines = text.split(/\r\n?|\n/);
  for (const { line } of optionLines(text, name)) lines[line - 1] = '';
  return lines.join('\n');
}

/** Rewrites the line that sets an option, and keeps its comment. A text without such a line gets it as its first. */
export function withOption(text: string, name: string, value: string): string {
  const last = optionLines(text, name).at(-1);
  if (!last) return `${name} ${value}\n${text}`;
  const rewritten = (line: string) => line.replace(/\S.*?(?=\s+(#|\/\/)|$)/, () => `${name} ${value}`);
  return text
    .split(/\r\n?|\n/)
    .map((line, at) => (at === last.line - 1 ? rewritten(line) : line))
    .join('\n');
}

/**
 * For each line of a text, from 0, the moment that shows the state after it: a caption's number or a time. A highlight has the moment
 * of its caption, and a blank line or a comment that of the line above. A setting, an option or a button has none.
 */
export async function momentsOfLines(
  text: string,
  scenario: Scenario,
  compiled: readonly CompiledLine[],
): Promise<(string | undefined)[]> {
  if (compiled.length === 0) return [];
  const moments = new Map<number, string>();
  const run = await Cluster.fromScenario(scenario);
  let captions = 0;
  let steps = 0;
  try {
    for (const { line, type, end } of compiled) {
      while (run.scriptPosition() < end && steps++ < MAX_STEPS) run.step();
      if (run.scriptPosition() < end) break;
      if (type === 'caption') moments.set(line, `${++captions}`);
      else moments.set(line, type === 'highlight' ? `${captions + 1}` : `${Number(now(run).toFixed(3))}ms`);
    }
  } finally {
    run.dispose();
  }
  let moment: string | undefined;
  return text.split(/\r\n?|\n/).map((written, at) => {
    if (tokensOf(written).some(({ kind }) => kind !== 'comment')) moment = moments.get(at + 1);
    return moment;
  });
}
