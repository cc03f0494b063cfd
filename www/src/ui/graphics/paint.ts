import type { Mark, PathMark, TextMark } from './marks.js';

/** Paints marks in their order. One unit of theirs is one of the pen's. */
export function paint(pen: OffscreenCanvasRenderingContext2D, marks: readonly Mark[]): void {
  for (const mark of marks) {
    pen.save();
    if (mark.clip) {
      pen.beginPath();
      pen.rect(...mark.clip);
      pen.clip();
    }
    pen.transform(...mark.matrix);
    pen.lineWidth = mark.strokeWidth;
    if (mark.kind === 'path') paintPath(pen, mark);
    else paintText(pen, mark);
    pen.restore();
  }
}

function paintPath(pen: OffscreenCanvasRenderingContext2D, mark: PathMark): void {
  const outline = new Path2D(mark.d);
  if (mark.fill !== null) {
    pen.fillStyle = mark.fill;
    pen.globalAlpha = mark.opacity * mark.fillOpacity;
    pen.fill(outline);
  }
  if (mark.stroke === null) return;
  pen.strokeStyle = mark.stroke;
  pen.globalAlpha = mark.opacity * mark.strokeOpacity;
  pen.lineCap = mark.cap;
  pen.lineJoin = mark.cap === 'round' ? 'round' : 'miter';
  pen.setLineDash([...mark.dash]);
  pen.stroke(outline);
}

function paintText(pen: OffscreenCanvasRenderingContext2D, mark: TextMark): void {
  pen.font = `${mark.weight} ${mark.size}px ${mark.font}`;
  pen.textAlign = mark.anchor === 'middle' ? 'center' : mark.anchor;
  pen.textBaseline = mark.baseline === 'central' ? 'middle' : 'alphabetic';
  if (mark.stroke !== null) {
    pen.strokeStyle = mark.stroke;
    pen.globalAlpha = mark.opacity * mark.strokeOpacity;
    pen.lineJoin = 'round';
    pen.strokeText(mark.text, mark.x, mark.y);
  }
  if (mark.fill === null) return;
  pen.fillStyle = mark.fill;
  pen.globalAlpha = mark.opacity * mark.fillOpacity;
  pen.fillText(mark.text, mark.x, mark.y);
}
