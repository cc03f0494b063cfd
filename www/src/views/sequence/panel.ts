import { html, nothing, render, type TemplateResult } from 'lit';
import { checkOf } from '../../analysis/clients/history-check.js';
import type { Run } from '../../engine/run.js';
import type { CoreStrings } from '../../i18n/index.js';
import { showsText } from '../../scenario/presentation/figure.js';
import { hasReached, type Story } from '../../scenario/presentation/story.js';
import { markView, THEME } from '../../ui/graphics/mark-view.js';
import type { PanelContext, RunPanel } from '../../ui/panel.js';
import { adopt } from '../../ui/sheet.js';
import { layOut, type Strip } from './layout.js';
import { lastStepOf, sequenceOf, traceOf } from './rows.js';
import css from './sequence.css?inline';
import { describeRows, excerpt, MAX_ROWS, type Row, type Sequence, withoutShownCaption } from './sequence.js';
import { wordsOf } from './strings.js';
import type { Trace } from './trace.js';

/** A long story is read this many steps at a time, ahead of the present. */
const STEPS_AHEAD = 2_000;
/** Of a long diagram, the page of rows with the present is drawn, and one more on each side. */
const PAGE = 60;
/** The part of the view that stays below the present row. */
const LOOK_AHEAD = 0.2;
const PRINT_EVENTS = ['beforeprint', 'afterprint'];

export const mount = (context: PanelContext<CoreStrings>): RunPanel => new SequencePanel(context);

/** The sequence diagram of a figure. It scrolls below the names of its columns. */
class SequencePanel implements RunPanel {
  readonly #context: PanelContext<CoreStrings>;
  readonly #observer: ResizeObserver;
  #source: { run: Run; story: Story | null; branch: number; check: unknown; trace: Trace } | undefined;
  #read: { key: string; sequence: Sequence } | undefined;
  #drawn: { key: string; rows: Row[]; view: (present: number) => TemplateResult } | undefined;
  /** The view scrolls only when this changes, so the user can look elsewhere during a pause. */
  #followed = '';
  #isPrinting = false;
  /** Redraws at once before and after printing, because no frame is drawn between the event and the print. */
  readonly #onPrint = ({ type }: Event) => {
    this.#isPrinting = type === 'beforeprint';
    const { run } = this.#context.store;
    if (run) this.update(run);
  };

  constructor(context: PanelContext<CoreStrings>) {
    this.#context = context;
    adopt(context.root, css);
    render(this.#frame(nothing), context.root);
    this.#observer = new ResizeObserver(context.invalidate);
    this.#observer.observe(context.root);
    for (const type of PRINT_EVENTS) addEventListener(type, this.#onPrint);
  }

  update(run: Run): void {
    const { root, store } = this.#context;
    const { step, timeMs } = run.frame().header;
    const presentIn = (rows: Row[]) => rows.findLastIndex((row) => hasReached({ step, timeMs }, row));
    const whole = this.#sequenceOf(run);
    const hasCaptionView = showsText(store.host.markup.figure());
    const sequence = hasCaptionView ? withoutShownCaption(whole, { step, timeMs }, this.#isPrinting) : whole;
    const scroller = root.firstElementChild as HTMLElement;
    const range = drawnRange(presentIn(sequence.rows), this.#isPrinting);
    const width = scroller.clientWidth;
    if (width === 0) return;
    const key = `${range} ${width} ${sequence.rows.length}`;
    if (this.#drawn?.key !== key) this.#drawn = { key, ...this.#draw(sequence, range, width) };
    const present = presentIn(this.#drawn.rows);
    render(this.#frame(this.#drawn.view(present)), root);

    const followed = `${key} ${present} ${scroller.clientHeight}`;
    if (followed !== this.#followed) follow(scroller);
    this.#followed = followed;
  }

  figure(): Element {
    return this.#context.root;
  }

  dispose(): void {
    this.#observer.disconnect();
    for (const type of PRINT_EVENTS) removeEventListener(type, this.#onPrint);
  }

  #sequenceOf(run: Run): Sequence {
    const { store, t } = this.#context;
    const { story, state } = store;
    const { step, branch, headStep } = run.frame().header;
    const old = this.#source;
    const check = checkOf(run);
    const isSame =
      old?.run === run &&
      old.story === story &&
      old.branch === branch &&
      old.check === check &&
      old.trace.step <= headStep;
    this.#source = isSame ? old : { run, story, branch, check, trace: traceOf({ run, story }) };
    const ahead = (Math.floor(step / STEPS_AHEAD) + 2) * STEPS_AHEAD;
    const trace = this.#source.trace.readTo(story ? Math.min(lastStepOf(run, story), ahead) : step);
    const highlight = state.highlight.filter(
      ({ kind }) => kind === 'messages' || kind === 'client' || kind === 'hidden',
    );
    const moves = store.moves?.allowed.length ? store.moves : undefined;
    const key = JSON.stringify([trace.step, highlight, Boolean(moves)]);
    if (!isSame || this.#read?.key !== key) {
      const sequence = sequenceOf(trace, story?.stops ?? [], { run, story, highlight, t, moves });
      this.#read = { key, sequence };
      this.#drawn = undefined;
    }
    return this.#read.sequence;
  }

  #draw(whole: Sequence, [first, end]: Range, room: number) {
    const { t } = this.#context;
    const sequence = excerpt(whole, first, end, t);
    const { width, header, rows } = layOut(sequence, room, THEME, t);
    const picture = (strip: Strip) =>
      html`<svg width=${width} height=${strip.height} viewBox="0 0 ${width} ${strip.height}" aria-hidden="true">${strip.marks.map(markView)}</svg>`;
    const head = picture(header);
    const texts = describeRows(sequence, t);
    const bodies = rows.map((row, i) => html`<span class="visually-hidden">${texts[i]}</span>${picture(row)}`);
    const view = (present: number) => html`
      <div class="sequence-header">${whole.aside && html`<span class="visually-hidden">${whole.aside}</span>`}${head}</div>
      <ol>${bodies.map((body, i) => html`<li class=${i > present ? 'future' : nothing} aria-current=${i === present ? 'step' : nothing}>${body}</li>`)}</ol>
    `;
    return { rows: sequence.rows, view };
  }

  #frame(content: unknown): TemplateResult {
    const { title } = wordsOf(this.#context.t);
    return html`<div class="sequence-view" role="group" tabindex="0" aria-label=${title}>${content}</div>`;
  }
}

type Range = [first: number, end: number];

/** A print has the first rows, or those up to the present if that is later. */
function drawnRange(present: number, isPrinting: boolean): Range {
  const end = Math.max(MAX_ROWS, present + 1);
  if (isPrinting) return [end - MAX_ROWS, end];
  const page = Math.floor(Math.max(0, present) / PAGE);
  return [Math.max(0, page - 1) * PAGE, (page + 2) * PAGE];
}

/** Scrolls the present row into view, with a whole row below the header. The page stays where it is. */
function follow(scroller: HTMLElement): void {
  const row = scroller.querySelector<HTMLElement>('[aria-current]');
  const header = scroller.querySelector<HTMLElement>('.sequence-header')?.offsetHeight ?? 0;
  const latest = row ? row.offsetTop - header : 0;
  const earliest = row ? row.offsetTop + row.offsetHeight - (1 - LOOK_AHEAD) * scroller.clientHeight : 0;
  const rows = [...scroller.querySelectorAll('li')];
  const end = (rows.at(-1)?.offsetTop ?? 0) + (rows.at(-1)?.offsetHeight ?? 0) - scroller.clientHeight;
  const tops = rows.map(({ offsetTop }) => offsetTop - header);
  const top = tops.find((one) => one >= Math.min(latest, earliest, end)) ?? latest;
  // The last rows need room below them to scroll that far.
  scroller.querySelector('ol')?.style.setProperty('padding-block-end', `${end > 0 ? Math.max(0, top - end) : 0}px`);
  scroller.scrollTop = top;
}
