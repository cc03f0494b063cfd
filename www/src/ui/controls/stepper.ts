// Back and Next, with which a reader goes through a figure's captions.

import { html, type TemplateResult } from 'lit';
import type { CoreStrings } from '../../i18n/index.js';
import { hasReached, type Moment } from '../../scenario/presentation/story.js';
import { drawIcon } from '../icons.js';
import type { PanelContext } from '../panel.js';
import { dispatch } from '../view.js';
import { readCaptionView } from './caption-view.js';

/** Next takes at most this long to play to its caption. */
const NEXT_MS = 2_000;
/** With so few captions, a playable figure is an exercise, and invites moves from the start. */
const EXERCISE_CAPTIONS = 3;

/** Where the reader is among a figure's captions. */
interface Progress {
  stops: readonly Moment[];
  /** How many of them the run has reached. */
  reached: number;
  /** What the last button does. `start` leaves the preview, and `rejoin` discards the reader's moves. */
  action: 'start' | 'next' | 'again' | 'rejoin';
  previous: Moment | undefined;
  /** The caption on the screen, if the run has not reached it yet. */
  coming: Moment | null;
}

/** `null` if the figure has no Back and Next. */
function readProgress(context: PanelContext<CoreStrings>): Progress | null {
  const { playback, story, run, storyPlayer, host, moves, surface } = context.store;
  const stops = playback?.known?.stops ?? [];
  if (!run || stops.length < 2 || !host.markup.figure()?.controls || !surface.hasStepper) return null;
  const { header } = run.frame();
  const reached = stops.filter((stop) => hasReached(header, stop)).length;
  const isPreview = reached > 1 && !storyPlayer?.hasBegun && story?.rest?.step === header.step;
  const action = !story || moves?.count ? 'rejoin' : isPreview ? 'start' : reached < stops.length ? 'next' : 'again';
  const { coming } = readCaptionView(context.store);
  const previous = coming ? stops[reached - 1] : stops.findLast((stop) => !hasReached(stop, header));
  return { stops, reached, action, previous, coming };
}

/** Whether the reader has captions left, so that an invitation to make a move would lead out of the story. */
export function isMidStory(context: PanelContext<CoreStrings>): boolean {
  const { stops = [], action } = readProgress(context) ?? {};
  return stops.length > EXERCISE_CAPTIONS && (action === 'start' || action === 'next');
}

interface Stepper {
  view: TemplateResult;
  /** It offers Step by step, and Play is the filled button. */
  isOpening: boolean;
}

/** Returns a function that draws Back, "3 of 9" and Next. Its result is `null` while the figure has none. */
export function createStepper(context: PanelContext<CoreStrings>): () => Stepper | null {
  const { store, t, root } = context;
  const show = (stop: Moment | undefined) => stop && dispatch(root, 'moment', String(stop.number));
  /** The caption at which a move left the story. */
  let interrupted: Moment | undefined;

  // A click may come before the buttons have been redrawn, so both read the progress again.
  const back = () => show(readProgress(context)?.previous);
  function advance(): void {
    const { stops = [], reached = 0, action } = readProgress(context) ?? {};
    const { playback, storyPlayer, state } = store;
    const next = action === 'next' ? stops[reached] : undefined;
    // Playback that has not begun would rewind from the caption at which the figure opened.
    storyPlayer?.begin();
    if (next && playback?.playTo(next.number, state.still || state.playing))
      storyPlayer?.arriveWithin(NEXT_MS * state.speed);
    else show(next ?? (action === 'rejoin' ? interrupted : undefined) ?? stops[0]);
  }

  return () => {
    const progress = readProgress(context);
    if (!progress) return null;
    const { stops, reached, action, previous, coming } = progress;
    const current = action === 'start' ? undefined : stops[reached - 1];
    if (action !== 'rejoin') interrupted = current;
    const label = action === 'next' && !current ? 'start' : action;
    // Posts name captions by their published numbers, so a figure that starts at the third begins with "3 of 9".
    const countAt = (stop: Moment | undefined): string =>
      stop ? t.figure.count(stop.number, stops.at(-1)?.number ?? 0) : t.figure.steps(stops.length);
    // A screen reader gets a caption only on arrival, and so its number too.
    const place = coming
      ? html`<span aria-hidden="true">${countAt(coming)}</span><span class="visually-hidden">${countAt(current)}</span>`
      : countAt(current);
    const view = html`<div class="stepper" data-action=${label}>
      <button type="button" class="icon-button" data-do="previous" title=${t.figure.previous} aria-label=${t.figure.previous} aria-disabled=${!previous} @click=${back}>${drawIcon('M10 3 5 8l5 5', false)}</button>
      <span>${place}</span>
      <button type="button" class=${label === 'next' ? 'primary' : ''} data-do="next" @click=${advance}>${t.figure.stepper[label]}</button>
    </div>`;
    return { view, isOpening: label === 'start' };
  };
}
