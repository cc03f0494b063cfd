// Makes or finds the recording of a figure.

import { gunzipSync } from 'node:zlib';
import { sourceOf } from '../../element/attributes.js';
import { decodeText } from '../../engine/formats/decode.js';
import { GZIP_MAGIC } from '../../engine/formats/link.js';
import { DATA_URL, sourceKey } from '../../scenario/recorded/figure-file.js';
import type { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { hasOnlyOptions } from '../../scenario/text-form/options.js';
import type { Attributes } from '../markdown/markup.js';
import { recordElement } from '../markdown/recorder.js';
import { asElement, runsIn } from '../picture/picture-input.js';
import { MAX_STEPS, NeedsEngine } from './needs.js';
import type { Addresses } from './site.js';

export { asElement, runsIn };

/** The limit of the package's own recordings. */
const MAX_BUILT_IN_STEPS = 1_000;

/** A site shows the same figure on a post, on its lists of posts and on a page for printing. */
const recordings = new Map<string, Promise<string>>();

/** Runs a figure. It throws what the element would report, or `NeedsEngine`. */
export async function record(attributes: Attributes, addresses: Addresses, maxSteps = MAX_STEPS): Promise<string> {
  const { src, source } = attributes;
  const isFile = src !== undefined && !src.startsWith('#') && hasOnlyOptions(source ?? '');
  const file = isFile ? addresses.read(src) : undefined;
  if (isFile && !file) throw new NeedsEngine(`${src} is not a file of this site`);
  if (isFile && source !== undefined) throw new NeedsEngine('it has both a text and src');
  const options = { allEvents: false, maxSteps, srcText: file && decodeText(file) };
  const key = JSON.stringify([attributes, options]);
  const recording = recordings.get(key) ?? recordElement(attributes, options);
  recordings.set(key, recording);
  try {
    return await recording;
  } catch (error) {
    const { reason } = Object(error);
    if (reason === 'recordedRunTooLarge') throw new NeedsEngine(`its run has more than ${maxSteps} steps`);
    if (reason === 'onlyRaftRecorded') throw new NeedsEngine('its file is a recorded run, but it lacks "recorded"');
    throw error;
  }
}

/** The runs that an element with `recorded` will play. It throws if the element would fall back on the engine. */
export async function ownRuns(attributes: Attributes, addresses: Addresses): Promise<RecordedRun[]> {
  const source = sourceOf(asElement(attributes), undefined);
  const { recorded: url, script, src, scenario, servers, preset, seed } = source;
  if (!url) {
    if (scenario === undefined || src !== undefined || seed !== undefined || !hasOnlyOptions(script ?? ''))
      throw new NeedsEngine('the package has no recording of it');
    // The package's recordings were made in the same way, for the default views.
    const { highlight: _, ...plain } = attributes;
    return runsIn(await record({ ...plain, show: 'ring logs caption' }, addresses, MAX_BUILT_IN_STEPS));
  }
  const runs = runsIn(readFile(url, addresses));
  const text = script ?? (src === undefined || src.startsWith('#') ? src : readFile(src, addresses));
  const isCurrent = [text, scenario, servers, preset].some((given) => given !== undefined)
    ? runs[0].figure?.source === sourceKey({ ...source, text })
    : seed === undefined && attributes.rule === undefined;
  if (!isCurrent || ('compare' in attributes && runs.length < 2))
    throw new NeedsEngine('its recording was made from another text or with other attributes');
  return runs;
}

/** The text at an address, which may be gzipped. It throws `NeedsEngine` if the site has no such file. */
export function readFile(address: string, addresses: Addresses): string {
  const bytes = address.startsWith(DATA_URL)
    ? Buffer.from(address.slice(DATA_URL.length), 'base64')
    : addresses.read(address);
  if (!bytes) throw new NeedsEngine(`${address} is not a file of this site`);
  return decodeText(bytes[0] === GZIP_MAGIC ? gunzipSync(bytes) : bytes);
}
