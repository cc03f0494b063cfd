// Opens the source of an element that has the attribute `recorded`.

import { decodeLink } from '../engine/link.js';
import { engineError } from '../engine/reasons.js';
import type { Run } from '../engine/run.js';
import { displayOf, withDisplay } from '../model/display.js';
import type { FigureOptions } from '../model/figure.js';
import { DATA_URL, sourceKey, unzipped } from '../recorded/figure-file.js';
import { RecordedRun } from '../recorded/recorded-run.js';
import { readText } from '../util/decode.js';
import { packedRun, textOf } from './built-in-runs.js';
import { download } from './download.js';
import { isMissing, part } from './failure.js';
import { hasEngine } from './has-engine.js';
import { opened, serves } from './recording-in-figure.js';
import type { Source } from './source.js';

/** The recorded run if it is up to date and can serve the figure, and otherwise the `Cluster` of `openLive`. */
export async function openRecordedFigure(
  source: Source,
  figure: FigureOptions | null,
  openLive: (source: Source) => Promise<Run>,
): Promise<Run> {
  const { recorded: url, script, src, scenario, servers, preset, seed } = source;
  // With `npm run dev`, the engine may have been edited since the run was recorded.
  const isWanted = figure !== null && !source.live && !import.meta.hot;
  if (!url || [script, src, scenario, servers, preset].some((given) => given !== undefined)) {
    const loading = isWanted && (url ? madeFrom(source, url) : builtIn(source));
    const run = loading && (await loading.catch((error) => leaveToEngine(error, url || scenario)));
    return run && serves(run, figure) ? opened(run) : openLive(source);
  }
  // The recording is the only source, so a fault in it is reported.
  const runs = await runsAt(url);
  const run = runs.find((one) => hasRule(one, source.rule) && (seed === undefined || seed === one.seed));
  if (run && isWanted && serves(run, figure)) return opened(run);
  const nearest = run ?? runs[0];
  const text = (seed === undefined && nearest.saved()) || JSON.stringify(nearest.experiment);
  return withDisplay(await openLive({ ...source, text, variant: undefined }), displayOf(nearest));
}

/** The engine replaces a recording that cannot be loaded. Without the engine, the user can only try the download again. */
function leaveToEngine(error: unknown, name = ''): undefined {
  if (hasEngine()) return;
  // Some hosts answer the request for a missing file with a page.
  const failure = isMissing(error) ? error : engineError('notLoaded', { name, cause: String(error) });
  console.warn(failure);
  throw failure;
}

async function builtIn(source: Source): Promise<RecordedRun | undefined> {
  const packed = await packedRun(source);
  return packed && RecordedRun.parse(textOf(packed));
}

async function madeFrom(source: Source, url: string): Promise<RecordedRun | undefined> {
  const { script, src } = source;
  const given = script ?? (src === undefined || src.startsWith('#') ? src : download(src, readText));
  const [runs, text] = await Promise.all([runsAt(url), given]);
  return runs.find((run) => run.figure?.source === sourceKey({ ...source, text }));
}

/** The run in a file, and the run without the rule if the file has that too. */
async function runsAt(url: string): Promise<[RecordedRun, ...RecordedRun[]]> {
  const text = url.startsWith(DATA_URL)
    ? await decodeLink(`#v1:${url.slice(DATA_URL.length)}`).catch(() => '')
    : await download(url, unzipped);
  let run = RecordedRun.parse(text);
  // The element's `violation` event has an English sentence. With the catalog, the facts of that sentence are validated too.
  const last = run.at(run.frame().header.headStep);
  if (last.violations().some((violation) => !violation.text)) {
    await part(import('../engine/wording/catalog.js'));
    run = RecordedRun.parse(text);
  }
  const other = run.figure?.withoutRule;
  return other ? [run, RecordedRun.parse(JSON.stringify(other))] : [run];
}

function hasRule(run: RecordedRun, wanted: string | undefined): boolean {
  const rule = run.rules().find(({ name }) => name === run.experiment.rule);
  return !rule || wanted === undefined || wanted === (rule.on ? 'on' : 'off');
}
