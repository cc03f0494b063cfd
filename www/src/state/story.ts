import { Cluster, MESSAGE_KIND, RaftError } from '../engine.js';
import { checkViews, type FigureOptions } from '../model/figure.js';
import {
  endOf,
  hasReached,
  type Knot,
  type Moment,
  type Position,
  parseMoment,
  type Story,
  unknownMoment,
} from '../model/story.js';
import { lessonFor, rememberLesson } from './lessons.js';
import { moveTo, type PacedRun, planPace, positionOf } from './pacing.js';

/** A figure runs its script ahead for at most this many steps. */
const MAX_STEPS = 100_000;
/** A script that ends with an action is followed for this long, to show the effect. */
const TAIL_MS = 200;

/**
 * Runs the script ahead, and leaves the cluster at the story's start. `null`: the run has neither a script nor an end.
 * Throws if the options do not fit the run.
 */
export function runAhead(cluster: Cluster, { show, compare, loop, start, end }: FigureOptions): Story | null {
  checkViews(show);
  if (compare && !cluster.experiment.rule)
    throw new RaftError('invalidScenario', 'compare needs a scenario that names a rule');
  const run = pacedRun(cluster);
  const shown = positionOf(run);
  const isUntouched = cluster.frame().header.branch === 0 && cluster.actions(0, 0, 1).length === 0;
  const lesson = isUntouched ? lessonFor(cluster) : null;
  const moments = lesson ? recordedMoments(run, lesson.story) : captionMoments(cluster);
  const recorded = recordedEnd(cluster);
  const last = end === null ? recorded : resolveMoment(cluster, end, moments);
  const first = start === null ? { step: 0, timeMs: 0 } : resolveMoment(cluster, start, moments);
  if (end === null && !cluster.experiment.script?.length && !(loop && recorded.step > 0)) {
    moveTo(run, start === null ? shown : first);
    return null;
  }
  if (!hasReached(last, first)) {
    if (end === null) throw unknownMoment(String(start), `${Math.floor(last.timeMs)}ms`);
    throw new RaftError('unknownMoment', `end ${JSON.stringify(end)} is before start ${JSON.stringify(start)}`);
  }
  const story = storyOf(run, cluster.frame().header.branch, moments, first, last);
  // A link names a moment of its own.
  moveTo(run, start === null && hasReached(last, shown) ? shown : first);
  return story;
}

/** The story that `runAhead` finds, from a copy of the run. The run itself records no step. */
export async function previewStory(cluster: Cluster, figure: FigureOptions): Promise<Story | null> {
  if (!cluster.experiment.script?.length) return null;
  const lesson = lessonFor(cluster);
  const { branch, headStep } = cluster.frame().header;
  if (lesson && headStep === 0 && branch === 0) return lesson.story;
  const actions = cluster.actions(branch).length;
  const copy = await Cluster.load(cluster.pack());
  try {
    if (lesson) rememberLesson(copy, lesson);
    const story = runAhead(copy, figure);
    return story && { ...story, actions };
  } finally {
    copy.dispose();
  }
}

/** The story between two recorded positions. Moves the run. */
export function storyOf(run: PacedRun, branch: number, moments: Moment[], first: Position, last: Position): Story {
  const inside = moments.filter((moment) => hasReached(moment, first) && hasReached(last, moment));
  const knots = planPace(run, [first, ...inside, last]);
  const stops = inside.map((moment) => ({
    ...moment,
    at: (knots.find((knot) => hasReached(knot, moment)) as Knot).at,
  }));
  return { branch, headStep: run.headStep, moments, knots, stops };
}

/** The position that a caption's number or a time names. For a time, it moves the cluster there. */
export function resolveMoment(cluster: Cluster, text: string, moments: readonly Moment[]): Position {
  const moment = parseMoment(text, moments);
  if (typeof moment !== 'number') return moment;
  const run = pacedRun(cluster);
  const { endTimeMs } = cluster.frame().header;
  cluster.seekTime(Math.min(moment, endTimeMs));
  const maxSteps = Math.max(1, MAX_STEPS - run.step);
  if (moment > endTimeMs && cluster.advanceTo(Math.min(moment, 1e9), { maxSteps }) === maxSteps)
    throw unknownMoment(text, `${Math.floor(run.timeMs)}ms`);
  return positionOf(run);
}

function recordedMoments(run: PacedRun, story: Story): Moment[] {
  moveTo(run, endOf(story));
  return [...story.moments];
}

/** Plays the script from the start, and notes where each caption appears. */
export function captionMoments(cluster: Cluster): Moment[] {
  const { script = [] } = cluster.experiment;
  const moments: Moment[] = [];
  const run = pacedRun(cluster);
  const isRecorded = run.headStep > 0;
  cluster.seek(0);
  for (let steps = 0, done = 0; steps < MAX_STEPS && cluster.scriptPosition() < script.length; steps++) {
    if (!cluster.step()) break;
    for (const lines = cluster.linesCarriedOut(); done < lines; done++) {
      const text = script[done]?.caption;
      if (text) moments.push({ ...positionOf(run), number: moments.length + 1, text });
    }
  }
  if (!isRecorded && script.at(-1)?.do) cluster.advance(TAIL_MS, { maxSteps: MAX_STEPS });
  return moments;
}

function recordedEnd(cluster: Cluster): Position {
  const { headStep, endTimeMs } = cluster.frame().header;
  return { step: headStep, timeMs: endTimeMs };
}

/** A cluster that is moved without a look at breakpoints. */
export function pacedRun(cluster: Cluster): PacedRun {
  const header = () => cluster.frame().header;
  /** When a message other than a heartbeat or its reply was last seen. */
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
    advanceTo: (timeMs, maxSteps) => cluster.advanceTo(timeMs, { maxSteps }),
    stepOnce: () => cluster.step(),
    seek: (step) => cluster.seek(step),
    isBusy() {
      const frame = cluster.frame();
      const messages = frame.messages.slice(0, frame.header.messages).filter(({ arrivesMs }) => arrivesMs >= 0);
      const isReply = ({ kind, success }: (typeof messages)[number]) =>
        kind === MESSAGE_KIND.appendEntriesReply && success === 1;
      const work = messages.filter((one) =>
        one.kind === MESSAGE_KIND.appendEntries ? one.entries > 0 : !isReply(one),
      );
      if (work.length > 0) busyMs = Math.max(...work.map(({ arrivesMs }) => arrivesMs));
      // The reply to an AppendEntries with entries is sent when that arrives; a heartbeat's looks the same.
      return work.length > 0 || messages.some((one) => isReply(one) && one.sentMs <= busyMs);
    },
  };
}
