// The requests of clients, with their answers.

import { isExpired, recentOperations } from '../../model/clients/requests.js';
import { isStale } from '../../model/clients/stale-reads.js';
import { hasClient, targetsOf } from '../../model/figure/highlight.js';
import type { OperationView } from '../../model/index.js';
import type { ClientFact } from '../../model/stage-facts.js';
import { readData, type StageData } from '../../panels/stage/facts.js';
import { type Geometry, lineHeight } from '../../panels/stage/geometry/geometry.js';
import { between } from '../../panels/stage/geometry/walls.js';
import { type Box, distanceTo, IMPORTANCE, type Spot } from '../../panels/stage/labels/placement.js';
import { type Measure, MIN_FONT, outsideRing } from '../../panels/stage/labels/spots.js';
import { answerInPost, cardSpots, clientNames, clientSpots, MARGIN } from '../../panels/stage/marks/client-mark.js';
import { box, path } from '../../ui/graphics/marks.js';
import { measure } from '../../ui/graphics/text.js';
import { requestText, shorten } from '../../ui/request-text.js';
import { sentences } from './alternative.js';
import { type Block, chip, column } from './blocks.js';
import { LIGHT } from './colours.js';
import { type RingLabel, textIn } from './ring/ring-part.js';
import { BOLD, label, QUIET, type Scene } from './view.js';

const MAX_REQUESTS = 5;
/** Longer keys and values lose their middle. */
const MAX_LENGTH = 32;

/** A client's box, whose name is bold, is a whole number of pixels wide. */
const measureName: Measure = (text, size, isBold) => (isBold ? Math.ceil : Number)(measure(text, size, isBold));

export function dataOf({ run, highlight, story }: Scene): StageData {
  const named = targetsOf(highlight, 'client').map(({ name }) => name);
  return readData(run, run.violations(), named, story?.given);
}

/**
 * The logs show writes, so these are the reads since the previous caption, and a client's latest request if it is highlighted or
 * stale. `isHistory` asks for the latest requests of any kind.
 */
export function requestsOf(scene: Scene, isHistory = false): ClientFact[] {
  const { run, highlight, story } = scene;
  const { step } = run.frame().header;
  const previous = story?.moments.findLast((moment) => moment.step < step);
  const before = previous && run.at(previous.step).frame().header;
  const isNew = ({ id, returnedMs }: OperationView) =>
    !before || id >= before.clients || returnedMs === null || returnedMs > before.timeMs;
  const { clients } = dataOf(scene);
  const operations = recentOperations(run);
  const recent = operations
    .filter((operation) => isHistory || (operation.kind === 'get' && isNew(operation)))
    .slice(-MAX_REQUESTS);
  return operations.flatMap((operation) => {
    const latest = clients.find((client) => client.operation.id === operation.id);
    if (latest && (latest.stale || hasClient(highlight, operation.client))) return latest;
    if (!recent.includes(operation)) return [];
    return latest ?? { operation, server: operation.server, stale: isStale(operation, operations) };
  });
}

/** Each client beside its server, with its latest write and the answer. Reads and highlighted requests are left to `drawRequests`. */
export function clientLabels(scene: Scene, geometry: Geometry, taken: Box[]): (RingLabel & { asked: number | null })[] {
  const { t } = scene;
  const listed = requestsOf(scene).map(({ operation }) => operation.id);
  return dataOf(scene)
    .clients.filter(({ operation }) => operation.kind !== 'get' && !listed.includes(operation.id))
    .filter((fact) => !isExpired(scene.run, fact))
    .map((fact) => {
      const { operation, server } = fact;
      const name = shorten(operation.client);
      const names = clientNames(name, t.figure.client);
      const texts = textsOf(fact, t);
      const target = geometry.places.get(server ?? 0);
      // A label would hide the line to its server.
      const isInSight = ([from]: Spot) =>
        !target ||
        [0.3, 0.45, 0.6].every((part) => taken.every((other) => distanceTo(other, between(from, target, part)) > 0));
      const spots = () =>
        [cardSpots, clientSpots]
          .flatMap((find) => [...find(server, names, texts, MIN_FONT, { geometry, measure: measureName })])
          .filter((spot) => spot && isInSight(spot));
      const outline = { fill: LIGHT.surface, stroke: LIGHT['line-strong'] };
      const drawName = ({ x, y, lines, ...size }: Box) => {
        const [width, height] = [Math.ceil(size.width) - 2 * MARGIN, size.height - 2 * MARGIN];
        const kind = lines?.at(-2);
        return [
          path(box(x - width / 2, y - height / 2, width, height, 7), {
            ...outline,
            stroke: LIGHT.muted,
            strokeWidth: 1.5,
          }),
          ...(kind ? [label(kind, x, y - 6.5, QUIET)] : []),
          label(name, x, kind ? y + 6.5 : y, BOLD),
        ];
      };
      const drawBubble = ({ x, y, width, height, lines = [] }: Box, isCard: boolean) => [
        path(box(x - width / 2 + 1, y - height / 2 + 1, Math.round(width) - 2, height - 2, 7), {
          ...outline,
          ...(operation.outcome === null && { dash: [3, 2] }),
          ...(operation.outcome === 'unknown' && { fill: LIGHT['warn-soft'] }),
        }),
        ...lines.flatMap((line, i) =>
          textIn(
            line,
            { x, y: y + (i - (lines.length - 1) / 2) * lineHeight(MIN_FONT) },
            isCard && i === 0 ? QUIET : {},
          ),
        ),
      ];
      return {
        key: `client ${operation.client}`,
        importance: IMPORTANCE.client,
        asked: fact.serverCrashed ? null : server,
        prefers: outsideRing(geometry),
        spots,
        draw: (at, index, { length }) => (index < length - 1 ? drawName(at) : drawBubble(at, length === 1)),
        note: t.cluster.clientLabel(operation.client, server, texts.join(' ')),
      };
    });
}

function textsOf(fact: ClientFact, t: Scene['t']): [request: string, answer: string] {
  const { operation } = fact;
  return [
    requestText(operation, t.isLabel(operation.key, operation.value), MAX_LENGTH),
    answerInPost(fact, t, MAX_LENGTH),
  ];
}

export function drawRequests(scene: Scene, width: number, isHistory: boolean): Block {
  const { t, highlight } = scene;
  const chips = requestsOf(scene, isHistory).map((fact) => {
    const { operation, server, stale } = fact;
    const text = t.cluster.clientLabel(operation.client, server, textsOf(fact, t).join(' '));
    const tone = hasClient(highlight, operation.client) ? 'highlighted' : 'plain';
    return { ...chip(text, stale ? 'bad' : tone, width), alternative: sentences([text], t) };
  });
  return column(chips, 4, 0);
}
