import { can } from '../../engine/run.js';
import { type IndexPointer, LETTER, type Overwritten } from '../../scenario/presentation/log-cells.js';
import { whileAlive } from '../../store/failure.js';
import type { Store } from '../../store/store.js';
import { screenScale } from '../../ui/screen-scale.js';
import { adopt } from '../../ui/sheet.js';
import { isComposing } from '../../util/key-event.js';
import { type DrawnCell, type Explanation, explainCell, explainMessage, explainTimer } from './explain.js';
import css from './tooltip.css?inline';

/** A pointer that only crosses the figure opens nothing. */
const DELAY_MS = 250;
const REFRESH_MS = 100;
/** During playback a message arrives before it can be read about, so its explanation stays this long. */
const LINGER_MS = 4000;
/** The distance from the subject, and from the edges of the figure. */
const GAP = 4;
/** The explanation of a cell stays clear of all logs, unless they are higher than this. */
const MAX_LOGS = 200;

/** A server, a message or a cell of the logs. */
interface Subject {
  kind: 'server' | 'message' | 'at';
  /** The value of its `data-` attribute. Elements are reused for other subjects, so it is looked up by this. */
  value: string;
}

const KINDS = ['server', 'message', 'at'] as const;
const isSame = (a: Subject | null, b: Subject | null): boolean => a?.kind === b?.kind && a?.value === b?.value;

/** Shows the explanation of what the user points at or taps, in one run of a figure. It lies over the figure, and takes no clicks. */
export class Tooltip {
  readonly #root: HTMLElement;
  readonly #store: Store;
  readonly #element = document.createElement('div');
  readonly #heading = document.createElement('b');
  readonly #text = document.createElement('span');
  /** It stays set after Escape, so that the tooltip does not open again until the pointer has left. */
  #subject: Subject | null = null;
  #seenAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #listeners: AbortController | undefined;

  constructor(root: HTMLElement, store: Store) {
    this.#root = root;
    this.#store = store;
    adopt(root, css);
    this.#element.className = 'explanation';
    this.#element.role = 'tooltip';
    this.#element.append(this.#heading, ' ', this.#text);
    // The logs' own line about a cell is left to keyboard users.
    root.addEventListener('keyup', ({ key }) => {
      if (key !== 'Escape') root.classList.remove('explains');
    });
  }

  /** `target` is that of the event while it was dispatched. */
  handle({ type, pointerType }: PointerEvent, target: Element): void {
    const isTap = type === 'pointerup';
    if (pointerType === 'touch' && !isTap) return;
    this.#root.classList.add('explains');
    const subject = type === 'pointerleave' ? null : this.#subjectAt(target);
    if (!isTap && isSame(subject, this.#subject)) return;
    const isOpen = this.#element.isConnected;
    this.#close();
    this.#subject = subject;
    if (!subject || (isTap && this.#isTapTaken(target))) return;
    this.#listeners = new AbortController();
    const options = { signal: this.#listeners.signal, capture: true };
    addEventListener('keydown', (event) => event.key === 'Escape' && !isComposing(event) && this.#close(), options);
    addEventListener('pointerdown', (event) => event.composedPath().includes(target) || this.#close(), options);
    // A message would be gone after the delay.
    if (isTap || isOpen || subject.kind === 'message') this.#refresh();
    else this.#timer = setTimeout(this.#refresh, DELAY_MS);
  }

  #subjectAt(target: Element): Subject | null {
    // The second run of a comparison lies inside the first one's root.
    if (target.closest('.shell') !== this.#root) return null;
    for (const kind of KINDS) {
      const value = target.closest(`[data-${kind}]`)?.getAttribute(`data-${kind}`);
      if (value) return { kind, value };
    }
    return null;
  }

  /** Whether a tap crashes a server, or pauses a figure without controls. */
  #isTapTaken(target: Element): boolean {
    const { host, moves } = this.#store;
    return target.closest('.takes-taps [data-server]') !== null || (!host.markup.figure()?.controls && !moves?.count);
  }

  #close(): void {
    clearTimeout(this.#timer);
    this.#listeners?.abort();
    this.#element.remove();
  }

  /** Keeps the words and the position true while the run moves. */
  readonly #refresh = (): void => {
    const subject = this.#subject;
    const mark = subject && this.#root.isConnected && this.#markOf(subject);
    const explanation = mark && whileAlive(() => this.#explain(subject, mark));
    const now = performance.now();
    if (explanation) {
      this.#seenAt = now;
      this.#show(explanation, mark, subject.kind !== 'message');
    } else if (subject?.kind !== 'message' || !this.#store.state.playing || now > this.#seenAt + LINGER_MS) {
      this.#close();
      this.#subject = null;
      return;
    }
    this.#timer = setTimeout(this.#refresh, REFRESH_MS);
  };

  #markOf({ kind, value }: Subject): Element | undefined {
    const marks = [...this.#root.querySelectorAll(`[data-${kind}="${value}"]`)];
    return marks.find((mark) => mark.closest('.shell') === this.#root);
  }

  #explain({ kind, value }: Subject, mark: Element): Explanation | null {
    const { run, t, story } = this.#store;
    if (!run || !can(run, 'raft')) return null;
    if (kind === 'at') return explainCell(run, readCell(mark, value), t, story?.given);
    return (kind === 'server' ? explainTimer : explainMessage)(run, Number(value), t);
  }

  /** Above the mark, or else below it. Unless it `follows`, it stays where it opened. */
  #show({ heading, text }: Explanation, mark: Element, follows: boolean): void {
    const element = this.#element;
    const figure = this.#root.querySelector('.figure') ?? this.#root.closest('.figure');
    if (this.#heading.textContent !== heading) this.#heading.textContent = heading;
    if (this.#text.textContent !== text) this.#text.textContent = text;
    if (!figure || (element.isConnected && !follows)) return;
    if (!element.isConnected) figure.append(element);
    const scale = screenScale(figure);
    const origin = figure.getBoundingClientRect();
    const box = (mark.querySelector(':scope > :is(.halo, .target)') ?? mark).getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height } = element;
    const inside = (at: number, size: number, room: number) => Math.max(GAP, Math.min(at, room - size - GAP));
    const table = mark.closest('table');
    const { top, bottom } = table && table.offsetHeight <= MAX_LOGS ? table.getBoundingClientRect() : box;
    const above = (top - origin.top) / scale - height - GAP;
    // The top of the figure may be scrolled out of view.
    const y = above >= Math.max(GAP, -origin.top / scale) ? above : (bottom - origin.top) / scale + GAP;
    const x = (box.left + box.width / 2 - origin.left) / scale - width / 2;
    element.style.translate = `${Math.round(inside(x, width, figure.clientWidth))}px ${Math.round(inside(y, height, figure.clientHeight))}px`;
  }
}

/** `place` is the cell's server, first index and last index. */
function readCell(cell: Element, place: string): DrawnCell {
  const [server = 0, index = 0] = place.split(':').map(Number);
  return {
    server,
    index,
    is: (look) => cell.querySelector(`.entry.${look}`) !== null,
    overwritten: cell.querySelector<HTMLElement>('[data-was]')?.dataset.was as Overwritten['was'] | undefined,
    marks: (Object.keys(LETTER) as IndexPointer[]).filter((mark) => cell.querySelector(`.log-mark.${mark}`)),
  };
}
