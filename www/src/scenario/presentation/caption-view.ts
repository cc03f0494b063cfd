// What a figure's caption line and its highlights show, in each phase of its player. A caption is true only after its action, so
// while that plays, the figure shows the caption as unfinished.

import type { Words } from '../../analysis/index.js';
import { type Highlight, lastingTargets } from './highlight.js';
import { isPlayingIn, type Phase } from './phase.js';
import type { Knot, Moment, Story } from './story.js';

/** Everything that decides what is shown. */
export interface CaptionScene {
  /** The story that sets the pace, and the place on its axis. `null`: the run plays at an even speed. */
  place: { story: Story; at: number } | null;
  phase: Phase;
  /** The reader has pressed Next, and so has finished the current caption. */
  isHurrying: boolean;
  /** Whether a caption may be shown before it is reached. */
  showsComing: boolean;
  title: string;
  /** Whether the title stands in the caption's line until the first caption. */
  isTitleInLine: boolean;
  /** The caption that the run has reached. */
  caption: Caption | null;
  /** The second run of a comparison. */
  compared: { story: Story | null; caption: Caption | null } | null;
  /** The run has gone on from the step of that caption. */
  hasLeftCaption: boolean;
  /** What the reached caption highlights. */
  highlight: Highlight;
  highlightOf(moment: Moment): Highlight;
  /** Chooses the reader's language. */
  words(text: Words): string;
}

export interface Caption {
  text: string;
  /** The picture has changed since the moment that it describes. */
  isOutdated: boolean;
}

export interface CaptionView {
  coming: ComingCaption | null;
  /** From top to bottom. Two compared runs can have one each. */
  lines: CaptionLine[];
  /** What a screen reader is told: the reached captions, unless one of them is outdated. */
  spoken: string;
  highlight: Highlight;
}

export interface ComingCaption extends Moment, Knot {
  /** How much of its action has played, from 0 to 1. */
  progress: number;
}

export type CaptionLine = ReachedLine | ComingLine;

export interface ReachedLine {
  text: string;
  /**
   * - `current`: it describes the picture.
   * - `leaving`: it stays, muted, while Next plays to a caption that must not be shown early.
   * - `blank`: it is outdated, and playback hides it.
   * - `earlier`: it is outdated, and a paused figure says so.
   */
  look: 'current' | 'leaving' | 'blank' | 'earlier';
}

export interface ComingLine {
  text: string;
  look: 'coming';
  /** The reached captions that it covers. Scripts and screen readers still get them. */
  covers: ReachedLine[];
}

/** A title in the caption's place stays for this share of the way to the first caption. */
const TITLE_SHARE = 0.4;
const SHOWS_COMING: Record<Phase, boolean> = {
  previewing: false,
  paused: false,
  held: true,
  acting: true,
  resting: false,
  leading: true,
};

export function captionView(scene: CaptionScene): CaptionView {
  const { caption, compared, words } = scene;
  const highlight = withoutPastNotes(scene);
  const captions = [caption, compared?.caption].flatMap((one) => one ?? []);
  const reached = distinct(captions.map(({ text }) => text)).map((text) => reachedLine(scene, text, captions));
  const spoken = captions.some(({ isOutdated }) => isOutdated) ? '' : reached.map(({ text }) => text).join(' ');
  const found = findComing(scene);
  if (!found) return { coming: null, lines: reached, spoken, highlight };

  const { coming, index } = found;
  const comingCompared = compared?.story && shownAt(compared.story, index);
  // A second run that has no caption left keeps its last one.
  const kept = comingCompared ? [] : reached.filter(({ text }) => text === captions[1]?.text);
  const covers = reached.filter((line) => !kept.includes(line) && line.look !== 'blank');
  const texts = distinct([coming, comingCompared].flatMap((one) => (one ? words(one.text) : [])));
  return {
    coming,
    lines: [...texts.map((text, i): ComingLine => ({ text, look: 'coming', covers: i === 0 ? covers : [] })), ...kept],
    spoken,
    highlight: lastingTargets(highlight, scene.highlightOf(coming)),
  };
}

/**
 * A note is a claim about its caption's moment, and any later step can make it false. A figure stops a little after its last
 * caption, so the notes on servers and entries stay there for as long as that caption does.
 */
function withoutPastNotes({ hasLeftCaption, highlight, caption, place }: CaptionScene): Highlight {
  if (!hasLeftCaption || !highlight.some(({ kind }) => kind === 'note')) return highlight;
  const isLast = place?.story.stops.every(({ at }) => at <= place.at);
  const stays = isLast && !caption?.isOutdated;
  return highlight.filter((target) => target.kind !== 'note' || (stays && target.on.kind !== 'messages'));
}

function reachedLine({ phase, isHurrying }: CaptionScene, text: string, captions: readonly Caption[]): ReachedLine {
  const isPlaying = isPlayingIn(phase);
  if (isPlaying && isHurrying) return { text, look: 'leaving' };
  const isOutdated = captions.some((one) => one.text === text && one.isOutdated);
  return { text, look: !isOutdated ? 'current' : isPlaying ? 'blank' : 'earlier' };
}

/** The caption whose action is playing, if the reader may see it early, and its index among the stops. */
function findComing(scene: CaptionScene): { coming: ComingCaption; index: number } | undefined {
  const { place, caption, title } = scene;
  if (!place || !scene.showsComing || !SHOWS_COMING[scene.phase]) return undefined;
  const { story, at } = place;
  const index = story.stops.findIndex((stop) => stop.at > at);
  const next = shownAt(story, index);
  if (!next) return undefined;
  const last = story.stops[index - 1];
  const from = last?.at ?? 0;
  const progress = (at - from) / (next.at - from);

  // After a question, the picture gives the answer first.
  if (hasQuestion(caption?.text ?? title) || hasQuestion(scene.compared?.caption?.text ?? '')) return undefined;
  // The reader needs the whole rest to look at a highlight or a note, or to read an answer that was not shown early.
  if (last && progress === 0 && (scene.highlightOf(last).length > 0 || isAnswer(scene, story, last))) return undefined;
  if (!caption && scene.isTitleInLine && progress < TITLE_SHARE) return undefined;
  return { coming: { ...next, progress }, index };
}

/** Whether a caption follows a question, which for the first one may be the title. */
export function isAnswer({ words, title }: Pick<CaptionScene, 'words' | 'title'>, story: Story, stop: Knot): boolean {
  const before = story.stops.findLast(({ at }) => at < stop.at);
  return hasQuestion(before ? words(before.text) : title);
}

const hasQuestion = (text: string): boolean => /[?？؟]/.test(text);

/** Of several captions at one place, a figure shows the last. */
const shownAt = ({ stops }: Story, index: number): (Moment & Knot) | undefined =>
  stops.findLast(({ at }) => at === stops[index]?.at);

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)];
