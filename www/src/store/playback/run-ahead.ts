// Runs a figure's script ahead to find its story: its captions, its pace, and where it opens and ends.

import { MAX_MS } from '../../engine/arguments.js';
import { RaftError } from '../../engine/error.js';
import { withoutPlace } from '../../engine/failure.js';
import { type FrameMessage, MESSAGE_KIND } from '../../engine/frame.js';
import { can, type Run } from '../../engine/run.js';
import { findGivenLogs } from '../../scenario/given-logs.js';
import { endKeyAt } from '../../scenario/presentation/configuration-names.js';
import { displayOf } from '../../scenario/presentation/display.js';
import { checkViews, type FigureOptions, viewsIn } from '../../scenario/presentation/figure.js';
import {
  endOf,
  FROM_LOGS,
  hasReached,
  type Knot,
  type Moment,
  type Position,
  parseMoment,
  type Story,
  startOf,
  timeIn,
  unknownMoment,
} from '../../scenario/presentation/story.js';
import { checkColumns } from '../../scenario/presentation/storyboard-limit.js';
import { pageError } from '../../scenario/reasons.js';
import { END_MS } from '../../scenario/text-form/timing.js';
import { lessonFor } from '../sources/lessons.js';
import { moveTo, type PacedRun, planPace, positionOf } from './pacing.js';
import { markOutdatedSteps, pickPreviewMoment } from './visible-state.js';

/** A figure runs its script ahead for at most this many steps. */
const MAX_STEPS = 100_000;
/** A script that ends with an action is followed for this long, to show the effect. */
const TAIL_MS = 200;

/**
 * Runs the script ahead, and leaves the run where the figure opens. `null`: the run has neither a script nor an end.
 * Throws if the options do not fit the run.
 */
export function runAhead(run: Run, figure: FigureOptions): Story | null {
  const { show, compare, loop, start, end, rest = null } = figure;
  checkViews(show);
  if (compare && !run.experiment.rule) throw pageError('nothingToCompare', {});
  const paced = pacedRun(run);
  const shown = positionOf(paced);
  const isUntouched = run.frame().header.branch === 0 && !(can(run, 'cluster') && run.actions(0, 0, 1).length > 0);
  const known = isUntouched ? lessonFor(run)?.story : null;
  const isFresh = isUntouched && paced.headStep === 0;
  const reached = known ? playThrough(paced, known) : captionMoments(run);
  if (isFresh && !known) refuseStoppedScript(run);
  const moments = markOutdatedSteps(run, reached);
  const isOpenEnded = end === null && moments.length === 0 && !run.experiment.script?.length;
  // A run without a script or an end is played up to `rest`, which then becomes its end.
  if (isOpenEnded && rest) resolveMoment(run, rest, moments);
  const recorded = recordedEnd(run);
  const last =
    end === null ? (isUntouched && closingCaption(run, moments)) || recorded : resolveMoment(run, end, moments);
  const opening = start === null ? { step: 0, timeMs: 0 } : resolveMoment(run, start, moments);
  const given = findGivenLogs(run);
  const startsAtLogs =
    given &&
    (start === null || start === FROM_LOGS) &&
    [end, rest].every((moment) => (timeIn(moment ?? '') ?? given.timeMs) >= given.timeMs);
  const first = startsAtLogs ? (moments.find(({ timeMs }) => timeMs === given.timeMs) ?? given) : opening;
  if (isOpenEnded && !((loop || rest !== null) && recorded.step > 0)) {
    moveTo(paced, start === null ? shown : first);
    return null;
  }
  if (!hasReached(last, first)) {
    if (end === null) throw unknownMoment(String(start), `${Math.floor(last.timeMs)}ms`);
    throw pageError('endBeforeStart', { end: String(end), start: String(start) });
  }
  // Compared runs share one key, and at one time they may be at different lines.
  endKeyAt(run, end === null || (compare && timeIn(end) !== undefined) ? null : last.step);
  const story = buildStory(paced, run.frame().header.branch, moments, first, last);
  if (viewsIn(show).includes('storyboard')) checkColumns(story.stops);
  // A sequence diagram grows with the run, so it has the most to show at the end.
  if (viewsIn(show).includes('sequence') && !rest?.trim())
    story.rest = positionOf(story.stops.findLast(({ step }) => step > first.step) ?? last);
  else if (rest !== null) story.rest = resolveRest(run, story, rest, shown);
  else if (!hasReached(first, opening) && hasReached(last, opening)) story.rest = positionOf(opening);
  if (given && hasReached(first, given)) story.given = given;
  // Without `rest` or `start`, stay where the run was opened, because a link names its own moment.
  moveTo(paced, story.rest ?? (start === null && hasReached(shown, first) && hasReached(last, shown) ? shown : first));
  return story;
}

/** Throws the failure of the step at which the script has stopped, if it has. The run is at its end. */
function refuseStoppedScript(run: Run): void {
  if (!can(run, 'cluster')) return;
  const stoppedAt = run.linesCarriedOut();
  const failure = run.failures().find(({ details }) => details.line === stoppedAt + 1);
  if (!failure) return;
  const problem = withoutPlace(failure);
  const path = `script[${stoppedAt}]`;
  throw new RaftError('invalidScenario', `${path}: ${problem.message}`, { path }, problem);
}

/** The caption that ends a text, if the short wait that the compiler adds after it would make it untrue. */
function closingCaption(run: Run, moments: readonly Moment[]): Moment | undefined {
  const [caption, wait] = run.experiment.script?.slice(-2) ?? [];
  const isClosing = caption?.caption && wait?.afterMs === END_MS && !wait.do && !wait.when && !wait.caption;
  const last = moments.at(-1);
  return isClosing && last?.outdatedAt !== undefined ? last : undefined;
}

/** The position that the option `rest` names. `shown` is where the run was opened. Moves the run. */
function resolveRest(run: Run, story: Story, rest: string, shown: Position): Position {
  const first = startOf(story);
  const last = endOf(story);
  const isInside = (position: Position) => hasReached(position, first) && hasReached(last, position);
  if (rest.trim() === '')
    return positionOf(
      pickPreviewMoment(run, story.stops) ?? (shown.step > first.step && isInside(shown) ? shown : last),
    );
  const named = resolveMoment(run, rest, story.moments);
  if (isInside(named)) return positionOf(named);
  const isLate = hasReached(named, last);
  const nearest = story.stops.at(isLate ? -1 : 0);
  throw unknownMoment(rest, `${nearest?.number ?? `${isLate ? Math.floor(last.timeMs) : Math.ceil(first.timeMs)}ms`}`);
}

/** The story between two recorded positions. Moves the run. */
export function buildStory(paced: PacedRun, branch: number, moments: Moment[], first: Position, last: Position): Story {
  const inside = moments.filter((moment) => hasReached(moment, first) && hasReached(last, moment));
  const knots = planPace(paced, [first, ...inside, last]);
  const stops = inside.map((moment) => ({
    ...moment,
    at: (knots.find((knot) => hasReached(knot, moment)) as Knot).at,
  }));
  return { branch, headStep: paced.headStep, moments, knots, stops };
}

/** The position that a caption's number or a time names. For a time, it moves the run there. */
export function resolveMoment(run: Run, text: string, moments: readonly Moment[]): Position {
  const moment = parseMoment(text, moments);
  if (typeof moment !== 'number') return moment;
  const paced = pacedRun(run);
  const { endTimeMs } = run.frame().header;
  run.seekTime(Math.min(moment, endTimeMs));
  const maxSteps = Math.max(1, MAX_STEPS - paced.step);
  if (moment > endTimeMs && run.advanceTo(Math.min(moment, MAX_MS), { maxSteps }) === maxSteps)
    throw unknownMoment(text, `${Math.floor(paced.timeMs)}ms`);
  return positionOf(paced);
}

/** Plays the run to the end of a known story, so that its steps are recorded, and returns the story's moments. */
function playThrough(paced: PacedRun, story: Story): Moment[] {
  moveTo(paced, endOf(story));
  return [...story.moments];
}

/** Where each caption appears. Moves the run. */
export function captionMoments(run: Run): Moment[] {
  const { captions } = displayOf(run);
  if (!captions) return scriptMoments(run);
  const end = recordedEnd(run);
  return captions.filter((one) => hasReached(end, one)).map((one, at) => ({ ...one, number: at + 1 }));
}

/** Plays the script from the start, and notes where each caption appears. */
function scriptMoments(run: Run): Moment[] {
  const { script = [] } = run.experiment;
  const moments: Moment[] = [];
  const paced = pacedRun(run);
  const isRecorded = paced.headStep > 0;
  // After a line that fails, a cluster skips the rest.
  const linesDone = () => (can(run, 'cluster') ? run.scriptPosition() : run.linesCarriedOut());
  run.seek(0);
  for (let steps = 0, done = 0; steps < MAX_STEPS && linesDone() < script.length; steps++) {
    if (!run.step()) break;
    for (const lines = run.linesCarriedOut(); done < lines; done++) {
      const text = script[done]?.caption;
      if (text) moments.push({ ...positionOf(paced), number: moments.length + 1, text });
    }
  }
  if (!isRecorded && script.at(-1)?.do) run.advanceTo(paced.timeMs + TAIL_MS, { maxSteps: MAX_STEPS });
  return moments;
}

function recordedEnd(run: Run): Position {
  const { headStep, endTimeMs } = run.frame().header;
  return { step: headStep, timeMs: endTimeMs };
}

/** Adapts a run for pacing and seeking, which ignore breakpoints. Only messages that pass `counts` make it busy. */
export function pacedRun(run: Run, counts = (_: FrameMessage) => true): PacedRun {
  const header = () => run.frame().header;
  /** The latest arrival time among the messages last seen in flight, other than heartbeats and successful replies. */
  let busyMs = -1;
  return {
    get timeMs() {
      return header().timeMs;
    },
    get step() {
      return header().step;
    },
    get headStep() {
      return header().headStep;
    },
    get nextTimeMs() {
      return header().nextTimeMs;
    },
    quiet: false,
    advanceTo: (timeMs, maxSteps) => run.advanceTo(timeMs, { maxSteps }),
    stepOnce: () => run.step(),
    seek: (step) => run.seek(step),
    isBusy() {
      const frame = run.frame();
      const messages = frame.messages
        .slice(0, frame.header.messages)
        .filter((one) => one.arrivesMs >= 0 && counts(one));
      const isReply = ({ kind, success }: (typeof messages)[number]) =>
        kind === MESSAGE_KIND.appendEntriesReply && success === 1;
      const work = messages.filter((one) =>
        one.kind === MESSAGE_KIND.appendEntries ? one.entries > 0 : !isReply(one),
      );
      if (work.length > 0) busyMs = Math.max(...work.map(({ arrivesMs }) => arrivesMs));
      // A reply to entries looks like a reply to a heartbeat. Count it if it was sent by the time the entries arrived.
      return work.length > 0 || messages.some((one) => isReply(one) && one.sentMs <= busyMs);
    },
  };
}
