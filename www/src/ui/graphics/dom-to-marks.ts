import { screenScale } from '../screen-scale.js';
import type { Picture } from './caption.js';
import { fromTheRight, RIGHT_TO_LEFT } from './direction.js';
import { hatchLines } from './hatching.js';
import { box, type Mark, type Matrix, path, type Rectangle, type TextMark, text } from './marks.js';

interface Place {
  /** Where the picture begins in the viewport. */
  left: number;
  top: number;
  /** How much the host page scales the picture's root. */
  scale: number;
  /** The product of the CSS `zoom` values inside the picture. */
  zoom: number;
  /** The part of `zoom` that the browser leaves out of client rectangles, as Safari 18 does. */
  unreportedZoom: number;
  opacity: number;
  clip: Rectangle | null;
  /** The marks of sticky headers, which cover what has scrolled below them. */
  raised: Mark[];
}

/** A snapshot of an SVG or HTML element and its descendants, in the theme's colors and at its layout size. `null` if it is not displayed. */
export function marksFromDom(element: Element): Picture | null {
  const { left, top, width, height } = element.getBoundingClientRect();
  if (width === 0 || height === 0) return null;
  const scale = screenScale(element);
  const marks: Mark[] = [];
  const raised: Mark[] = [];
  visit(element, { left, top, scale, zoom: 1, unreportedZoom: 1, opacity: 1, clip: null, raised }, marks);
  return { width: width / scale, height: height / scale, marks: marks.concat(raised) };
}

/** A client rectangle in the picture's coordinates. */
function inPicture({ x, y, width, height }: DOMRect, { left, top, scale, unreportedZoom }: Place): DOMRect {
  const factor = unreportedZoom / scale;
  return new DOMRect(x * factor - left / scale, y * factor - top / scale, width * factor, height * factor);
}

const boundsOf = (element: Element, place: Place): DOMRect => inPicture(element.getBoundingClientRect(), place);

function withZoom(element: Element, style: CSSStyleDeclaration, place: Place): Place {
  const zoom = place.zoom * (Number(style.zoom) || 1);
  if (zoom === place.zoom || !(element instanceof HTMLElement)) return place;
  const { width, height } = element.getBoundingClientRect();
  const reported = (width + height) / (element.offsetWidth + element.offsetHeight) / place.scale;
  return { ...place, zoom, unreportedZoom: Math.abs(reported - 1) < Math.abs(reported - zoom) ? zoom : 1 };
}

function visit(element: Element, place: Place, layer: Mark[]): void {
  const style = getComputedStyle(element);
  const marks = style.position === 'sticky' && Number(style.zIndex) > 0 ? place.raised : layer;
  if (style.display === 'none' || style.visibility === 'hidden' || element.classList.contains('visually-hidden'))
    return;
  if (element instanceof SVGClipPathElement || element instanceof SVGDefsElement) return;
  const opacity = place.opacity * Number(style.opacity);
  if (opacity === 0) return;
  const zoomed = withZoom(element, style, place);
  const here = { ...zoomed, opacity, clip: clipOf(element, style, zoomed) };
  if (element instanceof SVGTextElement) return void letters(element, style, here, marks);
  if (element instanceof SVGGeometryElement) return void shape(element, style, here, marks);
  if (element instanceof HTMLElement) background(boundsOf(element, here), style, here, marks);
  for (const node of element.childNodes) {
    if (node instanceof Element) visit(node, here, marks);
    else if (node instanceof Text && element instanceof HTMLElement) words(node, style, here, marks);
  }
  if (element.classList.contains('omits')) ellipsis(element, style, here, marks);
  if (element instanceof HTMLElement) highlight(element, style, { ...here, clip: place.clip }, marks);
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
      matrix,
      fill,
      stroke,
      opacity: place.opacity,
      clip: place.clip,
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
    const content = node.textContent ?? '';
    // A title is only a tooltip.
    if (content.trim() === '' || node.parentElement instanceof SVGTitleElement) continue;
    const style = node.parentElement ? getComputedStyle(node.parentElement) : whole;
    const first = Math.min(at, element.getNumberOfChars() - 1);
    const { x, y } = element.getStartPositionOfChar(first);
    // Centered text must stay centered in another font.
    const isMiddle = style.textAnchor === 'middle';
    const half = isMiddle ? element.getSubStringLength(first, content.length) / 2 : 0;
    // The first letter of a right-to-left text is not at its left edge.
    const bounds = RIGHT_TO_LEFT.test(content) && content === element.textContent ? element.getBBox() : undefined;
    at += content.length;
    const central = ['central', 'middle'].includes(style.dominantBaseline);
    // Browsers disagree on whether the start of centered text includes its baseline's shift, but not on where its letters are.
    const cell = element.getExtentOfChar(first);
    const stroke = Number.parseFloat(style.strokeWidth) > 0 ? colour(style.stroke) : null;
    marks.push(
      text(content, (bounds?.x ?? x) + half, central ? cell.y + cell.height / 2 : y, {
        matrix,
        stroke,
        fill: colour(style.fill),
        opacity: place.opacity,
        clip: place.clip,
        ...fontOf(style),
        fillOpacity: Number(style.fillOpacity),
        strokeWidth: Number.parseFloat(style.strokeWidth),
        anchor: isMiddle ? 'middle' : 'start',
        baseline: central ? 'central' : 'alphabetic',
      }),
    );
  }
}

function matrixOf(element: SVGGraphicsElement, { left, top, scale }: Place): Matrix | null {
  const matrix = element.getScreenCTM();
  if (!matrix) return null;
  const { a, b, c, d, e, f } = matrix;
  return [a / scale, b / scale, c / scale, d / scale, (e - left) / scale, (f - top) / scale];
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
  const { x, y, width, height } = boundsOf(element, place);
  return common([x, y, width, height], place.clip);
}

function common(a: Rectangle, b: Rectangle | null): Rectangle {
  if (!b) return a;
  const [x, y] = [Math.max(a[0], b[0]), Math.max(a[1], b[1])];
  const right = Math.min(a[0] + a[2], b[0] + b[2]);
  return [x, y, Math.max(0, right - x), Math.max(0, Math.min(a[1] + a[3], b[1] + b[3]) - y)];
}

// ---------------------------------------------------------------- HTML

/** Background and border of a box. Borders are of one look all around. */
function background(at: DOMRect, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const { x, y } = at;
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
  const { opacity, clip } = place;
  marks.push(path(d, { fill, stroke, strokeWidth: width, dash, opacity, clip }));
  const hatch = /^repeating-linear-gradient\(135deg, (\w+\(.*?\))/.exec(style.backgroundImage)?.[1];
  if (hatch) marks.push(path(hatchLines(at), { stroke: colour(hatch), strokeWidth: 2, opacity, clip }));
}

/** The "…" of a box that omits its text. On the page it is generated content, which has no node. */
function ellipsis(element: Element, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const { x, width, bottom } = boundsOf(element, place);
  const look = { fill: colour(style.color), opacity: place.opacity, clip: place.clip, ...fontOf(style) };
  marks.push(text('…', x + width / 2, bottom - 3, { ...look, anchor: 'middle' }));
}

/** The CSS outline of a box, unless it marks the focus. */
function highlight(element: HTMLElement, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  if (style.outlineStyle === 'none' || element.matches(':focus, :focus-within')) return;
  const { x, y, width, height } = boundsOf(element, place);
  const strokeWidth = Number.parseFloat(style.outlineWidth);
  if (strokeWidth === 0) return;
  const out = Number.parseFloat(style.outlineOffset) + strokeWidth / 2;
  const radius = Number.parseFloat(style.borderTopLeftRadius) + out;
  const d = box(x - out, y - out, width + 2 * out, height + 2 * out, radius);
  const stroke = colour(style.outlineColor);
  const dash = style.outlineStyle === 'dashed' ? [4, 3] : [];
  marks.push(path(d, { stroke, strokeWidth, dash, opacity: place.opacity, clip: place.clip }));
}

/** A text node, line by line, clipped as on the page. */
function words(node: Text, style: CSSStyleDeclaration, place: Place, marks: Mark[]): void {
  const [left, top, width, height] = place.clip ?? [0, 0, Infinity, Infinity];
  const font = fontOf(style);
  font.size *= place.zoom;
  const isReversed = style.direction === 'rtl';
  for (const { content, at: client } of lines(node)) {
    const at = inPicture(client, place);
    if (at.x >= left + width || at.y >= top + height) continue;
    marks.push(
      text(isReversed ? fromTheRight(content) : content, isReversed ? at.right : at.x, at.y + at.height / 2, {
        anchor: isReversed ? 'end' : 'start',
        fill: colour(style.color),
        opacity: place.opacity,
        clip: place.clip,
        ...font,
        baseline: 'central',
      }),
    );
  }
}

/** The rendered lines of a text node, with their positions. */
function lines(node: Text): { content: string; at: DOMRect }[] {
  if (node.data.trim() === '') return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  const whole = range.getClientRects();
  const [first] = whole;
  if (!first) return [];
  if (whole.length === 1) {
    // The text begins at its first letter, so that code keeps its indentation.
    range.setStart(node, node.data.search(/\S/));
    return [{ content: node.data.replaceAll(/\s+/g, ' ').trim(), at: range.getBoundingClientRect() }];
  }
  const found: { content: string; at: DOMRect }[] = [];
  // A line may end anywhere in Chinese text, and in a word that is too long.
  for (const { segment: letter, index } of new Intl.Segmenter().segment(node.data)) {
    if (letter.trim() === '') continue;
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const at = range.getBoundingClientRect();
    const line = found.at(-1);
    const blank = /\s/.test(node.data[index - 1] ?? '') ? ' ' : '';
    if (line && Math.abs(line.at.y - at.y) < line.at.height / 2) {
      line.content += blank + letter;
      const left = Math.min(line.at.x, at.x);
      line.at = new DOMRect(left, line.at.y, Math.max(line.at.right, at.right) - left, line.at.height);
    } else found.push({ content: letter, at });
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

/** Converts a color such as `oklab(…)` to RGB, because many drawing programs would show it as black. */
function plain(value: string): string {
  const before = known.get(value);
  if (before) return before;
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return value;
  context.fillStyle = value;
  context.fillRect(0, 0, 1, 1);
  const [r, g, b, a = 255] = context.getImageData(0, 0, 1, 1).data;
  const found = a === 255 ? `rgb(${r}, ${g}, ${b})` : `rgba(${r}, ${g}, ${b}, ${Number((a / 255).toFixed(3))})`;
  known.set(value, found);
  return found;
}
