// Paints what changes between steps: the messages, the legend that names them, and the election timers.

import { hides } from '../../../scenario/presentation/hide.js';
import type { Mark } from '../../../ui/graphics/marks.js';
import { timerOf } from '../../shared/cluster/server-shapes.js';
import { readTraffic } from '../facts/traffic.js';
import { placeAnnotations } from '../layout/annotations.js';
import { type Capsule, placeCapsules } from '../layout/capsules.js';
import { SHAPE_MARGIN_PX } from '../layout/horizontal.js';
import { type Packet, routeTraffic } from '../layout/routes.js';
import type { StepLayout } from '../layout/step.js';
import { paintAnnotation } from './annotations.js';
import { Canvas, TIMER_PAINT } from './canvas.js';
import { paintCapsule, textsIn } from './capsule.js';
import { paintLegend } from './legend.js';
import type { PaintedStep } from './step.js';
import { paintTraffic } from './traffic.js';

export interface Motion {
  traffic: Mark[];
  legend: Mark[];
  packets: Packet[];
  capsules: Capsule[];
  /** The height of the view. In a picture, it grows with the legend. */
  height: number;
}

const TIMER_RADIUS = 16;

/** The messages at the run's current time, and the legend. */
export function paintMotion(step: PaintedStep): Motion {
  const { scene, plan, facts, rows } = step.layout;
  const { shapeX, gutterPx } = plan.horizontal;
  const traffic = readTraffic(scene, facts, plan.content);
  const routes = routeTraffic(traffic, { right: shapeX - SHAPE_MARGIN_PX, px: gutterPx, rows });
  const [gutter, legend] = [new Canvas(plan.view), new Canvas(plan.view)];
  paintTraffic(gutter, routes);
  const notes = new Canvas(plan.view);
  for (const note of placeAnnotations(step.layout, routes)) paintAnnotation(notes, note, plan.view);
  const texts = [...step.texts, ...textsIn(notes.marks, 0, plan.view)];
  const capsules = placeCapsules(step.layout, traffic.flights, texts);
  for (const capsule of capsules) paintCapsule(gutter, capsule);
  const height = Math.max(plan.vertical.height, paintLegend(legend, step, routes, traffic.isAtRest));
  return {
    traffic: [...gutter.marks, ...notes.marks],
    legend: legend.marks,
    packets: routes.packets,
    capsules,
    height,
  };
}

/** A server's election timer at the run's current time, around the origin. */
export function paintTimer({ scene, plan, facts }: StepLayout, id: number): Mark[] {
  const canvas = new Canvas(plan.view);
  const server = scene.run.frame().servers[id - 1];
  const timer = server && timerOf(server);
  const stroke = facts.servers.find((one) => one.id === id)?.description.colour;
  if (stroke && timer?.kind === 'election' && !hides(facts.highlight, 'timers'))
    canvas.arc(0, 0, TIMER_RADIUS, timer.left, { ...TIMER_PAINT, stroke });
  return canvas.marks;
}
