// A variable stays in scope after its value has moved, and may then point to freed memory. DWARF does not record moves.

import type { LineTrace, TracedLine } from '../../debug-engine/trace-lines.js';
import { changesBetween } from './changes.js';
import { declares, functionAround } from './source-text.js';

/** An immutable variable that owns its value cannot change. If it seems to, it has moved, and has no value from there on. */
export function withoutMovedValues({ lines, sources }: LineTrace): TracedLine[] {
  const calls = new Map<number, { previous: TracedLine; moved: string[] }>();
  return lines.map((line) => {
    const { previous = line, moved: earlier = [] } = calls.get(line.call) ?? {};
    const moved = line.owners.filter((name) => {
      const [from = null, to = null] = [previous.values[name], line.values[name]];
      if (from === null || to === null) return false;
      if (earlier.includes(name)) return true;
      if (from === to || changesBetween({ value: from }, { value: to }).length === 0) return false;
      const { lines: code, firstLine } = functionAround(sources[previous.file] ?? '', previous.line);
      const isMutable = new RegExp(`\\bmut ${name.split('.')[0]}\\b`).test(code.join('\n'));
      return !isMutable && !declares(code[previous.line - firstLine] ?? '', name);
    });
    calls.set(line.call, { previous: line, moved });
    return { ...line, values: { ...line.values, ...Object.fromEntries(moved.map((name) => [name, null])) } };
  });
}
