// Decides what becomes of one block or element, and which files it needs.

import { figureOf, playsRecorded } from '../element/attributes.js';
import { can } from '../engine/run.js';
import type { Attributes } from '../markdown/markup.js';
import { checkAllow } from '../model/allow.js';
import { displayOf } from '../model/display.js';
import { type FigureOptions, viewsIn } from '../model/figure.js';
import { captionHighlights, DRAWING_NAMES, parseHighlight, reveals, targetsOf } from '../model/highlight.js';
import { timeIn } from '../model/story.js';
import { mostRows } from '../panels/stage/voters/room.js';
import type { RecordedRun } from '../recorded/recorded-run.js';
import { drawingHost } from '../shell/figure-frame.js';
import { canServeFigure } from '../state/recording-in-figure.js';
import { buttonsIn, changeMembership } from '../text-form/button-line.js';
import { withLineEndAdvice } from '../text-form/line-ends.js';
import { optionsIn } from '../text-form/options.js';
import { type Language, languageIn } from '../util/language.js';
import { type Found, isOptedOut, OPT_OUT } from './find.js';
import { closest } from './html.js';
import { posterOf } from './poster/poster.js';
import { asElement, NeedsEngine, ownRuns, record, runsIn } from './recording.js';
import type { Addresses, Part } from './site.js';
import { hasEntries, SIZE, sizeOf } from './size.js';

const WITHOUT_LOGS = 'ring caption';

export interface Outcome {
  /** Undefined if the figure is left alone. */
  baked?: { attributes: Attributes; recording: string; poster: string };
  parts: Part[];
  /** Why it needs the engine, if it does. */
  engine?: string | undefined;
}

/** `prose` is what the text around the figure asks of it. A figure with a mistake throws. */
export async function bakeFigure(found: Found, prose: string[], addresses: Addresses): Promise<Outcome> {
  const { node, script } = found;
  const isBlock = found.block !== undefined;
  const { recorded, baked, [SIZE]: _earlierSize, ...given } = found.attributes;
  const language = languageIn(given.lang ?? closest(node.parent, '[lang]')?.attribs.lang ?? '');
  const withSource = (attributes: Attributes) => ({ ...attributes, ...(script && { source: script.text }) });
  // What an earlier run has baked is baked again, so that the pages always fit the files.
  const hasOwnRecording = isBlock ? Boolean(recorded) : recorded !== undefined && baked === undefined;
  try {
    // The text of a block is checked when it is run, which gives the line.
    if (!isBlock) checkAllow((name) => given[name]);
    if ('challenge' in given) throw new NeedsEngine('it is a challenge');
    if (isBlock && (isOptedOut(node) || hasOwnRecording)) throw new NeedsEngine('it stays a block');
    if (hasOwnRecording) return await leaveRecorded(withSource(found.attributes), prose, language, addresses);
    if (isOptedOut(node)) throw new NeedsEngine(`it has ${OPT_OUT}`);
    if (!isBlock && !('show' in node.attribs || 'allow' in given)) throw new NeedsEngine('it has no attribute "show"');
    // A block is run in any case, since it may have a mistake.
    if (!isBlock && !figureOf(asElement(given))) throw new NeedsEngine('it is the whole Sandbox');

    // With `start`, the author has chosen the first picture.
    const attributes: Attributes = { ...given, ...(!('start' in given || 'rest' in given) && { rest: '' }) };
    const quorums = prose.includes('quorums') && { highlight: 'quorums' };
    const recording = await record({ ...withSource(attributes), ...quorums }, addresses);
    const runs = runsIn(recording);
    const figure = optionsOf(attributes);
    const needs = needsOf(runs, attributes, prose, language);
    const buttons = buttonsIn(script?.text ?? '');
    if (buttons.length > 0) needs.parts.push('buttons');
    const hasDrawing = needs.parts.some((part) => part.startsWith('drawing:'));
    const hasDefaultViews = isBlock && figure.allow === null && !('show' in optionsIn(script?.text ?? ''));
    // A drawing is shown in the room of the logs.
    if (hasDefaultViews && figure.show !== WITHOUT_LOGS && !hasDrawing && !hasEntries(runs))
      return await bakeFigure({ ...found, attributes: { ...found.attributes, show: WITHOUT_LOGS } }, prose, addresses);
    if (!('height' in given))
      attributes[SIZE] = sizeOf(runsIn(recording), figure, attributes.highlight ?? '', hasDrawing, language, buttons);
    const poster = posterOf(runs, figure, attributes.highlight ?? '', language, changeMembership(buttons));
    return { ...needs, baked: { attributes, recording, poster } };
  } catch (error) {
    if (error instanceof NeedsEngine) return { parts: [], engine: error.message };
    throw withLineEndAdvice(error, script?.text ?? '');
  }
}

async function leaveRecorded(
  attributes: Attributes,
  prose: string[],
  language: Language,
  addresses: Addresses,
): Promise<Outcome> {
  try {
    optionsOf(attributes);
    const { parts, engine } = needsOf(await ownRuns(attributes, addresses), attributes, prose, language);
    if (buttonsIn(attributes.source ?? '').length > 0) parts.push('buttons');
    return { parts: attributes.recorded?.trim() ? parts : [...parts, `built-in:${attributes.scenario}`], engine };
  } catch (error) {
    const parts: Part[] = attributes.recorded?.trim() ? [] : [`built-in:${attributes.scenario}`];
    return { parts, engine: error instanceof NeedsEngine ? error.message : 'its recording cannot be played' };
  }
}

/** Throws unless a recording can serve a figure with these attributes. */
function optionsOf(attributes: Attributes): FigureOptions {
  const element = asElement({ ...attributes, recorded: '' });
  const figure = figureOf(element);
  if (!figure) throw new NeedsEngine('it is the whole Sandbox');
  if (playsRecorded(element)) return figure;
  const view = viewsIn(figure.show).find((name) => name === 'metrics' || name === 'algorithm');
  throw new NeedsEngine(view ? `it shows ${view}` : `it has ${figure.isLesson ? 'layout="lesson"' : '"keep"'}`);
}

function needsOf(runs: RecordedRun[], attributes: Attributes, prose: string[], language: Language): Outcome {
  const figure = optionsOf(attributes);
  if (!runs.every((run) => canServeFigure(run, figure)))
    throw new NeedsEngine('its run has no end, or lacks what one of its views shows');
  const highlight = runs.flatMap((run) => [
    ...parseHighlight(attributes.highlight ?? '', displayOf(run).names),
    ...captionHighlights(displayOf(run)).flat(),
    ...run.moments.flatMap((moment) => moment.highlight ?? []),
  ]);
  const drawings = DRAWING_NAMES.filter(
    (name) =>
      targetsOf(highlight, 'drawing').some((target) => target.name === name) ||
      prose.some((word) => word.split(':')[0] === name),
  );
  const views = viewsIn(figure.show).filter((view) => view === 'diagram' || view === 'sequence' || view === 'history');
  const hasEvents = runs.every((run) => can(run, 'events'));
  const parts: Part[] = ['figure', `words:${language}`, ...views];
  if (views.includes('history')) parts.push(`application:${language}`);
  if (figure.allow !== null) parts.push('play');
  if (viewsIn(figure.show).includes('ring')) {
    const isAsked = reveals(highlight, 'configuration');
    parts.push('ring');
    if (runs.some((run) => mostRows(run, null, isAsked) > 0)) parts.push('voters');
  }
  if (drawingHost(figure.show)) parts.push(...drawings.map((name) => `drawing:${name}` as const));
  // The key Q shows them too.
  if (hasEvents) parts.push('quorums');

  const { endTimeMs } = (runs[0] as RecordedRun).frame().header;
  const late = prose.find((word) => (timeIn(word) ?? 0) > endTimeMs);
  if (late) return { parts, engine: `a link leads to ${late}, after the end of its run` };
  const lacksQuorums = !hasEvents && (reveals(highlight, 'quorums') || prose.includes('quorums'));
  return { parts, engine: lacksQuorums ? 'its recording lacks the quorums' : undefined };
}
