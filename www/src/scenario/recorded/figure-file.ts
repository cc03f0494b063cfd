// What a recorded run needs to stand in for the engine in a figure.

import { readText } from '../../engine/formats/decode.js';
import { GZIP_MAGIC, gzip, unpack } from '../../engine/formats/link.js';
import { toBase64 } from '../../util/base64.js';
import { hashOf } from '../../util/hash.js';

export const DATA_URL = 'data:application/gzip;base64,';

/** The field `figure` of a recorded run. */
export interface FigureData {
  /** The `sourceKey` of what the run was made from. */
  source: string;
  /** The run as the engine saves it, without its scenario. Links are made from it. */
  recording: { step?: number };
  /** For a figure that compares: the recorded run without the rule. */
  withoutRule?: object;
}

/** What decides a run. `text` is a scenario in any form, a recording or a link. */
export type Origin = {
  [K in 'text' | 'scenario' | 'variant' | 'rule' | 'servers' | 'spares' | 'seed' | 'preset']?:
    | string
    | number
    | undefined;
};

/** Tells whether a recorded run is outdated. Site generators change indentation and blank lines, so those do not count. */
export function sourceKey({ text = '', scenario, variant, rule, servers, spares, seed, preset }: Origin): string {
  const lines = String(text)
    .split(/[\r\n]/)
    .flatMap((line) => line.trim() || []);
  // Stored recorded runs have a key without `spares`, and must still match.
  const added = spares === undefined ? [] : [spares];
  return hashOf(JSON.stringify([lines, scenario, variant, rule, servers, seed, preset, ...added]));
}

/** A text as a compressed `data:` URL. */
export const toDataUrl = async (text: string): Promise<string> => DATA_URL + toBase64(await gzip(text));

/** The text of a file, which may be gzipped. */
export async function unzipped(response: Response): Promise<string> {
  const file = await response.blob();
  const [first] = new Uint8Array(await file.slice(0, 1).arrayBuffer());
  // A file that does not inflate is no JSON either, which the reader reports.
  return first === GZIP_MAGIC ? unpack(file, 'gzip').catch(() => '') : readText(file);
}
