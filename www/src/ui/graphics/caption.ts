import { box, type Drawing, type Mark, path, text } from './marks.js';

/** A figure that does not say yet what it shows. */
export interface Picture extends Omit<Drawing, 'background'> {
  /** What of the run it shows, if that is not its present moment. */
  about?: string;
  /** What it shows if that is not the shown run, and how many rules of Raft were off there. */
  instead?: { id: string; title: string; rulesOff: number };
}

export interface Caption {
  title: string;
  /** What makes it another protocol than Raft; empty if it is Raft. */
  modified: string;
}

export interface CaptionLook {
  surface: string;
  ink: string;
  danger: string;
  'danger-soft': string;
  font: string;
}

const MARGIN = 16;
const HEIGHT = 44;
const BADGE = 12;

/** The picture under a line that says what it shows. `widthOf` measures letters. */
export function captioned(
  { width, height, marks }: Picture,
  { title, modified }: Caption,
  look: CaptionLook,
  widthOf: (words: string, size: number) => number,
): Drawing {
  const { ink, danger, font, surface } = look;
  const badge = modified === '' ? 0 : widthOf(modified, BADGE) + 28;
  const all = Math.max(width, widthOf(title, 14) + badge + MARGIN) + 2 * MARGIN;
  const middle = HEIGHT / 2;
  const whole: Mark[] = marks.map((mark) => lowered(mark, MARGIN, HEIGHT));
  whole.push(text(title, MARGIN, middle, { fill: ink, weight: '650', font, baseline: 'central' }));
  if (badge > 0) {
    whole.push(
      path(box(all - MARGIN - badge, middle - 11, badge, 22, 6), { fill: look['danger-soft'], stroke: danger }),
      text(modified, all - MARGIN - badge / 2, middle, {
        fill: danger,
        weight: '650',
        size: BADGE,
        font,
        anchor: 'middle',
        baseline: 'central',
      }),
    );
  }
  return { width: all, height: height + HEIGHT + MARGIN, background: surface, marks: whole };
}

export function lowered(mark: Mark, x: number, y: number): Mark {
  const [a, b, c, d, e, f] = mark.matrix;
  const clip = mark.clip && ([mark.clip[0] + x, mark.clip[1] + y, mark.clip[2], mark.clip[3]] as const);
  return { ...mark, matrix: [a, b, c, d, e + x, f + y], clip };
}
