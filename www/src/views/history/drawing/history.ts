// The view `history` of a story as marks, which the page, posters, pictures and films all draw. They are made in three stages:
//
// 1. story-reader.ts reads the facts of the whole story once.
// 2. `plan` gives each fact its place.
// 3. `paint` makes the marks of what has happened by now.
//
// The Lab shares cluster-reader.ts and the painters. It has its own places, in ../chart.ts.

import { checkOf } from '../../../analysis/clients/history-check.js';
import { can, type Run } from '../../../engine/run.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { type Highlight, targetsOf } from '../../../scenario/presentation/highlight.js';
import { endOf, type Position, type Story } from '../../../scenario/presentation/story.js';
import type { Mark } from '../../../ui/graphics/marks.js';
import type { Palette } from '../../../ui/graphics/palette.js';
import { measure } from '../../../ui/graphics/text.js';
import { describeStory } from './description.js';
import type { Facts, Instant } from './facts.js';
import { Canvas } from './paint/canvas.js';
import { paintStory } from './paint/story-marks.js';
import { HEIGHT, NAME_FONT } from './plan/layout.js';
import type { Plan, View } from './plan/plan.js';
import { Planner } from './plan/planner.js';
import { StoryReader } from './story-reader.js';

export interface HistoryScene {
  run: Run;
  story: Story | null;
  highlight: Highlight;
  t: CoreStrings;
}

export type HistorySize = Pick<View, 'width'> & Partial<Pick<View, 'height' | 'measure' | 'hasVerdict' | 'mayShrink'>>;

export interface HistoryDrawing {
  width: number;
  height: number;
  marks: Mark[];
  alternative: string;
}

/** The most planners that are cached. Resizing a window makes one for each width that it passes through. */
const MAX_PLANNERS = 16;
/** The widths of the view in figures of 680, 560 and 336 px. */
const USUAL_WIDTHS = [650, 530, 314];
/** Outside a story, the axis ends this long after the last fact. */
const AFTER_LAST_MS = 50;

/** What is known of a run. The planners are valid while the facts have this `version`. */
interface Known {
  branch: number;
  check: unknown;
  reader: StoryReader;
  version: string;
  planners: Map<string, Planner>;
}

const known = new WeakMap<Run, Known>();

export function drawHistory(
  scene: HistoryScene,
  { palette, ...size }: HistorySize & { palette: Palette },
): HistoryDrawing {
  const { width } = size;
  const plan = historyPlan(scene, size);
  const canvas = new Canvas(plan.layout, scene.run.frame().header, scene.highlight, palette);
  if (plan.facts.operations.length === 0) {
    canvas.text(canvas.words.none, width / 2, HEIGHT.verdict / 2, { size: NAME_FONT, anchor: 'middle' });
    return { width, height: HEIGHT.verdict, marks: canvas.marks, alternative: canvas.words.none };
  }
  paintStory(canvas, plan);
  return { width, height: plan.height, marks: canvas.marks, alternative: describeStory(plan, canvas.now) };
}

/** The end of the story. Outside it, as after a reader's move, that of the run. */
export function lastPosition({ run, story }: Pick<HistoryScene, 'run' | 'story'>): Position & { isInStory: boolean } {
  const { branch, step, headStep, endTimeMs } = run.frame().header;
  const isInStory = story?.branch === branch && step <= endOf(story).step && endOf(story).step <= headStep;
  return isInStory ? { ...endOf(story), isInStory } : { step: headStep, timeMs: endTimeMs, isInStory };
}

export function historyPlan(scene: HistoryScene, size: HistorySize, at: Position = scene.run.frame().header): Plan {
  const { run, story, highlight, t } = scene;
  const check = checkOf(run);
  const now = { step: at.step, timeMs: at.timeMs, isLate: true };
  const { branch } = run.frame().header;
  const last = lastPosition(scene);
  let state = known.get(run);
  if (state?.branch !== branch || state.check !== check || state.reader.step > last.step) {
    state = { branch, check, reader: new StoryReader(run), version: '', planners: new Map() };
    known.set(run, state);
  }
  const facts = state.reader.readUpTo(last);
  const { version, end } = last.isInStory
    ? { version: `${last.step} ${last.timeMs}`, end: facts.end }
    : openEnded(facts);
  if (version !== state.version || state.planners.size > MAX_PLANNERS) state.planners.clear();
  state.version = version;

  const look = JSON.stringify([size, t.tag, t.serverName(1), targetsOf(highlight, 'hidden')]);
  const stops = last.isInStory ? (story?.stops ?? []) : [];
  // The history starts after the given logs, because the run that leads to them is invented.
  const start = story?.given ? { step: story.given.step + 1, timeMs: story.given.timeMs } : null;
  const view = { measure, hasVerdict: true, ...size, t, highlight, start, stops, check, hasTerms: can(run, 'raft') };
  const planner = state.planners.get(look) ?? new Planner({ ...facts, end }, view);
  state.planners.set(look, planner);
  return planner.at(now);
}

/** A run that goes on keeps its axis until something happens in it. `version` changes then. */
function openEnded({ operations, leaderships, actions }: Facts): { version: string; end: Instant } {
  const attempts = operations.flatMap((operation) => operation.attempts);
  const periods = [...attempts, ...leaderships, ...leaderships.flatMap(({ leases }) => leases)];
  const instants = [
    ...periods.flatMap(({ from, to }) => [from, to ?? []].flat()),
    ...attempts.flatMap(({ arrived }) => arrived ?? []),
    ...actions.map(({ at }) => at),
  ];
  const lastMs = instants.reduce((latest, { timeMs }) => Math.max(latest, timeMs), 0);
  return { version: `open ${instants.length} ${lastMs}`, end: { step: 0, timeMs: lastMs + AFTER_LAST_MS } };
}

/** The height that a figure reserves for its whole story. */
export function historyRoom(scene: HistoryScene): number {
  const positions = [...(scene.story?.stops ?? []), lastPosition(scene)];
  return Math.max(...USUAL_WIDTHS.flatMap((width) => positions.map((at) => historyPlan(scene, { width }, at).height)));
}
