// What leaves the Embed page: the figure in its code and its file, and the address with which that file is edited again.
//
// The page's own address keeps the whole post, so that its author can move the figure's end. What is published holds only the
// branch that is shown, up to that end, however the page was given that run. A scenario is published as it was typed.

import { MAX_HASH } from '../../src/engine/formats/link.js';
import { can } from '../../src/engine/run.js';
import type { Cluster } from '../../src/engine.js';
import type { Caption } from '../../src/publish/captions/annotations.js';
import { displayField, displayOf, withFigureLink } from '../../src/scenario/presentation/display.js';
import { type Position, timeIn } from '../../src/scenario/presentation/story.js';
import { hasActions } from '../../src/store/author-marks.js';
import { captionMoments, resolveMoment } from '../../src/store/playback/run-ahead.js';
import { linkToRun } from '../../src/store/sharing/link-text.js';
import { lessonFor } from '../../src/store/sources/lessons.js';
import { isTextFormInPlace, openSource, type Source } from '../../src/store/sources/source.js';
import { keptNumbers, recordingInside, stepInRun, withEditedWords, withRun } from './annotated-scenario.js';
import { addressOf, type BuiltFigure, type Choices, figureOf, sourceOf } from './choices.js';
import { linkUntilNow, shownRecording } from './run-link.js';
import { displayFor, recordedDisplay } from './shown-display.js';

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

/** Choices without what their figure does not play. */
interface Played {
  choices: Choices;
  /** The figure of the original choices holds more, so it must be built again. */
  changesFigure: boolean;
}

/** `figure` is that of the choices. */
export async function publish(whole: Choices, figure: BuiltFigure, example: string): Promise<Published> {
  const played = whole.source === 'text' ? await playedText(whole, figure) : await playedRun(whole, figure);
  const { choices = whole, changesFigure = false } = played ?? {};
  return {
    figure: (changesFigure && (await figureOf(choices, example))) || figure,
    // Leaves out the run's id, which only the author's own Sandbox knows.
    address: addressOf({ ...choices, runId: undefined }, example) ?? '',
  };
}

/** Trims a run to what its figure plays. `null` if the choices name no run that could hold more. */
async function playedRun(choices: Choices, figure: BuiltFigure): Promise<Played | null> {
  const { source, run, annotations } = choices;
  if (source !== 'run' || run?.src === undefined) return null;
  const { src } = run;
  const isLink = src.startsWith('#');
  if (!isLink && !figure.link && !(await isRecording({ src }))) return null;
  const end = await findCut(figure);
  return withRun(sourceOf(choices), annotations.until, async (cluster) => {
    const cut = moveToCut(cluster, end, annotations.until);
    const until = cut ? cut.step : annotations.until;
    const { headStep } = cluster.frame().header;
    // A stored post may list captions of its script that its run does not reach.
    const isReached = ({ replaces, step = 0 }: Caption) => !(replaces && until && step > headStep);
    const captions = annotations.captions.filter((one) => (cut ? isShown(one, cut, cluster) : isReached(one)));
    const recording = shownRecording(cluster, until);
    // A lesson is recognised by its scenario, whose words are public.
    const edited = lessonFor(cluster) ? null : withEditedWords(recording.scenario, { ...annotations, captions });
    const link = await (edited
      ? linkToRun(JSON.stringify({ ...recording, scenario: edited.scenario }))
      : linkUntilNow(cluster, until, src));
    // A run that is too long for a link stays in its file.
    const shown = isLink || link.length <= MAX_HASH ? link : src;
    const kept = keptNumbers(captions);
    const { display } = displayField(
      annotations.isComplete ? displayFor(cluster, recording, kept) : recordedDisplay(cluster, recording, kept),
    );
    return {
      choices: {
        ...choices,
        run: { ...run, src: shown },
        display: shown.startsWith('#') ? JSON.stringify(display) : undefined,
        annotations: {
          ...annotations,
          captions: edited?.captions ?? captions,
          unplaced: [],
          ...(until !== undefined && { until }),
        },
      },
      changesFigure: cut !== null || (!isLink && shown !== src),
    };
  });
}

/** Trims a text that is a link, a recording or a recorded run to what its figure plays. `null` if it is none of them, or holds no more. */
async function playedText(choices: Choices, figure: BuiltFigure): Promise<Played | null> {
  const { script = '' } = figure;
  const isLink = script.trim().startsWith('#');
  if (isTextFormInPlace(script) || !(isLink || (await isRecording({ script })))) return null;
  const end = await findCut(figure);
  return withRun({ script }, undefined, async (cluster) => {
    const opening = cluster.frame().header.step;
    const cut = moveToCut(cluster, end, undefined);
    if (!cut && cluster.branches().length === 1) return null;
    const shown = shownRecording(cluster, cut?.step);
    const recording = { ...shown, step: Math.min(opening, shown.step) };
    const lines = cut ? cluster.linesCarriedOut() : Infinity;
    const causes = displayOf(cluster).causes?.filter(([start]) => start < lines);
    const display = { ...recordedDisplay(cluster, recording), ...(causes && { causes }) };
    const text = isLink
      ? withFigureLink(await linkToRun(JSON.stringify(recording)), display)
      : JSON.stringify({ ...recording, ...displayField(display) });
    return { choices: { ...choices, text }, changesFigure: true };
  });
}

/** Whether a text or a file has the steps of a run, and not only a scenario. */
async function isRecording(source: Source): Promise<boolean> {
  const run = await openSource(source);
  const hasSteps = can(run, 'cluster')
    ? run.branches().some(({ headStep }) => headStep > 0)
    : recordingInside(run) !== undefined;
  run.dispose();
  return hasSteps;
}

/** Where `end` cuts the figure, in steps of the user's run. `null` if it names no end, or plays a built-in lesson unchanged. */
async function findCut({ attributes: { end, src }, script, addedCaptions }: BuiltFigure): Promise<Cut | null> {
  if (end === undefined) return null;
  return withRun({ script, src }, undefined, (shown) => {
    if (lessonFor(shown) && !hasActions(shown)) return null;
    const moments = captionMoments(shown);
    const { step, timeMs } = resolveMoment(shown, end, moments);
    const isLater = (one: (typeof moments)[number]) =>
      timeIn(end) === undefined ? one.number > Number(end) : one.step > step;
    const laterTexts = moments.filter(isLater).map(({ text }) => text.en);
    return { step: stepInRun(step, moments, addedCaptions), timeMs, laterTexts };
  });
}

/** Goes to the cut and returns it, if the run goes on after it. */
function moveToCut(cluster: Cluster, cut: Cut | null, until: number | undefined): Cut | null {
  if (!cut) return null;
  const { step } = cluster.frame().header;
  // Unless the run ends at a later step than its first, the figure also plays the rest of its script.
  if (!until) captionMoments(cluster);
  const goesOn = cut.step < cluster.frame().header.headStep;
  cluster.seek(goesOn ? cut.step : step);
  if (goesOn && cut.timeMs < cluster.frame().header.nextTimeMs) cluster.advanceTo(cut.timeMs);
  return goesOn ? cut : null;
}

function isShown(caption: Caption, cut: Cut, cluster: Cluster): boolean {
  const step = caption.step ?? cluster.stepAt(caption.timeMs);
  return step < cut.step || (step === cut.step && !cut.laterTexts.includes(caption.text.trim()));
}
