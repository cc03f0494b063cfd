// Carries what the user wrote for one run over to the next post of that run.

import type { Cluster } from '../../src/engine.js';
import { languageIn, type Strings } from '../../src/i18n/index.js';
import { type Annotations, byPosition, type Caption } from '../../src/publish/captions/annotations.js';
import { annotateRun } from '../../src/publish/captions/auto-captions.js';
import { unmarkedWording } from '../../src/publish/captions/unmarked-wording.js';
import { timeIn } from '../../src/scenario/presentation/story.js';
import { actionsOf, readSavedRun } from '../../src/store/author-marks.js';
import { numbered, withOpeningInRange } from './caption-edits.js';
import { NO_REST, viewsOf, withView } from './options.js';

export interface Post {
  run: Cluster;
  annotations: Annotations;
  options: Record<string, string | undefined>;
}

/**
 * A three-way merge. The user's edits are whatever differs from the captions that the earlier run would get, unless it is marked as
 * generated. They apply as far as both runs have the same steps, and later ones become `unplaced`. Moves both runs.
 */
export function withEarlierEdits(next: Post, earlier: Post, t: Strings): Omit<Post, 'run'> {
  const shared = lastSharedStep(next, earlier);
  const fits = ({ step = 0 }: Caption): boolean => step <= shared;
  const { step: end } = earlier.run.frame().header;
  // An address without `until` never had generated captions.
  const base: Annotations =
    earlier.annotations.until === undefined ? { title: '', captions: [] } : annotateRun(earlier.run, t).annotations;
  earlier.run.seek(end);
  const unmarked = unmarkedCaptions(earlier, t);
  const wasGenerated = (one: Caption): boolean => one.isGenerated || generatedAt(unmarked, one)?.text === one.text;
  // Another release, or another language, words a generated caption differently.
  const saved = earlier.annotations.captions
    .map((one) => ({ step: earlier.run.stepAt(one.timeMs), ...one }))
    .map((one): Caption => (wasGenerated(one) && generatedAt(base.captions, one)) || one);
  const differing = numbered(without(saved, base.captions));
  const typed = differing.filter(({ isGenerated }) => !isGenerated);
  // A run may have no caption where a shorter or a longer one has, as when a second write turns the first into a series.
  const replacing = typed.filter((one) => !generatedAt(saved, one) && generatedAt(next.annotations.captions, one));
  const removed = [...without(base.captions, saved), ...replacing]
    .map(({ step = 0 }) => step)
    .concat(earlier.annotations.removed ?? [])
    .filter((step) => step <= shared);
  const generated = next.annotations.captions.filter(({ step = 0 }) => !removed.includes(step));
  const dormant = new Set(removed.filter((step) => !next.annotations.captions.some((one) => one.step === step)));
  // Another release may also tell an event at another step. Today's caption of it counts as removed, so the stored one stays.
  const own = differing.filter((one) => !one.isGenerated || !generatedAt(generated, one));
  const kept = saved.filter((one) => fits(one) && (own.includes(one) || removed.includes(one.step ?? 0)));
  const captions = [...without(generated, kept), ...kept].sort(byPosition);

  const typedTitle = earlier.annotations.title === base.title ? '' : earlier.annotations.title;
  const title = (shared >= 0 && typedTitle) || next.annotations.title || typedTitle;
  const texts = [
    typedTitle,
    ...typed.map(({ text }) => text),
    ...[earlier, next].flatMap(({ annotations }) => annotations.unplaced ?? []),
  ];
  const placed = ['', title, ...captions.map(({ text }) => text)].map((text) => text.trim());
  const unplaced = [...new Set(texts)].filter((text) => !placed.includes(text.trim()));
  const annotations = { ...next.annotations, title, captions, unplaced, removed: [...dormant] };
  if (shared < 0)
    return {
      annotations,
      options: withView(next.options, 'title', title !== '' && viewsOf(earlier.options).includes('title')),
    };

  const shown = numbered(captions);
  const numberOf = (caption: Caption | undefined): string | undefined => {
    const found = shown.find((one) => one === caption) ?? shown.find(({ step }) => step === caption?.step);
    return found && String(shown.indexOf(found) + 1);
  };
  /** A caption may have another number now. A moment that is gone gets its default. */
  const moment = (name: string, byDefault: string | undefined): string | undefined => {
    const value = earlier.options[name];
    if (!value || value === NO_REST || (name === 'start' && value === byDefault)) return value;
    const timeMs = timeIn(value);
    if (timeMs !== undefined) return earlier.run.stepAt(timeMs) <= shared ? value : byDefault;
    const caption = numbered(saved)[Number(value) - 1];
    return (caption && fits(caption) && numberOf(caption)) || byDefault;
  };
  const moments = {
    start: moment('start', next.options.start),
    end: moment('end', next.options.end),
    rest: moment('rest', numberOf(numbered(next.annotations.captions)[Number(next.options.rest) - 1])),
  };
  return { annotations, options: withOpeningInRange({ ...next.options, ...earlier.options, ...moments }, shown) };
}

/** For an address that marks no caption as generated, the captions that its run got when it was stored. Moves the run. */
function unmarkedCaptions({ run, annotations: { captions, until } }: Post, t: Strings): Caption[] {
  if (until === undefined || captions.some(({ isGenerated }) => isGenerated)) return [];
  return annotateRun(run, { ...t, postWords: unmarkedWording(languageIn(t.tag)) }).annotations.captions;
}

const generatedAt = (captions: Caption[], { step }: Caption): Caption | undefined =>
  captions.find((one) => one.isGenerated && one.step === step);

const without = (captions: Caption[], others: Caption[]): Caption[] =>
  captions.filter(({ step, text }) => !others.some((one) => one.step === step && one.text === text));

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

/** Whether `next` has the scenario and the seed of `earlier`, and begins with all its actions. */
export function continues(next: Cluster, earlier: Cluster): boolean {
  const theirs = actionsOf(readSavedRun(earlier));
  const ours = actionsOf(readSavedRun(next)).slice(0, theirs.length);
  return !differ(next.experiment, earlier.experiment) && !differ(ours, theirs);
}

/** The last step of `next` up to which both runs are the same. It is -1 for another scenario or seed. */
function lastSharedStep(next: Post, earlier: Post): number {
  if (differ(next.run.experiment, earlier.run.experiment)) return -1;
  const ours = actionsOf(readSavedRun(next.run));
  const theirs = actionsOf(readSavedRun(earlier.run));
  const firstDifferent = [
    ours.find((one, at) => differ(one, theirs[at])),
    theirs.find((one, at) => differ(one, ours[at])),
  ];
  return Math.min(next.annotations.until ?? 0, ...firstDifferent.flatMap((one) => one?.step ?? []));
}
