// The space-time diagram of a poster: what has happened since the previous caption.

import { isSpare } from '../../analysis/index.js';
import { diagram as en } from '../../i18n/en/features/diagram.js';
import { serverNames } from '../../i18n/named.js';
import { diagram as zh } from '../../i18n/zh/features/diagram.js';
import { languageIn } from '../../util/language.js';
import { Axis } from '../../views/diagram/axis.js';
import { pictureOf } from '../../views/diagram/figure.js';
import { Geometry, gutterFor, NOTHING } from '../../views/diagram/geometry.js';
import { History } from '../../views/diagram/history.js';
import { sceneOf } from '../../views/diagram/scene.js';
import { captionViewport, historyAfter } from '../../views/diagram/story-viewport.js';
import { framing } from '../../views/diagram/viewport.js';
import { describeDiagram } from './alternative.js';
import type { Block } from './blocks.js';
import { LIGHT } from './colours.js';
import { FONT, type PosterMoment } from './view.js';

export function drawDiagram(scene: PosterMoment, width: number): Block {
  const { run, t, story } = scene;
  const { step, timeMs, events, servers } = run.frame().header;
  const history = story?.given ? historyAfter(run, story.given) : new History(servers);
  const since = history.firstId;
  if (events > since) for (const event of run.events({ since, limit: events - since })) history.add(event);
  history.spares = new Set(run.frame().servers.flatMap((server) => (isSpare(server) ? server.id : [])));
  const axis = new Axis(history, { endMs: timeMs, folding: true, open: new Set() });
  const gutter = gutterFor(serverNames(servers, t), width);
  const presentU = axis.presentU(step, timeMs);
  const view = story
    ? captionViewport(story, { step, timeMs }, history, axis, width - gutter)
    : framing(presentU, axis.endU, width - gutter);
  const geometryOf = (height?: number) => new Geometry(history, axis, view, width, height, true, gutter);
  // A wide diagram gets higher lanes, which have more room for labels.
  const geometry = geometryOf(Math.max(geometryOf().height, width / 2.7));
  const words = { ...t, ...{ en, zh }[languageIn(t.tag)] };
  const still = { progress: NOTHING, light: null, chosen: -1, hovered: -1, isFigure: true };
  const shapes = sceneOf({ ...still, history, axis, geometry, presentU, endU: presentU, words });
  // Labels are painted last, so that no arrow runs through one. A role's letter stays with its badge, which a later badge may cover.
  const labels = shapes.plot.filter((shape) => shape.kind === 'label').filter(({ fill }) => fill !== 'on-role');
  const plot = [
    ...shapes.plot.filter((shape) => shape.kind !== 'label' || !labels.includes(shape)),
    ...labels.map((label) => ({ ...(label.fill === 'ink' && { halo: 'surface' as const }), ...label })),
  ];
  const arrows = history.arrows.filter(({ from, quiet }) => !quiet && geometry.eventX(from) >= gutter);
  const range = words.range(axis.toTime(Math.max(0, view.fromU)), timeMs);
  return { ...pictureOf({ ...shapes, plot }, LIGHT, FONT), alternative: describeDiagram(scene, range, arrows) };
}
