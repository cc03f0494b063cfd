// Lays out the current step within the plan of its story.

import { endOf } from '../../../scenario/presentation/story.js';
import { type Requests, requestsAt } from '../facts/clients.js';
import { covers } from '../facts/content.js';
import type { Facts, RowsScene } from '../facts/facts.js';
import { type Logs, readSlots } from '../facts/logs.js';
import { type Sample, sampleOf, surveyOf } from '../facts/survey.js';
import { unique } from '../lists.js';
import { linesOf } from './cells.js';
import { columnsAt } from './columns.js';
import type { Column } from './fold.js';
import { placeRows, type RowPlaces } from './order.js';
import { cachedPlan, heightOf, type Plan, planRows } from './plan.js';
import type { RowsSize } from './view.js';

export interface StepLayout {
  scene: RowsScene;
  plan: Plan;
  facts: Facts;
  logs: Logs;
  rows: RowPlaces;
  columns: Column[];
  /** The lines of all entries, from which a shortened line must differ. */
  entryLines: string[];
  requests: Requests;
}

/** `survey` is that of the author's story. `hasLeft`: a user's moves have left that story, so the scene has another, or none. */
export function layOutStep(scene: RowsScene, size: RowsSize, survey = surveyOf(scene), hasLeft = false): StepLayout {
  const facts = sampleOf(scene, !scene.isPlaying);
  const isInStory = !hasLeft && scene.story !== null && facts.step <= endOf(scene.story).step;
  const storyPlan = survey.length > 0 ? cachedPlan(scene, survey, size) : undefined;
  // A step that the story's plan does not cover is planned again, with the same height and lanes.
  const height = size.height ?? (storyPlan && heightOf(storyPlan));
  const plan =
    storyPlan && isInStory && hasRoomFor(storyPlan, facts)
      ? storyPlan
      : planRows(scene, [...survey, facts], { ...size, height }, storyPlan?.footer.lanes || undefined);

  const { orders } = storyPlan ?? plan;
  const order = (hasLeft ? orders.at(-1) : orders.findLast(({ step }) => step <= facts.step)) ?? orders[0];
  const ids = unique([...(order?.ids ?? []), ...plan.content.ids]);
  const logs = readSlots(scene, facts);
  const lines = [...plan.content.entries, ...facts.entries].map((entry) => linesOf(entry, plan.fit.cells));
  return {
    scene,
    plan,
    facts,
    logs,
    rows: placeRows(ids, facts.sides, plan.vertical, plan.content.walls),
    columns: columnsAt(plan, facts, logs, scene.opened?.index),
    requests: requestsAt(facts, previousCaption(scene, survey, facts.step, isInStory), hasLeft),
    entryLines: unique(lines.flatMap((own) => [...own, own.join(' ')])),
  };
}

/** The last caption before a step. The story's last caption holds until the story ends, so it is not over before that. */
function previousCaption({ story }: RowsScene, survey: Sample[], step: number, isInStory: boolean): Sample | undefined {
  const stops = isInStory ? story?.stops.slice(0, -1) : story?.stops;
  const passed = stops?.findLast((stop) => stop.step < step);
  return survey.find((sample) => sample.step === passed?.step);
}

/**
 * Whether the story's plan has room for a step. A survey does not read every step, so its plan can lack room for something that this
 * step has.
 */
function hasRoomFor({ content, fit, footer }: Plan, step: Sample): boolean {
  return covers(content, step, fit.cells.form === 'valueOnly') && (step.clients.length === 0 || footer.lanes > 0);
}
