// Decides all that stays in place during a story: the order of the rows, and the room for each part.

import { serverNames } from '../../i18n/named.js';
import { isJoint } from '../../model/cluster/configurations.js';
import { reveals } from '../../model/figure/highlight.js';
import type { Measure } from '../../ui/graphics/measure.js';
import { fittedNames } from '../../ui/graphics/names.js';
import type { Palette } from '../../ui/graphics/palette.js';
import { aliasOf } from '../../ui/logs/read.js';
import { type BelowPlan, planBelow } from './below.js';
import { type CellStyle, type EntryText, linesOf, oneLinePx, pairOf, wholePx } from './entry-text.js';
import { leadsOrCampaigns, type RowsScene, type ServerFacts } from './facts.js';
import { groupsOf, most, range, sum, unique } from './lists.js';
import { flowNotes, isDisputed, type Note, notesOf, type Subjects, widthOfNotes } from './notes.js';
import { SMALL } from './pen.js';
import type { Sample } from './survey.js';
import { wordsOf } from './words.js';

export interface RowsSize {
  width: number;
  /** Without it, the rows take what they need. With too little they tighten, and may still exceed it. */
  height?: number | undefined;
  palette: Palette;
  measure: Measure;
  /** It has nothing to open, so its legend is whole. */
  isPicture?: boolean;
}

/** What follows from the story, whichever way its logs are fitted. */
export interface Cast extends RowsSize, Subjects {
  isNarrow: boolean;
  /** It is playable or has no story, so what comes is unknown. */
  isOpenEnded: boolean;
  ids: number[];
  /** From server 1 on: the name in its shape, and the one beside it, which may be empty. */
  initials: string[];
  names: string[];
  namePx: number;
  /** The room for a name, a role and a term beside the log. */
  whoPx: number;
  leastGutter: number;
  setsPx: number;
  walls: number;
  entries: EntryText[];
  keys: string[];
}

/** One way to fit the logs and the notes. */
interface Fit extends Cast, CellStyle {
  /** The role stands above the log. */
  isTiered: boolean;
  /** By index. */
  columns: Map<number, number>;
  logPx: number;
  /** The column of notes beside the logs, and the lines of notes below a tiered log. */
  asidePx: number;
  noteLines: number;
}

export interface Plan extends Fit {
  height: number;
  orders: { step: number; order: number[] }[];
  gutter: number;
  shapeX: number;
  whoX: number;
  logX: number;
  cellPx: number;
  /** The rows and the walls fill the room between these. */
  top: number;
  bottom: number;
  below: BelowPlan;
}

export const WALL = 14;
export const LINE = 14;
export const LEGEND = 20;
export const LEGEND_LINE = 17;
export const ASIDE_GAP = 8;
/** Further walls share the room of these. */
const MAX_WALLS = 4;
const NARROW = 530;
/** A server's shape with its timer and margin. */
const SHAPE = 40;
const BALLOT = 38;

/** `lanes` limits the lines for clients. */
export function planRows(scene: RowsScene, samples: Sample[], size: RowsSize, lanes?: number): Plan {
  const cast = castOf(scene, samples, size);
  const planWith = (mayTier: boolean): Plan => {
    const across = spread(bestFit(cast, samples, mayTier));
    const below = planBelow(across, samples, lanes);
    return {
      ...across,
      ...heightsOf(across, below.height),
      below,
      orders: ordersOf(
        cast.ids,
        samples.filter(({ isStop }) => isStop),
      ),
    };
  };
  const plan = planWith(cast.isNarrow);
  if (!plan.isTiered || plan.height <= (size.height ?? Infinity)) return plan;
  // To have every row in view matters more than whole commands.
  const flat = planWith(false);
  return flat.logPx >= 140 ? flat : plan;
}

/** Keeps each side together, and otherwise changes the order as little as it can. Servers that have not joined come last. */
export function regroup(order: number[], sides: number[][]): number[] {
  if (sides.length < 2) return order;
  const middle = (side: number[]) => sum(side.map((id) => order.indexOf(id))) / side.length;
  const sorted = sides.toSorted((a, b) => middle(a) - middle(b));
  return unique([...sorted.flatMap((side) => order.filter((id) => side.includes(id))), ...order]);
}

/** The story opens in the order that its captions need. Rows move only for one that this order cannot show. */
function ordersOf(ids: number[], samples: Sample[]): Plan['orders'] {
  let order = samples.reduceRight((now, { sides }) => regroup(now, sides), ids);
  return samples.map(({ step, sides }) => {
    order = regroup(order, sides);
    return { step, order };
  });
}

function castOf({ run, story, t, moves }: RowsScene, samples: Sample[], size: RowsSize): Cast {
  const { measure, width } = size;
  const isNarrow = width < NARROW;
  const isOpenEnded = Boolean(moves) || !story;
  const count = run.frame().header.servers;
  const servers = samples.flatMap((sample) => sample.servers);
  const ids = range(1, count).filter((id) => moves?.changesMembership || servers.some((one) => one.id === id));
  const all = samples.flatMap((sample) => sample.entries);
  const entries = groupsOf(all, ({ index, term, text }) => `${index} ${term} ${text}`).map(([entry]) => entry);

  const whole = serverNames(count, t);
  const bold = (text: string, font: number) => measure(text, font, true);
  const initials = fittedNames(whole, SMALL, 25.5, bold, (text) => text);
  const hasNames = ids.some((id) => initials[id - 1] !== whole[id - 1]);
  const names = hasNames
    ? fittedNames(whole, 12, isNarrow ? 72 : 110, bold)
    : whole.map((_, i) => aliasOf(run, i + 1) ?? '');
  const namePx = Math.ceil(most(ids.map((id) => (names[id - 1] ? bold(names[id - 1] ?? '', 12) + 6 : 0))));
  const roles = [...servers.map((one) => rolePx(one, measure)), isOpenEnded ? bold(t.cluster.oldLeader, 12) : 0];
  const termPx = measure(wordsOf(t).term(most(servers.map(({ term }) => term))), SMALL);

  const configurations = samples.map(({ configuration }) => configuration);
  const hasVoters =
    Boolean(moves?.changesMembership) ||
    entries.some(({ kind }) => kind === 'configuration') ||
    configurations.some(({ voters }) => voters.length !== ids.length) ||
    samples.some(({ highlight }) => reveals(highlight, 'configuration'));
  const hasInnerRail = samples.some((one) => one.cuts.length > 0 || one.highlight.some(({ kind }) => kind === 'link'));
  // A reader writes to the key that was used last.
  const written = moves ? (samples.at(-1)?.keys.slice(0, 1) ?? []) : [];
  return {
    ...size,
    ...{ t, isNarrow, ids, initials, names, namePx, entries, hasVoters },
    isOpenEnded,
    whoPx: Math.ceil(Math.max(namePx + most(roles), termPx)) + 8,
    leastGutter: (isNarrow ? 28 : 36) + (hasInnerRail ? 10 : 0),
    setsPx: !hasVoters ? 0 : configurations.some(isJoint) ? 50 : isNarrow ? 31 : 38,
    walls: Math.max(
      moves ? 1 : 0,
      most(samples.map(({ sides, isStop }) => Math.min(sides.length - 1, isStop ? MAX_WALLS : 1))),
    ),
    keys: unique(entries.flatMap((entry) => pairOf(entry)?.[0] ?? [])),
    stateKeys: unique([...samples.filter(({ isStop }) => isStop).flatMap(disputedKeys), ...written]),
    hasLog: isOpenEnded || servers.some(({ lastIndex }) => lastIndex > 0),
  };
}

const disputedKeys = ({ keys, servers }: Sample): string[] =>
  unique([...keys, ...servers.flatMap(({ state }) => [...state.keys()])]).filter((key) => isDisputed(key, servers));

export const rolePx = (server: ServerFacts, measure: Measure): number =>
  measure(server.description.role, 12, leadsOrCampaigns(server));

/** The width of a name, a role and a term on one line, with the gap after them. */
export const tierPx = (server: ServerFacts, { namePx, measure, t }: Cast): number =>
  namePx + rolePx(server, measure) + measure(wordsOf(t).term(server.term), SMALL) + 14;

/** The first way in which the whole log fits. With the last, columns fold. */
function bestFit(cast: Cast, samples: Sample[], mayTier: boolean): Fit {
  const { entries, keys, measure, width, leastGutter, whoPx, setsPx, t, isOpenEnded } = cast;
  const commands = entries.filter(({ kind, text }) => kind === 'command' && text);
  const pairs = commands.map(pairOf);
  const isShort = commands.every(({ text }) => measure(text, 12) < 42);
  // A bare number would be taken for a term or an index.
  const hasWords = !isOpenEnded && pairs.every((pair) => pair && !/^[\d.-]*$/.test(pair[1]));
  const hasOneKey = unique([...keys, ...cast.stateKeys]).length === 1 && measure(keys.join(), SMALL) < 160;
  const compact = isShort ? 'line' : hasOneKey && hasWords ? 'value' : 'stack';
  const isSignAbove = sum(pairs.map((pair) => (pair ? measure(pair[1], 1) - measure(pair[0], 1) : 0))) > 0;

  function fitWith(isTiered: boolean, form: Fit['form'], font: number, pad: number): Fit {
    const statePrefix = form !== 'value' ? undefined : isTiered ? `${wordsOf(t).applied}: ` : '';
    const style = { ...cast, isTiered, form, font, pad, isSignAbove, statePrefix };
    const rows = samples
      .filter(({ isStop }) => isStop)
      .flatMap((sample) => sample.servers.map((server) => ({ server, notes: notesOf(server, sample, style) })));
    const lists = groupsOf(rows, ({ notes }) => JSON.stringify(notes)).map(([{ notes }]) => notes);
    if (isOpenEnded || (pad > 5 && lists.flat().length > 0))
      lists.push(...cast.ids.map((id): Note[] => [{ text: wordsOf(t).votedFor(t.serverName(id)), fill: 'ink' }]));
    const roomPx = width - leastGutter - SHAPE - 3;
    const asidePx = isTiered ? 0 : asideFor(lists, pad > 5 || mayTier, measure);
    const logPx = roomPx - setsPx - (isTiered ? 0 : whoPx + asidePx);
    // A state that is not highlighted gives way to other notes, before every row grows by a line.
    const leastPx = (notes: Note[]) =>
      widthOfNotes(
        notes.map((note) => (note.isOptional && !notes[0]?.isState ? { ...note, text: '…' } : note)),
        measure,
      );
    const crowded = rows.filter(({ server, notes }) => leastPx(notes) > roomPx - tierPx(server, cast));
    const noteLines = isTiered ? most(crowded.map(({ notes }) => flowNotes(notes, roomPx, measure, 2).length)) : 0;
    const columns = new Map(cast.hasLog ? [] : cast.ids.map((id) => [id, BALLOT]));
    for (const entry of entries)
      columns.set(entry.index, Math.max(columns.get(entry.index) ?? 0, wholePx(entry, style)));
    return { ...style, columns, logPx, asidePx, noteLines };
  }

  const ladder: Parameters<typeof fitWith>[] = [
    [false, 'line', 13, 10],
    [false, 'line', 12, 6],
    [false, compact, 13, 9],
    [false, compact, 12, 3],
    [mayTier, 'line', 12, 5],
    [mayTier, compact, 12, 5],
    [mayTier, compact, SMALL, 3],
  ];
  // Further writes will fill the log, so an open-ended figure starts with tight cells.
  for (const choice of isOpenEnded ? ladder.slice(4) : ladder) {
    const tried = fitWith(...choice);
    if (Math.max(110, sum([...tried.columns.values()])) <= tried.logPx) return tried;
  }
  const last = fitWith(mayTier, compact, SMALL, cast.isNarrow ? 2 : 3);
  return last.logPx < 140 ? fitWith(true, compact, SMALL, 2) : last;
}

/** The narrowest column in which each row's notes take two lines. `isLoose`: no note is broken. */
function asideFor(lists: Note[][], isLoose: boolean, measure: Measure): number {
  const pieces = lists.flatMap((notes) =>
    notes.flatMap(({ text, isState }) => (isLoose || isState || notes.length > 1 ? text : text.split(' '))),
  );
  if (pieces.length === 0) return 0;
  let px = Math.min(170, Math.max(44, Math.ceil(most(pieces.map((text) => measure(text, SMALL))))));
  while (px < 170 && lists.some((notes) => flowNotes(notes, px, measure).length > 2)) px += 4;
  return px + ASIDE_GAP;
}

/** Spare width goes to overwritten entries, the gutter, the cells, and then to both margins. */
function spread(fit: Fit) {
  const { columns, isTiered, isNarrow, isOpenEnded } = fit;
  let spare = isOpenEnded ? 0 : Math.max(0, fit.logPx - Math.max(110, sum([...columns.values()])));
  const take = (wanted: number) => {
    const px = Math.max(0, Math.floor(Math.min(spare, wanted)));
    spare -= px;
    return px;
  };
  for (const rivals of groupsOf(fit.entries, ({ index }) => index).filter(({ length }) => length > 1)) {
    const px = columns.get(rivals[0].index) ?? 0;
    const oneLine = rivals.map((one) => oneLinePx(one, fit));
    columns.set(rivals[0].index, px + take(most(oneLine) - px));
  }
  const wider = isTiered ? 0 : take(Math.min(spare / 2, isNarrow ? 16 : 28));
  const each = fit.hasLog ? Math.min(24, spare / columns.size) : 0;
  for (const [index, px] of columns) columns.set(index, px + take(each));
  const margins = isTiered ? 0 : spare;
  const gutter = fit.leastGutter + wider;
  const shapeX = Math.floor(margins * 0.45) + gutter + 17;
  const whoX = shapeX + SHAPE - 17;
  return { ...fit, gutter, shapeX, whoX, logX: whoX + (isTiered ? 0 : fit.whoPx), logPx: fit.logPx - wider - margins };
}

function heightsOf(fit: ReturnType<typeof spread>, belowPx: number) {
  const { ids, entries, isTiered, noteLines, measure, t, keys } = fit;
  const hasRivals = unique(entries.map(({ index }) => index)).length < entries.length;
  const isTall = fit.isOpenEnded || hasRivals || entries.some((entry) => linesOf(entry, fit).length > 1);
  const textPx = isTiered ? LINE * (1 + noteLines) + 2 : 0;
  const least = isTiered ? (isTall ? 26 : 20) + textPx + 3 : 34;
  const usual = isTiered ? least + (isTall ? 6 : 8) : ids.length < 4 || !fit.hasLog ? 46 : ids.length < 5 ? 42 : 38;
  const hasTitleLine = fit.form === 'value' && measure(wordsOf(t).logOf(keys.join()), SMALL) > fit.logX - 8;
  const header = hasTitleLine ? 33 : fit.hasLog || fit.hasVoters ? 19 : 4;
  // A film cannot grow with its legend, as a picture does.
  const legendPx = LEGEND + (fit.isPicture && fit.height ? LEGEND_LINE * (fit.isNarrow ? 3 : 1) : 0);
  const fixed = header + fit.walls * WALL + 4 + belowPx + legendPx;
  const room = fit.height === undefined ? usual : Math.floor((fit.height - fixed) / ids.length);
  const pitch = Math.max(least, Math.min(room, isTiered ? usual + 6 : 48));
  const height = Math.max(fixed + ids.length * pitch, fit.height ?? 0);
  const top = header + Math.floor((height - fixed - ids.length * pitch) / 2);
  const cellPx = isTiered ? Math.max(isTall ? 26 : 20, Math.min(30, pitch - textPx - 7)) : Math.min(34, pitch - 7);
  return { height, top, bottom: top + ids.length * pitch + fit.walls * WALL, cellPx };
}
