// The lines below the rows: one for each client, and then the sentences of `factsBelow`.

import type { CoreStrings } from '../../i18n/index.js';
import { hasClient } from '../../model/figure/highlight.js';
import type { ClientFact } from '../../model/stage-facts.js';
import { abridged } from '../../ui/graphics/abridge.js';
import { n } from '../../ui/graphics/marks.js';
import type { Colour } from '../../ui/graphics/palette.js';
import { outcomeText, requestText, valueText } from '../../ui/request-text.js';
import type { Facts } from './facts.js';
import { most, unique } from './lists.js';
import { factsBelow, type Note, wrapNote } from './notes.js';
import { type Pen, SMALL } from './pen.js';
import type { Cast, Plan } from './plan.js';
import type { Sample } from './survey.js';
import { wordsOf } from './words.js';

export interface BelowPlan {
  height: number;
  font: number;
  /** In the order of their first requests. */
  clients: string[];
  lanes: number;
  /** The server and the answer stand below the request. */
  isBroken: boolean;
  sentenceLines: number;
  x: number;
  requestX: number;
  serverX: number;
  answerX: number;
}

const LANE = 20;
const SENTENCE = 17;
const ICON = 16;
const MAX_LANES = 4;
const MAX_SENTENCE_LINES = 6;

export function planBelow(cast: Cast & { shapeX: number }, samples: Sample[], maxLanes = MAX_LANES): BelowPlan {
  const { t, measure, width, isNarrow, isOpenEnded } = cast;
  const font = isNarrow ? SMALL : 12;
  const clients = unique(samples.flatMap(({ clientNames }) => clientNames));
  const requests = samples.flatMap((sample) => sample.clients);
  const widest = (texts: string[], size: number, isBold = false) =>
    Math.ceil(most(unique(texts).map((text) => measure(text, size, isBold))));
  const labels = clients.map((name) => labelOf(name, cast));
  const names = cast.ids.map((id) => serverText(id, cast));
  const asked = requests.map((one) => requestOf(one, t));
  const answers = [t.figure.waiting, t.cluster.answer.unknown, ...requests.map((one) => answerOf(one, t))];
  const labelPx = ICON + Math.min(72, widest(labels, font)) + (isNarrow ? 8 : 14);
  const requestPx = widest(asked, font) + (isNarrow ? 20 : 40);
  const serverPx = widest(names, font, true) + 8;
  const spare = width - labelPx - requestPx - serverPx - widest(answers, SMALL) - 14;
  const x = isNarrow ? 2 : Math.max(2, Math.min(spare, cast.shapeX - 5));
  const isBroken = spare < 0;
  const serverX = x + labelPx + (isBroken ? 24 : requestPx);
  const lanes = Math.min(maxLanes, Math.max(isOpenEnded ? 2 : 0, clients.length));
  const lines = most(samples.map((sample) => sentencesOf(sample, cast, x, font).length));
  const sentenceLines = Math.min(MAX_SENTENCE_LINES, lines);
  const px = lanes * (LANE + (isBroken ? SENTENCE : 0)) + sentenceLines * SENTENCE;
  const places = { x, requestX: x + labelPx, serverX, answerX: serverX + serverPx };
  return { height: px && px + 6, font, clients, lanes, isBroken, sentenceLines, ...places };
}

/** The clients that have a line. If not all fit, they are the highlighted ones and then the latest. */
export function clientsShown({ below: { clients, lanes } }: Plan, facts: Facts): string[] {
  const latest = facts.clients.map(({ operation }) => operation.client);
  const meant = latest.filter((name) => hasClient(facts.highlight, name));
  const shown = unique([...meant, ...latest, ...clients]).slice(0, lanes);
  return unique([...clients, ...latest]).filter((name) => shown.includes(name));
}

export function drawBelow(pen: Pen, plan: Plan, facts: Facts): void {
  const { height, x, font, lanes, isBroken, sentenceLines } = plan.below;
  if (height === 0) return;
  const top = plan.bottom + 4;
  const lanePx = LANE + (isBroken ? SENTENCE : 0);
  pen.path(`M0 ${top + 0.5}h${plan.width}`, { stroke: 'line' });
  for (const [i, name] of clientsShown(plan, facts).entries()) {
    const y = top + 4 + i * lanePx;
    if (hasClient(facts.highlight, name)) pen.box(0, y, plan.width, lanePx, 8, { fill: 'accent', fillOpacity: 0.1 });
    drawClient(pen, plan, facts, name, y + LANE / 2);
  }
  const lines = sentencesOf(facts, plan, x, font);
  for (const [i, { text, fill }] of lines.slice(0, sentenceLines).entries()) {
    const more = i === sentenceLines - 1 && lines.length > sentenceLines ? ' …' : '';
    pen.text(text + more, x, top + 5 + lanes * lanePx + (i + 0.5) * SENTENCE, { size: font, fill });
  }
}

export const describeClient = (client: ClientFact, t: CoreStrings): string =>
  t.cluster.clientLabel(client.operation.client, client.server, `${requestOf(client, t)} → ${answerOf(client, t)}`);

function drawClient(pen: Pen, plan: Plan, facts: Facts, name: string, y: number): void {
  const { t, measure, width } = plan;
  const { x, font, requestX, serverX, answerX, isBroken, clients } = plan.below;
  const fits = (px: number, size: number) => (text: string) => measure(text, size) <= px;
  const client = facts.clients.find(({ operation }) => operation.client === name);
  const icon = { fill: 'muted', fillOpacity: client ? 1 : 0.4 } as const;
  pen.dot(x + 5, y - 3.2, 2.7, icon);
  pen.path(`M${x} ${y + 5.5}a5 5 0 0 1 10 0z`, icon);
  const labels = clients.map((one) => labelOf(one, plan));
  pen.text(abridged(labelOf(name, plan), fits(requestX - x - ICON - 4, font), labels), x + ICON, y, { size: font });
  if (!client) return;

  const requests = facts.clients.map((one) => requestOf(one, t));
  const request = abridged(requestOf(client, t), fits((isBroken ? width : serverX - 16) - requestX, font), requests);
  const px = pen.text(request, requestX, y, { size: font, fill: 'ink' });
  const [from, lower] = isBroken ? [requestX, y + SENTENCE] : [requestX + px + 4, y];
  pen.path(`M${n(from)} ${lower + 0.5}h${n(serverX - 8 - from)}`, { stroke: 'line-strong' });
  pen.arrowhead(serverX - 4, lower + 0.5, { fill: 'line-strong' });
  if (client.server)
    pen.text(serverText(client.server, plan), serverX, lower, { size: font, fill: 'ink', isBold: true });

  const values = facts.clients.map(({ operation }) => valueText(operation.value, Infinity));
  const fitsAnswer = (value: string) => fits(width - answerX - 12, SMALL)(answerOf(client, t, value));
  const answer = answerOf(client, t, abridged(valueText(client.operation.value, Infinity), fitsAnswer, values));
  const answerPx = measure(answer, SMALL) + 12;
  const fill = colourOf(client);
  pen.box(answerX, lower - 8, answerPx, 17, 8.5, { fill, fillOpacity: 0.12 });
  pen.text(answer, answerX + answerPx / 2, lower, { fill, anchor: 'middle' });
}

function colourOf({ stale, operation: { outcome, matched } }: ClientFact): Colour {
  if (stale || outcome === 'fail') return 'danger';
  return outcome === 'unknown' ? 'precandidate' : outcome && matched !== false ? 'leader' : 'muted';
}

/** Each line leaves room for " …". */
export const sentencesOf = (facts: Facts, cast: Cast, x: number, font: number): Note[] =>
  factsBelow(facts, cast).flatMap((note) =>
    wrapNote(note, cast.width - x - cast.measure(' …', font), font, cast.measure),
  );

const labelOf = (name: string, { isNarrow, t }: Cast): string =>
  isNarrow || !/^\w$/.test(name) ? name : wordsOf(t).client(name);

const serverText = (id: number, { initials, names, t }: Cast): string =>
  (initials[id - 1] === t.serverName(id) ? initials : names)[id - 1] ?? '';

const requestOf = ({ operation }: ClientFact, t: CoreStrings): string =>
  operation.kind === 'put' && t.isLabel(operation.key, operation.value)
    ? `append ${operation.key}`
    : requestText(operation, false, Infinity);

const answerOf = (client: ClientFact, t: CoreStrings, value = valueText(client.operation.value, Infinity)): string =>
  client.operation.outcome ? outcomeText(client, value, t) : t.figure.waiting;
