// The recording that the builder's code gives a figure.

import { recordFigure, toDataUrl } from '../../src/publish/record-figure.js';
import type { Figure } from '../embed/figure.js';

/** A longer `data:` URL saves little of the engine's download, and every reader of the page pays for it. */
const MAX_LENGTH = 100_000;

/** The value of the attribute `recorded`. `null`: the figure is better left to the engine. */
export async function recordingOf({ attributes, script }: Figure): Promise<string | null> {
  if (/metrics|algorithm/.test(attributes.show ?? '')) return null;
  if (script === undefined && 'scenario' in attributes && !('seed' in attributes)) return '';
  try {
    const url = await toDataUrl(await recordFigure({ ...attributes, source: script }, { allEvents: false }));
    return url.length <= MAX_LENGTH ? url : null;
  } catch {
    // The run is too long to be recorded. The preview reports any other problem.
    return null;
  }
}
