// The parts of a poster or a picture, and the ways to put them together.

import { lowered } from '../../ui/graphics/caption.js';
import { box, type Mark, type PathMark, path, type TextMark } from '../../ui/graphics/marks.js';
import { measure, wrapped } from '../../ui/graphics/text.js';
import type { Tone } from '../../views/drawings/parts.js';
import { LIGHT } from './colours.js';
import { label } from './view.js';

export interface Block {
  width: number;
  height: number;
  marks: Mark[];
  /** The text alternative. */
  alternative: string;
}

export const EMPTY: Block = { width: 0, height: 0, marks: [], alternative: '' };
export const isDrawn = ({ height }: Block): boolean => height > 0;

export const moved = (marks: Mark[], x: number, y: number): Mark[] =>
  x === 0 && y === 0 ? marks : marks.map((mark) => lowered(mark, x, y));

/** `align` is 0 for the left or the top, and 0.5 for the middle. */
function joined(along: 'width' | 'height', all: Block[], gap: number, align: number): Block {
  const across = along === 'width' ? 'height' : 'width';
  const blocks = all.filter(isDrawn);
  const whole: Block = { ...EMPTY, marks: [], [across]: Math.max(0, ...blocks.map((block) => block[across])) };
  for (const [i, block] of blocks.entries()) {
    const start = whole[along] + (i > 0 ? gap : 0);
    const offset = Math.round((whole[across] - block[across]) * align);
    whole.marks.push(...(along === 'width' ? moved(block.marks, start, offset) : moved(block.marks, offset, start)));
    whole[along] = start + block[along];
  }
  return { ...whole, alternative: blocks.flatMap(({ alternative }) => alternative || []).join(' ') };
}

export const column = (blocks: Block[], gap: number, align = 0.5): Block => joined('height', blocks, gap, align);
export const row = (blocks: Block[], gap: number, align = 0.5): Block => joined('width', blocks, gap, align);

/** A row that continues on further lines. */
export function flow(blocks: Block[], gap: number, room: number, align = 0.5): Block {
  const lines: Block[] = [];
  for (const block of blocks) {
    const longer = row([lines.at(-1) ?? EMPTY, block], gap);
    if (longer.width <= room) lines.splice(-1, 1, longer);
    else lines.push(block);
  }
  return column(lines, 4, align);
}

export const padded = (block: Block, x: number, y: number): Block => ({
  ...block,
  width: block.width + 2 * x,
  height: block.height + 2 * y,
  marks: moved(block.marks, x, y),
});

/** The block in the middle of at least this width. */
export const centred = (block: Block, width: number): Block => padded(block, Math.max(0, width - block.width) / 2, 0);

export const framed = (block: Block, radius: number, look: Partial<PathMark>): Block => ({
  ...block,
  marks: [path(box(0.5, 0.5, block.width - 1, block.height - 1, radius), look), ...block.marks],
});

/** Text that wraps at `room`. It is centred unless `look` anchors it at its start. */
export function paragraph(text: string, room: number, look: Partial<TextMark> = {}): Block {
  const { size = 12, weight, anchor } = look;
  const lines = wrapped(text, size, room, weight === '600');
  const width = Math.ceil(Math.max(0, ...lines.map((line) => measure(line, size, weight === '600'))));
  const lineHeight = Math.round(size * 1.4);
  return {
    width,
    height: lines.length * lineHeight,
    marks: lines.map((line, i) => label(line, anchor === 'start' ? 0 : width / 2, (i + 0.5) * lineHeight, look)),
    alternative: text,
  };
}

const TONES = {
  ok: { ink: LIGHT.leader, fill: LIGHT.surface, stroke: LIGHT.leader },
  bad: { ink: LIGHT.danger, fill: LIGHT['danger-soft'], stroke: LIGHT.danger },
  warn: { ink: LIGHT.ink, fill: LIGHT['warn-soft'], stroke: LIGHT.candidate },
  plain: { ink: LIGHT.ink, fill: LIGHT.surface, stroke: LIGHT['line-strong'] },
  highlighted: { ink: LIGHT.accent, fill: LIGHT.surface, stroke: LIGHT.accent },
};

export function chip(text: string, tone: Tone | 'highlighted', room: number): Block {
  const { ink, ...look } = TONES[tone];
  return framed(padded(paragraph(text, room - 18, { fill: ink }), 8, 2), 10, look);
}
