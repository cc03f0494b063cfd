import type { Picture } from './caption.js';
import { box, type Mark, type Matrix, path, type Rectangle, type TextMark, text } from './marks.js';

/** Where a figure begins in the window. */
interface Origin {
  left: number;
  top: number;
}

interface Place extends Origin {
  opacity: number;
  clip: Rectangle | null;
}

/**
 * What an element and all in it look like just now: SVG and HTML, with the colours of the theme. Places are counted from
 * `origin`, a point of the window.
 */
export function portrait(root: Element, { left, top }: Origin): Mark[] {
  const marks: Mark[] = [];
  atOnce(visit(root, { opacity: 1, clip: null }, () => ({ left, top }), marks));
  return marks;
}

/** An element as a picture; `null` if it is not to be seen. */
export const pictured = (element: Element): Picture | null => atOnce(picturing(element));

/** The same, element by element. In between the page may scroll, but the element has to stay as it is. */
export function* picturing(element: Element): Generator<void, Picture | null> {
  const { width, height } = element.getBoundingClientRect();
  if (width === 0 || height === 0) return null;
  const origin = () => {
    const { left, top } = element.getBoundingClientRect();
    return { left, top };
  };
  const marks: Mark[] = [];
  yield* visit(element, { opacity: 1, clip: null }, origin, marks);
  return { width, height, marks };
}

function atOnce<T>(work: Iterator<void, T>): T {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
  }
}

function* visit(
  element: Element,
  around: Omit<Place, keyof Origin>,
  origin: () => Origin,
  marks: Mark[],
): Generator<void> {
  yield;
  const place = { ...around, ...origin() };
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.classList.contains('visually-hidden'))
    return;
  if (element instanceof SVGClipPathElement || element instanceof SVGDefsElement) return;
  const opacity = place.opacity * Number(style.opacity);
  if (opacity === 0) return;
  const here = { ...place, opacity, clip: clipOf(element, style, place) };
  if (element instanceof SVGTextElement) return void letters(element, style, here, marks);
  if (element instanceof SVGGeometryElement) return void shape(element, style, here, marks);
  if (element instanceof HTMLElement) plate(element.getBoundingClientRect(), style, here, marks);
  for (const node of element.childNodes) {
    if (node instanceof Element) yield* visit(node, here, origin, marks);
    else if (node instanceof Text && element instanceof HTMLElement)
      words(node, style, { ...here, ...origin() }, marks);
  }
}

// ---------------------------------------------------------------- SVG

function shape(element: SVGGeometryElement, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const matrix = matrixOf(element, place);
  const d = outline(element);
  const fill = element instanceof SVGLineElement ? null : colour(style.fill);
  const stroke = Number.parseFloat(style.strokeWidth) > 0 ? colour(style.stroke) : null;
  if (!matrix || d === '' || (fill === null && stroke === null)) return;
  // Only upright lines keep their width while they are drawn wider or narrower.
  const scale = style.vectorEffect === 'non-scaling-stroke' ? matrix[0] : 1;
  marks.push(
    path(d, {
      ...{ matrix, fill, stroke, opacity: place.opacity, clip: place.clip },
      fillOpacity: Number(style.fillOpacity),
      strokeOpacity: Number(style.strokeOpacity),
      strokeWidth: Number.parseFloat(style.strokeWidth) / scale,
      dash: style.strokeDasharray === 'none' ? [] : style.strokeDasharray.split(/[\s,]+/).map(Number.parseFloat),
      cap: style.strokeLinecap as CanvasLineCap,
    }),
  );
}

function outline(element: SVGGeometryElement): string {
  if (element instanceof SVGCircleElement) {
    const [x, y, r] = [element.cx, element.cy, element.r].map(({ baseVal }) => baseVal.value) as [
      number,
      number,
      number,
    ];
    return box(x - r, y - r, 2 * r, 2 * r, r);
  }
  if (element instanceof SVGRectElement) {
    const { x, y, width, height, rx } = element;
    return box(x.baseVal.value, y.baseVal.value, width.baseVal.value, height.baseVal.value, rx.baseVal.value);
  }
  if (element instanceof SVGLineElement) {
    const { x1, y1, x2, y2 } = element;
    return `M${x1.baseVal.value} ${y1.baseVal.value}L${x2.baseVal.value} ${y2.baseVal.value}`;
  }
  if (element instanceof SVGPolygonElement || element instanceof SVGPolylineElement) {
    const points = [...element.points].map(({ x, y }) => `${x} ${y}`).join('L');
    return points && `M${points}${element instanceof SVGPolygonElement ? 'Z' : ''}`;
  }
  return element.getAttribute('d') ?? '';
}

/** The parts of a text one by one, since each may have a place and a look of its own. */
function letters(element: SVGTextElement, whole: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const matrix = matrixOf(element, place);
  if (!matrix || element.getNumberOfChars() === 0) return;
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let at = 0;
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const said = node.textContent ?? '';
    // A title is shown by the pointer alone.
    if (said.trim() === '' || node.parentElement instanceof SVGTitleElement) continue;
    const style = node.parentElement ? getComputedStyle(node.parentElement) : whole;
    const first = Math.min(at, element.getNumberOfChars() - 1);
    const { x, y } = element.getStartPositionOfChar(first);
    // Where another font is at hand, a text in the middle stays there.
    const isMiddle = style.textAnchor === 'middle';
    const half = isMiddle ? element.getSubStringLength(first, said.length) / 2 : 0;
    at += said.length;
    const central = ['central', 'middle'].includes(style.dominantBaseline);
    const stroke = Number.parseFloat(style.strokeWidth) > 0 ? colour(style.stroke) : null;
    marks.push(
      text(said, x + half, y, {
        ...{ matrix, stroke, fill: colour(style.fill), opacity: place.opacity, clip: place.clip, ...fontOf(style) },
        fillOpacity: Number(style.fillOpacity),
        strokeWidth: Number.parseFloat(style.strokeWidth),
        anchor: isMiddle ? 'middle' : 'start',
        baseline: central ? 'central' : 'alphabetic',
      }),
    );
  }
}

function matrixOf(element: SVGGraphicsElement, { left, top }: Place): Matrix | null {
  const matrix = element.getScreenCTM();
  return matrix && [matrix.a, matrix.b, matrix.c, matrix.d, matrix.e - left, matrix.f - top];
}

/** Clip paths that are one rectangle, and boxes that let nothing out. */
function clipOf(element: Element, style: CSSStyleDeclaration, place: Place): Rectangle | null {
  const id = /url\(["']?#([^"')]+)/.exec(element.getAttribute('clip-path') ?? '')?.[1];
  const cut = id && (element.getRootNode() as Document | ShadowRoot).getElementById(id)?.querySelector('rect');
  if (cut && element instanceof SVGGraphicsElement) {
    const matrix = matrixOf(element, place);
    const { x, y, width, height } = cut;
    if (!matrix) return place.clip;
    const [a, , , d, e, f] = matrix;
    const own = [a * x.baseVal.value + e, d * y.baseVal.value + f, a * width.baseVal.value, d * height.baseVal.value];
    return common(own as unknown as Rectangle, place.clip);
  }
  if (!(element instanceof HTMLElement) || style.overflowX === 'visible') return place.clip;
  const { left, top, width, height } = element.getBoundingClientRect();
  return common([left - place.left, top - place.top, width, height], place.clip);
}

function common(a: Rectangle, b: Rectangle | null): Rectangle {
  if (!b) return a;
  const [x, y] = [Math.max(a[0], b[0]), Math.max(a[1], b[1])];
  const right = Math.min(a[0] + a[2], b[0] + b[2]);
  return [x, y, Math.max(0, right - x), Math.max(0, Math.min(a[1] + a[3], b[1] + b[3]) - y)];
}

// ---------------------------------------------------------------- HTML

/** Background and border of a box. Borders are of one look all around. */
function plate(at: DOMRect, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const [x, y] = [at.x - place.left, at.y - place.top];
  const fill = colour(style.backgroundColor);
  const width = style.borderTopStyle === 'none' ? 0 : Number.parseFloat(style.borderTopWidth);
  const stroke = width > 0 ? colour(style.borderTopColor) : null;
  if (fill === null && stroke === null) return;
  const dash = style.borderTopStyle === 'dashed' ? [4, 3] : style.borderTopStyle === 'dotted' ? [1.5, 2.5] : [];
  const d = box(
    x + width / 2,
    y + width / 2,
    at.width - width,
    at.height - width,
    Number.parseFloat(style.borderTopLeftRadius) * (style.borderTopLeftRadius.endsWith('%') ? at.width / 100 : 1),
  );
  marks.push(path(d, { fill, stroke, strokeWidth: width, dash, opacity: place.opacity, clip: place.clip }));
}

/** A text, line by line; what is cut off on the page is cut off here, and what is only to be heard is not there. */
function words(node: Text, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const [left, , width] = place.clip ?? [0, 0, Number.POSITIVE_INFINITY];
  for (const { said, at } of lines(node)) {
    if (at.x - place.left >= left + width) continue;
    marks.push(
      text(said, at.x - place.left, at.y - place.top + at.height / 2, {
        ...{ fill: colour(style.color), opacity: place.opacity, clip: place.clip, ...fontOf(style) },
        baseline: 'central',
      }),
    );
  }
}

/** What stands beside each other, and where that begins. */
function lines(node: Text): { said: string; at: DOMRect }[] {
  if (node.data.trim() === '') return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  const whole = range.getClientRects();
  const [first] = whole;
  if (!first) return [];
  if (whole.length === 1) return [{ said: node.data.replaceAll(/\s+/g, ' ').trim(), at: first }];
  const found: { said: string; at: DOMRect }[] = [];
  // Between some letters a line may end without a blank.
  for (const { 0: word, index } of node.data.matchAll(/[\p{Script=Han}\p{P}]|[^\s\p{Script=Han}\p{P}]+[\p{P}]*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const at = range.getBoundingClientRect();
    const line = found.at(-1);
    const blank = /\s/.test(node.data[index - 1] ?? '') ? ' ' : '';
    if (line && Math.abs(line.at.y - at.y) < line.at.height / 2) line.said += blank + word;
    else found.push({ said: word, at });
  }
  return found;
}

// ---------------------------------------------------------------- looks

function fontOf(style: CSSStyleDeclaration): Pick<TextMark, 'size' | 'weight' | 'font'> {
  return { size: Number.parseFloat(style.fontSize), weight: style.fontWeight, font: style.fontFamily };
}

/** `null`: nothing is to be seen. */
function colour(value: string): string | null {
  if (value === 'none' || value === 'transparent' || /^rgba\(.*, 0\)$/.test(value)) return null;
  return /^(rgb|#|url)/.test(value) ? value : plain(value);
}

const known = new Map<string, string>();

/** What a browser mixes itself, such as `oklab(…)`, many drawing programs show as black. */
function plain(value: string): string {
  const before = known.get(value);
  if (before) return before;
  const brush = document.createElement('canvas').getContext('2d');
  if (!brush) return value;
  brush.fillStyle = value;
  brush.fillRect(0, 0, 1, 1);
  const [r, g, b, a = 255] = brush.getImageData(0, 0, 1, 1).data;
  const found = a === 255 ? `rgb(${r}, ${g}, ${b})` : `rgba(${r}, ${g}, ${b}, ${Number((a / 255).toFixed(3))})`;
  known.set(value, found);
  return found;
}
