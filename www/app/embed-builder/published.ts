// What leaves the Embed page: the figure in its code and its file, and the address with which that file is edited again.
//
// The page's own address keeps the whole post, so that its author can move the figure's end. Of a run, what is published holds
// only the branch that is shown, up to that end. A text is published as it was typed.

import type { Cluster } from '../../src/engine.js';
import type { Caption } from '../../src/publish/captions/annotations.js';
import { type Position, timeIn } from '../../src/scenario/presentation/story.js';
import { captionMoments, resolveMoment } from '../../src/store/story/story.js';
import { stepInRun, withRun } from './annotated-scenario.js';
import { addressOf, type BuiltFigure, type Choices, figureOf, sourceOf } from './choices.js';
import { linkUntilNow } from './run-link.js';

export interface Published {
  figure: BuiltFigure;
  /** The hash with which the Embed page reopens that figure. */
  address: string;
}

/** Where the option `end` cuts a post short. */
interface Cut extends Position {
  /** The texts of the captions after it. One of them may have the same step. */
  laterTexts: string[];
}

/** `figure` is that of the choices. */
export async function publish(choices: Choices, figure: BuiltFigure, example: string): Promise<Published> {
  const { source, run, annotations } = choices;
  // Only the Sandbox uses these two. The display data has the labels and notes of the whole run, also from after the figure's end.
  const addressFor = (one: Choices) => addressOf({ ...one, runId: undefined, display: undefined }, example) ?? '';
  if (source !== 'run' || !run?.src?.startsWith('#')) return { figure, address: addressFor(choices) };
  const { src } = run;
  const cut = await findCut(figure);
  return withRun(sourceOf(run), annotations.until, async (cluster) => {
    const isCut = cut !== null && cut.step < cluster.frame().header.headStep;
    if (isCut) moveTo(cluster, cut);
    const until = isCut ? cut.step : annotations.until;
    const captions = annotations.captions.filter((one) => !isCut || isShown(one, cut, cluster));
    const published: Choices = {
      ...choices,
      run: { ...run, src: await linkUntilNow(cluster, until, src) },
      annotations: { ...annotations, captions, unplaced: [], ...(until !== undefined && { until }) },
    };
    return { figure: (isCut && (await figureOf(published, example))) || figure, address: addressFor(published) };
  });
}

/** In the steps of the user's run. `null`: the figure names no end. */
async function findCut({ attributes: { end, src }, script, addedCaptions }: BuiltFigure): Promise<Cut | null> {
  if (end === undefined) return null;
  return withRun({ script, src }, undefined, (shown) => {
    const moments = captionMoments(shown);
    const { step, timeMs } = resolveMoment(shown, end, moments);
    const isLater = (one: (typeof moments)[number]) =>
      timeIn(end) === undefined ? one.number > Number(end) : one.step > step;
    const laterTexts = moments.filter(isLater).map(({ text }) => text.en);
    return { step: stepInRun(step, moments, addedCaptions), timeMs, laterTexts };
  });
}

/** Goes to a step, and on to a time unless the next step comes first. */
function moveTo(cluster: Cluster, { step, timeMs }: Position): void {
  cluster.seek(step);
  if (timeMs < cluster.frame().header.nextTimeMs) cluster.advanceTo(timeMs);
}

function isShown(caption: Caption, cut: Cut, cluster: Cluster): boolean {
  const step = caption.step ?? cluster.stepAt(caption.timeMs);
  return step < cut.step || (step === cut.step && !cut.laterTexts.includes(caption.text.trim()));
}
