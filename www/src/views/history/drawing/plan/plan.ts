// Gives each fact of a story its place. A plan is the same at every step.

import type { HistoryCheck } from '../../../../analysis/index.js';
import { hides } from '../../../../scenario/presentation/hide.js';
import type { Highlight } from '../../../../scenario/presentation/highlight.js';
import { compare, type Facts, type Instant, type Operation } from '../facts.js';
import { type Fault, faultOf } from '../labels.js';
import { shortenerOf } from '../short-texts.js';
import { wordsOf } from '../strings.js';
import { type Flag, flagsHeight, placeFlags, placeTicks, type Tick, type WantedTick } from './annotations.js';
import { type Bar, barOf, type ClientRow, labelBeside, rowsOf } from './bars.js';
import { type Dot, ordersToDraw, placeDots } from './dots.js';
import { type Content, fitLayout, type Room } from './fit.js';
import {
  FLAT,
  gutterFor,
  HEIGHT,
  type Layout,
  type LeaderRow,
  LOW,
  SMALL_FONT,
  SNUG,
  type Spacing,
  type Surroundings,
  TALL,
} from './layout.js';

/** A plan fits if it does at this zoom, because the page shrinks a drawing that is too high for its view. */
const MIN_ZOOM = 0.94;
/** Without a given height, more rows of clients than this have bars of one line. */
const MAX_TALL_ROWS = 7;
const MAX_FLAG_ROWS = 3;
/** Between two rows of one client. */
const ROW_GAP_PX = 4;
const DOTTED_ROW_GAP_PX = 9;

export interface View extends Surroundings {
  /** The available height. The drawing uses tighter spacing to fit it, but may still be higher. */
  height?: number;
  hasVerdict: boolean;
  /** With `false`, the rows get lower rather than the text smaller. */
  mayShrink?: boolean;
  hasTerms: boolean;
  /** Only what it hides matters. */
  highlight: Highlight;
  /** Nothing earlier is shown. */
  start: Instant | null;
  stops: readonly Instant[];
  check: HistoryCheck | undefined;
}

/** The operations from `first` up to `end`, and what else happens meanwhile. */
export interface Excerpt extends Content {
  faults: Fault[];
  /** The number of earlier operations. `null` if this is the whole story. */
  omitted: number | null;
}

export interface Plan {
  layout: Layout;
  facts: Facts;
  check: HistoryCheck | undefined;
  omitted: number | null;
  height: number;
  flags: Flag[];
  leadersTop: number;
  leaders: LeaderRow[];
  clientsTop: number;
  clients: ClientRow[];
  values: { key: string; y: number; dots: Dot[] }[];
  axisY: number;
  /** `null` if there is no axis. */
  ticks: Tick[] | null;
  verdictY: number | null;
}

export function excerptOf(facts: Facts, first: number, last: number, view: View): Excerpt {
  const { t, highlight, stops } = view;
  const start = first > 0 ? (facts.operations[first] as Operation).from : view.start;
  const end = facts.operations[last]?.from ?? facts.end;
  const meets = (from: Instant, to: Instant | null) =>
    compare(from, end) <= 0 && !(start && to && compare(to, start) < 0);
  const faults = facts.actions.flatMap((one) => (meets(one.at, one.at) && faultOf(one, t)) || []);
  return {
    operations: facts.operations.slice(first, last),
    leaderships: facts.leaderships.filter(({ server, from, to }) => !hides(highlight, server) && meets(from, to)),
    faults: faults.filter(({ server }) => !(server && hides(highlight, server))),
    omitted: last - first < facts.operations.length ? first : null,
    ...{ start, end, stops },
  };
}

export const leadersIn = ({ leaderships }: Content): number[] => [...new Set(leaderships.map(({ server }) => server))];
const byClient = ({ operations }: Content) => [...Map.groupBy(operations, ({ view }) => view.client)];

export const countClientRows = (content: Content): number =>
  byClient(content).reduce((rows, [, own]) => rows + Math.max(...rowsOf(own)) + 1, 0);

export function roomFor(content: Content, { width, t, measure, hasTerms }: View, { barPx }: Spacing): Room {
  const around = { width, t, measure };
  const clients = byClient(content).map(([name]) => name);
  const leaders = leadersIn(content).map((id) => t.serverName(id));
  const shorten = shortenerOf(content.operations.map(({ view }) => view));
  return { ...around, shorten, hasTerms, barPx, left: gutterFor(leaders, clients, around), right: width - 1 };
}

export function planOf(facts: Facts, excerpt: Excerpt, view: View): Plan {
  if (!view.height) return planWith(facts, excerpt, view, countClientRows(excerpt) > MAX_TALL_ROWS ? FLAT : TALL);
  for (const spacing of [TALL, FLAT, SNUG]) {
    const plan = planWith(facts, excerpt, view, spacing);
    if (plan.height * (view.mayShrink === false ? 1 : MIN_ZOOM) <= view.height) return plan;
  }
  return planWith(facts, excerpt, view, LOW);
}

function planWith(facts: Facts, excerpt: Excerpt, view: View, spacing: Spacing): Plan {
  const { highlight, check } = view;
  const { omitted } = excerpt;
  const layout = fitLayout(excerpt, roomFor(excerpt, view, spacing));
  const { flags, rows } = flagsOf(excerpt.faults, layout);
  const leadersTop = (omitted === null ? 0 : HEIGHT.omitted) + flagsHeight(rows) + 1;
  let y = leadersTop;
  /** Returns the top of a new part. */
  function take(px: number, gap: number): number {
    y += px + gap;
    return y - px - gap;
  }

  const leaders = leadersIn(excerpt).map((id) => {
    const leaderships = excerpt.leaderships.filter(({ server }) => server === id);
    const height = HEIGHT.leader + (leaderships.some(({ leases }) => leases.length > 0) ? HEIGHT.lease : 0);
    return { id, y: take(height, spacing.leader), height, leaderships };
  });
  const clientsTop = take(0, leaders.length > 0 ? spacing.section : 0) + (spacing.section - spacing.leader) / 2;
  // Clients keep their order from one excerpt to the next.
  const names = [...new Set(facts.operations.map(({ view: { client } }) => client))];
  const ordered = byClient(excerpt).sort(([a], [b]) => names.indexOf(a) - names.indexOf(b));
  const orders =
    check && omitted === null && !hides(highlight, 'state') ? ordersToDraw(check.orders, facts.operations) : [];
  // A dot is on the lower edge of its bar, and must not touch the next row.
  const rowPx = spacing.barPx + (orders.length > 0 ? DOTTED_ROW_GAP_PX : ROW_GAP_PX);
  const clients = ordered.map(([name, own]) => {
    const tops = rowsOf(own, orders).map((row) => y + row * rowPx);
    const bars = placeBars(own, tops, excerpt.end, layout);
    const height = Math.max(...bars.map((bar) => bar.y)) - y + spacing.barPx;
    return { name, y: take(height, spacing.row), height, bars };
  });
  const bars = clients.flatMap((client) => client.bars);

  take(0, orders.length > 0 ? ROW_GAP_PX : 0);
  const values = orders.map((order) => ({
    key: (order[0] as Operation).view.key,
    y: take(HEIGHT.value, spacing.leader),
    dots: placeDots(order, bars),
  }));
  const axisY = spacing === LOW ? y : take(HEIGHT.axis, 0) + 2;
  const afterNote = layout.measure(wordsOf(view.t).notToScale, SMALL_FONT) + 8;
  const wanted = wantedTicks(excerpt, leaders, bars, axisY, spacing);
  const ticks = spacing === LOW ? null : placeTicks(wanted, afterNote, layout);
  const hasVerdict =
    view.hasVerdict && !hides(highlight, 'legend') && (check || facts.operations.some(({ finding }) => finding));
  const verdictY = hasVerdict ? take(HEIGHT.verdict, 0) + HEIGHT.verdict / 2 + 2 : null;
  const places = { flags, leadersTop, leaders, clientsTop, clients, values, axisY, ticks, verdictY };
  return { layout, facts, check, omitted, height: Math.ceil(y), ...places };
}

/** If a text has no room, there is one more row. It holds the remaining texts if it can, and otherwise their number. */
function flagsOf(faults: readonly Fault[], layout: Layout): { flags: Flag[]; rows: number } {
  const tries = [MAX_FLAG_ROWS, MAX_FLAG_ROWS + 1].map((rows) => placeFlags(faults, rows, layout));
  const whole = tries.find((flags) => flags.every(({ px }) => px > 0));
  const flags = whole ?? (tries[0] as Flag[]);
  return { flags, rows: Math.max(0, ...flags.map(({ row }) => row + 1)) + (whole ? 0 : 1) };
}

/** The bars of one client. */
function placeBars(operations: readonly Operation[], tops: readonly number[], end: Instant, layout: Layout): Bar[] {
  const bars = operations.map((one, i) => barOf(one, tops[i] as number, end, layout));
  for (const row of Map.groupBy(bars, ({ y }) => y).values()) {
    let start = layout.left;
    for (const [i, bar] of row.entries()) {
      bar.limit = row[i + 1]?.left ?? layout.right;
      start = labelBeside(bar, start, layout);
    }
  }
  return bars;
}

/** The instants that explain a story come first: the ends of leases, elections and faults. Calls and returns fill the gaps. */
function wantedTicks(
  excerpt: Excerpt,
  leaders: LeaderRow[],
  bars: Bar[],
  axisY: number,
  { barPx }: Spacing,
): WantedTick[] {
  const { start, end, faults } = excerpt;
  const leaderships = leaders.flatMap(({ y, leaderships }) => leaderships.map((one) => ({ ...one, y })));
  const expiries = leaderships.flatMap(({ leases, y }) =>
    leases.flatMap(({ to, hasExpired }) => (to && hasExpired ? { at: to, top: y + HEIGHT.leader + 1 } : [])),
  );
  const elections = leaderships
    .filter(({ from }) => from !== excerpt.leaderships[0]?.from)
    .map(({ from, y }) => ({ at: from, top: y + HEIGHT.leader / 2 }));
  const calls = bars.map(({ operation, y }) => ({ at: operation.from, top: y + barPx / 2 }));
  const returns = bars.flatMap(({ operation: { to }, y }) => (to ? { at: to, top: y + barPx / 2 } : []));
  const as = (place: WantedTick['place']) => (one: Omit<WantedTick, 'place'>) => ({ ...one, place });
  return [
    ...[...expiries, ...elections].map(as('beside')),
    ...faults.map(({ at }) => ({ at, top: axisY })).map(as('close')),
    ...calls.sort((a, b) => compare(a.at, b.at)).map(as('sparse')),
    ...returns.sort((a, b) => compare(b.at, a.at)).map(as('sparse')),
  ].filter(({ at }) => compare(at, end) <= 0 && !(start && compare(at, start) < 0));
}
