// Lays a sequence diagram out for a width. It needs no DOM, so a picture, a poster and a playing figure share it.

import type { Appearance } from '../../analysis/index.js';
import type { CoreStrings } from '../../i18n/index.js';
import { fromTheRight, isRightToLeft } from '../../ui/graphics/direction.js';
import { box, type Mark, n, type PathMark, path, type TextMark, text } from '../../ui/graphics/marks.js';
import type { Colour, Palette } from '../../ui/graphics/palette.js';
import { measure, wrapped } from '../../ui/graphics/text.js';
import {
  type Actor,
  type Arrow,
  type BannerRow,
  type MessageRow,
  type NoteRow,
  namedFate,
  type Row,
  remarksOf,
  type Sequence,
} from './sequence.js';
import { type Words, wordsOf } from './strings.js';

/** A strip of the diagram. The y of its marks counts from its own top. */
export interface Strip {
  height: number;
  marks: Mark[];
}

export interface Layout {
  /** It exceeds the given width only if the columns cannot be narrower. */
  width: number;
  header: Strip;
  /** One for each row. */
  rows: Strip[];
}

/** A strip without its lifelines, which are interrupted behind its `label`. */
interface Content extends Strip {
  label?: { left: number; right: number; bottom: number };
}

const SIZE = 12;
const LINE = 15;
const ASIDE_SIZE = 11;
const CAPTION = { size: 13, line: 18 };
const MIN_COLUMN = 30;
const MAX_COLUMN = 260;
/** A label may be this wide even if its arrows are shorter. */
const LABEL_ROOM = 400;
const NOTE_ROOM = 190;
const ARROW_PITCH = 9;
const GAP = 6;

const ROLE_COLOURS: Record<Appearance, Colour> = {
  follower: 'follower',
  preCandidate: 'precandidate',
  candidate: 'candidate',
  leader: 'leader',
  crashed: 'crashed',
  paused: 'paused',
};
const TONES: Record<MessageRow['tone'], Colour> = { plain: 'ink', refusal: 'danger', highlighted: 'accent' };

export function layOut(sequence: Sequence, width: number, palette: Palette, t: CoreStrings): Layout {
  const painter = new Painter(sequence.columns, width, palette, t);
  return {
    width: painter.width,
    header: painter.header(sequence.aside),
    rows: sequence.rows.map((row) => painter.row(row)),
  };
}

export const heightOf = (strips: Strip[]): number => strips.reduce((sum, { height }) => sum + height, 0);

/** Each column gets what its name needs and an equal share of the rest. If that is too much, the longest names wrap. */
function columnWidths(names: string[], width: number): number[] {
  const needed = (parts: string[]) => Math.max(MIN_COLUMN, ...parts.map((part) => measure(part, SIZE, true) + 9));
  const sum = (all: number[]) => all.reduce((a, b) => a + b, 0);
  let widths = names.map((name) => needed([name]));
  if (sum(widths) > width) widths = names.map((name) => needed(name.split(' ')));
  for (let most = Math.max(...widths); sum(widths) > width && most > MIN_COLUMN; most--)
    widths = widths.map((one) => Math.max(MIN_COLUMN, Math.min(one, most - 1)));
  const share = Math.max(0, width - sum(widths)) / names.length;
  return widths.map((one) => Math.min(one + share, Math.max(one, MAX_COLUMN)));
}

/** Lines that break between phrases, such as `term=2, `, if that is enough. */
function phraseLines(phrases: string[], room: number): string[] {
  const lines: string[] = [];
  for (const phrase of phrases) {
    const joined = lines.at(-1) + phrase;
    if (lines.length > 0 && measure(joined.trimEnd(), SIZE) <= room) lines[lines.length - 1] = joined;
    else if (measure(phrase.trimEnd(), SIZE) <= room) lines.push(phrase);
    else lines.push(...wrapped(phrase, SIZE, room).map((line) => `${line} `));
  }
  return lines.map((line) => line.trimEnd());
}

const disc = (x: number, y: number, r: number): string => box(x - r, y - r, 2 * r, 2 * r, r);

const widest = (lines: string[], isBold = false): number =>
  Math.max(0, ...lines.map((line) => measure(line, SIZE, isBold)));

/** Draws the rows from the top down, and follows the servers' roles on the way. */
class Painter {
  readonly width: number;
  readonly #columns: (Sequence['columns'][number] & { x: number; width: number })[];
  readonly #palette: Palette;
  readonly #words: Words;

  constructor(columns: Sequence['columns'], width: number, palette: Palette, t: CoreStrings) {
    const names = columns.map(({ name }) => name);
    const widths = columnWidths(names, width);
    const total = widths.reduce((a, b) => a + b, 0);
    this.width = Math.max(width, Math.round(total));
    let left = (this.width - total) / 2;
    this.#columns = columns.map((column, i) => {
      const own = widths[i] as number;
      left += own;
      return { ...column, x: Math.floor(left - own / 2) + 0.5, width: own };
    });
    this.#palette = palette;
    this.#words = wordsOf(t);
  }

  header(aside: string | undefined): Strip {
    const asideLines = aside ? wrapped(aside, ASIDE_SIZE, this.width) : [];
    const top = asideLines.length * LINE + (aside ? GAP / 2 : 0);
    const names = this.#columns.map(({ name, width }) => wrapped(name, SIZE, width - 8, true));
    const height = Math.max(...names.map((lines) => lines.length)) * LINE + 12;
    const marks = this.#columns.flatMap(({ actor, x, width }, i) => {
      const lines = names[i] as string[];
      const across = Math.min(width - 3, Math.max(64, widest(lines, true) + 20));
      const outline = box(x - across / 2, top + 0.5, across, height - 1, typeof actor === 'string' ? 13 : 5);
      return [
        path(outline, { fill: this.#palette.sunken, stroke: this.#palette['line-strong'] }),
        ...this.#lines(lines, x, top + (height - lines.length * LINE) / 2, { weight: '600' }),
      ];
    });
    const asideMarks = this.#lines(asideLines, this.width / 2, 0, { size: ASIDE_SIZE, fill: this.#palette.muted });
    return { height: top + height, marks: [...asideMarks, ...marks] };
  }

  row(row: Row): Strip {
    const content =
      row.kind === 'message' ? this.#message(row) : row.kind === 'note' ? this.#note(row) : this.#banner(row);
    const { height, label } = content;
    const lifelines = this.#columns.map((column) => {
      const isCovered = label && column.x > label.left - 3 && column.x < label.right + 3;
      const stretch = (from: number, to: number) => `M${n(column.x)} ${from}L${n(column.x)} ${to}`;
      if (row.kind !== 'note' || !row.look || !row.actors.includes(column.actor))
        return this.#lifeline(
          isCovered ? stretch(0, GAP - 2) + stretch(label.bottom, height) : stretch(0, height),
          column.look,
        );
      const above = this.#lifeline(stretch(0, GAP), column.look);
      column.look = row.look;
      return [above, this.#lifeline(stretch(GAP, height), row.look)];
    });
    return { height, marks: [...lifelines.flat(), ...content.marks] };
  }

  #lifeline(d: string, look: Appearance | undefined): PathMark {
    if (look === 'crashed' || look === 'paused') return path(d, { stroke: this.#palette['line-strong'], dash: [1, 4] });
    if (!look || look === 'follower') return path(d, { stroke: this.#palette['line-strong'] });
    return path(d, { stroke: this.#palette[ROLE_COLOURS[look]], strokeWidth: look === 'leader' ? 3 : 2 });
  }

  #message(row: MessageRow): Content {
    const colour = this.#palette[TONES[row.tone]];
    const ends = row.arrows.flatMap(({ from, to }) => [this.#x(from), this.#x(to)]);
    const [left, right] = [Math.min(...ends), Math.max(...ends)];
    const room = Math.min(this.width - 4, Math.max(right - left - 16, LABEL_ROOM));
    const fate = namedFate(row);
    const remarks = [...remarksOf(row, this.#words), ...(fate ? [this.#words.fate[fate]] : [])];
    const title = remarks.length > 0 ? `${row.name} (${this.#words.list(remarks)})` : row.name;
    const names = wrapped(title, SIZE, room, true);
    const values = phraseLines(
      row.arguments.map((one, i, all) => (i < all.length - 1 ? `${one}, ` : one)),
      room,
    );
    const oneLine = widest(names, true) + GAP + widest(values);
    const isOneLine = names.length === 1 && values.length === 1 && oneLine <= room;
    const across = isOneLine ? oneLine : Math.max(widest(names, true), widest(values));
    const x = this.#inside((left + right) / 2, across);
    // The name ends and the arguments begin at one point, so their distance does not depend on the font.
    const joint = x - across / 2 + widest(names, true);
    const bold = { weight: '600', fill: colour };
    const marks: Mark[] = isOneLine
      ? [
          ...this.#lines(names, joint, GAP, { ...bold, anchor: 'end' }),
          ...this.#lines(values, joint + GAP, GAP, { anchor: 'start' }),
        ]
      : [...this.#lines(names, x, GAP, bold), ...this.#lines(values, x, GAP + names.length * LINE)];
    const bottom = GAP + (isOneLine ? 1 : names.length + values.length) * LINE + 1;
    const length = ({ from, to }: Arrow) => Math.abs(this.#x(to) - this.#x(from));
    for (const [i, arrow] of row.arrows.toSorted((a, b) => length(a) - length(b)).entries())
      marks.push(...this.#arrow(arrow, bottom + 5.5 + i * ARROW_PITCH, row, colour));
    const label = { left: x - across / 2, right: x + across / 2, bottom };
    return { height: bottom + row.arrows.length * ARROW_PITCH + 4, marks, label };
  }

  /** Draws an arrow. One that has not arrived stops short of its receiver, with a cross if it is lost and otherwise with a ring. */
  #arrow({ from, to, fate }: Arrow, y: number, { isReply, isCopy }: MessageRow, colour: string): Mark[] {
    const [start, goal] = [this.#x(from), this.#x(to)];
    const way = Math.sign(goal - start);
    const arrives = fate === 'arrived' || fate === 'late';
    const end = goal - way * (arrives ? 1.5 : 13);
    const point = (dx: number, dy: number) => `${n(end + way * dx)} ${n(y + dy)}`;
    const { surface, danger } = this.#palette;
    const tip = arrives
      ? path(`M${point(0, 0)}L${point(-8, -3.5)}L${point(-8, 3.5)}Z`, { fill: colour })
      : fate === 'lost'
        ? path(`M${point(-4, -4)}L${point(4, 4)}M${point(-4, 4)}L${point(4, -4)}`, { stroke: danger, strokeWidth: 2 })
        : path(disc(end, y, 3), { fill: surface, stroke: colour });
    return [
      path(`M${n(start)} ${n(y)}L${point(-4, 0)}`, { stroke: colour, strokeWidth: 1.2, dash: isReply ? [5, 3] : [] }),
      path(disc(start, y, 2.5), fate === 'late' || isCopy ? { fill: surface, stroke: colour } : { fill: colour }),
      tip,
    ];
  }

  /** Draws a note. Neighbouring columns share one box. Boxes that would touch go below each other. */
  #note({ text: words, actors, look, isFault }: NoteRow): Content {
    const spans: [number, number][] = [];
    for (const [i, { actor, x }] of this.#columns.entries()) {
      if (!actors.includes(actor)) continue;
      const last = spans.at(-1);
      if (last && actors.includes(this.#columns[i - 1]?.actor as Actor)) last[1] = x;
      else spans.push([x, x]);
    }
    const phrases = words.split(/(?<=, |，)/);
    const { surface, sunken, ink } = this.#palette;
    const stroke = this.#palette[isFault || look === 'crashed' ? 'danger' : look ? ROLE_COLOURS[look] : 'line-strong'];
    const [fill, textFill] = look || isFault ? [surface, stroke] : [sunken, ink];
    const marks: Mark[] = [];
    let [top, bottom, taken] = [GAP, GAP, Number.NEGATIVE_INFINITY];
    for (const [left, right] of spans) {
      const lines = phraseLines(phrases, Math.min(this.width - 14, this.#noteRoom(phrases, left, right)));
      const across = Math.min(this.width - 1, Math.max(widest(lines) + 10, right - left + 24));
      const x = this.#inside((left + right) / 2, across);
      if (x - across / 2 < taken + 3) top = bottom + 3;
      const height = lines.length * LINE + 6;
      marks.push(
        path(box(x - across / 2, top + 0.5, across, height - 1, 4), { fill, stroke }),
        ...this.#lines(lines, x, top + 3, { fill: textFill }),
      );
      // A box that covers other lifelines too has a dot on each of its own.
      const covered = this.#columns.filter((column) => Math.abs(column.x - x) < across / 2 + 2);
      const own = covered.filter((column) => column.x >= left && column.x <= right);
      if (own.length < covered.length)
        marks.push(...own.map((column) => path(disc(column.x, top, 3), { fill: textFill })));
      taken = x + across / 2;
      bottom = Math.max(bottom, top + height);
    }
    return { height: bottom + 2, marks };
  }

  /** A note covers no other lifeline, unless one of its phrases is too long for that. */
  #noteRoom(phrases: string[], left: number, right: number): number {
    const others = this.#columns.map(({ x }) => x).filter((x) => x < left || x > right);
    const from = Math.max(0, ...others.filter((x) => x < left));
    const to = Math.min(this.width, ...others.filter((x) => x > right));
    const free = Math.min(right - left + 2 * Math.min(left - from, to - right), to - from) - 18;
    const longest = widest(phrases);
    return Math.max(free, Math.min(longest + 4, NOTE_ROOM));
  }

  #banner({ kind, text: words }: BannerRow): Content {
    const { size, line } = kind === 'caption' ? CAPTION : { size: SIZE, line: LINE };
    const isReversed = kind === 'caption' && isRightToLeft(words);
    const lines = wrapped(words, size, this.width - 20).map((one) => (isReversed ? fromTheRight(one) : one));
    const height = lines.length * line + 10;
    const { muted, ink, sunken, surface, line: edge, 'line-strong': strong, 'warn-soft': soft } = this.#palette;
    const look = {
      caption: { fill: soft, stroke: edge },
      network: { fill: sunken, stroke: strong, dash: [4, 3] },
      omission: { fill: surface },
    }[kind];
    const marks = [
      path(box(0.5, GAP + 2.5, this.width - 1, height - 1, 4), look),
      ...this.#lines(lines, this.width / 2, GAP + 7, { size, fill: kind === 'omission' ? muted : ink }, line),
    ];
    return { height: height + 2 * GAP, marks };
  }

  #lines(lines: string[], x: number, top: number, look: Partial<TextMark> = {}, pitch = LINE): TextMark[] {
    const plain = { size: SIZE, fill: this.#palette.ink, anchor: 'middle', baseline: 'central' } as const;
    return lines.map((line, i) => text(line, x, top + (i + 0.5) * pitch, { ...plain, ...look }));
  }

  #x(actor: Actor): number {
    return this.#columns.find((column) => column.actor === actor)?.x ?? 0;
  }

  /** The centre nearest to `x` at which something of this width stays inside the diagram. */
  #inside(x: number, across: number): number {
    return Math.max(across / 2 + 0.5, Math.min(x, this.width - across / 2 - 0.5));
  }
}
