// Carries what the user wrote for one run over to the next post of that run.

import type { Cluster } from '../../src/engine.js';
import type { Strings } from '../../src/i18n/index.js';
import { timeIn } from '../../src/model/story.js';
import { type Annotations, byPosition, type Caption } from '../../src/posts/annotations.js';
import { annotateRun } from '../../src/posts/auto-captions.js';
import { actionsOf, readSavedRun } from '../../src/state/author-marks.js';
import { NO_REST, viewsOf, withView } from './options.js';

export interface Post {
  run: Cluster;
  annotations: Annotations;
  options: Record<string, string | undefined>;
}

/**
 * A three-way merge. The user's edits are whatever differs from the captions that the earlier run would get. They apply as far as both
 * runs have the same steps, and later ones become `unplaced`. Moves both runs.
 */
export function withEarlierEdits(next: Post, earlier: Post, t: Strings): Omit<Post, 'run'> {
  const shared = lastSharedStep(next, earlier);
  const fits = ({ step = 0 }: Caption): boolean => step <= shared;
  const saved = earlier.annotations.captions.map((one) => ({ step: earlier.run.stepAt(one.timeMs), ...one }));
  // An address without `until` never had generated captions.
  const base: Annotations =
    earlier.annotations.until === undefined ? { title: '', captions: [] } : annotateRun(earlier.run, t).annotations;
  const typed = without(saved, base.captions).filter(({ text }) => text.trim() !== '');
  const removed = without(base.captions, saved).filter(fits);
  const generated = next.annotations.captions.filter(({ step }) => !removed.some((one) => one.step === step));
  const kept = saved.filter(
    (one) => fits(one) && (typed.includes(one) || removed.some(({ step }) => step === one.step)),
  );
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
  const annotations = { ...next.annotations, title, captions, unplaced };
  if (shared < 0)
    return {
      annotations,
      options: withView(next.options, 'title', title !== '' && viewsOf(earlier.options).includes('title')),
    };

  const numbered = (all: Caption[]): Caption[] => all.filter(({ text }) => text.trim() !== '');
  /** A caption may have another number now. A moment that is gone gets its default. */
  const moment = (name: string): string | undefined => {
    const value = earlier.options[name];
    if (!value || value === NO_REST || value === next.options[name]) return value;
    const timeMs = timeIn(value);
    if (timeMs !== undefined) return earlier.run.stepAt(timeMs) <= shared ? value : next.options[name];
    const at = numbered(captions).findIndex(
      (one) => fits(one) && one.step === numbered(saved)[Number(value) - 1]?.step,
    );
    return at < 0 ? next.options[name] : String(at + 1);
  };
  return {
    annotations,
    options: { ...next.options, ...earlier.options, start: moment('start'), end: moment('end'), rest: moment('rest') },
  };
}

const without = (captions: Caption[], others: Caption[]): Caption[] =>
  captions.filter(({ step, text }) => !others.some((one) => one.step === step && one.text === text));

const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

export const hasActions = (run: Cluster): boolean => actionsOf(readSavedRun(run)).length > 0;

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
